"""The files that `grade --format html` writes. The browser tests cover what they show."""

import json
import re
import resource
import subprocess
import zipfile
from pathlib import Path

import pytest
from support import KUBESTEP, MINE, SOLUTION, author, learn, run, write

HTML = ["--format", "html", *MINE]


@pytest.fixture(autouse=True)
def course(isolated):
    author()


def data(folder="out"):
    return json.loads(re.search(r'id="page-data">(.*?)</script>', Path(folder, "index.html").read_text())[1])


def files(folder="out"):
    return sorted(path.name for path in Path(folder).iterdir())


def test_every_status_has_a_row_and_replays_have_generated_names():
    text = Path(learn(SOLUTION, "--learner", "ann")).read_text()
    with zipfile.ZipFile("class.zip", "w") as archive:
        archive.writestr("a/index.cast", text)
        archive.writestr("b/index.cast", text)
        archive.writestr("edited.cast", text.replace("Read this", "Read that"))
        archive.writestr("broken.cast", "nothing\n")
    inputs = ["class.zip", "--roster", write("roster.csv", "id,name\nann,Ann\nbob,Bob\n")]
    result = run("grade", *inputs, *HTML, "--output", "out")
    assert result.returncode == run("grade", *inputs, *MINE).returncode == 4
    assert "out/index.html" in result.stdout and "2 of 5 passed" in result.stdout
    rows = data()["rows"]
    assert sorted(row["status"] for row in rows) == ["missing", "modified", "unreadable", "verified", "verified"]
    assert all(row["remarks"] for row in rows)
    replays = [row["replay"] for row in rows if row["status"] in ("verified", "modified")]
    assert all(re.fullmatch(r"replay-\d{4}-[0-9a-f]{8}\.html", name) for name in replays)
    assert files() == ["index.html", *sorted(replays)]


def test_cells_tell_solutions_and_where_a_student_stopped():
    learn([*SOLUTION[:3], "skip", ""])
    assert run("grade", "a.cast", *HTML, "--output", "out").returncode == 1
    [row], [group] = data()["rows"], data()["groups"]
    cells = {group["steps"][cell[0]]["id"]: (cell[1], cell[4]) for cell in row["cells"]}
    assert [cells[step] for step in ("one", "ask", "two")] == [("passed", False), ("skipped", True), ("stopped", False)]
    assert group["title"] == ["Demo", "演示"]


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ([], "name their folder with --output"),
        (["--output", ""], "name their folder with --output"),
        (["--output", "a.cast"], "a.cast: not a folder"),
        (["--output", "no/such"], "no/such"),
        (["--output", "site"], "site/index.html: not written by kubestep grade"),
    ],
)
def test_a_bad_output_is_a_usage_error(words, message):
    write("a.cast", "nothing\n")
    write("site/index.html", "mine")
    result = run("grade", "a.cast", *HTML, *words)
    assert result.returncode == 2 and message in result.stderr
    assert files("site") == ["index.html"] and Path("site/index.html").read_text() == "mine"


def test_a_failed_run_leaves_no_folder():
    Path("empty").mkdir()
    assert run("grade", "empty", *HTML, "--output", "out").returncode == 2
    assert not Path("out").exists()


def test_a_second_run_replaces_only_its_own_unchanged_files():
    text = Path(learn()).read_text()
    for name in "abc":
        write(f"in/{name}.cast", text)
    run("grade", "in", *HTML, "--output", "in")
    first, second, third = (Path("in", row["replay"]) for row in data("in")["rows"])
    kept = {
        first: first.read_text() + "a note",
        Path("in/replay-copy.html"): second.read_text(),
        Path("in/style.css"): "mine",
    }
    for path, content in kept.items():
        path.write_text(content)
    Path("in/c.cast").unlink()
    result = run("grade", "in", *HTML, "--output", "in")
    assert result.returncode == 0 and ".html" not in result.stderr
    assert all(path.read_text() == content for path, content in kept.items())
    assert [row["replay"] for row in data("in")["rows"]] == [f"{first.stem}-2.html", second.name]
    assert not third.exists()


def test_a_worker_that_dies_on_a_page_keeps_the_grade():
    run("grade", learn(), *HTML, "--output", "first")
    size = Path("first/index.html").stat().st_size + 1000

    def limit_file_size():
        resource.setrlimit(resource.RLIMIT_FSIZE, (size, size))
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))

    command = [KUBESTEP, "grade", "a.cast", *HTML, "--output", "out"]
    result = subprocess.run(command, preexec_fn=limit_file_size, capture_output=True, text=True, check=False)
    [row] = data()["rows"]
    assert (row["status"], row["score"], row["replay"], result.returncode) == ("verified", 10, None, 0)
    assert "no replay page" in row["remarks"][-1] and "no replay page" in result.stderr
    assert files() == ["index.html"]
