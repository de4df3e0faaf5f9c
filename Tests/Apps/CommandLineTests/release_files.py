"""Reads the release fixtures, and finds the parts of a release that earlier ones already cover."""

import hashlib
import json
import re
import shutil
from pathlib import Path

import yaml
from support import RELEASES, ROOT, read

REUSED = "reused.json"


def numbers(version):
    """The key that orders versions. As text, 0.10.0 would come before 0.9.0."""
    return [int(number) for number in version.split(".")]


def versions(releases=RELEASES):
    """The recorded releases, oldest first."""
    return sorted((path.parent.name for path in releases.glob("*/commit")), key=numbers)


def files_in(folder):
    return sorted(path for path in folder.rglob("*") if path.is_file())


def digest(path):
    return hashlib.sha256(path.read_bytes()).hexdigest()


def files_of(version, releases=RELEASES):
    """Maps the name of each file of a release to the file that stores it, which may be in an earlier folder."""
    folder = releases / version
    files = {str(path.relative_to(folder)): path for path in files_in(folder)}
    if REUSED in files:
        for name, source in json.loads(files.pop(REUSED).read_text()).items():
            files[name] = releases / source
    return files


def restore(version, part, releases=RELEASES):
    """Copies a release's `hand-ins`, `state` or `class` into the current folder."""
    for name, source in files_of(version, releases).items():
        if name.startswith(part + "/"):
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(source, name)
    return Path(part)


def field_paths(value, prefix=""):
    paths = {prefix}
    if isinstance(value, dict):
        for key, member in value.items():
            paths |= field_paths(member, f"{prefix}.{key}")
    elif isinstance(value, list):
        for member in value:
            paths |= field_paths(member, prefix)
    return paths


def transcript_format(cast):
    """The fields of a transcript, and the format, scoring rules and language that it is replayed with."""
    kind = cast.start.get("kind")
    settings = cast.start.get("around", {})
    facts = {(kind, path) for path in field_paths([cast.header, *cast.records])}
    facts.add((kind, cast.start.get("format"), settings.get("scoring"), settings.get("lang")))
    return facts


def transcript_work(cast, revisions):
    """The revision that a transcript is graded against, and its inputs with their results."""
    content = cast.start.get("content")
    work = [revisions.get(content, content)]
    for record in cast.lines:
        scores = tuple((item.get("id"), item.get("score")) for item in record.get("items", []))
        work.append((record["line"], record.get("exit"), scores))
    return tuple(work)


def without_ids(text):
    """Replaces the digests, times and counters that differ from one recording to the next."""
    return re.sub(r"[0-9a-f]{12,}|\d+", "0", text)


def file_format(path):
    """The keys and the format number of a JSON or YAML file, or the text of any other file."""
    if path.suffix == ".cast":
        return transcript_format(read(path))
    if path.suffix == ".zip":
        return {"zip"}
    text = path.read_text()
    keys = re.findall(r'(?m)(?:^ *|")(format"?: ?\d+|\w+(?="?:))', text)
    return set(keys) or {without_ids(text)}


def facts_by_part(files):
    """What each part of a release tests. A part is one hand-in, or the whole `state` or `class` folder."""
    index = yaml.safe_load((ROOT / "lessons/revisions/index.yaml").read_text())["revisions"]
    revisions = {content: (item["subject"], item["number"]) for item in index for content in item["contents"]}
    parts = {}
    for name, path in sorted(files.items()):
        folder = name.split("/")[0]
        if folder == "hand-ins":
            cast = read(path)
            parts[name] = transcript_format(cast) | {transcript_work(cast, revisions)}
        elif folder in ("state", "class"):
            parts.setdefault(folder, set()).update((without_ids(name), fact) for fact in file_format(path))
    return parts


def covered_parts(files, earlier, releases=RELEASES):
    """The parts that test nothing beyond the `earlier` releases and the parts before them."""
    known = set()
    for version in earlier:
        known.update(*facts_by_part(files_of(version, releases)).values())
    covered = []
    for part, facts in facts_by_part(files).items():
        if facts <= known:
            covered.append(part)
        known |= facts
    return covered


def identical_files(folder, earlier, releases=RELEASES):
    """Maps the name of each file in `folder` that an `earlier` release stores too to that copy."""
    stored = {}
    for version in earlier:
        for path in files_in(releases / version):
            stored.setdefault(digest(path), str(path.relative_to(releases)))
    # These two describe the release's own folder.
    paths = [path for path in files_in(folder) if path not in (folder / "commit", folder / REUSED)]
    return {str(path.relative_to(folder)): stored[digest(path)] for path in paths if digest(path) in stored}
