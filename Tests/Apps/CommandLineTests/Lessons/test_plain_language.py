"""Questions, stray quotes and short answers at the prompt."""

import json
from pathlib import Path

import pytest
from support import MINE, SOLUTION, author, edit_yaml, grade, learn, run, start_pod, terminal, verdict, write

PLEAS = ["i'm stuck", "I don’t understand", "help me", "which one should I use", "我卡住了"]
QUESTIONS = [
    "why is it not working",
    "why isn't pod/web ready?",
    "who am I talking to",
    "how do I set resources",
    "docker doesn't work",
    "do pods share an IP?",
    "怎么设置资源",
    "kubectl 怎么用",
]
CHOICES = [
    "About half.",
    "The container is restarted, over and over.",
    "Hat shop",
    "The pod is not deleted.",
    "容器会被反复重启。",
]


def lesson(*lines):
    result = run("learn", "demo", *MINE, "--fresh", lines=lines)
    assert result.stderr == ""
    return result.stdout


def ask(text, **fields):
    author("ask summary")
    for language in ["en", "zh-Hans"]:
        write(f"mine/demo/{language}.md", f"# Demo\n## ask: Step\n{text}\n## summary: End\nBye.\n")
    edit_yaml("mine/demo/lesson.yaml", lambda data: data["steps"][0].update(fields))


def ask_choice():
    ask("? What happens?\n\n" + "".join(f"{letter}. {text}\n" for letter, text in zip("abcde", CHOICES, strict=True)))


@pytest.mark.slow
def test_a_plea_restates_the_task_and_costs_nothing():
    author()
    output = lesson("", *PLEAS)
    assert output.count("Asking is free") == len(PLEAS)
    assert "not found" not in output
    lines = [line for step in SOLUTION for line in [*PLEAS, *QUESTIONS, step]]
    plain, confused = grade(learn(SOLUTION, "--fresh"), learn(lines, "--fresh", path="b.cast"), *MINE)
    assert verdict(plain) == verdict(confused)
    assert confused["passed"]


@pytest.mark.slow
def test_a_plea_is_not_a_one_word_answer():
    ask("? Which tag is the default?", form="word", answer={"known": "latest"})
    assert lesson(*PLEAS, "latest").count("didn't count as an attempt") == len(PLEAS)
    output = lesson(*PLEAS, *QUESTIONS, "latest")
    assert output.count("(Type one word.)") == 1 + len(PLEAS) + len(QUESTIONS)
    assert "Not quite." not in output
    assert "Correct." in output


@pytest.mark.parametrize(
    ("line", "answer"),
    [
        ("half, manually", "a"),
        ("the old hat shop on some node", "c"),
        ("the old one, hat shop", "c"),
        ("it won't delete anything", "d"),
        ("not half", None),
        ("it never restarts", None),
        ("they delete it", None),
        ("half or hat shop", None),
        ("不会重启", None),
        ("why is it restarting", None),
    ],
)
def test_a_likely_choice_is_offered_but_not_taken(line, answer):
    ask_choice()
    output = lesson(line)
    assert (f"Did you mean {answer}, " in output) if answer else ("Did you mean" not in output)
    assert "count as an attempt" in output or "No match" in output
    assert "Correct." not in output
    assert "Not quite." not in output


@pytest.mark.parametrize(
    ("line", "answer"),
    [("50%", "a"), ("1/2", "a"), ("I think the hat shop", "c"), ("it won't be removed", "d")],
)
def test_a_choice_in_other_words_is_taken(line, answer):
    ask_choice()
    assert f"Your answer: {answer}." in lesson(line)


def test_only_commands_reach_the_shell_at_a_question():
    ask_choice()
    output = lesson("adopt it", "web frobnicates pods", "banana", "echo $((6 * 7))")
    assert output.count("doesn't count as an attempt") == 3
    assert "not found" not in output
    assert "42" in output
    assert "did you mean `kubectl`" in run("learn", "demo", *MINE, "--fresh", lines=["kubeclt get pods"]).stderr


def test_a_number_with_another_unit_is_not_offered():
    ask("? How many seconds does it take?", form="number", answer={"known": 3})
    assert "Your answer: 180" in lesson("3 minutes")
    output = lesson("3 cores")
    assert "Did you mean" not in output and "doesn't count as an attempt" in output
    ask("? By how much does it grow?", form="number", answer={"known": 3})
    assert "Type a number" in lesson("3 seconds")


def test_a_confirmed_answer_is_recorded_as_the_letter():
    ask("? What happens?\n\n" + f"a. {CHOICES[0]}\nb. {CHOICES[1]}\n")
    child = terminal("learn", "demo", *MINE, "--record", "a.cast")
    for prompt, line in [
        ("answer? ", "half, manually"),
        ("yes or no? ", "no"),
        ("answer? ", "the container is restarted manually"),
        ("yes or no? ", "y"),
        ("Correct.", "quit"),
    ]:
        child.expect_exact(prompt)
        child.sendline(line)
    child.read()
    assert grade("a.cast", *MINE)[0]["score"] == 2


def test_the_sandbox_answers_a_person():
    child = terminal("sandbox")
    for line, reply in [
        ("i'm stuck", "there is no task"),
        ("what's a runtime?", "container runtime"),
        ("什么是 Pod", "最小"),
        ("helm 怎么回滚", "open helm-and-kustomize@rollback"),
        ("kubectl apply vs create", "difference between"),
        ("exit code 137?", "SIGKILL"),
        ("kubectl get vs web", "resource type"),
        ("glossary yaml", "indentation"),
        ("glossary CIDR", "range of IP addresses"),
        ("which kubectl", "/kubectl"),
        ("echo 'one", "Ctrl-C to cancel"),
    ]:
        child.expect_exact("kubestep> ")
        child.sendline(line)
        child.expect_exact(reply)
    child.expect_exact("> ")
    child.sendline("two' | wc -l | sed s/^/lines=/")
    child.expect_exact("lines=2")
    child.close()


def test_scripts_keep_shell_behavior():
    assert run("sandbox", lines=["what is a pod"]).returncode == 127
    assert run("sandbox", "-c", "what is a pod").returncode == 127
    result = run("sandbox", "--json", lines=["i'm", "here'"])
    assert json.loads(result.stdout)["line"] == "i'm\nhere'"


@pytest.mark.parametrize(("mode", "reply"), [("quiz", "didn't count as an attempt"), ("exam", "no hints or glossary")])
def test_practice_answers_a_plea(mode, reply):
    result = run(mode, "--seed", "1", "--record", "a.cast", lines=["i'm stuck", "help me", "我卡住了"])
    assert result.stdout.count(reply) == 3
    assert "i'm stuck" in Path("a.cast").read_text()


def test_commands_with_english_words_run():
    author()
    output = lesson("", start_pod("a"), "why a", "echo what is it", "for i in 1; do echo n$i; done", "help why")
    assert "Asking is free" not in output
    assert "what is it\nn1\n" in output
    assert "STATUS" in run("exam", "--seed", "1", lines=["k get no"]).stdout


def test_half_is_accepted():
    ask("? What share?\n\na. About a third.\nb. About half.\n")
    assert "Correct." in lesson("half")


def test_components_have_abbreviations():
    assert run("sandbox", "-c", "stop kcm").stdout == run("sandbox", "-c", "stop kube-controller-manager").stdout != ""
