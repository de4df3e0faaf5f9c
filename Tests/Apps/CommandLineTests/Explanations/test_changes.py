"""Visible changes: `changes`, `forward`, `rewind`, `why`, and the walks that pause at them."""

import json
import re

import pytest
from support import ROOT, grade, read, repeats, run, verdict, write

WEB = "kubectl create deployment web --image=nginx:1.27 --replicas=3"
OUTAGE = [WEB, "kubectl expose deployment web --port=80", "unplug node-2", "sleep 600"]
DOCKERFILE = r"printf 'FROM nginx:1.27\nRUN echo a > /a\nCOPY page /b\n' > Dockerfile; echo 1 > page"
PROBED = """kubectl apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  containers: [{name: app, image: "nginx:1.27", livenessProbe: {httpGet: {path: /no, port: 80}, periodSeconds: 5}}]
EOF"""


def sandbox(*lines, options=()):
    """One result for each line."""
    words = [word for line in lines for word in ("-c", line)]
    return [json.loads(row) for row in run("sandbox", "--json", *options, *words).stdout.splitlines()]


def sentences(result):
    return re.findall(r"(?m)^[ »] *\d+\. +\+\S+  (.+)", result["out"])


def changes(*lines, options=()):
    return sentences(sandbox(*lines, "changes", options=options)[-1])


def assert_in_order(found, *patterns):
    rest = iter(found)
    assert [p for p in patterns if not any(re.search(p, sentence) for sentence in rest)] == [], found


def test_a_node_failure():
    found = changes(*OUTAGE)
    assert_in_order(
        found,
        "node-lifecycle-controller marks node-2 NotReady",
        "removes web-.* from the ready endpoints of Service web",
        "kube-proxy removes 10.244.1.2 from its rules",
        "taint-eviction-controller evicts pod web-.* from node-2",
        "replicaset-controller creates pod web-",
        "kube-scheduler binds web-.* to node-[13]",
        "starts the container of pod web-.* and marks it ready",
    )
    assert len(found) < 20 and not [sentence for sentence in found if "Lease" in sentence]


@pytest.mark.parametrize("world", repeats("default", "kubeadm", "ha", "gke", "netlab-vxlan"))
def test_heartbeats_are_not_changes(world):
    *_, listed, moved, before, after = sandbox(
        "sleep 60", "sleep 400", "changes", "forward", "where", "where", options=["--world", world]
    )
    assert sentences(listed) == [] and "No visible changes" in listed["out"]
    assert moved["exit"] == 1 and "No more changes" in moved["err"]
    assert before == after


def test_read_only_commands_are_skipped():
    assert changes(WEB, "kubectl get pods", "ls") == changes(WEB)


def test_repetitions_are_grouped():
    found = changes("kubectl create deployment web --image=nginx:1.27 --replicas=60")
    assert len(found) < 20
    assert_in_order(found, r"creates pod web-\S+$", r"creates pod web-\S+ \(and 58 more like it\)")


def test_a_probe_fails_up_to_the_restart():
    found = changes(PROBED, "sleep 18")
    assert_in_order(found, "liveness probe of pod app, and it fails", "kills the container", r"\(restart 1\)")


def test_elections():
    ha = ["--world", "ha"]
    assert_in_order(changes("stop etcd@cp-1", options=ha), "loses its leader", "etcd elects .* term 3")
    found = changes("crash kube-scheduler", "sleep 60")
    assert_in_order(found, "kube-scheduler on .* becomes the leader")


def test_a_stopped_proxy_is_named():
    found = changes(WEB, "stop kube-proxy@node-1", "kubectl expose deployment web --port=80")
    assert_in_order(found, r"kube-proxy \(not on node-1\) adds")


def test_a_cached_build():
    found = changes(DOCKERFILE, "docker build -t a .", "echo 2 > page", "docker build -t a .")
    assert found == [
        "BuildKit reuses the cached layer for RUN echo a > /a",
        "BuildKit builds a new layer for COPY page /b",
        "BuildKit exports the layers as image a:latest",
    ]


def test_a_container_from_start_to_removal():
    found = changes("docker run -d --name box busybox sleep 999; docker stop box; docker rm box")
    steps = ["pulls image busybox", "creates", "starts", "SIGTERM", "SIGKILL", "exited with code 137", "removes"]
    assert_in_order(found, *steps)


def test_packets():
    lab = ["--world", "netlab-vxlan"]
    found = changes("on pod1 ping -c 1 10.244.2.3", options=lab)
    assert_in_order(found, "pod1 sends an ICMP echo request", "adds tunnel headers", "removes the tunnel", "echo reply")
    found = changes("on node2 iptables -I FORWARD -j DROP", "on pod1 ping -c 1 -W 1 10.244.2.3", options=lab)
    assert_in_order(found, "node2 drops an ICMP echo request")


@pytest.mark.parametrize(
    ("lines", "look"),
    [
        (OUTAGE, "kubectl get nodes,pods,endpointslices -o wide"),
        ([DOCKERFILE, "docker build -t a .", "docker run -d --name one a", "docker stop one"], "docker ps -a"),
        ([WEB, "unplug node-2", "forward 9"], "kubectl get nodes,pods"),
    ],
    ids=["outage", "docker", "ahead"],
)
def test_forward_and_rewind_undo_each_other(lines, look):
    count = 8
    results = sandbox(*lines, "where", *["rewind", "where", look] * count, *["forward", "where", look] * count)
    start, *moves = [result["out"] for result in results[len(lines) :]]
    stops = [moves[index : index + 3] for index in range(0, len(moves), 3)]
    back, forth = stops[:count], stops[count:]
    assert forth[:-1] == back[-2::-1]
    assert forth[-1][1] == start
    assert len({stop[0] for stop in back}) == count


def test_the_past_is_the_world_as_it_was():
    results = sandbox(WEB, "rewind 999", "kubectl get deployments", "forward", "kubectl get deployments,pods")
    assert "No resources" in results[2]["err"] and "no earlier changes" in results[1]["err"]
    assert "deployment.apps/web" in results[4]["out"] or re.search(r"(?m)^web +0/3", results[4]["out"])
    assert "web-" not in results[4]["out"]


@pytest.mark.parametrize("language", ["en", "zh-Hans"])
def test_every_stop_has_a_sentence_and_a_small_picture(language):
    lines = ["kubectl create deployment web --image=nginx:1.27 --replicas=30", *OUTAGE[1:], "rewind 999"]
    stops = sandbox(*lines, *["forward"] * 25, options=["--lang", language])[len(lines) :]
    assert len(stops) == 25
    for stop in stops:
        [sentence] = sentences(stop)
        assert bool(re.search("[\u4e00-\u9fff]", sentence)) == (language == "zh-Hans")
        assert "  » " in stop["out"]
        assert stop["out"].count("\n") <= (12 if re.search("Choice: |选择：", stop["out"]) else 10)


@pytest.mark.parametrize("line", ["forward 0", "rewind x", "rewind 1 2", "changes 3", "why -n"])
def test_usage_errors(line):
    [result] = sandbox(line)
    assert result["exit"] == 2 and "Usage:" in result["err"]


def test_step_and_back_point_to_changes_once():
    results = sandbox(WEB, "back", "back", "step")
    assert ["rewind" in result["err"] for result in results] == [False, True, False, False]


def test_why_explains_the_failure_and_stays_with_its_object():
    cart = "kubectl create deployment cart --image=nginx:1.27 --replicas=3"
    *_, bare, web, other = sandbox(cart, *OUTAGE, "why", "why deploy/web", "why deploy/cart")
    assert bare["out"].startswith("Cause: node-2 is cut off")
    # The pod on node-2 is still Terminating, which only bare `why` reports, for one of the Deployments.
    web, other = (result["out"].partition("Also: ")[0] for result in (web, other))
    assert "web-" in web and "cart" not in web
    assert "cart-" in other and "web" not in other


@pytest.mark.parametrize(
    "words", ["svc/pay -n billing", "-n billing svc/pay", "billing/svc/pay", "svc pay --namespace=billing"]
)
def test_why_takes_a_namespace_and_says_what_is_pending(words):
    create = "kubectl create service loadbalancer pay --tcp=80 -n "
    result = sandbox("kubectl create namespace billing", create + "billing", create + "default", "why " + words)[-1]
    assert "kubectl -n billing describe service pay" in result["out"] and "no cloud controller" in result["out"]


WALK = {
    "id": "fail",
    "kind": "walk",
    "run": "unplug node-2",
    "then": "sleep 600",
    "pauses": [
        {
            "id": "down",
            "event": {"change": "not-ready", "kind": "node"},
            "inspect": {"command": "kubectl get nodes", "shows": "NotReady"},
        },
        {
            "id": "evicted",
            "event": {"change": "evicted"},
            "predict": {"next": [{"change": "restarted"}, {"change": "created", "kind": "pod"}]},
        },
        {"id": "new", "event": {"change": "created", "kind": "pod"}},
    ],
}
TEXT = """# Walk
## fail: Fail
Watch.
### pause down
Find the node.
### seen down
That is the node.
### pause evicted
? What comes next?

a. A restart.
b. A new pod.
### pause new
Here it is.
### explain
It healed.
## task: Task
Scale it.
### solved
Good.
"""


def write_walk(walk=WALK, text=TEXT):
    checks = [{"object": "deploy/web", "path": ".status.readyReplicas", "equals": 4}]
    task = {"id": "task", "kind": "task", "checks": checks, "solution": "kubectl scale deploy web --replicas=4"}
    lesson = {"format": 1, "id": "walk", "version": 1, "title": "Walk", "minutes": 1, "steps": [walk, task]}
    write("walk/lesson.yaml", json.dumps({**lesson, "world": {"nodes": 3, "lines": [WEB]}}))
    write("walk/en.md", text)


@pytest.mark.slow
def test_a_walk_waits_for_inspections_and_predictions():
    write_walk()
    assert run("check", "walk").returncode == 0
    assert "That is the node" not in run("learn", "./walk", lines=["", "", "", "kubectl get pods"]).stdout
    assert "Here it is" not in run("learn", "./walk", lines=["", "kubectl describe node node-2", "skip", "", ""]).stdout
    lines = ["", "kubectl get no", "", "rewind 2", "a", "", "rewind 3", "", ""]
    lines += ["kubectl scale deploy web --replicas=4", ""]
    screen = run("learn", "./walk", "--record", "a.cast", lines=lines).stdout
    parts = [
        "marks node-2 NotReady",
        "That is the node",
        "evicts pod",
        "The result is b: A new pod",
        "It healed",
        "Solved",
    ]
    assert_in_order(screen.splitlines(), *parts)
    assert "revision" not in screen
    assert verdict(grade("a.cast", "--lessons", "walk")[0]) == ("verified", 4, 4, True)


def test_a_prediction_from_another_build_is_replayed():
    write_walk()
    lines = ["", "kubectl get no", "", "b", "", "", "kubectl scale deploy web --replicas=4", ""]
    assert "Solved" in run("learn", "./walk", "--record", "a.cast", lines=lines).stdout
    cast = read("a.cast")
    cast.start["build"] = "0" * 16
    path = write("b.cast", cast.sealed())
    [row] = grade(path, "--lessons", "walk", "--detail")
    assert (*verdict(row), row["screen"]) == ("verified", 4, 4, True, "same")


def test_check_finds_a_pause_that_cannot_be_done():
    first, second, third = WALK["pauses"]
    blind = {**first, "inspect": {"command": "kubectl get pods", "shows": "NotReady"}}
    write_walk({**WALK, "pauses": [blind, second, third]})
    assert "unexpected output from kubectl get pods" in run("check", "--quick", "walk").stdout
    never = {**second, "predict": {"next": [{"change": "restarted"}, {"change": "cordoned"}]}}
    write_walk({**WALK, "pauses": [first, never, third]})
    assert "pause evicted: expected one correct answer, found 0" in run("check", "--quick", "walk").stdout


def test_the_course_teaches_by_walks():
    lessons = json.loads(run("lessons", "--json").stdout)["lessons"]
    walks = {lesson["id"]: lesson["walks"] for lesson in lessons}
    assert walks.pop("ship-your-app") == 0, "in the final project, the learner makes every change"
    assert min(walks.values()) >= 2 and sum(walks.values()) >= 50
    assert (
        min(walks[name] for name in ["docker-and-kubernetes", "architecture", "selectors", "flannel", "ingress"]) >= 3
    )
    assert max(part["minutes"] for lesson in lessons for part in lesson["parts"]) <= 25


def test_the_manual_lists_every_change_that_a_walk_can_wait_for():
    write_walk({**WALK, "pauses": [{"id": "down", "event": {"change": "nonsense"}}]})
    result = run("check", "--quick", "walk")
    kinds = set(re.findall(r"[a-z-]+", result.stdout.split("created", 1)[1].split("\n")[0]))
    guide = (ROOT / "docs/reference/checks.md").read_text()
    assert len(kinds) > 40
    assert {kind for kind in kinds if f"`{kind}`" not in guide} <= {"fault", "packet", "dropped", "not", "nonsense"}


def test_preemption_leaves_the_status_of_its_victim_alone():
    def pod(name, priority):
        container = {"name": "app", "image": "nginx:1.27", "resources": {"requests": {"cpu": "3"}}}
        spec = {"priorityClassName": priority, "containers": [container]}
        manifest = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}
        return f"echo '{json.dumps(manifest)}' | kubectl apply -f -"

    lines = ["kubectl create priorityclass high --value=9", pod("low", ""), pod("urgent", "high") + "; sleep 9"]
    found = changes(*lines, options=["--world", "single"])
    assert_in_order(found, "kube-scheduler preempts pod low", "finishes deleting pod low", "binds urgent")
    assert not [sentence for sentence in found if re.search("(marks|starts) .*pod low", sentence)]
