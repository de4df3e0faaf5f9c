"""Exam conditions, curricula, and what a quiz draws from."""

import json

import pytest
import yaml
from support import ROOT, copy_course, edit_yaml, grade, run, terminal


@pytest.mark.slow
def test_cluster_time_follows_the_clock_and_replays():
    child = terminal("exam", "--topic", "labelled-pod", "--record", "a.cast")
    ages = []
    for pause in [0, 4]:
        child.expect("exam 1/1")
        child.delaybeforesend = pause
        child.sendline("echo now=$(date +%s)")
        child.expect(r"now=(\d+)\s")
        ages.append(int(child.match[1]))
    assert ages[1] - ages[0] >= 4
    child.delaybeforesend = None
    for line in ["submit", "yes"]:
        child.sendline(line)
    child.read()
    row = grade("a.cast", "--detail")[0]
    assert (row["status"], row["screen"]) == ("verified", "same")


def test_k_works_after_ssh():
    result = run("exam", "--topic", "static-pod", lines=["ssh control-plane", "k get nodes -o name"])
    assert "node/node-1" in result.stdout


@pytest.mark.slow
def test_draws_and_lists_follow_the_curriculum():
    for exam in yaml.safe_load((ROOT / "lessons/practice.yaml").read_text())["exams"]:
        listed = json.loads(run("exam", "--list", "--json", "--topic", exam["id"]).stdout)["tasks"]
        domains = {task["id"]: task["domain"] for task in listed}
        result = json.loads(run("exam", "--json", "--topic", exam["id"], "--tasks", 20).stdout)
        drawn = [domains[task["id"]] for task in result["tasks"]]
        assert [drawn.count(d["id"]) * 5 for d in exam["domains"]] == [d["weight"] for d in exam["domains"]]


def test_the_report_names_the_weak_domain_and_its_lesson():
    report = run("exam", "--topic", "claim-that-waits", "--lang", "zh-Hans").stdout
    assert "存储：0%" in report
    assert "kubestep learn persistent-volumes" in report


def test_a_competency_must_name_real_tasks():
    lessons = copy_course()
    edit_yaml(lessons / "practice.yaml", lambda d: d["exams"][0]["domains"][0]["competencies"][0].update(tasks=["x"]))
    assert "unknown task x" in run("exam", "--list", "--lessons", lessons).stderr


def test_a_missed_question_is_shown_by_its_text_and_reviewed():
    results = run("quiz", "not-equal", "--learner", "a", lines=["skip"]).stdout.split("fully correct")[1]
    assert "env=prod" in results
    assert "not-equal" not in results.split("Study:")[0]
    assert "Nothing is due" not in run("review", "--learner", "a", lines=["skip"]).stdout
    assert "Nothing is due" in run("review", "--learner", "b").stdout


def test_a_nested_shell_has_k_and_can_submit():
    lines = ["ssh control-plane", "sudo -i", "k version --client"]
    result = run("exam", "--topic", "etcd-backup", lines=lines)
    assert "Client Version" in result.stdout
    assert ("Not passed" in result.stdout, result.returncode) == (True, 1)


def test_a_root_shell_names_its_host():
    child = terminal("exam", "--topic", "etcd-backup")
    for line in ("ssh control-plane", "sudo -i", "cd /etc"):
        child.expect("exam 1/1")
        child.sendline(line)
    child.expect("root@control-plane:/etc# ")


def test_a_scripted_exam_that_quits_has_not_passed():
    result = run("exam", "--topic", "liveness", lines=["quit"])
    assert result.returncode == 1
    assert "without being submitted" in result.stderr
