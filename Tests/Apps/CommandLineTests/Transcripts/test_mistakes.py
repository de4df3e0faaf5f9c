"""Replays and reports mark only the learner's own mistakes."""

import pytest
from support import MINE, RELEASES, author, edit_yaml, grade, learn, read, run, start_pod, write
from test_pages import convert, data

ONE, TWO = start_pod("one"), start_pod("two")
MISSING = "kubectl get pod ghost"


def mistakes(path, *words):
    marks = data(convert(path, *words))["marks"]
    return [(mark["kind"], mark["text"]) for mark in marks if mark["kind"] in ("wrong", "failed")]


@pytest.fixture
def two_pods():
    """A task with two commands, an unasked hint between them, and a failing command in its text."""
    author("one summary")
    task = {
        "checks": [{"object": "pod/one"}, {"object": "pod/two"}],
        "solution": [ONE, TWO],
        "hints": [{"id": "more", "prompt": True, "when": [{"typed": "kubectl run*"}]}],
    }
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][0].update(task))
    for language in ("en", "zh-Hans"):
        text = f"# Demo\n## one: Pods\nSee `{MISSING}` fail.\n### hint more\nNot there yet.\n## summary: End\nBye.\n"
        write(f"mine/demo/{language}.md", text)


@pytest.mark.usefixtures("two_pods")
@pytest.mark.parametrize(
    ("lines", "expected", "attempts"),
    [
        ([ONE, "done", TWO], [], 1),
        (["kubectl run two --image=httpd", ONE], [], 1),
        (["kubectl get po/ghost", "", "kubectl get pods | grep one", ONE, TWO], [], 1),
        (["kubectl gte pods", "", "objective", ONE, TWO], [("failed", "kubectl gte pods")], 1),
        ([start_pod("uno"), ONE, TWO], [("wrong", start_pod("uno"))], 2),
    ],
)
def test_only_own_mistakes_are_marked_and_counted(lines, expected, attempts):
    learn(lines)
    assert mistakes("a.cast", *MINE) == expected
    [row] = grade("a.cast", *MINE, "--detail")
    assert (row["status"], row["score"], row["steps"][0]["attempts"]) == ("verified", 4, attempts)


def test_missing_quotes_are_a_mistake():
    lines = ["kubectl label pods -l env in (prod,qa) tier=gold", "kubectl label pods -l 'env in (prod,qa)' tier=gold"]
    run("learn", "selectors", "--step", "gold", "--record", "a.cast", lines=lines)
    assert mistakes("a.cast") == [("wrong", lines[0])]


@pytest.mark.slow
def test_a_released_transcript_is_not_blamed_for_the_tutors_commands():
    [path] = RELEASES.glob("0.7.0/hand-ins/docker-and-kubernetes.*.cast")
    cast = read(path)
    assert any(line["exit"] and not line["line"] for line in cast.lines)
    # The inputs after the last mistake would only lengthen the replay.
    last = next(line for line in cast.lines if "scael" in line["line"])
    del cast.events[[data for _, _, data in cast.events].index(last) + 1 :]
    marked = mistakes(write("short.cast", cast.text()))
    assert [text.split()[1] for kind, text in marked if kind == "failed"] == ["appyl", "scael"]
    commands = [text for kind, text in marked if kind == "wrong" and text.startswith(("docker", "kubectl"))]
    assert commands == ["docker run -d -p 80:8080 shop/web:1"]
