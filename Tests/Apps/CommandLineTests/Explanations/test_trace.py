"""`trace` ends as curl does, and with the cause that `why` gives, for every sender and URL."""

import itertools
import json
import re

import pytest
from support import run

CURL = "curl -s -o /dev/null -m 10 -w %{http_code}"
ENDINGS = {6: "DNS", 7: "refused|no response", 28: "no response|DNS", 35: "TLS", 52: "closed", 56: "closed"}
CLUSTER = (
    "kubeadm",
    [
        "kubectl run web --image=nginx:1.27",
        "kubectl create service nodeport web --tcp=80:80 --node-port=30080; kubectl label pod web app=web",
        "kubectl run client --image=curlimages/curl --command -- sleep 3600",
        "echo 192.168.56.11 shop.test | sudo tee -a /etc/hosts",
    ],
    {"workstation": "", "client": "kubectl exec client -- "},
    ["http://web", "http://wbe", "http://shop.test:30080/none", "https://192.168.56.11:30080", "http://localhost"],
)
DOCKER = (
    "default",
    [
        "docker network create app",
        "docker run -d --name web --network app -p 8080:80 -p 8081:81 nginx:1.27",
        "docker run -d --name near --network app nginx:1.27; docker run -d --name far nginx:1.27",
    ],
    {"workstation": "", "near": "docker exec near ", "far": "docker exec far "},
    ["http://web", "http://web:8080", "http://localhost:8080", "http://localhost:8081"],
)


def cause(row):
    return re.findall("^Cause: .*", row["out"], re.MULTILINE)


@pytest.mark.parametrize(("world", "setup", "senders", "urls"), [CLUSTER, DOCKER], ids=["cluster", "docker"])
def test_trace_agrees_with_curl(world, setup, senders, urls):
    pairs = list(itertools.product(senders, urls))
    lines = list(setup)
    for sender, url in pairs:
        lines += [f"U={url}", f"trace --list {sender} $U", f"{senders[sender]}{CURL} {url}", "why"]
    result = run("sandbox", "--json", "--world", world, *[word for line in lines for word in ("-c", line)])
    rows = [json.loads(row) for row in result.stdout.splitlines()][len(setup) :]
    for pair, trace, curl, why in zip(pairs, rows[1::4], rows[2::4], rows[3::4], strict=True):
        ending = ENDINGS[curl["exit"]] if curl["exit"] else f"HTTP status {curl['out']}"
        assert re.search(f"^End of the path: .*({ending})", trace["out"], re.MULTILINE), (pair, trace, curl)
        assert cause(trace) == ([] if curl["out"] == "200" else cause(why)), (pair, trace, why)
    assert {row["exit"] for row in rows[2::4]} >= {0, 6, 7}
