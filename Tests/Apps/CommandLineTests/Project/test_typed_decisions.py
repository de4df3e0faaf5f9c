"""Code decides from types, and not from the wording of the project's own messages."""

import re

import pytest
from support import ROOT

MESSAGE = (
    r"(?:[mM]essage|[eE]rrors?|sentence|english|failure|problem|reason|description|detail|output|printed|report|said)"
)
SEARCH = r"\.(?:contains|hasPrefix|hasSuffix|firstRange|split|includes|startsWith|endsWith)\((?:of: |separator: )?"
PHRASE = r'"(?:[^"\\]|\\")*[A-Za-z]{2}:? [A-Za-z]'
# A word that is sought in a message, a phrase that is sought in anything, or a message that is compared with a phrase.
MATCH = re.compile(
    rf'{MESSAGE}\??(?:\.lowercased\(\))?{SEARCH}"(?:[^"\\]|\\")*[A-Za-z]{{2}}'
    rf"|(?<!WordList){SEARCH}{PHRASE}|{MESSAGE} [!=]==? {PHRASE}"
)

# For each justification, the files and how many matching lines each may have.
JUSTIFIED: dict[str, dict[str, int]] = {
    "It parses a command, a script or a file format": {
        "NetworkToolLimitations": 1,
        "MySQLData": 1,
        "GPG": 2,
        "KeyPair": 2,
        "PrivateKey": 1,
        "InstalledPackages": 1,
        "ContainerView+Reasons": 1,
        "SnapshotCommands": 1,
        "Perl": 1,
        "LearnCommand": 1,
        "Investigation+Nodes": 1,
    },
    "The word is a state's name in the real system": {"ContainerWorker": 1},
    "It reads the flags in a device's state field": {"diagram": 2, "layout": 1},
    "It matches a card's ID": {"Illustrator+Graph": 1},
    "The real client does the same": {"RunVerb": 2, "ReleaseReport": 1, "Problem": 1},
    "The text is libyaml's, or the operating system's as transcripts store it": {
        "YAMLComposer": 1,
        "System+Files": 2,
        "Ls": 1,
    },
    "The first transcript format has only the screen": {"Format1": 1},
    "It lints what a lesson prints": {"PracticeProof+Interview": 1, "LessonProof+Play": 1, "LessonProof+Screens": 1},
    "It only rewords or quotes another program's error": {
        "APIServer+Patch": 1,
        "Builder+Run": 2,
        "Endpoint": 2,
        "ShellInterpreter+Redirections": 1,
        "Investigation+Commands": 1,
    },
}


def matches():
    found: dict[str, list[str]] = {}
    for path in sorted((ROOT / "Sources").rglob("*")):
        if path.suffix in (".swift", ".js"):
            for line in path.read_text().splitlines():
                if '"' in line and MATCH.search(line):
                    found.setdefault(path.stem, []).append(line.strip())
    return found


@pytest.mark.parametrize(
    ("line", "is_match"),
    [
        ('if reason.hasPrefix("Temporary") {', True),
        ('if (text.includes("not found")) {', True),
        ('guard error.message == "unexpected end" else {', True),
        ('output.split(separator: "\\n")', False),
        ('path.hasSuffix(".yaml")', False),
    ],
)
def test_the_search_tells_wording_from_syntax(line, is_match):
    assert bool(MATCH.search(line)) == is_match


def test_no_code_reads_the_wording_of_a_message():
    allowed = {name: count for files in JUSTIFIED.values() for name, count in files.items()}
    assert {name: lines for name, lines in matches().items() if len(lines) > allowed.get(name, 0)} == {}
