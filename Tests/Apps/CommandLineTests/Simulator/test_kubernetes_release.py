"""How a sandbox or a lesson gets its Kubernetes release."""

from pathlib import Path

from support import grade, run

LESSON = """format: 1
id: one
version: 1
title: One
minutes: 1
world: {nodes: 1}
steps:
  - {id: look, kind: task, solution: kubectl create namespace a, checks: [{object: namespace/a}]}
"""


def test_the_flag_overrides_the_world_file():
    Path("world.yaml").write_text('kubernetes: "1.34"\nmachines: [{name: a}]\n')
    assert "v1.34.5" in run("sandbox", "--world", "world.yaml", "-c", "kubectl get nodes").stdout
    assert "v1.33.9" in run("sandbox", "--world", "world.yaml", "--kubernetes", "1.33", "-c", "kubectl get no").stdout


def test_an_unsupported_release_is_refused():
    result = run("sandbox", "--kubernetes", "1.31", "-c", "true")
    assert (result.returncode, "1.32, 1.33" in result.stderr) == (2, True)
    Path("world.yaml").write_text('machines: [{name: a}]\nkubernetes: "2.0"\n')
    result = run("sandbox", "--world", "world.yaml", "-c", "true")
    assert (result.returncode, "kubernetes must be one of" in result.stderr) == (3, True)


def test_a_transcript_replays_in_its_release():
    run("sandbox", "--kubernetes", "1.35", "--record", "a.cast", "-c", "kubectl get nodes")
    assert "v1.35.7" in run("play", "a.cast", "--step", lines=["", "kubectl version"]).stdout


def test_the_innermost_release_applies_and_is_archived():
    Path("course/01-one").mkdir(parents=True)
    course = "format: 1\ntitle: C\nlessons: [{id: one, folder: 01-one, title: One, present: true}]\n"
    Path("course/01-one/en.md").write_text("# One\n\n## look: Look\n\nCreate the namespace `a`.\n")

    def version(in_course, lesson, *options):
        Path("course/course.yaml").write_text(course + in_course)
        Path("course/01-one/lesson.yaml").write_text(lesson)
        lines = ["kubectl get nodes", "kubectl create namespace a"]
        return run("learn", "one", "--lessons", "course", *options, lines=lines).stdout

    assert "v1.32.13" in version("", LESSON)
    assert "v1.35.7" in version('kubernetes: "1.35"\n', LESSON, "--record", "a.cast")
    assert run("archive", "--lessons", "course", "--force").returncode == 0
    assert "v1.34.5" in version('kubernetes: "1.35"\n', LESSON + 'kubernetes: "1.34"\n')
    named = LESSON.replace("{nodes: 1}", '{name: single, kubernetes: "1.33"}')
    assert "v1.33.9" in version("", named + 'kubernetes: "1.34"\n')
    assert "'verified'" in repr(grade("a.cast", "--lessons", "course"))


def test_a_question_without_a_world_has_the_course_release():
    assert "Server Version: v1.36" in run("quiz", "request-stages", lines=["kubectl version"]).stdout
