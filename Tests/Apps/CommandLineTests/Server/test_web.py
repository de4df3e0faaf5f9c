"""`kubestep web` for one learner: the same work as in a terminal, each input exactly once, and its guards."""

import base64
import json
import re
import resource
import signal
from pathlib import Path

import pexpect
import pytest
from support import MINE, SOLUTION, author, grade, learn, read, remarks, run, start_pod, terminal, verdict, write
from web_client import Refused, Web, text

DEMO = "lesson/demo"


def transcript(name):
    (path,) = Path("state").rglob(f"{name}.*.cast")
    return path


def recorded(name):
    return [record["line"] for record in read(transcript(name)).lines]


def buttons(state):
    return [action["line"] for action in state["controls"]["actions"]]


def test_lesson_moves_between_browser_and_terminal():
    author(prose="Run *one* `pod`.")
    with Web(*MINE) as web:
        opening = web.post("open", session=DEMO)
        heading, paragraph = opening["turns"][0]["blocks"][:2]
        assert (heading["marker"], heading["text"], buttons(opening)) == ("demo 1/5", "Step", [""])
        assert paragraph["parts"][1:4] == [["emphasis", "one"], ["text", " "], ["code", "pod"]]
        assert [goal["isMet"] for goal in web.type(DEMO, "")["controls"]["checklist"]] == [False]

        child = terminal("learn", "demo", *MINE)
        child.expect("demo 2/5 > ")
        with pytest.raises(Refused, match="409.*open in a terminal"):
            web.type(DEMO, "kubectl get pods")
        for line in [*SOLUTION[1:3], "quit"]:
            child.sendline(line)
        child.expect(pexpect.EOF)

        assert web.type(DEMO, "a")["outcome"] == "stale"
        state = web.post("state", session=DEMO)
        assert state["controls"]["choices"] == {"form": "choice", "letters": ["a", "b"]}
        assert "pod/one created" in "".join(map(text, state["turns"]))
        web.type(DEMO, *SOLUTION[3:])
        assert [(row["state"], row["isNext"]) for row in web.post("course")["lessons"]] == [("passed", False)]
        Path("web.cast").write_bytes(base64.b64decode(web.post("transcript", session=DEMO)["data"]))
    assert recorded("demo") == SOLUTION
    (row,), (piped,) = grade("web.cast", *MINE, "--detail"), grade(learn(), *MINE)
    assert verdict(row) == verdict(piped) and row["passed"] and "truncated" not in remarks(row)


def test_retries_and_crashes_neither_lose_nor_repeat_an_input():
    with Web() as web:
        paste = web.input("sandbox", "echo 1 >> f\ncat >> f <<EOF\n2\n\nEOF\nvi g\necho 3 >> f\necho 'open\n")
        other_tab = web.input("sandbox", "echo 4 >> f")
        editor = web.send(paste)["editor"]
        assert web.send(other_tab)["outcome"] == "stale"
        web.crash()
        saving = paste | {"editor": editor["id"], "edited": "文本\n"}
        for _ in range(2):
            state = web.send(saving)
            assert (state["outcome"], state["draft"]) == ("done", "echo 'open\n\n")
            assert web.send(saving)["draft"] == state["draft"]
            web.crash()
        assert web.send(other_tab)["outcome"] == "stale"
        assert web.output("sandbox", "cat f g") == "1\n2\n\n3\n文本\n"
        assert web.send(paste)["outcome"] == "done"
    assert recorded("sandbox") == ["echo 1 >> f", "cat >> f <<EOF\n2\n\nEOF", "vi g", "echo 3 >> f", "cat f g"]
    assert grade(transcript("sandbox"))[0]["status"] == "verified"


def test_interrupt_stops_a_command_and_the_rest_of_its_paste():
    with Web() as web:
        loop = "for i in $(seq 1000); do kubectl create deployment d$i --image=nginx --replicas=5000; sleep 60; done"
        request = web.input("sandbox", loop + "\necho later")
        assert web.post("input", **request)["outcome"] == "running"
        assert web.post("course")["lessons"]
        with pytest.raises(Refused, match="503"):
            web.post("open", session="quiz")
        web.post("interrupt", session="sandbox")
        assert web.send(request)["outcome"] == "done"
    assert len(recorded("sandbox")) == 1


def test_input_that_cannot_be_saved_is_refused_and_can_be_retried():
    # With SIGXFSZ ignored, a write beyond the size limit fails as it does on a full disk.
    with Web(preexec_fn=lambda: signal.signal(signal.SIGXFSZ, signal.SIG_IGN)) as web:
        web.type("sandbox", "echo 1 >> f")
        unlimited = resource.RLIM_INFINITY
        resource.prlimit(web.process.pid, resource.RLIMIT_FSIZE, (transcript("sandbox").stat().st_size, unlimited))
        request = web.input("sandbox", "echo 2 >> f # " + "x" * 500)
        with pytest.raises(Refused, match="507.*Not saved: file too large"):
            web.send(request)
        with pytest.raises(Refused, match="507"):
            web.post("upload", name="big", data="A" * 100_000)
        resource.prlimit(web.process.pid, resource.RLIMIT_FSIZE, (unlimited, unlimited))
        web.send(request)
        assert web.output("sandbox", "cat f") == "1\n2\n"
    assert grade(transcript("sandbox"))[0]["status"] == "verified"


def test_uploads_downloads_and_the_start_folder():
    write("local.txt", "from the disk\n")
    write(".ssh/id_rsa", "secret\n")
    with Web() as web:
        for name in ("site/首页.html", "pod.yaml"):
            web.post("upload", name=name, data=base64.b64encode(b"<b>\n").decode())
        for name in ("../x", "/x", "site", "pod.yaml/x", "", "a\nb"):
            with pytest.raises(Refused, match="400"):
                web.post("upload", name=name, data="")
        with pytest.raises(Refused, match="413"):
            web.post("upload", name="big", data=base64.b64encode(bytes(2**20 + 1)).decode())
        web.crash()
        assert web.output("sandbox", "cat site/首页.html local.txt") == "<b>\nfrom the disk\n"
        assert "pod.yaml" in web.output("sandbox", "ls") and web.output("sandbox", "ls site") == "首页.html\n"
        assert "secret" not in web.output("sandbox", "cat .ssh/id_rsa")
        web.type("sandbox", "echo saved > out", "save out", "capture ping.pcapng on node-1 ping -c 1 node-2")
        assert base64.b64decode(web.post("download", name="out")["data"]) == b"saved\n"
        assert base64.b64decode(web.post("download", name="ping.pcapng")["data"])[:4] == b"\n\r\r\n"
        left = web.post("delete", name="out")
        assert [file["name"] for file in left] == ["ping.pcapng", "pod.yaml", "site/首页.html"]
    assert not Path("out").exists() and not Path("ping.pcapng").exists()


@pytest.mark.slow
def test_practice_modes_are_saved_and_feed_the_review():
    with Web() as web:
        assert web.type("sandbox", "quiz not-equal")["go"] == "quiz"
        web.type("quiz", "skip")
        web.crash()
        assert web.type("quiz", "")["isOver"]
        assert "1 question is due for review." in [row["reason"] for row in web.post("course")["progress"]["next"]]
        web.post("start", session="quiz", review=True)
        assert web.post("open", session="quiz", language="zh-Hans")["prompt"].startswith("测验 1/1")
        assert web.type("sandbox", "open selectors")["go"] == "lesson/selectors"
        assert web.type("sandbox", "quit")["go"] == ""
        for line in ("quiz --import", "open selectors --fresh", "open selectors flannel", "lessons --json"):
            assert f"does not take {line.split()[-1]}." in web.output("sandbox", line)
        assert web.post("complete", session="sandbox", text="kubectl get depl")[0]["text"] == "deployments"

        assert web.type("interview", "I would check the events.")["controls"]["choices"]["form"] == "choice"
        web.post("start", session="exam", count=2)
        state = web.type("exam", "flag", "task 2")
        assert [(task["isFlagged"], task["isCurrent"]) for task in state["controls"]["tasks"]] == [(1, 0), (0, 1)]
        assert 0 < state["millisecondsLeft"] <= 14 * 60_000
        assert not state["frames"] and not state["controls"]["checklist"]
        assert buttons(web.type("exam", "submit")) == ["yes", "no"]
        (result,) = web.type("exam", "yes")["turns"][-1]["blocks"]
        assert result["card"]["hasPassed"] is False and len(result["card"]["rows"]) == 2
        retry = {"session": "exam", "retry": "exam", "topics": [result["card"]["rows"][1]["id"]]}
        for wrong in ({"topics": ["cka"]}, {"session": "quiz"}):
            with pytest.raises(Refused, match="404"):
                web.post("start", **{**retry, **wrong})
        web.post("start", **retry)
        assert len(web.type("exam", "flag")["controls"]["tasks"]) == 1
        # An exam that is under way cannot be rehearsed.
        with pytest.raises(Refused, match="404"):
            web.post("start", **retry)
        web.type("exam", "submit", "yes")
    assert {row["status"] for row in grade(*Path("state").rglob("*.cast"), "--detail")} == {"verified"}


def test_guards():
    with Web() as web:

        def status(path="api/course", body="{}", **headers):
            return web.fetch("POST", path, body, **{"X_Requested_With": "kubestep"} | headers).status

        assert status() == status(Origin=f"http://{web.address}", Sec_Fetch_Site="same-origin") == 200
        assert status("/school/tutor" + web.root + "api/course") == 200
        assert status(Origin="https://school.example", X_Forwarded_Host="school.example") == 200
        for headers in (
            {"X_Requested_With": None},
            {"Origin": "http://other.example"},
            {"Origin": "null"},
            {"Host": "other.example"},
            {"Sec_Fetch_Site": "same-site"},
        ):
            assert status(**headers) == 403, headers
        assert status("/api/course") == status("/" + "0" * 32 + "/api/course") == 403
        assert [web.fetch(method, "api/course").status for method in ("GET", "PUT", "OPTIONS")] == [404, 405, 405]
        assert status(body="[") == status(body="[" * 100_000) == status("api/input") == 400
        assert status("api/open", '{"session": "lesson/../x"}') == status("api/nothing") == 404
        assert status(body=None, Content_Length=str(2**21 + 1)) == 413
        with pytest.raises(Refused, match="413"):
            web.type("sandbox", "x" * (2**18 + 1))
        policy = web.fetch("GET", "").headers["Content-Security-Policy"]
        assert "default-src 'none'" in policy and "frame-ancestors 'none'" in policy and "unsafe" not in policy
        assert "^[]0;x\\u202e" in web.output("sandbox", "printf '\\033]0;x\u202e'")
        assert any(status("api/interrupt") == 429 for _ in range(5_000))


def test_command_line(monkeypatch):
    write("taken", "")
    for words, message in (
        (["--hosted"], "JUPYTERHUB_USER"),
        (["--address", "school.example"], "--address must be an IP address"),
        (["--address", "127.0.0.1", "--socket", "s"], "cannot be combined"),
        (["--socket", "taken"], "file exists"),
        (["--assignments", "."], "needs --learner"),
        (["--assignments", "missing", "--learner", "s1"], "no such file"),
    ):
        result = run("web", "--no-open", *words)
        assert result.returncode == 2 and message in result.stderr, words
    with Web("--socket", "s") as web:
        assert Path("s").stat().st_mode & 0o777 == 0o600 and re.fullmatch(r"/\w{32}/", web.root)
        assert run("web", "--socket", "s").returncode == 2
    Path(write("browser", '#!/bin/sh\necho "$1" > url.new && mv url.new url && kill -INT $PPID\n')).chmod(0o755)
    monkeypatch.setenv("BROWSER", "./browser")
    result = run("web")
    assert result.returncode == 130 and result.stderr.startswith("kubestep is at " + Path("url").read_text()[:22])


def test_transcript_page_typesets_only_what_was_recorded():
    def paragraphs():
        html = run("transcript", "convert", "a.cast", "--to", "html", *MINE).stdout
        opening = json.loads(re.search(r'id="page-data">(.*?)</script>', html)[1])["prose"][0]
        return [block["parts"] for _, _, block in opening if block.get("style") == "text"]

    author(prose="Run *one* pod.")
    learn(["", start_pod("one")])
    assert paragraphs() == [[["text", "Run "], ["emphasis", "one"], ["text", " pod."]]]
    author(prose="Run *another* pod.")
    assert paragraphs() == []
