"""Commands end in the same state whether they are typed one by one, joined with semicolons or run as a script."""

import json
import random

import pytest
from support import run, write

SPACES = ["north", "south"]
APPS = ["cart", "till"]

# Each entry is a run of commands that needs no pause on a real cluster.
# Pods take seconds to start, so commands wait for them.
ACTIONS = [
    ["kubectl create namespace {ns}", "kubectl run {app} --image=nginx -n {ns}"],
    ["kubectl delete namespace {ns}"],
    ["kubectl delete namespace {ns}", "kubectl create namespace {ns}"],
    [
        "kubectl create deployment {app} --image=nginx --replicas={count} -n {ns}",
        "kubectl wait pod -l app={app} --for=condition=Ready -n {ns}",
    ],
    ["kubectl scale deployment {app} --replicas={count} -n {ns}", "kubectl rollout status deployment/{app} -n {ns}"],
    ["kubectl set env deployment/{app} N={count} -n {ns}", "kubectl rollout history deployment/{app} -n {ns} >> log"],
    ["kubectl expose deployment {app} --port=80 -n {ns}", "kubectl get endpoints {app} -o name -n {ns} >> log"],
    ["kubectl delete deployment {app} --cascade=foreground -n {ns}"],
    [
        "kubectl create job {app}-{count} --image=busybox -n {ns} -- true",
        "kubectl get pods -l job-name={app}-{count} -o name -n {ns} | wc -l >> log",
    ],
    [
        "kubectl wait pod/{app} --for=condition=Ready -n {ns}",
        "kubectl exec {app} -n {ns} -- sh -c 'kill 1; sleep 9'",
        "sleep 60",
    ],
    ["kubectl get configmaps --watch -n {ns} > /dev/null || true"],
    ["docker run -d --name {app} nginx", "docker exec {app} sh -c 'kill 1; sleep 9'", "docker rm {app}"],
    ["docker run --name once-{count} busybox sh -c 'sleep 20; echo {app}' >> log"],
]

PODS = (
    "{range .items[*]}{.metadata.namespace} {.metadata.labels.app}{.metadata.labels.run}"
    ' {.status.phase}{"\\n"}{end}'
)
STATE = [
    "cat log",
    "kubectl get namespaces -o name",
    "kubectl get deployments,jobs,services,serviceaccounts -A --no-headers"
    " -o custom-columns=A:.metadata.namespace,B:.kind,C:.metadata.name,D:.status.readyReplicas,E:.status.succeeded",
    f"kubectl get pods -A -o jsonpath='{PODS}' | sort",
    "docker ps -a --format '{{.Names}} {{.State}}' | sort",
]


def commands(seed):
    """Random commands, each followed by one that logs its exit code."""
    draw = random.Random(seed)
    result = [f"kubectl create namespace {ns}" for ns in SPACES]
    for action in draw.sample(ACTIONS * 2, 16):
        values = {"ns": draw.choice(SPACES), "app": draw.choice(APPS), "count": draw.randint(1, 3)}
        for command in action:
            command = command.format(**values)
            result += [command, f'echo "$? {" ".join(command.split()[:4])}" >> log']
    return result


def state_after(lines):
    words = [word for line in [*lines, "sleep 90", *STATE] for word in ("-c", line)]
    rows = [json.loads(row) for row in run("sandbox", "--json", *words).stdout.splitlines()]
    assert [row["exit"] for row in rows[-len(STATE) :]] == [0] * len(STATE)
    return [row["out"] for row in rows[-len(STATE) :]]


@pytest.mark.parametrize("seed", [1, 2, *(pytest.param(seed, marks=pytest.mark.full) for seed in range(3, 41))])
def test_lines_chains_and_scripts_agree(seed):
    lines = commands(seed)
    write("steps.sh", "\n".join(lines) + "\n")
    typed = state_after(lines)
    assert typed[0].count("\n") >= len(lines) // 2 - 1
    assert state_after(["; ".join(lines)]) == typed
    assert state_after(["sh steps.sh"]) == typed
