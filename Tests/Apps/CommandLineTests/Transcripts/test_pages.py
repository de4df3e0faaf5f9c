"""`transcript convert --to html`, judged by the data that the page embeds."""

import json
import re
from pathlib import Path

import pexpect
import pytest
from support import (
    MINE,
    RELEASES,
    ROOT,
    SOLUTION,
    author,
    edit_yaml,
    learn,
    pod_task,
    read,
    repeats,
    run,
    start_pod,
    terminal,
    write,
)


def convert(path, *words):
    result = run("transcript", "convert", path, "--to", "html", *words)
    assert (result.returncode, result.stderr) == (0, "")
    return result.stdout


def data(html):
    return json.loads(re.search(r'id="page-data">(.*?)</script>', html)[1])


def screen(page):
    return "".join(
        turn.get("before", "") + (turn["prompt"] + turn["input"] + "\n" if "input" in turn else "") + turn["output"]
        for turn in page["terminal"]["turns"]
    )


def notices(page):
    return " ".join(notice["english"] for notice in page["notices"])


def assert_whole(page, path):
    assert screen(page) == run("transcript", "convert", path, "--to", "text").stdout
    assert len(page["pictures"]["frames"]) == len(page["terminal"]["turns"])
    assert not any(notice["isWarning"] for notice in page["notices"])


@pytest.mark.slow
@pytest.mark.parametrize("lesson", repeats("architecture", "flannel"))
def test_largest_transcripts_keep_their_details_under_2_mb(lesson):
    path = ROOT / f"transcripts/{lesson}.en.cast"
    html = convert(path)
    page = data(html)
    assert len(html.encode()) < 2_000_000
    assert_whole(page, path)
    assert [layer["field"] for layer in page["pictures"]["details"]] == ["yaml", "changes", "why"]
    assert "left out" not in notices(page)
    assert [mark["id"] for mark in page["marks"] if mark["kind"] == "task"] == read(path).start["steps"]


@pytest.mark.slow
def test_a_load_report_and_an_offer_to_wait_cause_no_notice():
    path = ROOT / "transcripts/load-balancers.en.cast"
    page = data(convert(path))
    assert_whole(page, path)
    assert "500 requests from" in screen(page)
    assert page["notices"] == []
    page = data(convert(ROOT / "transcripts/configuration-and-storage.en.cast"))
    assert "This task only needs time" in screen(page)
    assert page["notices"] == []


@pytest.mark.parametrize(
    ("name", "tasks"), repeats(("0.2.0/pod-network.zh-Hans", 14), ("0.4.0/exam", 6), ("0.4.0/interview", 2))
)
def test_earlier_releases(name, tasks):
    path = RELEASES / (name.replace("/", "/hand-ins/") + ".cast")
    html = convert(path)
    page = data(html)
    assert_whole(page, path)
    assert len({mark["id"] for mark in page["marks"] if mark["kind"] == "task"}) == tasks
    assert "another version" in notices(page)
    assert ('<html lang="zh-Hans">' in html) == ("zh" in name)


def test_marks_and_identical_bytes():
    author()
    learn(["", "kubectl get pod nope", "done", "hint", start_pod("one"), "", "a", "b", "", "skip"])
    html = convert("a.cast", *MINE)
    assert [(mark["at"], mark["kind"], mark.get("id")) for mark in data(html)["marks"]][:8] == [
        (0, "task", "intro"),
        (1, "task", "one"),
        (2, "failed", "one"),
        (3, "wrong", "one"),
        (4, "hint", "one"),
        (6, "task", "ask"),
        (7, "wrong", "ask"),
        (9, "task", "two"),
    ]
    assert data(html)["notices"] == []
    assert convert("a.cast", *MINE, "--output", "a.html") == ""
    assert Path("a.html").read_text() == html


@pytest.mark.slow
def test_lesson_that_was_resumed_in_a_new_cluster():
    def sit(lines):
        child = terminal("learn", "demo", *MINE, "--record", "a.cast")
        for line in [*lines, "quit"]:
            child.expect(r"demo \d/\d \S+ ")
            child.sendline(line)
        child.expect(pexpect.EOF)

    author()
    run("archive", *MINE)
    sit(SOLUTION[:3])
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][1].update(pod_task("renamed")))
    sit(SOLUTION[3:6])
    assert any(record.get("restart") for record in read("a.cast").records)
    page = data(convert("a.cast", *MINE))
    assert_whole(page, "a.cast")
    assert {"Pod default/one", "Pod default/two"} <= {x for x in page["pictures"]["pool"] if isinstance(x, str)}


def test_problems_are_stated_beside_the_terminal():
    author()
    cast = read(learn())
    missing = data(convert("a.cast"))
    assert "could not be replayed" in notices(missing) and "--lessons" in notices(missing)
    assert missing["pictures"]["frames"] == [] and "pod/one created" in screen(missing)
    assert len(missing["marks"]) == 5

    cast.lines[1]["line"] = start_pod("other")
    write("edited.cast", cast.text())
    assert "was modified" in notices(data(convert("edited.cast", *MINE)))
    write("sealed.cast", cast.sealed())
    assert "different result at input 2" in notices(data(convert("sealed.cast", *MINE)))

    write("foreign.cast", '{"version":3,"term":{"cols":80,"rows":24}}\n[0.1,"o","hello\\r\\n"]\n')
    foreign = data(convert("foreign.cast"))
    assert screen(foreign) == "hello\n" and "not recorded by kubestep" in notices(foreign)


@pytest.mark.slow
def test_replay_stops_at_the_time_limit():
    run("sandbox", "--record", "a.cast", lines=["kubectl get nodes", "true"])
    cast = read("a.cast")
    cast.lines[1]["line"] = "for ((i = 0; i < 999999; i++)); do kubectl get nodes -o yaml >/dev/null; done"
    write("a.cast", cast.sealed())
    page = data(convert("a.cast", "--limit", "1"))
    assert len(page["pictures"]["frames"]) == 2
    assert "no picture from input 2 on" in notices(page) and "it took more than" in notices(page)


def test_replay_leaves_the_disk_alone():
    write("pod.yaml", run("sandbox", "-c", start_pod("recorded") + " --dry-run=client -o yaml").stdout)
    lines = ["kubectl apply -f pod.yaml", "capture out.pcapng kubectl exec recorded -- curl -s localhost"]
    run("sandbox", "--record", "a.cast", lines=lines)
    Path("out.pcapng").unlink()
    write("pod.yaml", "changed")
    page = data(convert("a.cast"))
    assert "Pod default/recorded" in page["pictures"]["pool"] and page["notices"] == []
    assert not Path("out.pcapng").exists()
