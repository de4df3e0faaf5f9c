"""What a beginner sees in the first lessons of the track."""

import re

import pytest
from sample_inputs import sample_inputs
from support import repeats, run

LATER_TERMS = r"quorum|admission|etcd|scheduler|kube-proxy|taint|NoSchedule|NoExecute"


def play(lesson):
    result = run("learn", lesson, lines=sample_inputs(lesson))
    assert result.returncode == 0
    return " ".join((result.stdout + result.stderr).split())


@pytest.mark.slow
def test_the_first_lesson_crashes_with_code_1_and_avoids_later_terms():
    screen = play("docker-and-kubernetes")
    assert set(re.findall(r"(dockerd|kubelet)\S* reports that .{1,60}? exited with code (\d+)", screen)) == {
        ("dockerd", "1"),
        ("kubelet", "1"),
    }
    assert re.findall(rf"(?i){LATER_TERMS}|toleration|API server|selector|annotation|Completed", screen) == []


@pytest.mark.parametrize("lesson", repeats("workloads", "manifests"))
def test_lessons_before_architecture_avoid_its_terms(lesson):
    assert re.findall(rf"(?i){LATER_TERMS}", play(lesson)) == []
