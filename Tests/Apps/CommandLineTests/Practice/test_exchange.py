"""`quiz --import` and `quiz --export` through the command line."""

import json
from pathlib import Path

import pytest
from support import grade, repeats, run

BANK = """\
$CATEGORY: $course$/top/Commands

::list::[html]<p>哪条命令列出容器？</p>{=%100%docker ps*#对。 =%50%docker container#}

An essay.{}

$CATEGORY: $course$/top/Numbers

::cpu::How many CPUs are 500m?{#=%100%0.5:0#}
"""


def questions(*words):
    result = run("quiz", "--seed", "1", "--export", "json", *words)
    assert result.returncode == 0, result.stderr
    return json.loads(result.stdout)["questions"]


def words(text):
    return "".join(text.replace("`", "").replace("*", "").split())


def right_texts(question):
    """The right answer without letters, which differ from shuffle to shuffle."""
    if "choices" not in question:
        return question["answer"]
    texts = [words(question["choices"][ord(letter) - ord("a")]) for letter in question["answer"]]
    return sorted(texts) if question["form"] == "choices" else texts


def unescaped(text):
    return text.replace("\\", "").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")


@pytest.mark.slow
@pytest.mark.parametrize(("language", "topics"), repeats(("en", ["selectors"]), ("en", []), ("zh-Hans", [])))
def test_the_bank_imports_again_with_the_same_answers(language, topics):
    originals = {question["id"]: question for question in questions(*topics, "--lang", language)}
    exportable = [name for name, question in originals.items() if question["form"] not in ("task", "list")]
    Path("bank.gift").write_text(run("quiz", *topics, "--seed", "1", "--lang", language, "--export", "gift").stdout)
    for form in ("yaml", "aiken"):
        Path(f"bank.{form}").write_text(run("quiz", "--import", "bank.gift", "--export", form).stdout)
    assert run("quiz", "--import", "bank.yaml", "--export", "gift").stdout == Path("bank.gift").read_text()

    imported = questions("--import", "bank.gift")
    assert [question["id"] for question in imported] == exportable
    for question in imported:
        expected = right_texts(originals[question["id"]])
        assert [*map(unescaped, right_texts(question))] == [*map(unescaped, expected)], question["id"]

    aiken = questions("--import", "bank.aiken")
    assert len(aiken) == Path("bank.aiken").read_text().count("\nANSWER: ") > 0
    single = [question for question in originals.values() if question["form"] == "choice"]
    known = {(words(question["question"]), *right_texts(question)) for question in single}
    assert {(words(question["question"]), *right_texts(question)) for question in aiken} <= known

    for name, bank in (("bank.gift", imported), ("bank.aiken", aiken)):
        command = ("quiz", "--import", name, "--seed", "1", "--count", len(bank), "--json")
        asked = [json.loads(line) for line in run(*command, lines=["skip"] * len(bank)).stdout.splitlines()]
        answers = {question["id"]: " ".join(question["answer"]) for question in bank}
        result = run(*command, lines=[answers[row["question"]["id"]] for row in asked if "question" in row])
        assert json.loads(result.stdout.splitlines()[-1]) == {"score": len(bank), "maximum": len(bank)}


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "gbk"])
def test_a_bad_question_is_named_and_the_rest_load(encoding):
    Path("bank.txt").write_bytes(BANK.replace("\n", "\r\n").encode(encoding))
    result = run("quiz", "--import", "bank.txt", "--export", "json", "--encoding", "gbk")
    assert "bank.txt: line 5: skipped: an essay" in result.stderr
    texts = [question["question"] for question in json.loads(result.stdout)["questions"]]
    assert texts == ["哪条命令列出容器？", "How many CPUs are 500m?"]


@pytest.mark.parametrize(
    ("topic", "answer", "score"),
    [("commands", "docker ps -a", 1), ("commands", "docker container", 0.5), ("numbers", ".50", 1)],
)
def test_an_imported_quiz_is_graded_without_its_file(topic, answer, score):
    Path("bank.gift").write_text(BANK)
    run("quiz", topic, "--import", "bank.gift", "--record", "a.cast", lines=[answer])
    Path("bank.gift").unlink()
    [row] = grade("a.cast")
    assert (row["score"], row["maximum"]) == (score, 1)


@pytest.mark.slow
def test_exported_yaml_is_a_question_file_for_a_lesson():
    Path("bank.gift").write_text(BANK)
    run("new", "lesson", "demo")
    exported = run("quiz", "--import", "bank.gift", "--export", "yaml").stdout
    Path("demo/questions.yaml").write_text(exported.replace("lesson: imported", "lesson: demo"))
    assert run("quiz", "cpu", "--lessons", "demo", lines=["0.5"]).returncode == 0
    assert run("check", "demo").returncode == 0
