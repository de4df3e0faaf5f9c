"""The commands behind a picture's controls, and where failed requests end."""

import pytest
from web_client import Web

WEB = "kubectl create deployment web --image=nginx --replicas=3"


@pytest.fixture
def web():
    with Web() as client:
        yield client


def frame_after(web, *lines, **fields):
    number = web.type("sandbox", *lines)["frames"][-1]["n"]
    return web.post("view", session="sandbox", path=["frames", str(number)], **fields)


def test_every_control_types_a_command_that_works(web):
    frame = frame_after(web, "kubectl create ns shop", "kubectl -n shop create deployment web --image=nginx")
    controls = [it for name, offered in frame["controls"]["cards"].items() for it in offered if "node-3" not in name]
    assert {it["action"] for it in controls} == {"delete", "scaleDown", "scaleUp", "unplug", "stop", "unlabel"}
    for control in controls:
        state = web.type("sandbox", control["line"])
        assert not state["turns"][-1]["hasFailed"], control
        web.type("sandbox", "undo")


def test_a_failed_request_ends_at_its_endpoint(web):
    expose = "kubectl expose deployment web --port=80 --target-port=8080"
    frame = frame_after(web, WEB, expose, service="Service default/web")
    (customer,) = [card for card in frame["picture"] if "stream" in card]
    assert not any(journey["isServed"] for journey in customer["stream"])
    ends = {journey["cards"][-1] for journey in customer["stream"]}
    assert len(ends) > 1 and all(end.startswith("Pod default/web-") for end in ends)


def test_a_client_that_exits_with_an_error_has_no_check_mark(web):
    redis = ["kubectl run cache --image=redis:7 --port=6379 --expose", "kubectl run client --image=nginx"]
    frame = frame_after(web, *redis, service="Service default/cache")
    (customer,) = [card for card in frame["picture"] if "stream" in card]
    assert {"text": "no HTTP response", "tone": "mismatch", "isHeading": True} in customer["facts"]
    frame = frame_after(web, "kubectl exec client -- curl -s -m 2 cache:6379")
    assert "exit status" in frame["outcome"] and "OK" not in frame["outcome"]


def test_an_unchanged_count_of_endpoints_is_not_the_outcome(web):
    patch = """kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'"""
    assert "3 ready pods" in frame_after(web, WEB, "kubectl expose deployment web --port=80")["outcome"]
    assert "ready pods" not in frame_after(web, patch)["outcome"]
