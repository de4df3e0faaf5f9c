"""`grade --gradebook`, submitters, roster encodings, and `percent` and `credit`."""

import csv
import io
import json
import re
import subprocess
import zipfile
from pathlib import Path
from xml.etree import ElementTree

import pytest
from support import KUBESTEP, MINE, ROOT, SOLUTION, author, grade, read, remarks, run, write

HEADER = (
    'Identifier,"Full name","ID number","Email address",Status,Grade,"Maximum Grade","Grade can be changed",'
    '"Last modified (grade)","Feedback comments"\n'
)
CANVAS = """Student,ID,SIS User ID,SIS Login ID,Section,Login (8),Week 3 (9),Current Score
,,,,,,Manual Posting,
    Points Possible,,,,,5.00,17.00,(read only)
"Wang, Wei",71,30001,u1,A,1.00,{},20.00
"Wang, Wei",72,30002,u2,A,,{},
"Lee, Sam",73,30003,u3,A,,EX,
"Student, Test",99,,abc,A,,,
"""
CHECKED = ["--assignment", "a.yaml", *MINE]
PARTIAL = [*SOLUTION[:3], "skip", "", *SOLUTION[5:]]


@pytest.fixture(autouse=True)
def course(isolated):
    author()
    write("a.yaml", "format: 1\nid: week-3\nlesson: demo\n")


def hand_in(path, learner, lines=PARTIAL):
    """Records 8 of 10 points, by default, at a person's pace."""
    record = f"{learner}.cast"
    if not Path(record).exists():
        run("start", "a.yaml", *MINE, "--learner", learner, "--record", record, lines=lines)
    cast = read(record)
    for number, line in enumerate(cast.lines):
        line["asked"], line["time"] = line["asked"] + number * 20_000, line["time"] + (number + 1) * 20_000
    write(f"in/{path}", cast.sealed())


def folder(number, name="Wei Wang"):
    return f"{name}_50{number}_assignsubmission_file/a.cast"


def row(number, mark="", feedback="", status="Submitted", unlocked="Yes"):
    student = f'"Participant 50{number}","Wei Wang",3000{number},u{number}@example.edu'
    return f"{student},{status},{mark},50.00,{unlocked},-,{feedback}\n"


def fill(content, *words):
    Path("sheet.csv").write_bytes(content if isinstance(content, bytes) else content.encode())
    command = [KUBESTEP, "grade", "in", *CHECKED, "--gradebook", "sheet.csv", *words]
    result = subprocess.run(command, capture_output=True, check=False)
    return result.stdout, result.stderr.decode()


def column(output, name):
    return [row[name] for row in csv.DictReader(io.StringIO(output.decode()))]


@pytest.mark.full
def test_the_guide_fills_in_the_sample_worksheet():
    [line] = [line for line in (ROOT / "docs/teaching.md").read_text().splitlines() if "--gradebook" in line]
    words = [ROOT / word if word.startswith("transcripts/") else word for word in line.split()[1:]]
    assert run(*words).returncode == 4
    with open("grades.csv", encoding="utf-8-sig") as file:
        rows = {int(row["ID number"][1:]): row for row in csv.DictReader(file)}
    assert [number for number in rows if not rows[number]["Grade"]] == [1, 2, *range(24, 32)]
    for cells in rows.values():
        assert ("points lost" in cells["Feedback comments"]) == (cells["Grade"] not in ("", "100.00"))
    assert float(rows[3]["Grade"]) > float(rows[17]["Grade"]) > float(rows[20]["Grade"]) > 0


@pytest.mark.slow
def test_the_guides_decisions_give_the_grades_in_its_table():
    guide = (ROOT / "docs/teaching.md").read_text()
    [decisions] = re.findall(r"(?s)```yaml\n(latePenalty.+?)```", guide)
    write("decided.yaml", (ROOT / "transcripts/assignment.yaml").read_text() + decisions)
    # The students in the table, and the one who copied from s01.
    with zipfile.ZipFile(ROOT / "transcripts/generated-class.zip") as archive:
        archive.extractall("in", [name for name in archive.namelist() if re.search("_41(01|24|25|26)_", name)])
    result = run("grade", "in", "--gradebook", ROOT / "transcripts/worksheet.csv", "--assignment", "decided.yaml")
    grades = {cells[2]: cells[4] for cells in csv.reader(result.stdout.splitlines())}
    table = re.findall(r"(?m)^\| `(s\d\d)` \| ([\d.]+) \|", guide)
    assert len(table) == 4 and [(name, grades[name]) for name, _ in table] == table
    assert all(re.search(rf"(?m)^{name} .*: filled in {mark}$", result.stderr) for name, mark in table)


def test_moodle_gets_grades_with_feedback_and_keeps_what_the_teacher_entered():
    for number, learner in [(1, "U1"), (2, 30009), (3, 30003), (4, 30004), (5, 30005), (6, 30006), (7, "nobody")]:
        hand_in(folder(number), learner)
    late = "Submitted - 2 hours late"
    before = [
        row(1, feedback='"Good, ""Wei"""'),
        row(2, feedback='"<p>See\r\nme</p>"'),
        row(3, "12.00"),
        row(4, unlocked="No"),
        row(5, status=late),
        row(6, feedback='"Hi [kubestep: held for review: late]"'),
        row(7),
        row(9),
    ]
    output, messages = fill(HEADER + "".join(before))
    assert column(output, "Grade") == ["40.00", "", "12.00", "", "", "40.00", "", ""]
    feedback = column(output, "Feedback comments")
    lost = feedback[0].removeprefix('Good, "Wei" ')
    assert re.fullmatch(r"\[kubestep: points lost in: [A-Z][^;]* \(0/2\)\]", lost)
    assert feedback[1:] == ["<p>See\r\nme</p>", "", "", "", f"Hi {lost}", "", ""]
    assert "2 filled in, 3 left blank for your decision, 1 missing, 2 already graded" in messages
    assert "kept the existing grade 12.00\n  the transcript earns 40.00" in messages
    assert "handed in by 30002, but recorded by 30009" in messages
    assert fill(output)[0] == output


@pytest.mark.parametrize(
    ("encoding", "template"),
    [
        ("utf-8-sig", HEADER.replace("\n", "\r\n") + "Participant 501,Ann,30001,,Submitted,{}, 50.00 ,Yes,-\r\n\r\n,,"),
        ("utf-16", "Identifier\tID number\tGrade\tMaximum grade\nParticipant 501\t30001\t{}\t50\n"),
        ("gb18030", "识别码,全名,学号,成绩,最高成绩,评语\n参与者501,王玥,30001,{},50.00,好\n"),
        (
            "cp1252",
            "ID;Vollständiger Name;ID-Nummer;Status;Bewertung;Bestwertung;Änderbar\r\n"
            "Teilnehmer/in501;Max Müller;30001;Abgegeben;{};50,00;Ja\r\n",
        ),
        ("utf-8", "Identifier,Status,Grade,Maximum Grade,Last modified (grade)\nParticipant 501,Submitted,{},50,-\n"),
    ],
    ids=["bom", "utf-16", "chinese", "german", "anonymous"],
)
def test_only_the_grade_changes(encoding, template):
    hand_in(folder(1, "Participant"), 30001, SOLUTION)
    expected = template.format("50,00" if "50,00" in template else "50.00")
    assert fill(template.format("").encode(encoding), "--encoding", encoding)[0] == expected.encode(encoding)


def test_a_roster_links_typed_ids_to_the_worksheet():
    hand_in(folder(1), "s77")
    write("roster.csv", "id,email\ns77,u1@example.edu\n")
    assert column(fill(HEADER + row(1), "--roster", "roster.csv")[0], "Grade") == ["40.00"]


@pytest.mark.parametrize(
    ("participant", "statuses", "yes", "no"),
    [
        ("参与人", ["已提交请评分", "已提交请评分 - 迟2 小时", "草稿（未提交）", "没有作业"], "是的", "否"),
        ("المشارك", ["مسلمة للتقييم", "مسلمة للتقييم - 2 ساعات متأخر", "مسودة (غير مسلمة)", "لا تسليم"], "نعم", "لا"),
    ],
    ids=["zh", "ar"],
)
def test_statuses_in_other_languages(participant, statuses, yes, no):
    rows = [(status, yes) for status in statuses] + [(statuses[0], no), ("Depo fet", yes)]
    sheet = "a,b,c,d,e,f,g,h,i,j\n"
    for number, (status, answer) in enumerate(rows, 1):
        hand_in(folder(number), 30000 + number)
        time = "-" if number == 4 else "2026-12-20 23:45"
        sheet += f"{participant}50{number},Wei Wang,3000{number},{status},,50.00,{answer},{time},-,\n"
    output, messages = fill(sheet)
    assert column(output, "e") == ["40.00", "", "", "40.00", "", ""]
    assert 'cannot read Moodle\'s status "Depo fet"' in messages and "Allow updating records" in messages
    assert column(fill(sheet, "--accept", "unknown-status")[0], "e") == ["40.00", "", "", "40.00", "", "40.00"]


def test_a_decision_reaches_only_its_student():
    for number, learner in [(1, "u1"), (2, 30002), (3, 30004)]:
        hand_in(folder(number), learner)
    decisions = "[{learner: u1, accept: late}, {learner: 30004, percent: 90}]"
    write("a.yaml", f"format: 1\nid: week-3\nlesson: demo\ndecisions: {decisions}\n")
    late = "Submitted - 2 hours late"
    sheet = HEADER + row(1, status=late) + row(2, status=late) + row(3) + row(4) + row(5)
    assert column(fill(sheet, "--held-json", "held.json")[0], "Grade") == ["40.00", "", "", "45.00", ""]
    held = json.loads(Path("held.json").read_text())["held"]
    assert [(row["learner"], row["flags"], row["percent"]) for row in held] == [
        ("30002", ["late"], 80),
        ("30003", [], 80),
        ("30005", [], None),
    ]


def test_ambiguous_canvas_ids_and_columns_are_refused():
    hand_in("work.cast", 72)
    sheet = CANVAS.format("", "").replace(",u1,", ",72,")
    output, messages = fill(sheet, "--accept", "submitter-not-checked", "--no-only-column")
    assert output.decode() == sheet and 'ID "72" is ambiguous' in messages
    other = "Student,ID,SIS User ID,Lab (9)\nPoints Possible,,,5\nAnn,1,72,\n"
    assert not fill(other, "--held-json", "held.json")[0]
    result = json.loads(Path("held.json").read_text())
    assert result["columns"] == ["Lab (9)"] and 'no assignment is named "week-3"' in result["problem"]


def test_canvas():
    hand_in("wangwei_71_1_a.cast", 30001)
    hand_in("wangwei_LATE_72_2_a.cast", 30002)
    hand_in("leesam_73_3_a.cast", 30003)
    blank = CANVAS.format("", "")
    output, messages = fill(blank, "--no-only-column")
    assert output.decode() == CANVAS.format("13.60", "")
    assert "Canvas marked the upload as LATE" in messages and "kept the existing grade EX" in messages
    renamed = blank.replace("Week 3", "Lab")
    assert 'choose one with --column: "Login (8)", "Lab (9)"' in fill(renamed)[1]
    assert "no assignment is named" in fill(renamed, "--column", "Current Score")[1]
    assert fill(renamed, "--column", "lab", "--no-only-column")[0] == output.replace(b"Week 3", b"Lab")


@pytest.mark.parametrize("maximum", ["5.00E+01", "5E+01", "0.5000E+02"])
def test_a_maximum_in_scientific_notation(maximum):
    hand_in(folder(1), 30001)
    assert column(fill(HEADER + row(1).replace("50.00", maximum))[0], "Grade") == ["40.00"]


def test_only_one_canvas_assignment_is_written():
    hand_in("wangwei_71_1_a.cast", 30001)
    sheet = CANVAS.format("", "")
    assert "undoes every change" in fill(sheet, "--no-only-column")[1]
    output, messages = fill(sheet)
    assert (output, messages) == fill(sheet, "--only-column")
    expected = [cells[:5] + cells[6:] for cells in csv.reader(CANVAS.format("13.60", "").splitlines())]
    assert list(csv.reader(output.decode().splitlines())) == expected and "--only-column" not in messages


@pytest.mark.parametrize(
    ("content", "words", "message"),
    [
        ("id,name\n1,Ann\n", [], "expected a Moodle grading worksheet"),
        (HEADER.replace("Maximum Grade", "Scale") + row(1), [], "instead of a scale"),
        (HEADER + row(1).replace("50.00", "0.00"), [], "sheet.csv:2: expected a maximum grade above 0"),
        (HEADER + row(1), ["--output", "./sheet.csv"], "would overwrite an input"),
        (HEADER + row(1), ["--output", "in/a.cast"], "would overwrite an input"),
        (HEADER + row(1), ["--format", "csv"], "cannot be combined"),
        (HEADER + row(1), ["--encoding", "klingon"], "unknown encoding"),
        ("id,name\n1,Иван Петров\n".encode("cp1251"), [], "sheet.csv:2: this line is not UTF-8"),
        ("id\n" + "a\n" * 100_000, [], "more than 100000 rows"),
        ("id" + "," * 5_000, [], "more than 5000 columns"),
        ("id\n" + "a" * 1_001, [], "longer than 1000 bytes"),
    ],
    ids=range(11),
)
def test_refusals(content, words, message):
    write("in/a.cast", "nothing\n")
    output, messages = fill(content, *words)
    assert not output and message in messages
    assert Path("in/a.cast").read_text() == "nothing\n"


@pytest.mark.parametrize(
    ("names", "encoding", "words"),
    [
        (["Max Müller", "Jörg Schäfer"], "cp1252", ["--encoding", "windows-1252"]),
        (["José García", "Conceição O’Neil", "JÄÄSKELÄINEN Å"], "cp1252", ["--encoding", "windows-1252"]),
        (["张伟", "王玥", "李喆 Ann"], "gb18030", ["--encoding", "gb18030"]),
        (["Иван Петров"], "cp1251", ["--encoding", "windows-1251"]),
    ],
)
def test_roster_encodings(names, encoding, words):
    Path("in").mkdir()
    Path("r.csv").write_bytes(("id;name\n" + "".join(f"{n};{name}\n" for n, name in enumerate(names))).encode(encoding))
    assert [row["name"] for row in grade("in", "--roster", "r.csv", *words)] == names
    refusal = run("grade", "in", "--roster", "r.csv")
    assert refusal.returncode == 2
    assert all(part in refusal.stderr for part in ("r.csv:2:", "save the file as UTF-8", "--encoding gb18030"))


def test_submitters_and_extra_attempts():
    hand_in(folder(1), 30001)
    hand_in(folder(1).replace("a.cast", "b.cast"), "u1@example.edu")
    hand_in(folder(8), 30002)
    hand_in("LATE_anon_aB3xZ_5_a.cast", 30003)
    hand_in("work.cast", 30004)
    write("sheet.csv", HEADER + "".join(row(number) for number in range(1, 5)))
    rows = grade(*sorted(Path("in").iterdir()), *CHECKED, "--roster", "sheet.csv")
    assert [(set(remarks(r)) - {"viewed-solution"}, r["credit"]) for r in rows] == [
        (set(), 80),
        ({"attempt"}, 80),
        ({"attempt"}, 80),
        (set(), 80),
        (set(), 80),
    ]
    output, messages = fill(Path("sheet.csv").read_text())
    assert column(output, "Grade") == ["40.00"] * 4 and "30001 Wei Wang: 2 files count" in messages


def test_every_format_has_percent_and_credit():
    hand_in(folder(1), 30001)
    hand_in(folder(2), 30003)
    write("sheet.csv", HEADER + row(1) + row(2) + row(3))

    def report(name, *words):
        return run("grade", "in", *CHECKED, "--roster", "sheet.csv", "--format", name, *words).stdout

    expected = [["80", "80"], ["80", ""], ["", ""]]
    assert [cells[20:22] for cells in csv.reader(io.StringIO(report("csv")))] == [["percent", "credit"], *expected]
    assert ",correct_answer,percent,credit," in report("csv", "--detail").splitlines()[0]
    assert "| 80 | 80 |" in report("markdown").splitlines()[2]
    suites = ElementTree.fromstring(report("junit"))
    assert [[p.get("value") for p in s.iter("property") if p.get("name") != "grade"] for s in suites] == expected
    assert [(r["percent"], r["credit"]) for r in json.loads(report("json"))] == [(80, 80), (80, None), (None, None)]
    text = report("text")
    assert "percent 80, credit 80\n" in text and "percent 80, no credit\n" in text


def test_the_only_canvas_column_is_filled_in_unless_the_work_is_of_another_assignment():
    accepted = ["--accept=fast", "--accept=submitter-not-checked"]

    def filled(path, title):
        sheet = write("one.csv", f"Student,ID,SIS User ID,{title} (9)\nPoints Possible,,,5\nAnn,1,30001,\n")
        return run("grade", path, "--gradebook", sheet, *accepted, *MINE)

    hand_in("work.cast", 30001)
    assert "Ann,1,30001,4" in filled("in", "Week 3").stdout
    lines = Path("one.csv").read_text().splitlines()
    assert "Ann,1,30001,4" in run("grade", "in", "--gradebook=/dev/stdin", *accepted, *MINE, lines=lines).stdout
    refused = filled("in", "Lab")
    assert not refused.stdout and 'no assignment is named "week-3"' in refused.stderr
    run("learn", "demo", *MINE, "--learner", 30001, "--record", "practice.cast", lines=SOLUTION)
    assert "Ann,1,30001,5" in filled("practice.cast", "Lab").stdout
