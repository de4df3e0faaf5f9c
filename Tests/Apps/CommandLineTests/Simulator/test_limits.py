"""Limit notes say what the real feature does, and docs/reference/limits.md stays readable."""

import json
import re

import pytest
from support import ROOT, run

PAGE = (ROOT / "docs/reference/limits.md").read_text()
TOPICS = re.findall(r"(?m)^- \[.+\]\(#.+\): `(.+)`$", PAGE)
DIFFERENCES = (ROOT / "Sources/Apps/CLI/Data/differences.txt").read_text()
# Each topic's entries, as the items of a Markdown list.
LISTS = {
    topic: re.sub(r"(?m)^(?=.)", "- ", entries)
    for topic, entries in re.findall(r"(?m)^\[(.+)\]\n((?:.+\n)+)", DIFFERENCES)
}
CONTAINER = {"name": "a", "image": "nginx"}
UNDESCRIBED = "documentation describes it"
GENERIC = re.compile(
    r"\b(applies|would apply|acts on|supports|handles) (it|this)\b|\bhas (it|this command)\b|" + UNDESCRIBED
)
# A row that stands for whatever else the user types. Its notes are looked up by name.
CATCH_ALL = re.compile(r"- `(ignored options|(any )?other [^`]+)`: [^.]+" + UNDESCRIBED)


def notes(lines, *options):
    words = [word for line in lines for word in ("-c", line)]
    rows = [json.loads(row) for row in run("sandbox", "--json", *options, *words).stdout.splitlines()]
    assert len(rows) == len(lines)
    return [note for row in rows for note in row.get("notes", [])]


def linux_scripts():
    """For each command in the table of Linux options, a script that tries each option."""
    text = (ROOT / "Sources/Support/Getopt/Data/linux.txt").read_text()
    for command, body in re.findall(r"(?m)^\[(\w[^],]*).*\n((?:-.*\n)+)", text):
        names = re.findall(r"(?m)(?:^| )(--?\w[\w-]*)", re.sub(r" \| .*", "", body))
        # These would end or block the script, as would ssh-keygen without a file or su with a real user.
        names = [name for name in names if f"{command} {name}" not in ("pkill -f", "tail -f", "tail -F")]
        operands = {"ssh-keygen": '7 -f /tmp/key -N ""; rm -f /tmp/key', "su": "nobody7"}.get(command, "7")
        yield "; ".join(f"echo | {command} {name} {operands}" for name in names)


def test_page_is_short():
    assert [line for line in PAGE.splitlines() if len(line) > 400] == []
    differences = sum(map(len, LISTS.values()))
    assert differences < 22_000
    assert len(PAGE) - differences < 65_000
    assert len(TOPICS) == len(re.findall(r"(?m)^## ", PAGE)) > 0


def test_page_says_what_is_missing():
    rows = [re.split(r"(?<!\\)\|", line)[1:-1] for line in PAGE.splitlines() if line.startswith("| `")]
    assert [" `mount` ", " Root can mount file systems by hand. "] in [row[:2] for row in rows]
    assert [row for row in rows if len(row) != 3 or not all(map(str.strip, row))] == []


@pytest.mark.parametrize(
    ("field", "release", "spec"),
    [
        ("PodSpec.resources", "1.34", {"resources": {"limits": {"cpu": "1"}}}),
        (
            "Container.resizePolicy",
            "1.33",
            {"containers": [{**CONTAINER, "resizePolicy": [{"resourceName": "cpu", "restartPolicy": "NotRequired"}]}]},
        ),
    ],
)
def test_page_names_the_release_that_simulates_a_field(field, release, spec):
    assert re.findall(rf"(?m)^\| `{field}` .+ simulated from Kubernetes (1\.\d+)", PAGE) == [release]
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": [CONTAINER], **spec}}
    line = f"echo '{json.dumps(pod)}' | kubectl create -f -"
    assert [field in note for note in notes([line], "--kubernetes", "1.32")] == [True]
    assert notes([line], "--kubernetes", release) == []


@pytest.mark.parametrize("topic", TOPICS)
def test_no_row_is_generic(topic):
    rows = re.findall(r"(?m)^- .+", run("reference", "--limits", topic).stdout)
    assert rows
    assert [row for row in rows if GENERIC.search(row) and not CATCH_ALL.match(row)] == []


@pytest.mark.parametrize("topic", LISTS)
def test_a_topic_ends_with_its_differences(topic):
    ending = "## Differences that get no note\n\n" + LISTS[topic]
    sections = dict(zip(TOPICS, re.split(r"\n## ", PAGE)[1:], strict=True))
    assert sections[topic].endswith(ending)
    assert run("reference", "--limits", topic).stdout.endswith(ending)


def test_each_difference_is_listed_once():
    entries = re.findall(r"(?m)^[^#\[\n].*", DIFFERENCES)
    assert entries
    assert [entry for entry in entries if PAGE.count(f"\n- {entry}\n") != 1] == []


def test_unknown_topic_lists_the_topics():
    result = run("reference", "--limits", "nothing")
    assert result.returncode == 2
    assert ", ".join(TOPICS) in " ".join(result.stderr.split())


def test_every_linux_option_with_a_note_is_described():
    found = notes([f"on node-1 sh -c '{script}'" for script in linux_scripts()])
    assert len(found) > 900
    assert [note for note in found if GENERIC.search(note)] == []


@pytest.mark.parametrize(
    ("line", "english", "chinese"),
    [
        ("ls -X", "It changes the sort order", "排序方式"),
        ("curl --retry 3 example.com", "It retries a failed request.", "重试"),
        ("on node-1 ip mon", "It prints changes to links", "实时输出"),
        ("docker create --shm-size 1g nginx", "It sets the size of /dev/shm.", "/dev/shm 的大小"),
        ("on control-plane kubeadm token create --ttl 1h", "the token's lifetime", "令牌的有效期"),
    ],
)
def test_note_describes_the_flag(line, english, chinese):
    assert [english in note for note in notes([line])] == [True]
    assert [chinese in note for note in notes([line], "--lang", "zh-Hans")] == [True]
