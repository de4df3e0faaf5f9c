"""The interview: topic coverage, piped self-assessment, lists and the revision sheet."""

import json

import pytest
from support import RELEASES, grade, read, run, write

TOPICS = """
what-is-kubernetes docker-versus-kubernetes orchestration architecture pods pod-creation api-server etcd scheduler
controllers kubelet kube-proxy static-pods pause-container selectors replicasets services dns ingress cni-and-flannel
monitoring pending-pods image-versus-container compose probes restarts-and-crash-loops graceful-termination
init-containers rollout-settings statefulsets daemonsets jobs autoscaling requests-and-limits affinity-and-taints
configmaps-and-secrets persistent-storage rbac network-policy headless-services namespaces-and-quotas draining
canary-releases container-privileges docker-volumes containers-versus-vms kernel-isolation image-layers
cmd-versus-entrypoint copy-versus-add smaller-images docker-network-modes pod-phases pull-policy qos-and-memory-kills
ipvs-versus-iptables calico helm custom-resources-and-operators log-collection manifests certificates upgrades kubectl
"""
ANSWER = "Readiness gates TRAFFIC, and liveness restarted it"


def probes(*lines, options=()):
    return run("interview", "three-probes", "--lang", "en", *options, lines=lines).stdout


def test_questions_cover_all_topics():
    questions = json.loads(run("interview", "--list", "--json").stdout)["questions"]
    assert len(questions) >= 90
    assert len(set(TOPICS.split())) == 64
    assert {topic for question in questions for topic in question["topics"]} == set(TOPICS.split())


def test_every_question_has_follow_ups():
    questions = json.loads(run("interview", "--list", "--json").stdout)["questions"]
    assert [question["id"] for question in questions if len(question["followUps"]) not in (2, 3, 4)] == []


@pytest.mark.parametrize(
    ("lines", "verdict"),
    [
        ([ANSWER, ""], "0 of 4"),
        (["traffic restart slow kubelet", "yes", "2"], "1 of 4"),
        ([ANSWER, "kubelet runs them", "4"], "1 of 4"),
        ([ANSWER, "1-3"], "3 of 4"),
        ([ANSWER, "9", "全部"], "4 of 4"),
        ([ANSWER, "none"], "0 of 4"),
        (["", ""], "0 of 4"),
    ],
)
def test_marking(lines, verdict):
    assert verdict in probes(*lines)


def test_ending_names_weak_questions_and_their_lesson():
    ending = probes(ANSWER, "", "交卷").split("Weak questions")[1]
    assert "How do liveness" in ending
    assert "kubestep learn workloads" in ending


@pytest.mark.parametrize(("covered", "score"), [("1 2", 0.5), ("", 0)])
def test_piped_questions_take_four_lines_each(covered, score):
    lines = [ANSWER, covered, "", "", ANSWER, "all", "", ""]
    run("interview", "three-probes", "rbac-model", "--record", "a.cast", lines=lines)
    row = grade("a.cast")[0]
    assert (row["status"], row["maximum"]) == ("verified", 2)
    assert [(step["kind"], step["score"]) for step in row["steps"]] == [("interview", score), ("interview", 1)]


@pytest.mark.parametrize(
    ("answer", "reply"),
    [("Describe it and check the quota", ""), ("查看事件", "+2"), ("events, quotas, MetalLB", "-3")],
)
def test_a_transcript_of_0_5_0_keeps_its_keyword_match(answer, reply):
    cast = read(RELEASES / "0.5.0/hand-ins/interview.cast")
    cast.lines[0]["line"], cast.lines[1]["line"] = answer, reply
    row = grade(write("a.cast", cast.sealed()))[0]
    assert (row["status"], row["steps"][0]["score"]) == ("verified", 0.5)


@pytest.mark.parametrize(
    ("language", "heading"), [("en", "### What is a Service?"), ("zh-Hans", "### 什么是 Service？")]
)
def test_revision_sheet(language, heading):
    sheet = run("interview", "services", "--export", "markdown", "--lang", language).stdout
    assert heading in sheet
    assert "Helm" not in sheet


@pytest.mark.parametrize("words", [["nonsense"], ["--id", "nonsense"], ["--export", "pdf"], ["--json"]])
def test_usage_errors(words):
    assert run("interview", *words).returncode == 2
