"""A lesson's checks do not depend on the learner's credentials, unless they ask about them."""

import pytest
from support import MINE, author, edit_yaml, run


def is_solved(check, line):
    author("intro one summary")
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][1].update(checks=[check]))
    return "Solved." in run("learn", "demo", *MINE, lines=["", line]).stdout


@pytest.mark.parametrize(
    "damage",
    [
        "rm -r ~/.kube",
        "echo '[' > ~/.kube/config",
        "export KUBECONFIG=absent",
        "kubectl config set-credentials kubernetes-admin --token=wrong",
    ],
)
def test_a_broken_kubeconfig_does_not_break_a_check(damage):
    check = {"output": "kubectl get configmaps -o name", "contains": "configmap/made"}
    assert is_solved(check, f"kubectl create configmap made; {damage}")


def test_a_check_can_ask_about_the_kubeconfig():
    check = {"output": "kubectl auth whoami", "contains": "localhost:8080"}
    assert is_solved(check, "rm ~/.kube/config")
    assert not is_solved(check, "kubectl get pods")
