"""Large folders of the real disk give the whole result, or fail with the limit. See also Cases/Shell/limits.yaml."""

import gzip
import json
from pathlib import Path

import pytest
from support import run


def answer(*lines):
    result = run("sandbox", "--json", *[word for line in lines for word in ("-c", line)])
    return json.loads(result.stdout.splitlines()[-1])


def fill(folder, count):
    Path(folder).mkdir(parents=True)
    for number in range(count):
        Path(folder, str(number)).touch()


@pytest.mark.parametrize(
    ("line", "limit"),
    [
        ("ls many 2>/dev/null | wc -l", "5,000 entries"),
        ("echo many/* | wc -w", "5,000 entries"),
        ("count=$(find many | wc -l)", "5,000 entries"),
        ("docker build .", "5,000 files"),
        ("docker run -v $PWD/many:/many alpine ls /many", "2,000 files"),
    ],
)
def test_too_many_files(line, limit):
    fill("many", 5001)
    Path("Dockerfile").write_text("FROM alpine\nCOPY many /many\n")
    row = answer(line)
    assert (row["exit"], row["out"]) == (2, "")
    assert f"kubestep's limit is {limit}" in row["err"]


def test_deep_folders():
    fill("t/" + "d/" * 45, 1)
    assert answer("find t -name 0 | wc -l; tar cf a.tar t; tar tf a.tar | wc -l")["out"] == "1\n47\n"
    fill("u/" + "d/" * 130, 1)
    row = answer("find u")
    assert row["exit"] == 2 and "limit is 128 levels" in row["err"]


def test_search_of_large_files():
    Path("small").write_text("needle\n")
    Path("large.bin").write_bytes(b"x" * (9 << 20))
    row = answer("grep -r needle .")
    assert row["exit"] == 2 and "limit is 8 MiB" in row["err"]
    row = answer("grep -r --exclude='*.bin' needle .")
    assert (row["exit"], row["out"]) == (0, "./small:needle\n")


def test_large_gzip_file():
    Path("z.gz").write_bytes(gzip.compress(bytes(9 << 20)))
    row = answer("zcat z.gz")
    assert row["exit"] == 2 and "limit is 8 MiB" in row["err"]


def test_modes_in_a_mount_with_many_folders():
    for number in range(60):
        fill(f"site/{number:02}", 1)
    Path("site/59/0").chmod(0o755)
    assert answer("docker run -v $PWD/site:/site alpine stat -c %a /site/59/0")["out"] == "755\n"
