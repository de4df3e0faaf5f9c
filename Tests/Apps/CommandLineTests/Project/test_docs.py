"""The manual's links, source paths and lesson excerpts match the repository and the program."""

import re

import pytest
from support import ROOT, run

READMES = {"README.md": "en", "README.zh-Hans.md": "zh-Hans"}
MANUAL = ["SECURITY.md", *sorted(str(path.relative_to(ROOT)) for path in ROOT.glob("docs/**/*.md"))]


def prose(path):
    return re.sub(r"(?ms)^```.*?^```", "", path.read_text())


def links(path):
    text = re.sub(r"`[^`\n]*`", "", prose(path))
    return [link for link in re.findall(r"\]\(([^)\s]+)\)", text) if ":" not in link]


def resolves(link, page):
    name, _, anchor = link.partition("#")
    target = page.parent / name if name else page
    if not anchor or not target.is_file():
        return target.exists()
    headings = re.findall(r"(?m)^#+ (.+)", prose(target))
    return anchor in [re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings]


@pytest.mark.parametrize("page", [*READMES, *MANUAL, "transcripts/README.md", "Tests/FIXTURES.md"])
def test_relative_links(page):
    assert [link for link in links(ROOT / page) if not resolves(link, ROOT / page)] == []


@pytest.mark.parametrize("readme", READMES)
def test_every_page_is_in_an_index(readme):
    indexes = [ROOT / readme, ROOT / "docs/reference/README.md", ROOT / "docs/learning.md"]
    listed = {(index.parent / link).resolve() for index in indexes for link in links(index)}
    assert {ROOT / page for page in MANUAL} - listed - set(indexes) == set()


@pytest.mark.parametrize("guide", ["learning", "teaching", "authoring", "contributing"])
def test_a_guide_is_short(guide):
    assert len((ROOT / f"docs/{guide}.md").read_text().split()) <= 2_000


@pytest.mark.parametrize("page", ["reference/architecture.md", "contributing.md"])
def test_source_paths(page):
    paths = re.findall(r"`(\w+/[\w+./-]*)`", prose(ROOT / "docs" / page))
    bases = [ROOT, *ROOT.glob("Sources/*")]
    assert paths
    assert [path for path in paths if not any((base / path).exists() for base in bases)] == []


def test_architecture_names_every_target():
    text = prose(ROOT / "docs/reference/architecture.md")
    targets = [path.name for path in ROOT.glob("Sources/*/*") if path.is_dir()]
    assert targets
    assert [name for name in targets if f"`{name}`" not in text] == []


@pytest.mark.parametrize(("readme", "language"), READMES.items())
def test_readme_sessions(readme, language):
    excerpts = re.findall(r"(?s)```console\n(.+?)```", (ROOT / readme).read_text())
    sessions = [
        (["learn", "workloads"], ["", "skip", "", "b"]),
        (["sandbox"], re.findall(r"(?m)^kubestep> (.+)", excerpts[1])),
    ]
    for excerpt, (command, lines) in zip(excerpts, sessions, strict=True):
        run(*command, "--lang", language, "--record", f"{command[0]}.cast", lines=lines)
        screen = " ".join(run("transcript", "convert", f"{command[0]}.cast", "--to", "text").stdout.split())
        assert [part for part in excerpt.split("…\n") if " ".join(part.split()) not in screen] == []


def test_limits_page_is_current():
    assert run("reference", "--limits").stdout == (ROOT / "docs/reference/limits.md").read_text(), "run: make reference"


def test_limits_page_uses_every_table():
    [page] = ROOT.glob("Sources/**/ReferencePage+Limits.swift")
    sources = "".join(path.read_text() for path in ROOT.glob("Sources/**/*.swift"))
    exported = re.findall(r"(?:package|public) enum (\w+Limitations)\b", sources)
    assert exported
    assert [name for name in exported if f"{name}.tables" not in page.read_text()] == []
