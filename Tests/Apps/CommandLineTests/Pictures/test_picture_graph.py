"""The cards and links that a page gets, and the picture after a prediction's answer."""

import json
import re

import pytest
from support import run, write
from web_client import Web

WEB = ["kubectl create deployment web --image=nginx:1.27 --replicas=2", "kubectl expose deployment web --port=80"]
SERVICE = "Service default/web"


@pytest.fixture
def draw():
    """Types lines, and returns the cards by ID, the links and the frame. The backdrop is left out."""

    def flatten(cards):
        return [found for card in cards for found in [card, *flatten(card.get("parts", []))]]

    def draw(*lines, session="sandbox"):
        number = web.type(session, *lines)["frames"][-1]["n"]
        frame = web.post("view", session=session, path=["frames", str(number)])
        cards = {card["id"]: card for card in flatten(frame["picture"])}
        assert len(cards) == len(flatten(frame["picture"]))
        assert all(link["from"] in cards and link["to"] in cards for link in frame["links"])
        cards = {name: card for name, card in cards.items() if not card.get("isBackdrop")}
        return cards, [link for link in frame["links"] if {link["from"], link["to"]} <= cards.keys()], frame

    with Web() as web:
        yield draw


def kinds(links, source):
    return [link["kind"] for link in links if link["from"] == source]


def test_an_object_has_one_card_and_all_its_links(draw):
    secret = ["kubectl create secret generic db --from-literal=A=b", "kubectl set env deploy/web --from=secret/db"]
    cards, links, _ = draw(*WEB, *secret, "picture svc/web deploy/web secret/db component/kubelet nodes")
    pods = [name for name, card in cards.items() if card["icon"] == "Pod"]
    assert [kinds(links, pod) for pod in pods] == [["uses"]] * 2
    assert kinds(links, SERVICE) == ["selects"] * 2
    assert cards["Component kubelet@node-1"] in cards["Node node-1"]["parts"]
    assert "health" not in cards[SERVICE] and "health" not in cards["Secret default/db"]


def test_a_stuck_rollout_is_not_healthy_and_its_pod_gets_no_traffic(draw):
    draw(*WEB, "kubectl set image deploy/web nginx=nginx:nosuch")
    for seconds, health in (5, "pending"), (620, "down"):
        cards, links, frame = draw(f"sleep {seconds}", "picture deploy/web svc/web")
        things = {thing["id"]: thing for thing in frame["objects"]["cards"]}
        assert cards["Deployment default/web"]["health"] == things["Deployment default/web"]["health"] == health
        assert kinds(links, SERVICE) == ["selects"] * 3
        assert sorted(kinds(frame["objects"]["links"], SERVICE)) == ["selects", "sends", "sends"]


def test_only_the_requests_of_the_last_line_are_counted(draw):
    draw(*WEB, "kubectl run client --image=nginx:1.27")
    loop = "for i in 1 2 3; do kubectl exec client -- curl -s web; done"
    for line, count in (loop, 3), ("load 20 client http://web", 20), (loop, 3):
        _, links, frame = draw(line)
        assert frame["scene"] == "focus"
        assert [sum(link["count"] for link in links if link["hop"] == hop) for hop in (0, 1)] == [count] * 2
    _, links, _ = draw("kubectl scale deploy web --replicas=20", "load 60 client http://web")
    assert len(links) == 14 and sum(link["count"] for link in links) == 120
    _, links, _ = draw("kubectl scale deploy web --replicas=0", "on client nc -z web 80")
    assert [(link["kind"], link["to"], link["label"]) for link in links] == [("blocked", SERVICE, "refused")]


def test_the_terminal_draws_the_counts_that_load_prints():
    text = run("sandbox", lines=[*WEB, "load 20 http://web", "picture traffic"]).stdout
    printed = dict(re.findall(r"(web-\S+) +#+ +(\d+)", text))
    assert len(printed) == 2 and printed == {pod: count for count, pod in re.findall(r"(\d+)× Pod (\S+)", text)}


@pytest.mark.slow
def test_a_policy_blocks_a_request_only_after_the_answer(draw):
    session = "lesson/dns-and-network-policy@peers"
    assert draw("kubectl exec batch -- curl -s api.billing:8080", session=session)[1] == []
    for line in "a", "kubectl get pods":
        cards, links, _ = draw(line, session=session)
        (blocked,) = [link for link in links if link["kind"] == "blocked"]
        assert (blocked["from"], blocked["to"]) == ("Service billing/api", "Pod billing/api")
        assert "default-deny" in blocked["label"] and "health" not in cards["NetworkPolicy billing/default-deny"]
        assert sorted(link["count"] for link in links if link["from"] == "Service billing/api") == [1, 2]


def write_prediction(**fields):
    step = {"id": "guess", "kind": "predict", "form": "number", "picture": "nodes", "experiment": "echo 1"}
    lesson = {"format": 1, "id": "demo", "version": 1, "title": "Demo", "minutes": 1, "world": {"nodes": 1}}
    write("demo/lesson.yaml", json.dumps(lesson | {"steps": [step | {"answer": {"output": "echo 1"}} | fields]}))
    write("demo/en.md", "# Demo\n## guess: Guess\n? How many?\n### explain\nOne.\n")


def test_an_unchanged_picture_is_only_a_warning():
    write_prediction()
    assert run("check", "demo").returncode == 0
    assert re.search(r"(?m)^warn .*guess: the picture is the same", run("check", "--strict", "demo").stdout)
    for result in "commands", "text":
        write_prediction(result=result)
        assert "picture" not in run("check", "demo").stdout
    write_prediction(stage="pod/typo")
    assert "nothing matches pod/typo in stage" in run("check", "demo").stdout
    write_prediction(result="traffic")
    assert "nothing matches traffic in result" in run("check", "demo").stdout


def test_a_result_is_not_part_of_the_digest():
    write_prediction()
    assert run("archive", "--force", "demo").returncode == 0
    write_prediction(result="commands", stage="nodes")
    assert run("archive", "--check", "demo").returncode == 0


def facts(card):
    return {fact.get("label"): fact["text"] for fact in card.get("facts", [])}


def test_a_task_outlines_what_it_asks_for_until_it_exists(draw):
    session = "lesson/access-control@service-account"
    cards, _, _ = draw("kubectl get pods", session=session)
    assert [(card["icon"], card["name"]) for card in cards.values() if card.get("isGoal")] == [
        ("ServiceAccount", "reporter")
    ]
    cards, _, _ = draw("kubectl create serviceaccount reporter", session=session)
    assert "ServiceAccount default/reporter" in cards and not any(card.get("isGoal") for card in cards.values())


def test_a_rollout_keeps_its_service_and_is_pending_from_the_edit(draw):
    assert kinds(draw(*WEB, "kubectl set image deploy/web nginx=nginx:1.26")[1], SERVICE) == ["selects"] * 2
    cards, _, _ = draw("stop kube-controller-manager", "kubectl set image deploy/web nginx=nginx:1.27")
    assert cards["Deployment default/web"]["health"] == "pending"


def test_a_service_has_its_sign_beside_the_problem(draw):
    cards, _, _ = draw(WEB[0], WEB[1] + " --type=LoadBalancer", "picture svc/web addresses")
    assert (cards[SERVICE]["health"], cards[SERVICE]["state"]) == ("pending", "no external IP")
    assert facts(cards[SERVICE])["targetPort"] == "80"
    cards, _, _ = draw("kubectl scale deploy web --replicas=0", "picture svc/web")
    assert (cards[SERVICE]["health"], cards[SERVICE]["state"]) == ("down", "no endpoints")


def test_a_trace_draws_a_service_as_a_rule_on_the_node(draw):
    draw(*WEB, "kubectl run client --image=nginx:1.27", "trace client svc/web")
    cards, _, _ = draw("forward 40", "picture request")
    (rule,) = [facts(card) for card in cards.values() if "DNAT" in facts(card)]
    assert SERVICE not in cards and rule["Service"] == "web"
    assert re.fullmatch(r"10\.96\.\S+:80 → 10\.244\.\S+:80", rule["DNAT"])


def test_a_reply_reverses_the_translation(draw):
    draw(*WEB, "kubectl run client --image=nginx:1.27", "trace client svc/web")
    for _ in range(60):
        cards, links, _ = draw("next", "picture request")
        if rules := [facts(card) for card in cards.values() if "DNAT reversed" in facts(card)]:
            break
    assert re.fullmatch(r"10\.244\.\S+:80 → 10\.96\.\S+:80", rules[0]["DNAT reversed"])
    assert {link["label"] for link in links} == {"reply"}


def test_a_proxy_connects_to_the_pod_and_only_reads_the_ingress(draw):
    cards, links, _ = draw("skip", "skip", "next", session="lesson/ingress@behind")
    (proxy,) = [name for name in cards if name.startswith("Pod ingress-nginx/")]
    targets = {cards[link["to"]]["kind"]: link["kind"] for link in links if link["from"] == proxy}
    assert targets == {"Ingress": "uses", "Pod": "sends"}
    assert kinds(links, "Service default/tea") == ["selects"] * 2


def test_a_command_keeps_the_end_of_a_long_line_and_compares_two_samples(draw):
    sample = "echo $N | grep 5"
    cards, _, _ = draw("N=1.5", sample, "N=4.75", sample, "picture commands/echo*")
    assert [(card["name"], facts(card).get("difference")) for card in cards.values()] == [
        (sample, None),
        (sample, "3.25"),
    ]
    cards, _, _ = draw("echo start $(seq 150) cause", "picture commands/*cause")
    assert re.fullmatch(r"start 1 2 .* … .* 150 cause", next(iter(cards.values()))["facts"][0]["text"])


def test_a_pod_has_its_ephemeral_containers(draw):
    debug = "kubectl debug web --image=busybox -c probe -- sleep 600"
    cards, _, _ = draw("kubectl run web --image=nginx:1.27", debug, "sleep 10", "picture pod/web")
    assert (cards["Pod default/web/probe"]["kind"], cards["Pod default/web/probe"]["health"]) == ("ephemeral", "ok")


def test_a_table_of_one_row_keeps_its_columns(draw):
    cards, _, _ = draw(WEB[0], "kubectl get deploy", "picture commands/*get*")
    assert [facts(card)["READY"] for card in cards.values()] == ["2/2"]


def test_a_lookup_is_drawn_with_its_result(draw):
    cards, links, _ = draw(*WEB, "kubectl run client --image=nginx:1.27", "picture client:lookup/web client:lookup/no")
    assert [(link["label"], link["kind"]) for link in links] == [("web", "sends"), ("no", "blocked")]
    assert facts(cards["Pod default/client"])["getent no"] == "no such name"


def test_flanneld_has_a_route_to_each_other_node(draw):
    cards, _, _ = draw("picture component/flanneld@node-1 flannel-routes")
    assert list(facts(cards["Component flanneld@node-1"])) == ["10.244.1.0/24 via", "10.244.2.0/24 via"]


def test_a_source_range_stops_a_request_at_the_load_balancer(draw):
    _, links, _ = draw("b", session="lesson/load-balancers@source-ranges")
    assert [(link["kind"], link["to"]) for link in links if "count" in link] == [("blocked", "Balancer default/shop")]


def test_a_layer_has_its_size_as_soon_as_it_is_built(draw):
    cards, _, _ = draw("picture", session="lesson/images-and-containers@deleted-file")
    assert cards["Build"]["parts"][0]["state"] == "10.5MB"


def test_a_stale_endpoint_has_the_card_of_its_deleted_pod(draw):
    before, _, _ = draw(*WEB, "stop kube-controller-manager", "picture svc/web")
    cards, _, _ = draw("kubectl delete pods --all --force", "picture svc/web")
    assert cards.keys() == before.keys()
    assert [card["health"] for card in cards.values() if card["icon"] == "Pod"] == ["down"] * 2


@pytest.mark.parametrize(
    ("session", "component"),
    [
        ("lesson/architecture@etcd", "Component etcd"),
        ("lesson/flannel@lost-route", "Component flanneld@node1"),
    ],
)
def test_no_scene_shows_a_components_state_during_a_diagnosis(draw, session, component):
    cards, _, frame = draw("echo", session=session)
    shown = [card for card in [*cards.values(), *frame["cluster"]["cards"]] if card.get("icon") == "Component"]
    assert component in {card["id"] for card in shown}
    assert [card for card in shown if "state" in card or "health" in card] == []


def test_map_inspect_and_details_withhold_a_stopped_component_until_it_is_repaired():
    session, refusal = "lesson/architecture@etcd", "Finding the cause is up to you here."
    with Web() as web:
        for line in ["map cluster", "inspect etcd", "inspect kube-scheduler"]:
            state = web.type(session, line)
            assert refusal in json.dumps(state["turns"][-1]), line
        for thing in ["Component etcd", "ControlPlane"]:
            details = web.post("view", session=session, path=["frames", str(state["frames"][-1]["n"]), thing])
            assert details["yaml"].startswith(refusal) and not details["why"], thing
        assert "kube-apiserver" in json.dumps(web.type(session, "start etcd", "map cluster")["turns"][-1])


def test_a_new_gateway_is_pending(draw):
    cards, _, _ = draw("echo", session="lesson/ingress@gateway")
    assert cards["Gateway default/public"]["health"] == "pending"


def test_a_ping_states_its_ttl_or_its_first_drop_unless_that_is_the_task(draw):
    def ping(*lines, session):
        return draw(*lines, session=session)[2]["packet"]["ping"]

    line = "on pod1 ping -c 1 -W 1 10.244.2.3"
    lesson = "lesson/flannel@ttl"
    assert ping("62", line, session=lesson)["result"] == "The reply arrives with TTL 62."
    lost = ping("on node2 ip link del flannel.1", line, session=lesson)
    assert lost["result"] == "No reply. Dropped on node2: no process is listening on UDP port 8472."
    assert [drop["host"] for drop in lost["drops"]] == ["node2"]
    withheld = ping(line, session="lesson/flannel@stale-entry")
    assert (withheld["result"], withheld["hops"], withheld["drops"]) == ("No reply.", [], [])
    assert ping("echo", session="lesson/network-by-hand@tunnel")["result"] == "No reply."
