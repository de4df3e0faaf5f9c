"""Builds a static gallery of the sample transcripts: build_site.py KUBESTEP FOLDER."""

import base64
import hashlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from html import escape
from pathlib import Path
from string import Template

ROOT = Path(__file__).resolve().parents[1]
SAMPLES = ROOT / "transcripts"
ASSETS = ROOT / "Sources/Apps/Web/Data"
SCREENSHOT = ROOT / "docs/images/web.gif"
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


def bundled(*names: str) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        run(ROOT / "scripts/bundle", folder)
        return [Path(folder, name).read_text(encoding="utf-8") for name in names]


def index_page(version: str, lessons: list[str], sandboxes: list[str], has_screenshot: bool) -> str:
    style, script = bundled("gallery.css", "gallery.js")
    picture = (
        '<a href="docker-and-kubernetes.en.html"><img src="web.gif" '
        'alt="The first lesson: customers keep coming while a container crashes and a node fails"></a>'
    )
    return Template((ROOT / "scripts/gallery.html").read_text(encoding="utf-8")).substitute(
        policy=f"default-src 'none'; script-src {hash_source(script)}; style-src {hash_source(style)}; "
        "img-src 'self' data:; base-uri 'none'; form-action 'none'",
        icon="data:image/svg+xml;base64," + base64.b64encode((ASSETS / "icon.svg").read_bytes()).decode(),
        style=style,
        script=script,
        screenshot=picture if has_screenshot else "",
        lessons="\n".join(lessons),
        sandboxes="\n".join(sandboxes),
        report=card(
            "class/index.html",
            ("Sample class report", "班级报告示例"),
            ("Generated data, no real students", "数据由脚本生成，不涉及真实学生"),
        ),
        version=escape(version),
    )


def main(kubestep: Path, site: Path) -> None:
    index = site / "index.html"
    if site.exists() and not site.is_dir():
        sys.exit(f"{site} is not a folder")
    if index.exists() and GENERATOR.encode() not in index.read_bytes():
        sys.exit(f"{index} is not a kubestep gallery; choose another folder")
    site.mkdir(parents=True, exist_ok=True)

    names, lessons, sandboxes = [], [], []
    for lesson in json.loads(run(kubestep, "lessons", "--json"))["lessons"]:
        name = f"{lesson['id']}.en"
        if (SAMPLES / f"{name}.cast").exists():
            steps, minutes = lesson["steps"], lesson["minutes"]
            facts = (f"{steps} steps, {minutes} minutes", f"{steps} 个步骤，{minutes} 分钟")
            names.append(name)
            lessons.append(card(f"{name}.html", (lesson["title"]["en"], lesson["title"]["zh-Hans"]), facts))
    for name in sorted(path.stem for path in SAMPLES.glob("sandbox-*.cast")):
        names.append(name)
        sandboxes.append(card(f"{name}.html", SANDBOXES.get(name, (name, name))))

    def convert(name: str) -> Path:
        page = site / f"{name}.html"
        run(kubestep, "transcript", "convert", f"{name}.cast", "--to", "html", "--lang", "en", "--output", page)
        return page

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        pages = list(pool.map(convert, names))
    # The sample class includes edited transcripts, so grading exits with 4.
    report = ["--format", "html", "--lang", "en", "--assignment", "assignment.yaml", "--roster", "roster.csv"]
    run(kubestep, "grade", "generated-class.zip", *report, "--output", site / "class", allowed=(4,))
    # kubestep writes private files, which a web server could not read.
    for page in [*pages, site / "class/index.html", *site.glob("class/replay-*.html")]:
        page.chmod(0o644)

    if SCREENSHOT.exists():
        shutil.copyfile(SCREENSHOT, site / "web.gif")
    version = run(kubestep, "--version").split()[-1]
    index.write_text(index_page(version, lessons, sandboxes, SCREENSHOT.exists()), encoding="utf-8")
    print(index)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).expanduser().resolve())
