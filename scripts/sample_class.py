"""Generates the sample class: sample_class.py KUBESTEP FOLDER writes its zip, roster and Moodle worksheet."""

import os
import random
import subprocess
import sys
import tempfile
import zipfile
from datetime import datetime, timedelta, timezone
from pathlib import Path

from cast import Cast

ASSIGNMENT = Path(__file__).resolve().parents[1] / "transcripts/assignment.yaml"
DUE = int(datetime.fromisoformat("2026-12-20T23:59:59+08:00").timestamp())
DAY = 86_400
GOLD = "kubectl label pods -l 'env in (prod,qa)' tier=gold"
BACKUP = "kubectl label pods -l 'env,env!=prod' backup=off"
RELEASE = "kubectl label pod plain app=debug --overwrite"
SELECT = "kubectl set selector service prod env=prod"
REPLACE = ["kubectl delete rs web --cascade=orphan", "kubectl apply -f web-v2.yaml"]
SET_FREE = (
    "kubectl label pod $(kubectl get pods -l app=shop -o jsonpath='{.items[0].metadata.name}') pod-template-hash-"
)
LOOKS = ["kubectl get pods", "kubectl get pods --show-labels", "kubectl get pods -o wide", "map", "kubectl get rs"]
# What students 1 to 31 do.
PROFILES = ["good"] * 15 + [
    "quits on summary", "hints", "hints", "solution", "skips", "skips", "stops", "stops", "late", "late",
    "copies", "copies and renames", "edits", "edits", "practices", "missing",
]  # fmt: skip


def student_id(number: int) -> str:
    return f"s{number:02}"


def participant(number: int) -> int:
    return 4100 + number


def name(number: int) -> str:
    return f"示例学生{number:02}" if number % 3 == 0 else f"Sample Student {number:02}"


def inputs(profile: str, rng: random.Random) -> list[str]:
    def guess(form: str) -> str:
        return f"answer {rng.choice('0123' if form == 'n' else 'ab')}"

    def guesses(forms: str) -> list[str]:
        return [line for form in forms for line in (guess(form), "")]

    first = [*rng.sample(LOOKS, 2), "", *guesses("n"), BACKUP, "", *guesses("n")]
    first += {"hints": ["hint", GOLD], "solution": ["solution", "yes", GOLD]}.get(profile, [GOLD])
    first += ["", *guesses("c"), guess("c"), "kubectl describe pod plain", "", *guesses("n")]
    if profile == "stops":
        return first
    second = [RELEASE, "", *guesses("c"), "", guess("c"), guess("c"), "kubectl describe rs web", ""]
    second += [SELECT, "", *guesses("cn"), *REPLACE, ""]
    second += [guess("n"), *guesses("c")]
    second += ["kubectl get rs -o wide", "", *guesses("c"), rng.choice(LOOKS)]
    second += ["skip" if profile in ("skips", "edits") else SET_FREE, ""]
    return [*first, *second, "quit" if profile == "quits on summary" else ""]


def pace(cast: Cast, rng: random.Random) -> None:
    """Adds the time that a person takes to read the screen and to type each input."""
    added = 0
    unread = 0
    echo = None
    for event in cast.events:
        _, code, data = event
        if code == "o":
            unread += len(data)
            echo = echo or (event if data.startswith("selectors ") else None)
        elif code == "k" and "line" in data:
            pause = rng.randrange(1_500, 6_000) + min(unread, 1_000) * 15 + len(data["line"]) * rng.randrange(150, 350)
            data["asked"] += added
            added += pause
            data["time"] += added
            data["date"] = cast.header["timestamp"] + data["time"] // 1_000
            (echo or event)[0] = pause / 1_000
            unread, echo = 0, None


def late_upload(cast: Cast) -> tuple[str, str]:
    """Moodle's status and date for an upload five minutes after the last input."""
    time = cast.lines[-1]["date"] + 300
    days, hours = divmod((time - DUE) // 3_600, 24)
    units = [f"{count} {unit}{'s' * (count > 1)}" for count, unit in [(days, "day"), (hours, "hour")] if count]
    date = datetime.fromtimestamp(time, timezone(timedelta(hours=8)))
    return f"Submitted for grading - {' '.join(units)} late", f'"{date:%A, %-d %B %Y, %-I:%M %p}"'


def worksheet(texts: dict[int, str]) -> str:
    """The grading worksheet that Moodle offers next to the zip."""
    rows = [
        '\ufeffIdentifier,"Full name","ID number",Status,Grade,"Maximum Grade","Grade can be changed",'
        '"Last modified (submission)","Last modified (grade)","Feedback comments"'
    ]
    for number, profile in enumerate(PROFILES, 1):
        status, date = "Submitted for grading", '"Sunday, 20 December 2026, 11:45 PM"'
        if profile == "missing":
            status, date = "No submission", "-"
        elif profile == "late":
            status, date = late_upload(Cast(texts[number]))
        student = f'"Participant {participant(number)}","{name(number)}",{student_id(number)}'
        rows.append(f'{student},"{status}",,100.00,Yes,{date},-,')
    return "".join(row + "\n" for row in rows)


def record(kubestep: str, number: int, profile: str) -> Cast:
    rng = random.Random(number)
    with tempfile.TemporaryDirectory() as state:
        command = ["learn", "selectors"] if profile == "practices" else ["start", str(ASSIGNMENT)]
        language = "zh-Hans" if number % 3 == 0 else "en"
        subprocess.run(
            [kubestep, *command, "--learner", student_id(number), "--lang", language, "--record", f"{state}/a.cast"],
            input="\n".join(inputs(profile, rng)) + "\n",
            env={**os.environ, "XDG_STATE_HOME": state},
            capture_output=True,
            text=True,
            check=False,
        )
        cast = Cast(Path(state, "a.cast").read_text(encoding="utf-8"))
    pace(cast, rng)
    # The teacher's guide uses the second late day.
    offset = DAY + rng.randrange(3_600, DAY // 2) if profile == "late" else -rng.randrange(3_600, 3 * DAY)
    cast.move_to(DUE + offset)
    return Cast(cast.sealed())


def main(kubestep: str, folder: Path) -> None:
    texts: dict[int, str] = {}
    for number, profile in enumerate(PROFILES, 1):
        if profile == "copies":
            texts[number] = texts[1]
        elif profile == "copies and renames":
            cast = Cast(texts[2])
            cast.start["learner"] = student_id(number)
            texts[number] = cast.sealed()
        elif profile != "missing":
            cast = record(kubestep, number, profile)
            if profile == "edits":
                for item in (item for line in cast.lines for item in line.get("items", [])):
                    item["score"] = item["maximum"]
            texts[number] = cast.text()
    with zipfile.ZipFile(folder / "generated-class.zip", "w", zipfile.ZIP_DEFLATED, compresslevel=9) as archive:
        archive.writestr("README.txt", "Generated by scripts/sample_class.py. These are not real students.\n")
        for number, text in texts.items():
            file = "week3.cast.txt" if number % 7 == 0 else "作业.cast" if number % 3 == 0 else "week3.cast"
            archive.writestr(f"{name(number)}_{participant(number)}_assignsubmission_file/{file}", text)
    rows = [f"{student_id(number)},{name(number)}\n" for number in range(1, len(PROFILES) + 1)]
    (folder / "roster.csv").write_text("id,name\n" + "".join(rows), encoding="utf-8")
    (folder / "worksheet.csv").write_text(worksheet(texts), encoding="utf-8")


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
