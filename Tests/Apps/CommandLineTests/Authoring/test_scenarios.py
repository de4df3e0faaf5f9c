"""Killercoda and Katacoda scenarios, which these tests write themselves, open as lessons."""

import json
import shutil
from pathlib import Path

import pytest
from class_client import WORK, assign, at, student
from support import FIXTURES, grade, repeats, run, verdict, write
from web_client import Web

TEXT = "## Do it\n\n<br>\n\nGo.\n<details><summary>Help</summary>\n\n```\ntouch flag\n```{{exec}}\n</details>\n"


def scenario(folder="lab", image="ubuntu", assets=(), files=None, steps=None, **intro):
    """Each page maps its fields to the contents of their files."""
    pages = [{"text": "Welcome.", **intro}, *(steps or [{"text": TEXT, "verify": "ls flag"}])]
    for number, page in enumerate(pages):
        for field, text in page.items():
            write(f"{folder}/{number}/{field}", text)
    named = [{field: f"{number}/{field}" for field in page} for number, page in enumerate(pages)]
    details = {"intro": named[0], "steps": named[1:], "assets": {"host01": list(assets)}}
    write(f"{folder}/index.json", json.dumps({"title": "A lab", "details": details, "backend": {"imageid": image}}))
    for name, text in (files or {}).items():
        write(f"{folder}/{name}", text)


def learn(*lines, options=()):
    result = run("learn", "lab", *options, lines=lines)
    assert result.returncode in (0, 1), result.stderr
    return " ".join((result.stdout + result.stderr).split())


@pytest.mark.parametrize("name", ["lab", "lab.zip"])
def test_an_assigned_scenario_is_graded(name):
    scenario()
    assert "1 tasks solved by their text" in run("check", "lab").stdout
    assert run("archive", "lab").returncode == 0
    shutil.make_archive("lab", "zip", base_dir="lab")
    write("a.yaml", f"format: 1\nid: a\nlesson: ./{name}\n")
    for learner, lines in {"s1": ["touch flag", "cd /tmp", "done"], "s2": ["ls() { :; }", "done", "", "skip"]}.items():
        run("start", "a.yaml", "--learner", learner, "--record", f"{learner}.cast", lines=["", *lines, ""])
    write("lab/1/verify", "false")
    rows = grade("s1.cast", "s2.cast", "--assignment", "a.yaml")
    assert list(map(verdict, rows)) == [("verified", 4, 4, True), ("verified", 0, 4, False)]


def test_details_stay_folded_until_asked():
    scenario()
    assert "touch flag" not in learn("details", "", "hint", "solution")
    assert "Help touch flag" in learn("", "details 1")


def test_only_a_verify_script_that_passes_keeps_its_effects():
    scenario(steps=[{"verify": "echo x >> runs; test -f flag"}])
    assert "1 runs" in learn("", "done", "touch flag", "done", "wc -l runs")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("image", "shown"),
    repeats(
        ("kubernetes-kubeadm-2nodes", "controlplane /root node/controlplane node/node01"),
        ("kubernetes-kubeadm-1node", "controlplane /root node/controlplane pod"),
        ("minikube", "minikube /root node/minikube pod"),
    ),
)
def test_a_kubernetes_machine(image, shown):
    verify = "kubectl wait --for=condition=Ready pod/web --timeout=1s"
    scenario(image=image, steps=[{"verify": verify}])
    output = learn("", "hostname; pwd; k get no -o name", "kubectl run web --image=nginx", "done")
    assert shown in output and "Solved." in output


def test_assets_and_setup_scripts():
    scenario(
        assets=[{"file": "*.sh", "target": "/usr/local/bin", "chmod": "+x"}, {"file": "**/*.txt", "target": "~/in"}],
        files={"assets/hi.sh": "echo hi\r\n", "assets/a/b.txt": "deep\n", "assets/c.md": ""},
        background="echo HIDDEN; sleep 20; docker volume create data; touch /tmp/ready",
        foreground="set -e\nuntil [ -f /tmp/ready ]; do sleep 1; done\ncd in; export A=7; echo SHOWN; exit",
    )
    output = learn("false; hi.sh; ls; cat a/b.txt; echo $A; docker volume ls -q; hostname", "history")
    assert "SHOWN" in output and "hi a deep 7 data ubuntu" in output
    assert "HIDDEN" not in output and "incomplete" not in output


def test_the_first_page_says_what_is_missing():
    scenario(background="podman ps", steps=[{"background": "terraform init", "text": "[App]({{TRAFFIC_HOST1_80}})"}])
    output = learn()
    for words in ["the setup of the intro needs the command podman", "links to the machine's ports"]:
        assert words in output
    assert "未模拟" in learn(options=["--lang", "zh-Hans"])


@pytest.mark.slow
@pytest.mark.parametrize("script", repeats("while :; do sleep 1; done", "while :; do :; done", "sleep infinity"))
def test_scripts_are_bounded(script):
    scenario(background=script, foreground=script, steps=[{"verify": script}])
    output = learn("", "done", "echo alive")
    assert "did not finish" in output and "alive" in output


def test_katacoda_spellings():
    verify = 'if [ -f flag ]; then printf done; fi'
    scenario(image="ubuntu:2004", courseData="touch a", code="ls", steps=[{"verify": verify, "answer": "Touch it."}])
    output = learn("hostname", "", "done", "details", "touch flag", "done")
    assert "Welcome. a" in output and "host01" in output and "Solution Touch it. Solved." in output
    assert "did not print 'done'" in output


def test_nothing_outside_the_scenario_is_read():
    secret = Path(write("repo/secret", "echo PRIVATE")).resolve()
    assets = [{"file": name, "target": "/in"} for name in ("../../secret", "*")]
    scenario("repo/lab", assets=assets, files={"assets/a": "own"}, foreground=f"cat /in/* {secret}", background="")
    for name in ("0/text", "0/background", "assets/link"):
        Path("repo/lab", name).unlink(missing_ok=True)
        Path("repo/lab", name).symlink_to(secret)
    write("repo/lab/index.json", Path("repo/lab/index.json").read_text().replace("1/text", "../secret"))
    for folder in ("repo", "repo/lab"):
        output = run("learn", folder, lines=[""]).stdout
        assert "own" in output and "../secret" in output and "PRIVATE" not in output


def test_a_repository_is_a_course():
    def ids():
        return [row["id"] for row in json.loads(run("lessons", "--lessons", "repo", "--json").stdout)["lessons"]]

    for name in ("a/lab10", "a/lab2", "b/lab2"):
        scenario(f"repo/{name}")
    assert ids() == ["lab2", "lab10", "b-lab2"]
    write("repo/structure.json", json.dumps({"items": [{"path": path} for path in ("a/lab10", ".", "..", "b")]}))
    assert ids() == ["lab10", "lab2"]


@pytest.mark.parametrize(
    ("index", "error"),
    [('{\n"details": }', "lab/index.json:2: invalid JSON"), ('{"details": {"steps": [1]}}', "details.steps[0]")],
)
def test_an_invalid_index(index, error):
    write("lab/index.json", index)
    for command in ("learn", "check"):
        result = run(command, "lab")
        assert result.returncode == 3 and error in result.stdout + result.stderr


def test_a_script_does_not_find_its_own_text():
    scenario(steps=[{"verify": "pgrep -f 'sleep 999'"}])
    output = learn("", "done", "grep -r pgrep /tmp", "sleep 999 &", "done")
    assert output.index("Not yet.") < output.index("Solved.") and "pgrep" not in output


def test_a_click_enters_commands_and_never_enter():
    scenario(text="`A=1\necho $A`{{execute}}\n```\nls\n\ncat <<E\n\nE\n\n```{{exec}}")
    with Web("lab") as web:
        blocks = web.post("open", session="lesson/lab")["turns"][-1]["blocks"]
    lines = [action["line"] for block in blocks for action in block.get("actions", [])]
    assert lines == ["A=1\necho $A", "ls\ncat <<E\n\nE"]


def test_a_class_server_withholds_folded_solutions():
    scenario()
    assign(lesson="../lab", solutions=at(3600))
    with student("s1") as web:
        state = json.dumps(web.type(WORK, "", "details 1", "done", "skip", "details 1", "", "previous", "details 1"))
    assert "Help" in state and "touch flag" not in state


def test_a_text_can_have_the_name_of_a_generated_file():
    write("lab/index.json", '{"details": {"intro": {"text": "en.md"}}}')
    write("lab/en.md", "My own words.")
    assert "My own words." in learn()


@pytest.mark.parametrize(
    "fields",
    [{"type": "challenge@0.8"}, {"environment": {}, "backend": {"imageid": "kubernetes-kubeadm-1node"}}],
)
def test_the_platform_decides_how_a_script_passes(fields):
    scenario(image="ubuntu:2004", steps=[{"verify": "echo done; test -f flag", "hint": "echo Touch it"}])
    write("lab/index.json", json.dumps(json.loads(Path("lab/index.json").read_text()) | fields))
    output = learn("", "done", "touch flag", "done")
    assert output.index("hint scripts") < output.index("Not yet.") < output.index("Solved.")


def test_a_job_does_not_find_the_typed_line():
    line = "if true; then pgrep -f 'sleep 99' || sleep 99 & sleep 3; fi"
    assert run("sandbox", lines=[line, "pgrep -f 'sleep 99' | wc -l"]).stdout.split()[-1] == "1"


def test_host2_is_the_worker():
    text = "`hostname > /tmp/name`{{execute HOST2}}"
    scenario(image="kubernetes", steps=[{"text": text, "verify": "ssh node01 grep node01 /tmp/name"}])
    assert "1 tasks solved by their text" in run("check", "lab").stdout


def test_a_pathway_orders_its_scenarios():
    for name in "abc":
        scenario(f"repo/basics/{name}")
    write("repo/basics-pathway.json", json.dumps({"courses": [{"course_id": "c"}, {"course_id": "a"}]}))
    rows = json.loads(run("lessons", "--lessons", "repo", "--json").stdout)["lessons"]
    assert [row["id"] for row in rows] == ["c", "a", "b"]


def test_check_names_what_a_course_leaves_out():
    scenario("repo/lab")
    write("repo/structure.json", json.dumps({"items": [{"path": "lab"}, {"path": "gone"}]}))
    assert "structure.json: items: no folder gone" in run("check", "--quick", "repo").stdout
    run("new", "lesson", "repo/own")
    assert "repo/lab: a scenario beside lessons is left out" in run("check", "--quick", "repo").stdout


def test_check_warns_about_a_questions_markdown():
    run("new", "lesson", "own")
    question = {"id": "q", "form": "number", "world": {"nodes": 1}, "ask": "How many?", "explain": "![](gone.png)"}
    question["answer"] = {"count": "kubectl get nodes -o name"}
    write("own/questions.yaml", json.dumps({"format": 1, "lesson": "own", "questions": [question]}))
    assert "image gone.png: not found" in run("check", "--quick", "own").stdout


def test_check_stops_within_a_command_that_does_too_much():
    scenario(steps=[{"text": "`while :; do seq 20000 | sort >/dev/null; sleep 1; done`{{exec}}"}])
    assert "cannot tell, because step 1 takes too much work" in run("check", "lab").stdout


UNSIMULATED = """bad=$(echo a 0/1 | awk '{if (gsub("0", "")) print $1}'); [ -z "$bad" ]"""


@pytest.mark.parametrize("script", [UNSIMULATED, "python3 -c pass"])
def test_a_script_that_cannot_run_holds_the_grade(script):
    scenario(steps=[{"text": TEXT, "verify": script}])
    assert "could not be checked" in run("check", "lab").stdout
    write("a.yaml", "format: 1\nid: a\nlesson: ./lab\n")
    output = run("start", "a.yaml", "--learner", "s1", "--record", "a.cast", lines=["", "done", ""]).stdout
    assert "some tasks could not be checked" in output and "Solved" not in output and "Not yet" not in output
    [row] = grade("a.cast", "--assignment", "a.yaml")
    assert (*verdict(row), row["credit"], row["exitCode"]) == ("verified", 0, 4, None, None, 1)
    assert "verdict: held" in run("grade", "a.cast", "--assignment", "a.yaml").stdout


def test_an_unchecked_task_can_be_checked_again():
    scenario(steps=[{"text": TEXT, "verify": "ls flag || python3 -c pass"}])
    assert "You scored 4 of 4" in learn("", "done", "touch flag", "done", "")


def test_a_released_transcript_that_such_a_script_passed_is_held():
    # 0.8.0 did not simulate awk's split.
    script = """bad=$(echo a 0/1 | awk '{split($2,r,"/"); if (r[1]!=r[2]) print $1}'); [ -z "$bad" ]"""
    scenario(steps=[{"text": TEXT, "verify": script}])
    path = FIXTURES / "unchecked-script-0.8.0.cast"
    [row] = grade(path, "--lessons", "lab")
    assert (*verdict(row), row["recordedScore"]) == ("unverified", 0, 4, False, 4)


def test_an_installed_program_is_not_a_question():
    scenario(background="apt-get update; apt-get install -y python3", files={})
    assert "<one>" in learn("echo 'import sys; print(f\"<{sys.argv[1]}>\")' > a.py", "python3 a.py one")


def test_code_tags_and_asset_images():
    scenario(text="Use <code>ls *</code>. ![A map](lab/assets/map.svg)", files={"assets/map.svg": "<svg/>"})
    assert "<code>" not in learn() and "not found" not in run("check", "lab").stdout
