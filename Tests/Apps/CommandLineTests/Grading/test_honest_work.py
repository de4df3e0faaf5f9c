"""Whatever a lesson invites is not evidence of copying, and real copies are still found."""

import os
import random
import re
from itertools import groupby

import pytest
import yaml
from sample_inputs import SHOWCASE
from support import MINE, RELEASES, ROOT, SOLUTION, author, edit_yaml, grade, learn, read, remarks, run, write

COPYING = {"similar", "duplicate", "published-inputs", "reference-solutions"}
CLASS_SIZE = int(os.environ.get("CLASS_SIZE", "60"))
BUTTONS = ["why", "picture", "objective", "changes", "map", "help"]
LOOKS = ["ls", "kubectl get pods", "kubectl get all", "kubectl get pods -A", "kubectl get nodes -o wide", "sleep 1"]
SLIPS = ["kubctl get pods", "kubectl get pdos", "kubectl get pods -o wdie", "kubectl pods", "kubectl describe"]
PERSONAL = ["kubectl get podz", "kubectl descrbe nodes", "kubectl get configmaps -n kube-public"]


def flags(rows):
    return [set(remarks(row)) & COPYING for row in rows]


def as_lines(value):
    return [value] if isinstance(value, str) else list(value)


def record(lesson, learner, lines, language="en"):
    write("work.yaml", f"format: 1\nid: work\nlesson: {lesson}\n")
    os.makedirs("class", exist_ok=True)
    words = ["--learner", learner, "--lang", language, "--record", f"class/{learner}.cast"]
    run("start", "work.yaml", *words, lines=lines)


class Students:
    """Generates honest runs of a lesson. Only its sample's pauses and answers are reused, not its work on tasks."""

    def __init__(self, lesson):
        [folder] = (ROOT / "lessons").glob(f"[0-9][0-9]-{lesson}")
        self.steps = {step["id"]: step for step in yaml.safe_load((folder / "lesson.yaml").read_text())["steps"]}
        sections = re.findall(r"^## ([\w-]+):(.*?)(?=^## |\Z)", (folder / "en.md").read_text(), re.M | re.S)
        quoted = r"`(kubectl (?:get|describe) [^`A-Z]+)(?<!-w)(?<!-watch)`"
        self.suggested = {name: re.findall(quoted, text) for name, text in sections}
        records = read(ROOT / f"transcripts/{lesson}.en.cast").lines
        self.sample = [(name, [r["line"] for r in group]) for name, group in groupby(records, lambda r: r["step"])]

    def run(self, seed):
        """The inputs for each step."""
        chance, result = random.Random(seed), []
        for name, sample in self.sample:
            step, lines = self.steps[name], []
            for pool, rate in [(BUTTONS, 0.2), (self.suggested[name], 0.4), (LOOKS, 0.1), (SLIPS, 0.04)]:
                if pool and chance.random() < rate:
                    lines.append(chance.choice(pool))
            if chance.random() < 0.08:
                word = chance.choice(["deployments", "replicasets", "services", "endpoints", "namespaces"])
                place = chance.randrange(len(word))
                lines.append(f"kubectl get {word[:place]}{chance.choice('qwfgzxjy')}{word[place:]}")
            lines += self.task(step, sample, chance) if step["kind"] == "task" else self.answers(step, sample, chance)
            result.append([line.replace("kubectl ", "kubectl  ", seed % 2) for line in lines])
        return result

    @staticmethod
    def task(step, sample, chance):
        lines = ["hint"] * (chance.random() < 0.5)
        if step.get("attempts") and chance.random() < 0.4:
            lines += [*as_lines(chance.choice(step["attempts"][:2])["lines"]), "done", "reset", "yes"]
        last = max(index for index, line in enumerate(sample) if line)
        return lines + as_lines(step["solution"]) + sample[last + 1 :]

    @staticmethod
    def answers(step, sample, chance):
        if step["kind"] == "question":
            wrong = [str(answer) for answer in step.get("wrong", []) if str(answer) not in sample]
            return wrong[: chance.randrange(2)] + sample
        guesses = {**dict.fromkeys("abc", "ab"), **dict.fromkeys("012345", "0123")}
        return [chance.choice(guesses[line]) if line in guesses and chance.random() < 0.5 else line for line in sample]


def joined(steps):
    return [line for lines in steps for line in lines]


@pytest.mark.full
@pytest.mark.parametrize("lesson", SHOWCASE)
def test_a_class_of_honest_students_with_planted_copies(lesson):
    students = Students(lesson)
    for number in range(CLASS_SIZE):
        record(lesson, f"s{number:02}", joined(students.run(number)), ["en", "en", "zh-Hans"][number % 3])
    source = students.run(1000)
    for place, line in zip((1, 4, 7), PERSONAL, strict=True):
        source[place].insert(0, line)
    edited = [line.replace("kubectl ", "kubectl   ") for line in joined(source) if line not in ("hint", "help", "map")]
    record(lesson, "source", joined(source))
    record(lesson, "exact", joined(source))
    record(lesson, "edited", ["pwd", "kubectl version", *edited], "zh-Hans")
    rows = grade("class", "--assignment", "work.yaml")
    assert [row["learner"] for row in rows if row["status"] != "verified" or not row["completed"]] == []
    assert len(rows) == CLASS_SIZE + 3
    found = {row["learner"]: flagged for row, flagged in zip(rows, flags(rows), strict=True) if flagged}
    assert found == {"source": {"duplicate"}, "exact": {"duplicate"}, "edited": {"similar"}}


@pytest.mark.slow
def test_common_mistakes_are_not_a_copy_of_the_published_transcript():
    folder = RELEASES / "0.6.0/class"
    rows = grade(folder / "data", "--assignment", folder / "assignments/week-1.yaml")
    assert [remarks(row).keys() & COPYING for row in rows if row["learner"] == "s03@example.edu"] == [set()]


def pair(first, second):
    """The flags of two students in the lesson `demo`."""
    for seed, lines in enumerate([first, second]):
        learn(lines, "--seed", seed, "--learner", f"s{seed}", path=f"{seed}.cast")
    rows = grade("0.cast", "1.cast", *MINE)
    assert [row["completed"] for row in rows] == [True, True]
    return flags(rows)


@pytest.mark.slow
def test_the_same_hints_buttons_and_wrong_answers_are_not_similar():
    author()
    extra = ["hint", "why", "why pod/nothing", "picture nothing", "rewind 9", "forward 9", "提示", "done"]
    lines = ["", *extra, *SOLUTION[1:3], "hint", "scheduler", *SOLUTION[3:5], *extra, *SOLUTION[5:]]
    assert pair(lines, ["ls", *lines]) == [set(), set()]


@pytest.mark.parametrize("is_suggested", [True, False])
def test_failures_that_the_lesson_asks_for_are_not_a_duplicate(is_suggested):
    author(prose="Try `kubectl get pods ghost` and `kubectl logs deployment/NAME`." if is_suggested else "Read this.")
    lines = ["kubectl get po/ghost", "kubectl logs deploy/ghost", *SOLUTION]
    assert pair(lines, lines) == [set() if is_suggested else {"duplicate"}] * 2


def test_mistakes_that_a_hint_describes_are_not_evidence():
    author()
    hint = {"id": "image", "when": [{"typed": "kubectl run*"}, {"failed": True}]}
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][1].update(hints=[hint]))
    lines = ["", "kubectl run one --img nginx", "kubectl run one --from nginx", *SOLUTION[1:]]
    assert pair(lines, lines) == [set(), set()]


@pytest.mark.parametrize(("kind", "is_evidence"), [("deployment", False), ("deploy", True)])
def test_the_commands_of_a_pictures_controls_are_not_evidence(kind, is_evidence):
    author()
    presses = [f"kubectl scale {kind} extra --replicas={count}" for count in range(2, 12)]
    lines = ["kubectl create deployment extra --image=nginx", *presses, "kubectl delete deployment extra", *SOLUTION]
    assert [bool(found) for found in pair(lines, lines)] == [is_evidence] * 2
