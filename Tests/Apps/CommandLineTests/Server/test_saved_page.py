"""A learner's own replay page in `kubestep web`, and when it is refused."""

import base64
from pathlib import Path

import pytest
from class_client import at
from support import MINE, author, run, start_pod
from test_window import HOUR, WORK, assign, hosted, refused
from web_client import Web


def saved(web, session, **fields):
    html = base64.b64decode(web.post("page", session=session, **fields)["data"]).decode()
    assert "There is no picture" not in html.partition('id="page-data"')[2].partition("</script>")[0]
    return html


@pytest.mark.slow
def test_the_page_is_what_convert_writes_and_leaves_no_files(monkeypatch):
    author()
    Path("temporary").mkdir()
    monkeypatch.setenv("TMPDIR", str(Path("temporary").resolve()))
    with Web(*MINE) as web:
        for session in ("lesson/demo", "lesson/missing", "nothing"):
            refused("404", web, "page", session=session)
        web.type("lesson/demo", "", start_pod("one"))
        Path("a.cast").write_bytes(base64.b64decode(web.post("transcript", session="lesson/demo")["data"]))
        for language in ("en", "zh-Hans"):
            converted = run("transcript", "convert", "a.cast", "--to=html", "--lang", language, *MINE).stdout
            assert saved(web, "lesson/demo", language=language) == converted
        assert not list(Path("temporary").iterdir())


def test_a_practice_exam_has_a_page_only_once_it_is_over():
    with Web() as web:
        web.post("start", session="exam", topics=["health-checks"])
        web.type("exam", "kubectl get pods")
        refused("403.*submit your exam", web, "page", session="exam")
        web.type("exam", "submit", "yes")
        assert "Sample solution" in saved(web, "exam")


@pytest.mark.slow
def test_an_assigned_exam_closes_every_page_and_its_own_until_the_solutions():
    exam = {"topics": ["health-checks"], "tasks": 1}
    Path("work").mkdir()
    with hosted() as web:
        web.type("sandbox", "echo my-notes")
        web.post("start", session="exam", topics=exam["topics"])
        web.type("exam", "submit", "yes")
        assign(exam=exam, closes=at(HOUR))
        web.post("start", session=WORK)
        for session in (WORK, "sandbox", "exam"):
            refused("403.*submit your exam", web, "page", session=session)
        web.type(WORK, "submit", "yes")
        assert "my-notes" in saved(web, "sandbox")
        for session in (WORK, "exam"):
            refused("403.*closed until", web, "page", session=session)
        assign(exam=exam, closes=at(-1))
        assert saved(web, WORK)


def test_an_assigned_lesson_keeps_the_page_of_its_practice_copy_too():
    author()
    Path("work").mkdir()
    with hosted(*MINE) as web:
        web.type("lesson/demo", "", "solution", "yes")
        assign(lesson="demo", closes=at(HOUR))
        web.type(WORK, "")
        for session in (WORK, "lesson/demo"):
            refused("403", web, "page", session=session)
        assign(lesson="demo", closes=at(-1))
        assert saved(web, WORK)
