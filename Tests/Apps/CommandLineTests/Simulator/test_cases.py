"""Sandbox sessions whose expected results come from the real system's documentation or source.

Each file below Cases/ is a list of cases with `id`, `source`, `steps` and optionally `world`, `kubernetes` and `files`.
A slow one has `full: true`, which leaves it to `make test-full`. Every file keeps a case without it.
A step is a line, or a mapping with `run` and any of these keys:

- `out` and `err`: patterns that stdout and stderr must match.
- `lacks`: patterns that neither stream may match.
- `exit`: the exit code (default: 0).
- `notes`: one pattern for each note (default: no notes). Notices about disk reads do not count.

Each answer of `why` must fit a terminal, and each command that it suggests must print its excerpt.
"""

import json
import re
import textwrap
from itertools import takewhile
from pathlib import Path

import pytest
import yaml
from support import run

CASES = [
    pytest.param(case, id=f"{path.stem}/{case['id']}", marks=pytest.mark.full if case.get("full") else [])
    for path in sorted(Path(__file__).parents[1].glob("Cases/*/*.yaml"))
    for case in yaml.load(path.read_text(), yaml.CSafeLoader)
]


def patterns(step, key):
    value = step.get(key, [])
    return value if isinstance(value, list) else [value]


def save(path, text, encoding="utf-8", executable=False):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(text.encode(encoding))
    path.chmod(0o755 if executable else 0o644)


def save_files(case):
    for name, content in case.get("files", {}).items():
        save(Path(name), **(content if isinstance(content, dict) else {"text": content}))


def evidence(answer):
    """The commands that an answer suggests, each with its comment."""
    section = answer.partition("To find it yourself:\n")[2].replace("\n    # ", "  # ")
    lines = takewhile(lambda line: line.startswith("  "), section.splitlines())
    return [line[2:].partition("  # ")[::2] for line in lines]


def play(case, lines):
    release = ["--kubernetes", case["kubernetes"]] if "kubernetes" in case else []
    words = [word for line in lines for word in ("-c", line)]
    result = run("sandbox", "--json", "--world", case.get("world", "default"), *release, *words)
    rows = [json.loads(row) for row in result.stdout.split("\n") if row]
    assert len(rows) == len(lines), result.stderr
    return rows


def check_answers(case, rows):
    """Plays the case again with the suggested commands after each answer, and takes each of them back."""
    lines, wanted = [], {}
    for step, row in zip(case["steps"], rows, strict=True):
        line = step["run"] if isinstance(step, dict) else step
        lines.append(line)
        if line.split()[:1] != ["why"] or "--events" in line:
            continue
        assert sum(len(textwrap.wrap(text, 80)) for text in row["out"].splitlines()) <= 22, row["out"]
        commands = evidence(row["out"])
        if commands:
            lines.append(f"mark before-{len(lines)}")
            back = lines[-1].replace("mark", "goto")
            for command, comment in commands:
                wanted[len(lines)] = (comment, row["out"])
                lines.append(command)
            lines.append(back)
    results = play(case, lines) if wanted else []
    for index, (comment, answer) in wanted.items():
        printed = results[index]["out"] + results[index]["err"]
        label, _, excerpt = comment.removesuffix("…").partition(": ")
        is_shown = (excerpt in printed) == (label != "not in the output")
        assert is_shown and (excerpt or results[index]["exit"] < 2), f"{answer}$ {lines[index]}\n{printed}"


@pytest.mark.parametrize("case", CASES)
def test_case(case):
    save_files(case)
    steps = [step if isinstance(step, dict) else {"run": step} for step in case["steps"]]
    assert case["source"]
    assert {key for step in steps for key in step} <= {"run", "out", "err", "lacks", "exit", "notes"}
    assert any(len(step) > 1 for step in steps)
    rows = play(case, [step["run"] for step in steps])
    for step, row in zip(steps, rows, strict=True):
        notes = [note for note in row.get("notes", []) if not re.match("kubestep: (did not )?read ", note)]
        shown = f"$ {step['run']}\nstdout:\n{row['out']}stderr:\n{row['err']}notes: {notes}"
        for stream in ("out", "err"):
            assert [p for p in patterns(step, stream) if not re.search(p, row[stream], re.MULTILINE)] == [], shown
            assert [p for p in patterns(step, "lacks") if re.search(p, row[stream], re.MULTILINE)] == [], shown
        assert row["exit"] == step.get("exit", 0), shown
        assert len(notes) == len(patterns(step, "notes")), shown
        assert all(any(re.search(p, note) for note in notes) for p in patterns(step, "notes")), shown


def lines_of(case):
    return [step["run"] if isinstance(step, dict) else step for step in case["steps"]]


WHY_CASES = [case for case in CASES if any(line.startswith("why") for line in lines_of(case.values[0]))]
# The longest cases cost the most, and this test plays each of them twice more.
WHY_SAMPLE = [case for case in WHY_CASES if not case.marks and len(lines_of(case.values[0])) <= 25][::10]


@pytest.mark.parametrize(
    "case", [c if c in WHY_SAMPLE else pytest.param(*c.values, id=c.id, marks=pytest.mark.full) for c in WHY_CASES]
)
def test_answers_of_why(case):
    save_files(case)
    check_answers(case, play(case, lines_of(case)))
