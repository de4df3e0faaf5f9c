"""Pictures on a terminal: their colors, and what they say without them."""

import re

import pexpect
import pytest
from support import KUBESTEP, run

SGR = re.compile(r"\x1b\[[\d;]*m")
OK, PENDING, DOWN, ACTOR, CHANGED, FAINT = "38;5;28", "38;5;136", "1;31", "1;38;5;134", "1;38;5;32", "2"


@pytest.fixture(autouse=True)
def color_terminal(isolated, monkeypatch):
    monkeypatch.setenv("TERM", "xterm-256color")
    for name in "NO_COLOR", "COLORFGBG", "COLORTERM":
        monkeypatch.delenv(name, raising=False)


def spawn(*words):
    return pexpect.spawn(KUBESTEP, list(words), encoding="utf-8", timeout=60, dimensions=(24, 80))


def screens(*lines, options=()):
    """The output of each line."""
    words = [word for line in lines for word in ("-c", line, "-c", "echo @@")]
    return spawn("sandbox", *options, *words).read().replace("\r", "").split("@@\n")[:-1]


def painted(text, color):
    return [part.strip() for part in re.findall(rf"\x1b\[{color}m([^\x1b]*)", text)]


def test_objects_are_colored_by_their_facts(monkeypatch):
    lines = [
        "kubectl run running --image=nope; kubectl run web-https --image=nginx; kubectl label pod web-https is=Error",
        "kubectl create deployment web --image=nginx",
        *["changes", "picture pods labels", "map", "rewind 2", "stop kube-scheduler", "map cluster"],
    ]
    colored = screens(*lines)
    _, _, changes, picture, overview, stop, _, cluster = colored
    suffix = re.search(r"web(-\w+-\w{5})", SGR.sub("", picture))[1]
    assert "replicaset-controller" in painted(changes, ACTOR)
    for text in picture, overview:
        assert re.fullmatch("(0/1 )?(ImagePullBackOff|ErrImagePull)", " ".join(painted(text, DOWN)))
        assert suffix in painted(text, FAINT) and "web-https" in text
    assert " ".join(painted(picture, OK)) == "1/1 Running 1/1 Running"
    assert " ".join(painted(stop, CHANGED)) == "» Pod web" and painted(stop, PENDING) and painted(stop, ACTOR)
    assert painted(cluster, DOWN) == ["kube-scheduler  ✗ down"]
    monkeypatch.setenv("NO_COLOR", "1")
    assert screens(*lines) == [SGR.sub("", text) for text in colored]


def test_a_hop_names_old_values_on_a_terminal_only(monkeypatch):
    lines, world = ["trace pod1 pod4", "next 9", "finish"], ["--world", "netlab-vxlan"]
    _, hop, end = screens(*lines, options=world)
    assert {"==>[node1/flannel.1]", "63", "◂ TTL was 64"} <= set(painted(hop, CHANGED)) and "*" not in hop
    assert "node1, route table" in painted(hop, ACTOR)
    assert "node2/cbr0" in painted(hop, FAINT) and "node1/cbr0" not in painted(hop, FAINT)
    assert painted(end, OK) == ["End of the path: a response arrived."]
    assert "TTL *63*  84 bytes  DF\n" in run("sandbox", *world, lines=lines).stdout
    monkeypatch.setenv("COLORFGBG", "15;0")
    assert "◂ TTL 原为 64" in painted(screens(*lines, options=[*world, "--lang", "zh"])[1], "1;36")


def test_address_translation_is_marked():
    setup = "kubectl run a --image=nginx; kubectl run b --image=nginx; kubectl expose pod b --port 80"
    hops = "".join(screens(setup, "trace a http://b", *["next"] * 20))
    assert re.search(r"destination was 10\.\d+", " ".join(painted(hops, CHANGED)))
    assert re.search(r"node-\d/eth0 +node-\d/eth0\n +\+-", SGR.sub("", hops))


def test_a_pause_draws_only_its_details():
    child = spawn("learn", "dns-and-network-policy")
    for prompt, line in ("1/\\d+ >", ""), ("answer\\?", "b"):
        child.expect(prompt)
        child.sendline(line)
    child.expect("Every query")
    text = SGR.sub("", child.before)
    child.close()
    assert re.search(r"default/web → node-\d .*\[kube-system/coredns-", text) and "> 53" in text
    assert not re.search("Ethernet|veth|cni0", text)
