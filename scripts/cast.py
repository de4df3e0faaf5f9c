"""Reads and rewrites transcripts as transcripts/README.md specifies, for samples and tests."""

import hashlib
import json
from typing import Any


def canonical(value: object) -> str:
    text = json.dumps(value, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return text.replace("\u2028", "\\u2028").replace("\u2029", "\\u2029")


def sha256(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


class Cast:
    """A transcript whose header and records can be changed in place."""

    def __init__(self, text: str) -> None:
        header, *events = (json.loads(row) for row in text.split("\n") if row)
        self.header: dict[str, Any] = header
        self.events: list[list[Any]] = [
            [delay, code, json.loads(data) if code == "k" else data] for delay, code, data in events
        ]
        self.records: list[dict[str, Any]] = [data for _, code, data in self.events if code == "k"]
        self.start: dict[str, Any] = self.records[0]
        self.lines: list[dict[str, Any]] = [record for record in self.records if "line" in record]

    @property
    def inputs(self) -> list[str]:
        return [record["line"] for record in self.lines]

    def move_to(self, timestamp: int) -> None:
        """Makes the session start at another time."""
        for record in self.lines:
            record["date"] += timestamp - self.header["timestamp"]
        self.header["timestamp"] = timestamp

    def text(self) -> str:
        """The file with its digests as they are."""
        events = [[delay, code, canonical(data) if code == "k" else data] for delay, code, data in self.events]
        return "".join(canonical(row) + "\n" for row in [self.header, *events])

    def sealed(self) -> str:
        """The file with every digest computed again."""
        digest, screen = sha256(canonical(self.header)), ""
        for _, code, data in self.events:
            if code == "o":
                screen += data.replace("\r", "")
            elif code == "k":
                data.pop("digest", None)
                digest, screen = sha256(f"{digest}\n{canonical(data)}\n{screen}"), ""
                data["digest"] = digest
        return self.text()
