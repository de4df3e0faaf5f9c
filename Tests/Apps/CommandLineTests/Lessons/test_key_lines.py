"""After an inspection whose output overflows the screen, the tutor repeats the lines that matter."""

from support import MINE, author, edit_yaml, run

NOTE = "The key lines again:"
LOOK = "kubectl get pod one -o yaml"


def inspect(line):
    pause = {"id": "made", "event": {"change": "created", "kind": "pod"}}
    pause["inspect"] = {"command": LOOK, "shows": "image: nginx"}
    step = {"id": "intro", "kind": "walk", "run": ["kubectl run one --image=nginx"], "pauses": [pause]}
    prose = "Watch.\n### pause made\nFind the image.\n### seen made\nThat is the image.\n### after\nDone."
    author("intro", prose=prose)
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson.update(steps=[step]))
    result = run("learn", "demo", *MINE, lines=["", line])
    assert "That is the image." in result.stdout, result.stderr
    return result.stdout.partition("That is the image.")[0]


def test_a_long_output_is_followed_by_its_key_lines():
    output, _, excerpt = inspect(LOOK).partition(NOTE)
    assert "qosClass" in output and "qosClass" not in excerpt
    lines = excerpt.strip("\n").split("\n")
    assert [line.split() for line in lines if line.startswith("»")] == [["»", "-", "image:", "nginx"]]
    assert [line.strip() for line in lines[:2]] == ["spec:", "containers:"]
    assert len(lines) <= 10


def test_a_short_output_is_not_repeated():
    assert NOTE not in inspect(LOOK + " | grep image:")
