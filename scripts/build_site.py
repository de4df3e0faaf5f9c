"""Builds the static site: build_site.py KUBESTEP FOLDER. kubestep-dev must be beside KUBESTEP."""

import base64
import hashlib
import json
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from html import escape
from itertools import product
from pathlib import Path
from string import Template

from sample_inputs import SHOWCASE

ROOT = Path(__file__).resolve().parents[1]
SAMPLES = ROOT / "transcripts"
ASSETS = ROOT / "Sources/Apps/Web/Data"
LANGUAGES = ("en", "zh-Hans")
GENERATOR = '<meta name="generator" content="kubestep gallery">'
SANDBOXES = {
    "sandbox-branches": ("Rewind and branch", "回退与分支"),
    "sandbox-faults": ("Inject faults", "注入故障"),
    "sandbox-shell": ("Use the shell", "使用 shell"),
}


def run(*command: str | Path, allowed: tuple[int, ...] = (0,)) -> str:
    # Relative paths keep this machine's folders out of the pages.
    environment = {**os.environ, "KUBESTEP_LESSONS": str(ROOT / "lessons")}
    result = subprocess.run(command, cwd=SAMPLES, env=environment, capture_output=True, text=True, check=False)
    if result.returncode not in allowed:
        sys.exit(f"{' '.join(map(str, command))} exited with {result.returncode}\n{result.stderr}")
    return result.stdout


def card(href: str, title: tuple[str, str], facts: tuple[str, str] = ("", "")) -> str:
    return (
        f'<li><a href="{escape(href)}"><span class="title" lang="en">{escape(title[0])}</span>'
        f'<span class="title" lang="zh-Hans">{escape(title[1])}</span>'
        f'<small class="en">{escape(facts[0])}</small><small class="zh">{escape(facts[1])}</small></a></li>'
    )


def hash_source(text: str) -> str:
    return f"'sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}'"


def render(name: str, data: str, **fields: str) -> str:
    """Fills in scripts/NAME.html, with the front end's page of the same name and its JSON data."""
    with tempfile.TemporaryDirectory() as folder:
        run(ROOT / "scripts/bundle", folder)
        style, script = (Path(folder, f"{name}.{suffix}").read_text(encoding="utf-8") for suffix in ("css", "js"))
    return Template((ROOT / f"scripts/{name}.html").read_text(encoding="utf-8")).substitute(
        policy=f"default-src 'none'; script-src {hash_source(script)}; style-src {hash_source(style)}; "
        "img-src data:; base-uri 'none'; form-action 'none'",
        icon="data:image/svg+xml;base64," + base64.b64encode((ASSETS / "icon.svg").read_bytes()).decode(),
        style=style,
        script=script,
        data=data,
        **fields,
    )


def write_reader(kubestep: Path, site: Path, lesson: str, language: str) -> None:
    data = run(f"{kubestep}-dev", "site", language, lesson)
    page = render("reader", data, language=language, title=escape(json.loads(data)["title"]))
    (site / f"{lesson}.{language}.read.html").write_text(page, encoding="utf-8")


def index_page(kubestep: Path, readers: dict[str, list[str]], lessons: list[str], sandboxes: list[str]) -> str:
    failures = ",".join(f'"{language}":' + run(f"{kubestep}-dev", "site", language) for language in LANGUAGES)
    return render(
        "gallery",
        "{" + failures + "}",
        english="\n".join(readers["en"]),
        chinese="\n".join(readers["zh-Hans"]),
        lessons="\n".join(lessons),
        sandboxes="\n".join(sandboxes),
        report=card(
            "class/index.html",
            ("Sample class report", "班级报告示例"),
            ("Generated data, no real students", "数据由脚本生成，不涉及真实学生"),
        ),
        version=escape(run(kubestep, "--version").split()[-1]),
    )


def main(kubestep: Path, site: Path) -> None:
    index = site / "index.html"
    if site.exists() and not site.is_dir():
        sys.exit(f"{site} is not a folder")
    if index.exists() and GENERATOR.encode() not in index.read_bytes():
        sys.exit(f"{index} is not a kubestep gallery; choose another folder")
    site.mkdir(parents=True, exist_ok=True)

    names, lessons, sandboxes = [], [], []
    readers: dict[str, list[str]] = {language: [] for language in LANGUAGES}
    for lesson in json.loads(run(kubestep, "lessons", "--json"))["lessons"]:
        name, steps, minutes = f"{lesson['id']}.en", lesson["steps"], lesson["minutes"]
        title = (lesson["title"]["en"], lesson["title"]["zh-Hans"])
        facts = (f"{steps} steps, {minutes} minutes", f"{steps} 个步骤，{minutes} 分钟")
        if (SAMPLES / f"{name}.cast").exists():
            names.append(name)
            lessons.append(card(f"{name}.html", title, facts))
        for language in LANGUAGES if lesson["id"] in SHOWCASE else ():
            readers[language].append(card(f"{lesson['id']}.{language}.read.html", title, facts))
    for name in sorted(path.stem for path in SAMPLES.glob("sandbox-*.cast")):
        names.append(name)
        sandboxes.append(card(f"{name}.html", SANDBOXES.get(name, (name, name))))

    def convert(name: str) -> Path:
        page = site / f"{name}.html"
        run(kubestep, "transcript", "convert", f"{name}.cast", "--to", "html", "--lang", "en", "--output", page)
        return page

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        pages = list(pool.map(convert, names))
        list(pool.map(lambda page: write_reader(kubestep, site, *page), product(SHOWCASE, LANGUAGES)))
    # The sample class includes edited transcripts, so grading exits with 4.
    report = ["--format", "html", "--lang", "en", "--assignment", "assignment.yaml", "--roster", "roster.csv"]
    run(kubestep, "grade", "generated-class.zip", *report, "--output", site / "class", allowed=(4,))
    # kubestep writes private files, which a web server could not read.
    for page in [*pages, site / "class/index.html", *site.glob("class/replay-*.html")]:
        page.chmod(0o644)

    index.write_text(index_page(kubestep, readers, lessons, sandboxes), encoding="utf-8")
    print(index)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).expanduser().resolve())
