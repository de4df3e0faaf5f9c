"""Our own file formats, saved as Windows editors and PowerShell save them."""

from pathlib import Path

import pytest
from support import repeats, run

ENCODINGS = {
    "crlf": lambda text: text.replace("\n", "\r\n").encode(),
    "bom": lambda text: text.encode("utf-8-sig"),
    "utf-16": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
    "utf-16-be": lambda text: ("\ufeff" + text).encode("utf-16-be"),
}
WORLD = "machines:\n  - name: alpha\n    labels: {zone: east}\n  - name: beta\n# 注释\n"
QUESTIONS = "format: 1\nlesson: demo\nquestions:\n  - {id: sum, form: number, ask: 一加一, answer: 2}\n"
GIFT = "::one:: 一加一? {=2 ~3}\n\n::two:: Pods have addresses. {T}\n"
ASSIGNMENT = "format: 1\nid: week-1\nlesson: ./demo\n"


@pytest.mark.parametrize("encoding", repeats(*ENCODINGS))
@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (["sandbox", "--world", "world.yaml", "-c", "kubectl get nodes -L zone"], "east"),
        (["check", "demo"], "ok"),
        (["learn", "demo", "--lang", "zh-Hans"], "两个副本"),
        (["quiz", "--lessons", "demo", "--seed", "1", "--export", "json"], "一加一"),
        (["quiz", "--import", "bank.gift", "--export", "gift"], "一加一"),
        (["start", "week.yaml", "--learner", "s1", "--record", "a.cast"], "两个副本"),
    ],
)
def test_same_result_as_a_clean_file(encoding, words, expected):
    run("new", "lesson", "demo", "--lang", "zh-Hans")
    files = {"world.yaml": WORLD, "demo/questions.yaml": QUESTIONS, "bank.gift": GIFT, "week.yaml": ASSIGNMENT}
    files |= {str(path): path.read_text() for path in Path("demo").iterdir()}

    def output(encode):
        Path("a.cast").unlink(missing_ok=True)
        for name, text in files.items():
            Path(name).write_bytes(encode(text))
        return run(*words).stdout

    clean = output(str.encode)
    assert expected in clean
    assert output(ENCODINGS[encoding]) == clean


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        (WORLD.encode("gbk"), "line 5: this line is not UTF-8"),
        (WORLD.replace("    labels", "\tlabels").encode(), "line 3: this line is indented with a tab"),
        (WORLD.replace("labels: ", "labels：").encode(), "line 3: this key ends with a full-width colon"),
        (WORLD.replace("name: alpha", "name:\u00a0alpha").encode(), "line 2: a full-width or no-break space"),
        (f"```yaml\n{WORLD}```\n".encode(), "line 1: this line is a Markdown code fence"),
    ],
)
def test_world_error_names_the_cause(content, cause):
    Path("world.yaml").write_bytes(content)
    result = run("sandbox", "--world", "world.yaml")
    assert result.returncode == 3
    assert cause in result.stderr


def test_lesson_text_in_gbk_names_the_cause():
    run("new", "lesson", "demo", "--lang", "zh-Hans")
    page = Path("demo/zh-Hans.md")
    page.write_bytes(page.read_text().encode("gbk"))
    result = run("learn", "demo")
    assert result.returncode == 3
    assert "zh-Hans.md:1" in result.stderr
    assert "UTF-8" in result.stderr and "--encoding gb18030" in result.stderr
    assert "两个副本" in run("learn", "demo", "--lang", "zh-Hans", "--encoding", "gb18030").stdout
    assert run("check", "demo", "--quick", "--encoding", "gb18030").returncode == 0


def test_a_question_file_is_never_read_in_a_guessed_encoding():
    Path("q.gift").write_bytes("// Pods\n::a:: Was enthält ein Pod? {=Behälter}\n".encode("cp1252"))
    assert "q.gift:2: this line is not UTF-8" in run("quiz", "--import", "q.gift").stderr
    result = run("quiz", "--import", "q.gift", "--encoding", "windows-1252", lines=["Behälter"])
    assert "Was enthält ein Pod?" in result.stdout and result.returncode == 0
