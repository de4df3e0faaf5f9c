"""The manual's links, source paths and lesson excerpts match the repository and the program."""

import re

import pytest
from support import ROOT, run

READMES = {"README.md": "en", "README.zh-Hans.md": "zh-Hans"}
MANUAL = ["SECURITY.md", *sorted(str(path.relative_to(ROOT)) for path in ROOT.glob("docs/*.md"))]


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
def test_readme_links_to_every_page(readme):
    assert set(MANUAL) - set(links(ROOT / readme)) == set()


@pytest.mark.parametrize("page", ["architecture.md", "contributing.md"])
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
def test_first_example(readme, language):
    [excerpt] = re.findall(r"(?s)```console\n(.+?)```", (ROOT / readme).read_text())
    lines = re.findall(r"(?m)^kubestep…?> (.+)", excerpt)
    assert "forward" in lines
    run("sandbox", "--lang", language, "--record", "a.cast", lines=lines)
    screen = run("transcript", "convert", "a.cast", "--to", "text").stdout
    for part in excerpt.split("…\n"):
        assert part in screen
        screen = screen.partition(part)[2]


def test_limits_page_is_current():
    assert run("reference", "--limits").stdout == (ROOT / "docs/reference/limits.md").read_text(), "run: make reference"


def test_limits_page_uses_every_table():
    [page] = ROOT.glob("Sources/**/ReferencePage+Limits.swift")
    sources = "".join(path.read_text() for path in ROOT.glob("Sources/**/*.swift"))
    exported = re.findall(r"(?:package|public) enum (\w+Limitations)\b", sources)
    assert exported
    assert [name for name in exported if f"{name}.tables" not in page.read_text()] == []
