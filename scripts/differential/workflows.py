"""The kubectl and Helm workflows, the real programs' recorded answers, and how kubestep's are compared with them.

A file in Workflows/ maps names to workflows. A workflow has `steps`, one shell line each, and optionally `files`
(name: text). A file in Files/ is available to every workflow that mentions its name. `saved` (name: form) writes
a file as another editor would. `known` (part of a line: reason) lists the steps that are known to differ.
Releases/1.N.yaml maps GROUP/NAME to changes of `known` for that release; a null reason removes an entry.
"""

import difflib
import hashlib
import json
import re
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TypedDict

import yaml  # type: ignore[import-untyped]

DATA = Path(__file__).resolve().parents[2] / "Tests/Development/Differential/Kubectl"
DEFAULT_RELEASE = "1.32"
HELM = DATA.parent / "Helm"
FORMS: dict[str, Callable[[str], bytes]] = {
    "plain": str.encode,
    "crlf": lambda text: text.replace("\n", "\r\n").encode(),
    "bom": lambda text: text.encode("utf-8-sig"),
    "notepad": lambda text: text.replace("\n", "\r\n").encode("utf-8-sig"),
    "powershell": lambda text: ("\ufeff" + text.replace("\n", "\r\n")).encode("utf-16-le"),
    "utf-16-be": lambda text: ("\ufeff" + text).encode("utf-16-be"),
    "gbk": lambda text: text.encode("gbk"),
}


class Answer(TypedDict):
    line: str
    out: str
    err: str
    exit: int


@dataclass
class Workflow:
    group: str
    name: str
    steps: list[str]
    files: dict[str, bytes]
    known: dict[str, str]
    release: str = DEFAULT_RELEASE
    data: Path = DATA

    @property
    def recording(self) -> Path:
        folder = "" if self.release == DEFAULT_RELEASE else self.release
        return self.data / "Recordings" / folder / f"{self.group}.json"

    @property
    def title(self) -> str:
        return f"{self.group}/{self.name}"

    @property
    def digest(self) -> str:
        return hashlib.sha256(repr((self.steps, sorted(self.files.items()))).encode()).hexdigest()[:16]

    def write_files(self, folder: Path) -> None:
        for name, content in self.files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(content)


def load(data: Path = DATA, release: str = DEFAULT_RELEASE) -> list[Workflow]:
    own_file = data / f"Releases/{release}.yaml"
    exceptions = yaml.safe_load(own_file.read_text("utf-8")) if own_file.exists() else {}
    shared = {path.name: path.read_text("utf-8") for path in sorted(DATA.glob("Files/*"))}
    workflows = []
    for path in sorted(data.glob("Workflows/*.yaml")):
        for name, entry in yaml.safe_load(path.read_text("utf-8")).items():
            own = entry.get("files", {})
            words = set(re.findall(r"[\w.-]+", " ".join([entry["steps"], *own.values()])))
            texts = {file: text for file, text in shared.items() if file in words} | own
            files = {file: FORMS[entry.get("saved", {}).get(file, "plain")](text) for file, text in texts.items()}
            reasons = entry.get("known", {}) | exceptions.get(f"{path.stem}/{name}", {})
            known = {part: reason for part, reason in reasons.items() if reason}
            workflows.append(Workflow(path.stem, name, entry["steps"].splitlines(), files, known, release, data))
    return workflows


def recordings(path: Path) -> dict[str, Any]:
    return dict(json.loads(path.read_text("utf-8"))) if path.exists() else {}


def recorded(workflow: Workflow) -> list[Answer] | None:
    """The real answers, unless the workflow has changed since they were recorded."""
    entry = recordings(workflow.recording).get(workflow.name)
    return entry["answers"] if entry and entry["digest"] == workflow.digest else None


def record(workflow: Workflow, answers: list[Answer], current: list[Workflow]) -> None:
    entries = recordings(workflow.recording) | {workflow.name: {"digest": workflow.digest, "answers": answers}}
    kept = {w.name: entries[w.name] for w in current if w.group == workflow.group and w.name in entries}
    text = json.dumps(kept, indent=1, ensure_ascii=False)
    workflow.recording.parent.mkdir(exist_ok=True)
    workflow.recording.write_text(text + "\n", "utf-8")


def simulate(workflow: Workflow, kubestep: str, folder: Path) -> list[Answer]:
    """Runs a workflow in kubestep, without a scheduler, like the real side."""
    workflow.write_files(folder)
    lines = [word for line in ["stop kube-scheduler", "pwd", *workflow.steps] for word in ("-c", line)]
    command = [kubestep, "sandbox", "--json", "--lang", "en", "--kubernetes", workflow.release, *lines]
    result = subprocess.run(command, cwd=folder, input=b"", capture_output=True, timeout=300, check=False)
    rows = [json.loads(row) for row in result.stdout.splitlines()]
    if len(rows) != len(workflow.steps) + 2 or rows[0]["exit"] != 0:
        raise RuntimeError(f"{workflow.title}: kubestep stopped early\n{result.stderr.decode()[:2000]}")
    here = rows[1]["out"].strip()
    for row in rows:
        row["err"] = re.sub(r"(?m)^kubestep: hint: .*\n", "", row["err"])
    return [
        Answer(line=r["line"], out=r["out"].replace(here, "$PWD"), err=r["err"].replace(here, "$PWD"), exit=r["exit"])
        for r in rows[2:]
    ]


RANDOM = "[bcdfghjklmnpqrstvwxz2456789]"
# What differs between two runs of the real programs, too.
VARYING = [
    (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "<uid>"),
    (r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z| \+0000( UTC)?)?", "<time>"),
    (r"\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d \+0000", "<time>"),
    (r"\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}", "<time>"),
    (r"(<time>|UPDATED) +\t", r"\1\t"),
    (r"(?m)^([EWI])\d{4} [\d:.]+ +\d+ \w+\.go:\d+\]", r"\1<log>]"),
    (r"(?i)(resource ?Version\W+)\d+", r"\1<revision>"),
    (r"(modifiedAt\W+)\d+", r"\1<time>"),
    # Before node ports and random suffixes, which such a number can look like.
    (r"(LIVE|MERGED|kubectl-edit)-\d+", r"\1-<number>"),
    (r"\b10\.(9[6-9]|10\d|11[01])\.\d+\.\d+", "<address>"),
    (r"\b3[0-2]\d{3}\b", "<node-port>"),
    (rf"(?<=[-= \"]){RANDOM}{{8,10}}\b|(?<=-){RANDOM}{{5}}\b", "<random>"),
    (r"(?<=, was )\d+", "<revision>"),
    (r"0xc0[0-9a-f]{8}", "<pointer>"),
]
AGE = r"(?m)(?<=  )\d+(s|m(\d+s)?)( \(x\d+ over \w+\))?(?=  |$)"


def normalized(text: str, workflow: Workflow) -> list[str]:
    written = " ".join(workflow.steps) + repr(workflow.files)
    original = text
    for pattern, mask in VARYING:

        def masked(match: re.Match[str], mask: str = mask) -> str:
            return match[0] if match[0] in written else match.expand(mask)

        text = re.sub(pattern, masked, text)
    if re.search(r"\bAGE\b|  Age  ", text):
        text = re.sub(AGE, "<age>", text)
    if text != original:
        # The masked values set the width of their columns.
        text = re.sub(r"(?<=\S)  +", "  ", text)
    lines = text.split("\n")
    # Lists are ordered by name, so random names come in random order.
    shuffled = iter(sorted(line for line in lines if "<random>" in line))
    return [next(shuffled) if "<random>" in line else line for line in lines]


def differences(workflow: Workflow, real: list[Answer], model: list[Answer]) -> list[str]:
    """A report for each step that differs unexpectedly, and for each known difference that is gone."""

    def shown(answer: Answer) -> list[str]:
        errors = [f"stderr: {line}" for line in normalized(answer["err"], workflow) if line]
        return [*normalized(answer["out"], workflow), *errors, f"exit {answer['exit']}"]

    reports, seen = [], set()
    for expected, found in zip(real, model, strict=True):
        changes = list(difflib.unified_diff(shown(expected), shown(found), n=1, lineterm=""))[3:]
        known = {part for part in workflow.known if part in expected["line"]}
        if changes and known:
            seen |= known
        elif changes:
            reports.append("\n".join([f"{workflow.title}: $ {expected['line']}", *changes]))
    return reports + [f"{workflow.title}: no longer differs: {part}" for part in workflow.known if part not in seen]
