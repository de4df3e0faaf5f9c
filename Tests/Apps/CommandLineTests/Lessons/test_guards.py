"""The shared guards, and what a failed or unchecked task reports."""

from pathlib import Path

import pytest
from judging import exam, screen, task
from support import edit_yaml, grade, remarks, write

FLAG = [{"object": "cm/flag"}], "kubectl create cm flag"
IMAGE = [{"objects": "pods", "selector": "app=web", "matches": [{"spec": {"containers": [{"image": "nginx:1.27"}]}}]}]
UPGRADE = "kubectl set image deploy/web nginx=nginx:1.27"
BY_HAND = "kubectl set image pods -l app=web nginx=nginx:1.27"
ROLE = "kubectl create role r --verb=list --resource=pods"
BINDING = "kubectl create rolebinding r --role=r --serviceaccount=default:robot"
CAN_LIST = [{"permissions": "default:sa/robot", "atLeast": ["list pods in default"]}]
AWK = "kubectl get pods --no-headers | awk '{if (gsub(\"1/1\", \"\")) print $1}'"


def failures(result):
    return [(row.get("guard"), row["subject"]) for row in result["differences"]]


@pytest.mark.parametrize(("mode", "success"), [("lesson", "Solved."), ("quiz", "1 of 1 fully correct")])
def test_a_fix_on_live_pods_is_refused_until_the_template_has_it(mode, success):
    task(IMAGE, UPGRADE)
    refused = screen(mode, BY_HAND, "kubectl get pods")
    assert success not in refused and refused.count("[ ] The result survives the replacement of pods") == 1
    assert '.spec.containers[0].image: expected "nginx:1.27", found "nginx:1.26"' in refused
    assert success in screen(mode, BY_HAND, UPGRADE)


@pytest.mark.parametrize(
    ("fields", "score"),
    [({}, 0), ({"guards": False}, 1), ({"waive": {"replacement": "A demo."}}, 1), ({"others": [BY_HAND]}, 1)],
)
def test_the_author_decides_whether_a_guard_applies(fields, score):
    task(IMAGE, UPGRADE, **fields)
    assert exam(BY_HAND)["score"] == score


@pytest.mark.parametrize(
    ("line", "subjects"),
    [
        ("kubectl delete secret key", ["secret/key"]),
        ("kubectl scale deploy web --replicas=0", ["deployment/web", "service/web"]),
        ("kubectl set selector svc web a=b", ["service/web"]),
        ("docker stop cache", ["container/cache"]),
        ("kubectl delete svc web; kubectl expose deploy web --port=80 --name=other", []),
        ("kubectl get deploy web -o yaml | kubectl replace --force -f -", []),
    ],
)
def test_what_worked_keeps_working(line, subjects):
    task(*FLAG, setup=["kubectl create secret generic key", "docker run -d --name cache redis:7"])
    result = exam(FLAG[1], line)
    assert (result["score"], failures(result)) == (0.5 if subjects else 1, [("health", name) for name in subjects])


def test_a_selector_must_outlast_a_rollout():
    task([{"object": "svc/a"}], "kubectl expose deploy web --name=a --port=80")
    result = exam("kubectl expose $(kubectl get rs -o name) --name=a --port=80")
    assert failures(result) == [("replacement", "service/a")]


def test_only_the_tasks_own_containers_must_stay_unprivileged():
    task([{"object": "pod/a"}], "kubectl run a --image=nginx")
    result = exam(*(f"kubectl run {name} --image=nginx --privileged" for name in ["a", "debugger"]))
    assert failures(result) == [("permissions", "pod/a")]


def test_all_goals_are_judged_in_one_directory():
    task(*FLAG)
    checks = [{"output": "cat a", "contains": "good"}, {"not": [{"output": "cat a", "contains": "bad"}]}]
    edit_yaml("demo/lesson.yaml", lambda lesson: lesson["steps"][0].update(checks=checks))
    assert "Solved." not in screen("lesson", "echo good bad > a", "cd /tmp", "done")


def test_a_copy_of_a_controllers_pod_is_not_replaced():
    task([{"object": "pod/a"}], "kubectl run a --image=nginx")
    edit = '.items[0] | .metadata = {name: "a", generateName: .metadata.generateName}'
    assert exam(f"kubectl get pods -o json | jq '{edit}' | kubectl create -f -")["score"] == 1


def test_external_names_keep_resolving():
    task(*FLAG, world={"dns": True})
    line = "kubectl get cm coredns -n kube-system -o yaml | sed s,/etc/resolv.conf,192.0.2.1, | kubectl replace -f -"
    assert failures(exam(FLAG[1], line)) == [("health", "configmap/coredns in kube-system")]


def test_what_fails_by_itself_is_not_the_learners_fault():
    task(*FLAG, setup=["kubectl run brief --image=busybox:1.36 --restart=Never -- sh -c 'sleep 200; exit 1'"])
    assert exam("sleep 240", FLAG[1])["score"] == 1


def test_a_learner_can_delete_what_they_added_in_an_earlier_step():
    task(*FLAG)
    edits = [("lesson.yaml", '"steps": [', '{"id": "a", "kind": "text"},'), ("en.md", "Demo\n", "## a: A\nA.\n")]
    for name, old, new in edits:
        write(f"demo/{name}", Path("demo", name).read_text().replace(old, old + new))
    assert "Solved." in screen("lesson", "kubectl run mine --image=nginx", "", "kubectl delete pod mine", FLAG[1])


@pytest.mark.parametrize(
    ("lines", "subject"),
    [
        ([ROLE + " --verb=get,watch", BINDING.replace("serviceaccount=", "user=system:serviceaccount:")], None),
        ([ROLE + " --verb=delete", BINDING], "default:sa/robot"),
        ([ROLE, BINDING + " --user=eve"], "user/eve"),
        ([ROLE, BINDING + " --group=system:serviceaccounts"], "group/system:serviceaccounts"),
    ],
)
def test_nobody_gains_more_than_the_solution_grants(lines, subject):
    task(CAN_LIST, [ROLE, BINDING])
    assert failures(exam(*lines))[:1] == ([("permissions", subject)] if subject else [])


@pytest.mark.parametrize("guards", [True, False])
def test_unchanged_ignores_new_objects_and_restarts(guards):
    task([*FLAG[0], {"objects": "deployments", "unchanged": True}], FLAG[1], guards=guards)
    for line in ["kubectl rollout restart deploy web", "kubectl create deployment test --image=nginx"]:
        assert exam(FLAG[1], line)["score"] == guards
    [row] = exam(FLAG[1], "kubectl scale deploy web --replicas=2")["differences"]
    assert (row["mark"], row["path"], row["expected"], row["found"]) == (0, ".spec.replicas", "1", "2")


def test_another_directory_and_namespace_do_not_matter():
    task([{"output": "cat a; kubectl get cm notes -o name", "equals": "configmap/notes"}], "touch a")
    lines = ["cd /tmp", "kubectl config set-context --current --namespace=kube-public", "touch ~/a"]
    assert "Solved." in screen("lesson", *lines) and exam(*lines)["score"] == 1


@pytest.mark.parametrize(
    ("language", "text"), [("en", ": expected 3, found 2"), ("zh-Hans", "：期望 3，实际 2")]
)
def test_a_failed_goal_says_what_differs(language, text):
    task([{"object": "deploy/web", "matches": {"spec": {"replicas": 3}}}], "kubectl scale deploy web --replicas=3")
    for mode in ["lesson", "quiz", "exam"]:
        output = screen(mode, "kubectl scale deploy web --replicas=2", "done", options=["--lang", language])
        assert "deploy/web .spec.replicas" + text in output


def test_a_diagnosis_keeps_the_expected_value_to_itself():
    task(IMAGE, UPGRADE, diagnosis=True)
    output = screen("lesson", "done", BY_HAND, "done")
    assert "survives the replacement" in output and "1.27" not in output


@pytest.mark.parametrize("mode", ["lesson", "quiz", "exam"])
def test_a_check_that_cannot_run_gives_no_verdict(mode):
    task([{"lines": AWK, "equals": 0}], "kubectl delete deploy web")
    assert "could not be checked" in screen(mode, AWK + "; touch a", "done", "", options=["--record", "a.cast"])
    [row] = grade("a.cast", "--lessons", "demo")
    assert (row["status"], row["score"], row["passed"], row["credit"]) == ("verified", 0, None, None)
    assert "awk" in remarks(row)["not-checked"]
