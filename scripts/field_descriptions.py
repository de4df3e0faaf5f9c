#!/usr/bin/env python3
"""Print the description of every schema field, taken from the reference, for `kubestep schema` to embed.

`sections` in schemas.yaml names the headings that describe each type. A field's description is its row in a table
there, or else the first row or sentence that mentions it.
"""

import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import-untyped]

ROOT = Path(__file__).resolve().parents[1]
SCHEMAS = ROOT / "Sources/Apps/CLI/Data/schemas.yaml"
PAGES = ["lesson-files.md", "scenarios.md", "grading.md"]


def sections() -> dict[str, str]:
    """The text below each heading, without code blocks. The first of two equal headings counts."""
    texts: dict[str, str] = {}
    for page in PAGES:
        text = (ROOT / "docs/reference" / page).read_text(encoding="utf-8")
        parts = re.split(r"^#+ (.*)\n", re.sub(r"^```.*?^```|^    [^\n]*", "", text, flags=re.M | re.S), flags=re.M)
        for heading, body in zip(parts[1::2], parts[2::2], strict=True):
            texts.setdefault(heading, body)
    return texts


def passages(section: str) -> Iterator[tuple[str, str]]:
    """A table's rows, as their first cell and the others, and then the sentences, which have no first cell."""
    paragraphs = section.strip().split("\n\n")
    for table in (paragraph for paragraph in paragraphs if paragraph.startswith("|")):
        for row in table.splitlines()[2:]:
            first, *others = (cell.strip() for cell in re.split(r"(?<!\\)\|", row)[1:-1])
            yield first, ". ".join(filter(None, others))
    for prose in (paragraph for paragraph in paragraphs if not paragraph.startswith("|")):
        for sentence in re.split(r"(?<=\.) (?=[A-Z`*])", " ".join(prose.split())):
            yield "", sentence


def plain(markdown: str) -> str:
    return re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", markdown).replace("**", "").replace("\\|", "|")


def mentions(text: str, field: str) -> bool:
    return re.search(f"`{field}[`:]", text) is not None


def description(path: list[str], candidates: list[tuple[str, str]]) -> str | None:
    field, parent = path[-1], path[-2] if len(path) > 2 else None
    rows = [
        # A nested field is described with its parent, unless it has a row of its own.
        *(row for row in candidates if parent and mentions(row[0], parent) and mentions(row[1], field)),
        *(row for row in candidates if parent and mentions(row[1], parent) and mentions(row[1], field)),
        *(row for row in candidates if mentions(row[0], field)),
        *(row for row in candidates if mentions(row[1], field)),
    ]
    rows = [row for row in rows if not re.match(r"As in a (quiz question|\[lesson)", row[1])]
    if not rows:
        return None
    first, text = rows[0]
    return plain(text if not first or plain(first) == f"`{field}`" else f"{first}: {text}")


def fields(schema: Any, path: list[str]) -> Iterator[list[str]]:
    if isinstance(schema, list):
        for item in schema:
            yield from fields(item, path)
    elif isinstance(schema, dict):
        for key, value in schema.items():
            if key in ("$any", "$map"):
                yield from fields(value, path)
            elif not key.startswith("$"):
                yield [*path, key.rstrip("!")]
                yield from fields(value, [*path, key.rstrip("!")])


def main() -> int:
    source, texts = yaml.safe_load(SCHEMAS.read_text(encoding="utf-8")), sections()
    descriptions = {}
    headings = source["sections"]
    for name in (name for name in source["types"] if name in headings):
        for path in fields(source["types"][name], [name]):
            own = headings.get(".".join(path[:-1]), headings[name])
            descriptions[".".join(path)] = description(path, [row for one in own for row in passages(texts[one])])
    missing = [path for path, text in descriptions.items() if text is None]
    if missing:
        print("The reference does not describe: " + ", ".join(missing), file=sys.stderr)
    print(json.dumps(descriptions, indent=1, ensure_ascii=False))
    return 1 if missing else 0


if __name__ == "__main__":
    sys.exit(main())
