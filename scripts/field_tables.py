#!/usr/bin/env python3
"""Print docs/reference/fields.md from schemas.yaml, whose first lines explain the notation for types."""

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import-untyped]

SCHEMAS: Path = Path(__file__).resolve().parents[1] / "Sources/Apps/CLI/Data/schemas.yaml"
SOURCE: dict[str, Any] = yaml.safe_load(SCHEMAS.read_text(encoding="utf-8"))
# Groups of fields that several types have. Each group's rows appear once, in its own section.
SHARED: list[str] = ["anyStep", "link"]
JSON_TYPES: dict[str, str] = {"object": "mapping", "boolean": "Boolean", "null": "`null`"}
PLURALS: dict[str, str] = {"mapping": "mappings", "string": "strings"}
INTRODUCTION: str = """# Fields

This page lists every field of kubestep's YAML files. A name such as `parts.title` means the field `title` inside
`parts`, and such a field is required only where its parent is present. `kubestep schema NAME` prints the same
descriptions as a [JSON Schema](../schemas) for your editor. `make reference` generates this page; do not edit it.
"""


@dataclass
class Field:
    is_required: bool
    types: list[str]


def link(name: str) -> str:
    return f"[{name}](#{name.lower()})"


def alternatives(schema: Any) -> list[str]:
    """The wording of each kind of value that a type accepts."""
    if isinstance(schema, list):
        items: list[str] = alternatives(schema[0])
        if len(items) == 1:
            return [f"list of {PLURALS.get(items[0], items[0])}"]
        return [f"list of ({' or '.join(items)})"]
    if isinstance(schema, str):
        if schema in SOURCE["types"]:
            return [link(schema)]
        if ".." in schema:
            return [" to ".join(f"{int(bound):,}" for bound in schema.split(".."))]
        return [JSON_TYPES.get(schema, schema)]
    if "$enum" in schema:
        return list(dict.fromkeys(f"`{value}`" for value in schema["$enum"]))
    if "$any" in schema:
        return list(dict.fromkeys(wording for option in schema["$any"] for wording in alternatives(option)))
    if "$map" in schema:
        return [f"mapping to {' or '.join(alternatives(schema['$map']))}"]
    return ["mapping"]


def mappings(schema: Any) -> Iterator[dict[str, Any]]:
    """The mappings of fields that a type spells out, without those that are nested in a field."""
    if isinstance(schema, list):
        for item in schema:
            yield from mappings(item)
    elif isinstance(schema, dict):
        if any(key.startswith("$") for key in schema):
            yield from mappings(schema.get("$any"))
            yield from mappings(schema.get("$map"))
        else:
            yield schema


def fields(schema: Any, prefix: str = "") -> dict[str, Field]:
    """A type's fields by path. A field is required only if every alternative mapping requires it."""
    found: dict[str, Field] = {}
    options: list[dict[str, Any]] = list(mappings(schema))
    for option in options:
        for key, value in option.items():
            name: str = key.removesuffix("!")
            is_required: bool = all(name + "!" in other for other in options)
            field: Field = found.setdefault(prefix + name, Field(is_required, []))
            field.types += [wording for wording in alternatives(value) if wording not in field.types]
            found |= fields(value, f"{prefix}{name}.")
    return found


def table(name: str) -> Iterator[str]:
    """The lines of a type's table, with the rows in the order of its descriptions."""
    found: dict[str, Field] = fields(SOURCE["types"][name])
    descriptions: dict[str, str] = SOURCE["descriptions"].get(name, {})
    mismatches: list[str] = sorted(found.keys() ^ descriptions.keys())
    if mismatches:
        raise SystemExit(f"{SCHEMAS.name}: the fields and descriptions of {name} differ in {', '.join(mismatches)}")
    for group in SHARED:
        shared: dict[str, str] = SOURCE["descriptions"][group]
        if group != name and shared.items() <= descriptions.items():
            descriptions = {path: text for path, text in descriptions.items() if path not in shared}
            yield f"It also has the fields of {link(group)}.\n"
    yield "| Field | Required | Type | Description |"
    yield "|---|---|---|---|"
    for path, text in descriptions.items():
        required: str = "Yes" if found[path].is_required else ""
        description: str = text.replace("|", "\\|")
        yield f"| `{path}` | {required} | {' or '.join(found[path].types)} | {description} |"


def section(name: str) -> str:
    schema: Any = SOURCE["types"][name]
    lines: list[str] = [f"## {name}\n", SOURCE["summaries"][name] + "\n"]
    if fields(schema):
        lines += table(name)
    elif "$schema" not in schema:
        lines.append(f"Values: {', '.join(alternatives(schema))}.")
    return "\n".join(lines).rstrip() + "\n"


def main() -> None:
    files: str = ", ".join(link(name) for name in SOURCE["files"])
    sections: list[str] = [section(name) for name in SOURCE["summaries"]]
    print("\n".join([INTRODUCTION, f"The kinds of file are {files}.\n", *sections]), end="")


if __name__ == "__main__":
    main()
