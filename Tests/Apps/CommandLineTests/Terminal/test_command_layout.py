"""On a terminal, commands can be copied, and their output follows them once."""

import re
import shlex

import pexpect
import pytest
import yaml
from support import KUBESTEP, MINE, ROOT, author, edit_yaml, repeats, run, write

PROMPT = r"\n[a-z-]+ \d+/\d+ [^\n]*(> |answer\? )$"
LOGS = "kubectl logs -n kube-system -l k8s-app=kube-dns --tail=1"


def screens(*lines, lesson=("demo", *MINE), columns=80):
    """The opening and what follows each line, with the next prompt."""
    arguments = ["learn", "--fresh", *lesson]
    child = pexpect.spawn(KUBESTEP, arguments, encoding="utf-8", timeout=120, dimensions=(24, columns))
    child.delaybeforesend = None
    shown = []
    for line in [None, *lines]:
        if line is not None:
            child.sendline(line(shown[-1]) if callable(line) else line)
        child.expect(PROMPT, searchwindowsize=200)
        shown.append((child.before + child.after).replace("\r", ""))
    child.close()
    return shown


def words(command):
    """shlex keeps the newline of a continuation, which a shell removes."""
    return [word.removeprefix("\n") for word in shlex.split(command) if word != "\n"]


def strings(value, key=""):
    if isinstance(value, str):
        yield key, value
    elif isinstance(value, list):
        for item in value:
            yield from strings(item, key)
    elif isinstance(value, dict):
        for name, item in value.items():
            yield from strings(item, name)


def course():
    """The paragraphs with code and the commands of every lesson, question and exam task, in both languages."""
    texts = [path.read_text() for path in ROOT.glob("lessons/[0-9]*/*.md")]
    commands = set()
    for pattern in ("*/lesson.yaml", "*/questions.yaml", "*/interview.yaml", "exam/**/*.yaml"):
        for path in ROOT.glob("lessons/" + pattern):
            for key, text in strings(yaml.load(path.read_text(), yaml.CSafeLoader)):
                if key in ("en", "zh-Hans"):
                    texts.append(text)
                elif key in ("solution", "run", "then", "experiment", "command") and " " in text:
                    commands.add(re.sub(r"<([\w.-]+)>", r"\1", text.strip()))
    paragraphs = set()
    for text in texts:
        commands.update(re.findall(r"^\$ (.+)", text, re.MULTILINE))
        prose = re.sub(r"(?ms)^```.*?^```|<!--.*?-->|^[#|][^\n]*", "", text)
        for part in re.split(r"\n\n|\n(?=- |\w\. |> )", re.sub(r"(?s)\{\{.*?\}\}+", "1", prose)):
            if any(" " in code for code in part.split("`")[1::2]):
                paragraphs.add(" ".join(part.split()))
    return sorted(paragraphs), sorted(commands)


@pytest.mark.slow
@pytest.mark.parametrize("columns", repeats(50, 30, 80, 120))
def test_every_command_of_the_course_keeps_its_words(columns):
    paragraphs, commands = course()
    assert len(paragraphs) > 1000 and len(commands) > 1000
    blocks = paragraphs + [f"```\n{command}\n```" for command in commands]
    author("intro", prose="\n\nNEXT\n\n".join(["", *blocks, ""]))
    shown = screens(columns=columns)[0].split("\nNEXT\n")[1:-1]
    for paragraph, screen in zip(paragraphs, shown, strict=False):
        for code in paragraph.split("`")[1::2]:
            if code.strip() not in screen:
                found = re.search(r" (?:\\\n *)?".join(map(re.escape, code.split())) + "\n", screen)
                assert found and words(found[0]) == words(code), screen
    for command, screen in zip(commands, shown[len(paragraphs) :], strict=True):
        assert screen.strip() == command or words(screen) == words(command)
        if "<<" in command:
            assert command[command.index("<<") :] in screen


def test_a_long_command_has_its_own_line():
    prose = f"Why did the old pods survive? Compare: `{LOGS}`. Then try `ls -l`.\n\n请运行 `docker build .`，再继续。"
    author("intro", prose=prose + "\n\n" + "Wait. " * 12 + "Run `kubectl get csr`.")
    [shown] = screens()
    assert f"Compare:\n    {LOGS}\nThen try  ls -l.\n" in shown
    assert "Run\n    kubectl get csr\n" in shown
    assert "请运行\n    docker build .\n再继续。" in shown
    assert f"Compare:\n    {LOGS}\n" in run("learn", "demo", *MINE).stdout


def test_a_pasted_solution_solves_its_task():
    solution = r"""printf '%s|' one\ two "a \" b $(echo "c  d")" 'e  f' $(echo g h i j k l m) > a; cat >> a <<EOF
  it's an indented line that is wider than the window
EOF"""
    text = "one two|a \" b c  d|e  f|g|h|i|j|k|l|m|  it's an indented line that is wider than the window"
    checks = [{"output": "cat a", "equals": text}, {"typed": " ".join(solution.split())}]
    author("one summary")
    edit_yaml("mine/demo/lesson.yaml", lambda data: data["steps"][0].update(solution=[solution], checks=checks))
    shown = screens(
        "solution\nyes", lambda screen: screen[screen.index("  $ ") : screen.index("\nEOF") + 4], columns=36
    )
    assert shown[1].count(" \\\n") > 1 and "Solved." in shown[2]


def test_a_walk_prints_each_command_and_response_once():
    first, second = "kubectl create deployment db --image=nginx", "kubectl rollout status deployment db"
    events = [("created", "deployment"), ("started", "pod")]
    pauses = [{"id": change, "event": {"change": change, "kind": kind}} for change, kind in events]
    pauses[1]["inspect"] = {"command": "rewind", "to": {"change": "created", "kind": "replicaset"}}
    author("intro")
    walk = {"kind": "walk", "run": first, "then": second, "pauses": pauses}
    edit_yaml("mine/demo/lesson.yaml", lambda data: data["steps"][0].update(walk))
    for language in ("en", "zh-Hans"):
        write(f"mine/demo/{language}.md", "# D\n## intro: Walk\nGo.\n### pause created\nA.\n### pause started\nB.\n")
    shown = screens("", "kubectl get rs", "", "rewind", "")
    past = shown.pop(4)
    assert "creates ReplicaSet" in past and past.endswith("(past) > ")
    assert "deployment.apps/db created\n  +0.0s" in shown[1]
    assert "db-" not in shown[2], "time has not moved"
    for text in (first, second, "db created", "successfully rolled out"):
        assert "".join(shown).count(text) == 1
    assert "Output of" not in "".join(shown)


@pytest.mark.slow
@pytest.mark.parametrize("detour", ["kubectl get pods", pytest.param("sleep 5", marks=pytest.mark.full)])
def test_the_first_rewind_shows_the_crash(detour):
    shown = screens("a", "rewind", detour, "", lesson=("docker-and-kubernetes", "--step", "same-crash"))
    assert "0/1 Error" in shown[2] and shown[2].endswith("(past) > ")
    assert "Delete a pod" in shown[4]
