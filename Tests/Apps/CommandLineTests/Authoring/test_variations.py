"""`check` varies each solution, and reports the checks that give the wrong verdict."""

import re

import pytest
from judging import task
from support import run
from test_guards import BINDING, CAN_LIST, FLAG, IMAGE, ROLE, UPGRADE

POLICY = """kubectl apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: p}
spec: {podSelector: {matchLabels: {app: web}}}
EOF"""


def findings(*options):
    """The variations that are reported for the lesson's step `t`, the question `q` and the exam task `x`."""
    result = run("check", "demo", *options)
    assert result.returncode == 0, result.stdout
    found = re.findall(r'(?m)^warn .*yaml:\d+: (\w): variation "(.*?)": the score', result.stdout)
    return {item: {name for owner, name in found if owner == item} for item in "tqx"}


@pytest.mark.slow
def test_the_guards_close_the_holes_that_check_finds():
    checks = [*IMAGE, *CAN_LIST, {"output": "cat a", "equals": ""}]
    solution = [UPGRADE, ROLE, BINDING, "touch a"]
    task(checks, solution, guards=False)
    assert not any(findings().values())
    notes = re.findall(r'(?m)^note  (\w+): set "guards: true".*: directory;.* more$', run("check", "demo").stdout)
    assert sorted(notes) == ["demo", "practice"]
    task(checks, solution)
    assert not any(findings().values())
    assert "guards: true" not in run("check", "demo").stdout


def test_without_guards_only_a_weak_check_fails_warnings_as_errors():
    task(*FLAG, guards=False)
    result = run("check", "demo", "--warnings-as-errors")
    assert result.returncode == 0 and "note  demo: set" in result.stdout
    task(FLAG[0], ["kubectl create cm b", FLAG[1]], guards=False)
    result = run("check", "demo", "--warnings-as-errors")
    assert result.returncode == 1 and 'variation "drop kubectl create cm b"' in result.stdout


@pytest.mark.parametrize(
    ("checks", "solution", "name"),
    [
        ([*FLAG[0], {"count": "pods", "equals": 1}], FLAG[1], "test-pod"),
        ([*FLAG[0], {"count": "replicasets", "equals": 1}], FLAG[1], "restart"),
        (FLAG[0], ["kubectl create cm b", FLAG[1]], "drop kubectl create cm b"),
        ([{"object": "netpol/p"}], POLICY, "widen default:networkpolicy/p /spec/podSelector"),
        ([{"count": "svc", "selector": "a=b", "atLeast": 1}], "kubectl label svc -l app a=b", "widen kubectl label"),
    ],
)
def test_a_weak_check_is_found(checks, solution, name):
    task(checks, solution)
    assert [[found[: len(name)] for found in names] for names in findings().values()] == [[name]] * 3


@pytest.mark.slow
def test_a_task_that_time_solves_or_undoes_is_found():
    setup = ["kubectl create job j --image=busybox:1.36 -- sleep 40"]
    task([{"object": "job/j", "path": ".status.succeeded", "equals": 1}], "sleep 60", setup)
    assert list(findings().values()) == [{"nothing"}] * 3
    running = [{"object": "pod/p", "path": ".status.phase", "equals": "Running"}]
    task(running, "kubectl run p --image=busybox:1.36 --restart=Never -- sleep 120")
    assert findings() == {"t": set(), "q": set(), "x": {"wait"}}


def test_a_waiver_needs_a_known_name_and_a_reason():
    task(FLAG[0], ["mkdir b", "touch a", FLAG[1]], waive={"drop mkdir *": "It is optional."})
    assert list(findings().values()) == [{"drop touch a"}] * 3
    assert run("check", "demo", "--quick").stdout.count(" 1 variations") == 1
    task(*FLAG, waive={"drop": "", "dropp": "A typo."})
    output = run("check", "demo").stdout
    assert "waive.drop: a waiver needs a reason" in output and "waive.dropp: expected one of directory" in output
