"""A picture's marks are the model's verdicts, and its streams are samples of real requests."""

import pytest
from sample_inputs import LESSONS, sample_inputs
from support import run
from web_client import Web

WEB = ["kubectl create deployment web --image=nginx:1.27 --replicas=2", "kubectl expose deployment web --port=80"]
SERVICE = "Service default/web"
SHOP = "lesson/docker-and-kubernetes@"
SAMPLES = [pytest.param(it, marks=pytest.mark.slow if it == "ingress" else pytest.mark.full) for it in LESSONS]


def flatten(cards):
    return [found for card in cards for found in [card, *flatten(card.get("parts", []))]]


class Page:
    def __init__(self, web, session, *lines):
        self.web, self.session = web, session
        self.state = web.post("open", session=session)
        self.type(*lines)

    def type(self, *lines):
        for line in lines:
            self.state = self.web.type(self.session, line)
        if self.state["frames"]:
            self.number = self.state["frames"][-1]["n"]

    def cards(self, **fields):
        frame = self.web.post("view", session=self.session, path=["frames", str(self.number)], **fields)
        return {card["id"]: card for card in flatten(frame["picture"])}

    def customer(self, **fields):
        return next((card for card in self.cards(**fields).values() if "stream" in card), None)


@pytest.fixture
def web():
    with Web() as server:
        yield server


def counts(customer):
    facts = {fact.get("label"): fact["text"] for fact in customer["facts"]}
    served, failed = int(facts["served"]), int(facts["failed"])
    assert served == sum(journey["isServed"] for journey in customer["stream"])
    assert served + failed == len(customer["stream"]) == 12
    return served, failed


def headings(customer):
    return [fact["text"] for fact in customer["facts"] if fact.get("isHeading")]


def servers(customer):
    return {journey["cards"][-1] for journey in customer["stream"]}


def is_successful_request(fact):
    words = fact.get("label", "").split() or [""]
    return fact.get("tone") == "match" and words[0] in ("curl", "wget", "ping", "nc", "nslookup", "dig", "served")


@pytest.mark.parametrize("lesson", SAMPLES)
def test_no_unmet_goal_is_drawn_as_a_success(web, lesson):
    page, unsolved = Page(web, f"lesson/{lesson}"), 0
    for line in sample_inputs(lesson):
        if not all(goal["isMet"] for goal in page.state["controls"]["checklist"]):
            unsolved += 1
            facts = [fact for card in page.cards().values() for fact in card.get("facts", [])]
            assert list(filter(is_successful_request, facts)) == [], f"before {line}"
        page.type(line)
    assert unsolved > 0


def test_a_response_from_the_wrong_service_has_the_checks_mark(web):
    facts = [fact for card in Page(web, "lesson/ingress@open").cards().values() for fact in card.get("facts", [])]
    (request,) = [fact for fact in facts if "HTTP 200" in fact.get("text", "")]
    assert request["tone"] == "mismatch"


def test_a_stream_spreads_and_fails_with_the_pods(web):
    page = Page(web, "sandbox", *WEB)
    assert page.customer() is None
    customer = page.customer(service=SERVICE)
    assert counts(customer) == (12, 0)
    assert headings(customer) == ["Welcome to nginx!"]
    assert len(servers(customer)) == 2
    page.type("kubectl scale deployment web --replicas=0")
    customer = page.customer(service=SERVICE)
    assert counts(customer) == (0, 12)
    assert headings(customer) == ["refused"]
    page.type("kubectl cordon node-1 node-2 node-3")
    assert counts(page.customer(service=SERVICE)) == (0, 12)


def test_a_stream_leaves_no_trace(web):
    page, logs = Page(web, "sandbox", *WEB), "kubectl logs -l app=web --tail=100 | grep -c GET"
    assert counts(page.customer(service=SERVICE)) == (12, 0)
    assert web.output("sandbox", logs).split() == ["0"]


def test_a_proxy_spreads_a_stream(web):
    customer = Page(web, "lesson/ingress@release").customer()
    assert len(servers(customer)) == 2


def test_a_crash_fails_the_stream_and_a_rollout_changes_its_heading(web):
    assert counts(Page(web, SHOP + "crash").customer()) == (0, 12)
    assert headings(Page(web, SHOP + "rolling-update", "b", "kubectl get deployment web").customer()) == [
        "Hat shop",
        "Hat shop: SALE",
    ]


@pytest.mark.parametrize("step", ["own-layer", "repair"])
def test_no_stream_gives_away_an_answer_or_a_cause(web, step):
    assert Page(web, SHOP + step).customer() is None


def test_a_here_document_draws_what_a_file_draws(web):
    claim = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: notes}\n"
    claim += "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n"
    page = Page(web, "sandbox", f"cat > claim.yaml <<'EOF'\n{claim}EOF", "kubectl apply -f claim.yaml")
    from_file = page.cards()["PersistentVolumeClaim default/notes"]
    page.type("kubectl delete pvc notes", f"kubectl apply -f - <<'EOF'\n{claim}EOF")
    assert page.cards()["PersistentVolumeClaim default/notes"] == from_file


def test_exit_code_zero_is_a_success(web):
    cards = Page(web, "sandbox", "docker run --name good busybox true; docker run --name bad busybox false").cards()
    assert [cards[f"Container {name}@workstation"]["health"] for name in ("good", "bad")] == ["ok", "down"]


@pytest.mark.slow
def test_a_rejected_route_is_unhealthy_and_listeners_are_in_their_gateway(web):
    cards = Page(web, "lesson/gateway-api@attach", "b").cards()
    route = cards["HTTPRoute marketing/blog"]
    assert (route["health"], route["state"]) == ("down", "Accepted=False")
    assert [part["name"] for part in cards["Gateway default/public"]["parts"]] == ["http", "https"]


def test_an_etcd_member_that_is_cut_off_cannot_vote():
    text = run("sandbox", "--world", "ha", lines=["unplug cp-3", "sleep 20", "picture etcd quorum"]).stdout
    assert [line.split()[1] for line in text.splitlines() if "cannot vote" in line] == ["cp-3"]


def test_an_image_is_inside_its_host(web):
    cards = Page(web, "sandbox", "docker pull nginx:1.27").cards()
    assert "Image nginx:1.27@workstation" in [part["id"] for part in cards["Host workstation"]["parts"]]


@pytest.mark.slow
def test_kubeadm_init_draws_a_control_plane_in_its_machine(web):
    cards = Page(web, "lesson/build-a-cluster@init", "ssh cp-1", "kubeadm init --config kubeadm.yaml").cards()
    assert {"etcd", "kube-apiserver", "kube-scheduler"} <= {part["name"] for part in cards["Node cp-1"]["parts"]}
    assert not any("Role" in name for name in cards)
