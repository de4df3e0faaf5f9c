"""A world adds its own images and URLs."""

import json
import shutil

import pytest
from support import grade, run, verdict, write

APP = 'import os\nprint("shop in", os.environ["COLOR"])\n'
DOCKERFILE = 'FROM python:3.12-slim\nCOPY . .\nCMD ["python", "app.py"]\n'
POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}}
URLS = {"https://labs.kubestep.org/pod.yaml": "pod.yaml", "https://github.com/myschool/shop.git": "app"}


@pytest.fixture(autouse=True)
def application(isolated):
    for name, text in {"app.py": APP, "Dockerfile": DOCKERFILE, ".env": "TOKEN=planted"}.items():
        write(f"own/app/{name}", text)
    write("own/pod.yaml", json.dumps(POD | {"spec": {"containers": [{"name": "a", "image": "myschool/proxy"}]}}))


def world(**fields):
    return write("own/world.yaml", json.dumps({"base": "single", **fields}, indent=1))


def test_images_exist_before_the_objects_and_replay_without_their_folder():
    images = [{"name": "shop", "build": "app"}, {"name": "myschool/proxy", "as": "nginx:1.27"}]
    lines = ["kubectl get pod web", "docker images -q; ls", "docker run --rm -e COLOR=red shop"]
    result = run("sandbox", "--world", world(images=images, objects=["pod.yaml"]), "--record", "a.cast", lines=lines)
    assert "Running" in result.stdout and "shop in red" in result.stdout and "context" not in result.stdout
    assert "own/app/app.py" in result.stderr
    shutil.rmtree("own")
    assert verdict(grade("a.cast")[0])[0] == "verified"
    with open("a.cast") as transcript:
        assert "planted" not in transcript.read()


@pytest.mark.parametrize(
    ("line", "shown"),
    [
        ("curl -fsS https://labs.kubestep.org/pod.yaml?raw=1", "myschool/proxy"),
        ("wget -qO- http://www.labs.kubestep.org/pod.yaml", "myschool/proxy"),
        ("kubectl apply --dry-run=client -f https://labs.kubestep.org/pod.yaml", "pod/web created"),
        ("git clone https://github.com/myschool/shop && ls -A shop | xargs", "Dockerfile app.py\n"),
        ("curl -s https://github.com/myschool/shop/app.py", "COLOR"),
        ("curl -s https://labs.kubestep.org/other", "not simulated"),
    ],
)
def test_a_url_serves_its_file(line, shown):
    result = run("sandbox", "--world", world(urls=URLS), lines=[line])
    assert shown in result.stdout + result.stderr


@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        ({"images": [{"name": "a", "build": "gone"}]}, "no files at own/gone"),
        ({"images": [{"name": "a", "build": "../.."}]}, "no files at"),
        ({"images": [{"name": "a", "build": "app", "as": "nginx"}]}, "one of build, files and as"),
        ({"images": [{"name": "A b", "as": "nginx"}]}, "not a valid image name"),
        ({"images": [{"name": "a", "as": "myschool/b"}]}, "unknown image myschool/b"),
        (
            {"images": [{"name": "a", "files": [{"path": "Dockerfile", "text": "FROM alpine\nRUN false"}]}]},
            "build failed",
        ),
        ({"urls": {"ftp://example.org/a": "pod.yaml"}}, "HTTP or HTTPS URL"),
    ],
)
def test_a_mistake_has_its_line(fields, problem):
    result = run("sandbox", "--world", world(**fields))
    assert result.returncode == 3 and "own/world.yaml: line " in result.stderr and problem in result.stderr


def test_an_archived_lesson_keeps_its_application():
    command = "docker run --name shop -e COLOR=red shop"
    task = {
        "id": "a",
        "kind": "task",
        "solution": command,
        "checks": [{"output": "docker logs shop", "contains": "in red"}],
    }
    lesson = {"format": 1, "id": "own", "version": 1, "title": "T", "minutes": 1, "steps": [task]}
    write("own/lesson.yaml", json.dumps(lesson | {"world": {"images": [{"name": "shop", "build": "app"}]}}))
    write("own/en.md", "# T\n\n## a: A\n\nRun it.\n\n### solved\n\nDone.\n")
    assert "app.py" not in run("check", "own").stdout
    assert run("archive", "own").returncode == 0
    run("learn", "own", "--record", "a.cast", lines=[command, ""])
    write("own/app/app.py", "print('another')")
    assert verdict(grade("a.cast", "--lessons", "own")[0]) == ("verified", 4, 4, True)


def test_ignored_files_do_not_count_toward_the_limit():
    for number in range(1_001):
        write(f"own/app/node_modules/{number}.js", "")
    path = world(images=[{"name": "shop", "build": "app"}])
    assert "a folder can have 1,000 files" in run("sandbox", "--world", path).stderr
    write("own/app/.dockerignore", "node_modules\n")
    assert run("sandbox", "--world", path, lines=["docker run --rm shop ls app.py node_modules"]).stdout == "app.py\n"


def test_a_lesson_builds_its_own_folder_and_keeps_its_digest_when_it_is_archived():
    lesson = {"format": 1, "id": "app", "version": 1, "title": "T", "minutes": 1}
    images = [{"name": "shop", "build": "."}]
    write(
        "own/app/lesson.yaml",
        json.dumps(lesson | {"world": {"images": images}, "steps": [{"id": "a", "kind": "text"}]}),
    )
    write("own/app/en.md", "# T\n\n## a: A\n\nRun it.\n")
    write("own/app/.dockerignore", "notes\n")
    write("own/app/notes/a.txt", "")
    result = run("learn", "own/app", "--record", "own/app/a.cast", lines=["docker run --rm -e COLOR=red shop", ""])
    assert "shop in red" in result.stdout
    assert run("archive", "own/app").returncode == 0
    (row,) = grade("own/app/a.cast", "--lessons", "own/app")
    assert (row["status"], row["remarks"]) == ("verified", [])
    checked = run("check", "own/app", "--warnings-as-errors")
    assert checked.returncode == 0
    assert "note  app: left out of a world's folder: own/app/notes (in .dockerignore)" in checked.stdout
