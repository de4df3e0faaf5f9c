"""`incident` in the sandbox: a hidden fault in the learner's own application."""

import json
import re
import subprocess
from pathlib import Path

import pytest
import yaml
from incident_apps import APPLICATIONS
from support import KUBESTEP, ROOT, grade, run, terminal, write

FAULTS = {row["id"]: row for row in yaml.safe_load((ROOT / "lessons/incidents.yaml").read_text())["faults"]}
PLAIN = APPLICATIONS["plain"]
# What `why` must name as the root of each kind.
ROOTS = {
    "image-tag": "v9.9.9",
    "image-registry": "mirror.corp.invalid",
    "wrong-image": "exit|runs no server|image has no",
    "missing-program": "/opt/bin/start",
    "one-off-command": "Cache warmed|runs no server",
    "failing-init-container": "migrat",
    "readiness-port": "8099",
    "readiness-file": "/tmp/ready",
    "startup-port": "9009",
    "memory-limit": "6Mi",
    "cpu-request": "250",
    "quota": "budget",
    "missing-configmap": "feature-flags",
    "secret-key": "api_key",
    "stale-address": "-old",
    "missing-service-account": "-runtime",
    "non-root": "runAsNonRoot",
    "missing-claim": "uploads",
    "missing-secret-volume": "client-certs",
    "node-selector": "pool",
    "taint": "maintenance",
    "cordon": "cordon",
    "scaled-to-zero": r"\b0\b|zero",
    "service-selector": "=green",
    "target-port": "8088",
    "service-port": "8008",
    "ingress-backend": "storefront-v2",
    "ingress-host": "staging.example.net",
    "ingress-class": "internal",
    "deny-ingress": "lockdown",
    "deny-egress": "lockdown",
    "dns-policy": "dnsPolicy",
    "no-coredns": "coredns|CoreDNS",
    "kube-proxy-stopped": "kube-proxy",
    "kube-proxy-image": "v1.99.0",
    "tunnel-blocked": "8472",
    "no-forwarding": "forward",
    "kubelet-stopped": "kubelet",
}


class Sandbox:
    def __init__(self, application, *options):
        command = [KUBESTEP, "sandbox", "--json", "--world", application.world, *map(str, options)]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.application = application
        self.node = "minikube" if application.world == "minikube" else "node-1"
        for line in [*application.setup, "sleep 30"]:
            assert self.type(line)["exit"] == 0

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.communicate(timeout=60)

    def type(self, line):
        print(line, file=self.process.stdin, flush=True)
        result = json.loads(self.process.stdout.readline())
        if alert := re.match(r"ALERT.*\n  \$ on (\S+)", result["out"]):
            self.node = alert[1]
        return result

    def is_served(self):
        return self.type(self.application.request.replace("NODE", self.node))["out"] == "200"


def only(*kinds):
    """Makes these the only faults of the course, for the rest of the test."""
    write("course/incidents.yaml", json.dumps({"format": 1, "faults": [FAULTS[kind] for kind in kinds]}))
    write("course/course.yaml", "format: 1\ntitle: Faults\nlessons: []\n")


@pytest.fixture
def faults(monkeypatch):
    monkeypatch.setenv("KUBESTEP_LESSONS", "course")
    return only


def drill(name, count, seed):
    """Returns each incident's kind, with the root that `why` found."""
    results = []
    with Sandbox(APPLICATIONS[name], "--seed", seed) as sandbox:
        for _ in range(count):
            assert sandbox.is_served(), results
            assert sandbox.type(f"incident {sandbox.application.url}")["out"].startswith("ALERT")
            assert not sandbox.is_served(), results
            report = sandbox.type("solution")["out"]
            assert "undone" not in report
            root = re.search(r"\n  1\. (.*?)\n(?!     )", report, re.DOTALL)
            results.append((re.search(r"Postmortem \((.*)\)", report)[1], " ".join(root[1].split()) if root else ""))
        assert sandbox.is_served(), results
    return results


def missed(results):
    return [(kind, root) for kind, root in results if not re.search(ROOTS[kind], root)]


@pytest.mark.parametrize(
    ("name", "seed"), [("plain", 3), ("stateful", 4), pytest.param("ingress", 5, marks=pytest.mark.slow)]
)
def test_incidents_break_the_application_are_repaired_and_do_not_repeat(name, seed):
    results = drill(name, 3, seed)
    assert len({kind for kind, _ in results}) == 3
    assert missed(results) == []


@pytest.mark.parametrize(
    ("name", "kind"),
    [
        ("plain", "quota"),
        ("plain", "kube-proxy-stopped"),
        ("daemon", "kube-proxy-image"),
        ("ingress", "ingress-host"),
    ],
)
def test_why_finds_a_refused_pod_stale_rules_and_a_changed_host(faults, name, kind):
    faults(kind)
    results = drill(name, 1, 1)
    assert results[0][0] == kind and missed(results) == []


@pytest.mark.full
def test_300_incidents_on_ten_applications_include_every_kind():
    results = [found for seed, name in enumerate(APPLICATIONS, 1) for found in drill(name, 30, seed)]
    assert {kind for kind, _ in results} == set(FAULTS)
    assert missed(results) == []


def test_every_fault_names_a_step_of_the_course():
    steps = set()
    for path in ROOT.glob("lessons/*/lesson.yaml"):
        lesson = yaml.safe_load(path.read_text())
        steps |= {f"{lesson['id']}@{step['id']}" for step in lesson["steps"]}
    assert {row["step"] for row in FAULTS.values()} <= steps
    assert set(ROOTS) == set(FAULTS)


def test_the_tutor_withholds_the_cause_and_cannot_go_back_past_it(faults):
    faults("image-tag")
    with Sandbox(PLAIN) as sandbox:
        for line in ["mark healthy", "map"]:
            sandbox.type(line)
        results = [sandbox.type("incident")]
        lines = ["why", "why deploy/web", "why svc/web", "changes", "history", "diff", "map", "inspect kubelet@node-1"]
        results += [sandbox.type(line) for line in [*lines, "undo", "rewind 50", "back 500", "goto healthy", "goto 1"]]
        assert [result["line"] for result in results if re.search("v9.9.9|set image", json.dumps(result))] == []
        assert not sandbox.is_served()
        assert "v9.9.9" in sandbox.type("kubectl describe pods")["out"]


def test_done_takes_any_repair_with_the_same_responses_that_passes_the_guards(faults):
    faults("image-tag")
    with Sandbox(PLAIN) as sandbox:
        sandbox.type("incident")
        assert "Failed to connect" in sandbox.type("done")["out"]
        sandbox.type("kubectl set image deployment/web nginx=httpd:2.4")
        assert sandbox.is_served() and "It works!" in sandbox.type("done")["out"]
        sandbox.type("kubectl set image deployment/web nginx=nginx:1.27")
        sandbox.type("kubectl create clusterrolebinding all --clusterrole=cluster-admin --group=system:serviceaccounts")
        refused = sandbox.type("done")
        assert refused["exit"] == 1 and "Nobody gains permissions" in refused["out"]
        sandbox.type("undo")
        accepted = sandbox.type("done")
        assert accepted["exit"] == 0 and "Postmortem (image-tag)" in accepted["out"]
        assert "open troubleshooting@image" in accepted["out"]


def test_a_page_that_names_its_pod_is_the_same_response_from_another_pod(faults):
    faults("target-port")
    with Sandbox(APPLICATIONS["slow"]) as sandbox:
        sandbox.type("incident")
        sandbox.type("kubectl delete service app; kubectl expose deployment app --port=80; kubectl delete pods --all")
        assert "Resolved" in sandbox.type("done")["out"]


def test_hints_come_in_order_and_solution_undoes_what_is_in_its_way(faults):
    faults("scaled-to-zero")
    with Sandbox(PLAIN) as sandbox:
        sandbox.type("incident")
        hints = [sandbox.type(word)["out"] for word in ["hint", "提示", "hint"]]
        assert "kubectl get pods" in hints[0] and "How many pods" in hints[1] and "no more hints" in hints[2]
        sandbox.type("kubectl delete deployment web")
        assert "have been undone" in sandbox.type("solution")["out"]
        assert sandbox.is_served()


@pytest.mark.parametrize(
    ("lines", "message"),
    [
        (["kubectl delete service web", "incident"], "no Service answers"),
        (["incident http://nowhere.example"], "requests for http://nowhere.example fail"),
        (["incident ftp://web"], "alone or with one URL"),
        (["kubectl expose deployment web --name=other --port=80", "incident"], "Several applications"),
        (["docker run -d -p 8080:80 nginx", "incident localhost:8080"], "No fault both breaks"),
        (["kubectl scale deployment web --replicas=201", "incident"], "at most 200 pods"),
    ],
)
def test_without_an_incident_it_says_what_is_missing_and_changes_nothing(lines, message):
    with Sandbox(PLAIN) as sandbox:
        for line in lines[:-1]:
            sandbox.type(line)
        before = sandbox.type("kubectl get all -o json")["out"]
        result = sandbox.type(lines[-1])
        assert result["exit"] != 0 and message in " ".join(result["err"].split())
        assert sandbox.type("kubectl get all -o json")["out"] == before
        assert sandbox.type("undo")["out"].startswith("undone: ")


def test_a_mistake_in_the_faults_is_reported_with_its_line(faults):
    faults()
    write("course/incidents.yaml", "format: 1\nfaults:\n  - {id: a, target: service, change: '{{nodes}}'}\n")
    with Sandbox(PLAIN) as sandbox:
        assert re.search(r"incidents.yaml:3: .*\{\{nodes\}\}", " ".join(sandbox.type("incident")["err"].split()))


def test_a_transcript_replays_without_the_faults_that_it_used(faults):
    faults("service-selector")
    with Sandbox(PLAIN, "--record", "a.cast") as sandbox:
        for line in ["incident", "hint", "kubectl get endpointslices", "solution", "incident"]:
            sandbox.type(line)
    faults("taint")
    assert grade("a.cast")[0]["status"] == "verified"
    assert "Postmortem (service-selector)" in run("play", "a.cast").stdout


def test_an_incident_survives_quit():
    child = terminal("sandbox", "--lang", "zh-Hans")
    for line, reply in [*zip(PLAIN.setup, ["created", "exposed"], strict=True), ("incident", "告警")]:
        child.sendline(line)
        child.expect(reply)
    child.sendline("quit")
    child.read()
    child = terminal("sandbox", "--lang", "zh-Hans")
    child.expect("告警")
    child.sendline("solution")
    child.expect("故障复盘")
    child.close()


def test_an_authors_task_starts_an_incident_with_the_built_in_faults():
    lesson = {"format": 1, "id": "night", "version": 1, "title": "Night", "minutes": 1}
    lesson["world"] = {"base": "default", "commands": PLAIN.setup}
    lesson["steps"] = [{"id": "call", "kind": "task", "incident": "http://web"}]
    write("night/lesson.yaml", json.dumps(lesson))
    write("night/en.md", "# Night\n\n## call: The phone rings\n\n? Repair it.\n\n### solved\n\nGood night.\n")
    assert run("archive", "night").returncode == 0
    assert "incidents.yaml" in json.loads(next(Path().glob("night/revisions/*.json")).read_text())["files"]
    shown = run("learn", "night", lines=["hint", "solution", "yes"]).stdout
    repair = re.findall(r"^  \$ (.*)", shown.split("(yes or no)")[-1].replace("\\\n", ""), re.MULTILINE)
    output = run("learn", "night", "--record", "a.cast", lines=["why", *repair, "done", ""]).stdout
    assert "ALERT" in output and "Finding the cause is up to you" in output and "Postmortem" in output
    assert grade("--lessons", "night", "a.cast")[0]["score"] == 4
    assert "Only the sandbox" in run("learn", "night", lines=["incident"]).stderr
