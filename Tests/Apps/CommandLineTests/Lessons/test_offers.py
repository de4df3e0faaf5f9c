"""Only a certain answer is scored. Any other reading is an offer."""

import json
from pathlib import Path

import pytest
from support import MINE, author, edit_yaml, grade, read, run, terminal, verdict, write

PHRASES = """format: 1
steps:
  ask:
    It is deleted.: [it goes away, 没了]
    It keeps running.: [nothing happens to it]
"""


@pytest.fixture(autouse=True)
def question(isolated):
    author("ask summary")
    page = "# Demo\n## ask: Step\n? What happens?\n\na. {}\nb. {}\n## summary: End\nBye.\n"
    write("mine/demo/en.md", page.format("It keeps running.", "It is deleted."))
    write("mine/demo/zh-Hans.md", page.format("继续运行。", "被删除。"))
    write("mine/demo/phrases.yaml", PHRASES)


def piped(*lines):
    return run("learn", "demo", *MINE, "--record", "a.cast", lines=lines).stdout


def converse(*turns, words=("learn", "demo", *MINE)):
    """Types each line on a terminal and waits for its reply. Returns the recorded inputs."""
    child = terminal(*words, "--record", "a.cast")
    child.expect("answer\\? |答案？")
    for line, reply in turns:
        child.sendline(line)
        child.expect_exact(reply)
    child.sendline("quit")
    child.read()
    return read("a.cast").inputs


@pytest.mark.parametrize("line", ["b", "I think b", "it is deleted", "被删除", "It goes away.", "我觉得没了吧"])
def test_a_letter_a_text_and_a_listed_phrase_are_scored_at_once(line):
    assert converse((line, "Correct.")) == [line]


@pytest.mark.parametrize("line", ["it will be removed", "the controller wipes it", "answer it vanishes", "会被清理掉"])
def test_an_offer_needs_a_yes_and_keeps_the_words(line):
    offer = (line, 'Did you mean b, "It is deleted"?')
    assert converse(offer, ("", "Type y to confirm"), ("", "Type y to confirm"), ("y", "Correct.")) == ["b"]
    assert read("a.cast").lines[0]["words"] == [line]
    assert grade("a.cast", *MINE)[0]["score"] == 2


def test_another_answer_replaces_the_offer_for_free():
    assert converse(("it carries on running", "Did you mean a"), ("b", "Correct.")) == ["b"]


def test_the_offer_is_the_same_whichever_choice_is_right():
    lines = ["it carries on running", "the controller wipes it", "banana"]
    before = run("learn", "demo", *MINE, lines=lines).stdout
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][0].update(answer="a"))
    assert before.count("Did you mean") == 2 and run("learn", "demo", *MINE, lines=lines).stdout == before


def test_the_opposite_of_a_line_is_not_offered():
    output = run("quiz", "stop-a-leaked-certificate", lines=["add a RoleBinding that denies raj"]).stdout
    assert "doesn't count as an attempt" in output and "Did you mean" not in output
    assert "Did you mean a" not in run("learn", "selectors", "--step", 6, lines=["the label is removed"]).stdout


def test_a_pipe_confirms_nothing():
    output = piped("the controller wipes it", "", "yes", "it will be removed")
    assert output.count("Did you mean b") == output.count("Correct.") == 1
    assert read("a.cast").lines[-1]["reading"] == "answer = b"


def test_a_grade_does_not_depend_on_the_phrases():
    piped("it goes away", "", "")
    write("mine/demo/phrases.yaml", "format: 1\nsteps: {ask: {It keeps running.: [it goes away]}}\n")
    [row] = grade("a.cast", "--detail", *MINE)
    assert (*verdict(row), row["screen"]) == ("verified", 2, 2, True, "same")


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("ask:", "aks:", "has no question aks"),
        ("It is deleted.", "It is gone.", '"It is gone." is not an answer; expected one of "It keeps running."'),
        ("nothing happens to it", "it goes away", "stands for two different answers"),
        ("steps:", "step:", "unknown field"),
        ("[nothing happens to it]", "{a: b}", "expected a string"),
    ],
)
def test_check_finds_a_mistake_in_the_phrases(old, new, message):
    write("mine/demo/phrases.yaml", PHRASES.replace(old, new))
    result = run("check", "--quick", *MINE)
    assert result.returncode != 0 and message in result.stdout and "phrases.yaml:" in result.stdout


@pytest.mark.parametrize("text", ["apiVersion: v1\nkind: ConfigMap\nmetadata: {name: phrases}\n", "greeting: hello\n"])
def test_other_data_may_have_the_name_of_the_phrases(text):
    Path("mine/demo/phrases.yaml").write_text(text)
    assert "phrases.yaml: this file is not used" in run("check", "--quick", *MINE).stdout
    assert "Correct." in piped("b")


@pytest.mark.parametrize(
    ("question_id", "line", "score"),
    [
        ("port-in-a-policy", "the pod's port", 1),
        ("usage-of-a-service", "0.3 cores", 1),
        ("replaced", "no", None),
        ("every-other-env", "env,env=prod", None),
        ("every-other-env", "env=prod", None),
        ("every-other-env", "I think env,env!=prod", 1),
        ("token-of-a-deleted-account", "the token is rejected", None),
        ("stop-a-leaked-certificate", "add a RoleBinding that denies raj", None),
        ("both-ends-must-allow", "either direction is enough", None),
        ("names-on-networks", "containers outside team", None),
        ("hosts-without-fallthrough", "the new name and internet names", None),
        ("policy-types-omitted", "两个方向都放行", None),
    ],
)
def test_the_quiz_scores_no_guess(question_id, line, score):
    output = run("quiz", question_id, "--count", 1, "--seed", 7, "--json", lines=[line, "skip"]).stdout
    [result] = [row["result"] for row in map(json.loads, output.splitlines()) if "result" in row]
    assert (None if result["outcome"] == "skipped" else result["score"]) == score


@pytest.mark.parametrize(
    ("question_id", "line", "answer"),
    [
        ("what-cascades", "its pods go, and so does the ReplicaSet", "a b"),
        ("request-stages", "authn first, then authz, admission, and etcd at the end", "a d b c"),
        ("retained-volume-phase", "it goes from Bound to Released", "released"),
    ],
)
def test_other_forms_have_offers(question_id, line, answer):
    words = ("quiz", question_id, "--count", 1, "--seed", 7)
    [recorded] = converse((line, f"Did you mean {answer}"), ("y", "Correct."), words=words)
    assert recorded.removeprefix("answer = ") == answer


def test_a_sentence_is_not_offered_as_a_number():
    lines = ["none are deleted", "they all get deleted", "nothing", "4/tcp"]
    turns = [(line, "Answer with a number") for line in lines]
    assert converse(*turns, ("4", "Correct."), words=("quiz", "orphaned", "--count", 1, "--seed", 7)) == ["4"]
    assert read("a.cast").lines[0]["words"] == lines
