"""The inputs of the sample transcripts, which pass each built-in lesson."""

from pathlib import Path

from cast import Cast

TRANSCRIPTS = Path(__file__).resolve().parents[1] / "transcripts"
LESSONS = sorted(path.name.removesuffix(".en.cast") for path in TRANSCRIPTS.glob("*.en.cast"))
SHOWCASE = ["docker-and-kubernetes", "architecture", "selectors", "flannel", "ingress"]


def sample_inputs(lesson: str) -> list[str]:
    return Cast((TRANSCRIPTS / f"{lesson}.en.cast").read_text()).inputs
