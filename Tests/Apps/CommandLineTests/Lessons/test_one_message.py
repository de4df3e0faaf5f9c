"""The tutor says one thing, about what is on the screen."""

import json
import re

import pexpect
import pytest
import yaml
from judging import exam, screen, task
from support import ROOT, edit_yaml, run, terminal, write

FIRST = "docker-and-kubernetes"
SHOWCASE = ["01-docker-and-kubernetes", "03-architecture", "05-selectors", "07-flannel", "10-ingress"]


def reply(step, *lines, lesson=FIRST):
    """What the last line adds to the output."""
    before, after = (run("learn", lesson, "--step", step, lines=part).stdout for part in (lines[:-1], lines))
    assert after.startswith(before)
    return " ".join(after[len(before) :].split())


@pytest.mark.parametrize("question", ["why", "why is it 0?", "why not", "but why", "why is my answer wrong?"])
def test_why_explains_the_question_that_just_closed(question):
    assert "To find it yourself: docker " in reply("image-and-container", "1", question)


@pytest.mark.parametrize(
    ("lesson", "step", "answer", "remark"),
    [
        ("docker-in-practice", "2", "a", "but I just built that image"),
        ("controller-manager", "namespaces", "a", "why does it say deleted if the namespace is still there?"),
        ("controller-manager", "namespaces", "a", "why doesn't --wait=false finish the deletion?"),
        ("persistent-volumes", "4", "a", "策略明明是 Delete，怎么没删掉？"),
        ("gateway-api", "9", "a", "我以为会显示博客啊"),
    ],
)
def test_a_specific_question_does_not_get_the_causes_of_the_result(lesson, step, answer, remark):
    assert re.match("The course has no answer beyond|除了上面的说明", reply(step, answer, remark, lesson=lesson))


def test_a_lookup_after_a_question_still_searches_the_course():
    assert reply("image-and-container", "1", "how do I list pods?").startswith("List pods")


def test_why_invents_no_amount_and_no_fault():
    assert "reached its limit of 64Mi" in reply("6", "a", "why", lesson="images-and-containers")
    assert "Cause:" not in reply("7", "a", "why", lesson="build-a-cluster")


def test_why_does_not_blame_a_claims_deletion_on_its_last_user():
    text = reply("reclaim", "skip", "", "a", "why", lesson="configuration-and-storage")
    assert "Its deletion was requested earlier" in text


def test_why_at_a_pause_answers_in_the_language_of_the_question():
    assert reply("crash", "", "a", "为什么？").startswith("dockerd 启动容器 web")


def test_why_turns_to_the_cluster_for_an_object_or_after_a_change():
    causes = reply("own-layer", "a", "why")
    assert causes not in [reply("own-layer", "a", "why web"), reply("own-layer", "a", "docker stop web", "why")]


def test_why_turns_to_a_command_that_failed_after_the_question():
    assert re.search("Cause: .*nowhere", reply("own-layer", "a", "docker logs nowhere", "why"))


@pytest.mark.parametrize("folder", SHOWCASE)
@pytest.mark.parametrize("language", ["en", "zh-Hans"])
def test_every_wrong_option_of_a_showcase_lesson_has_feedback(folder, language):
    text = (ROOT / "lessons" / folder / f"{language}.md").read_text()
    lesson = yaml.safe_load((ROOT / "lessons" / folder / "lesson.yaml").read_text())
    forms = {step["id"]: step.get("form", "choice") for step in lesson["steps"]}
    questions = 0
    for step_id, body in re.findall(r"(?ms)^## ([\w-]+):(.*?)(?=^## |\Z)", text):
        for section in re.split(r"(?m)^(?=### )", body):
            pause = re.match(r"### pause (\S+)", section)
            if (letters := re.findall(r"(?m)^([a-h])\. ", section)) and forms[step_id] == "choice":
                prefix = f"### wrong {pause[1]} " if pause else "### wrong "
                assert sum(f"{prefix}{letter}\n" in body for letter in letters) == len(letters) - 1, step_id
                questions += 1
    assert questions > 3


@pytest.mark.parametrize(("question", "verb"), [("how do I go back?", "previous"), ("怎么跳过", "skip")])
def test_a_question_about_the_tutor_gets_its_verb(question, verb):
    assert re.match(f"(Type|输入) {verb}", reply("run", question))


def test_a_hint_postpones_the_simulators_notes():
    words, mistake = ["learn", FIRST, "--step=run"], "docker run -d shop/web:1 -p 8080:80"
    result = run(*words, lines=[mistake])
    assert "before the image" in result.stdout and "not simulated" not in result.stderr
    assert "not simulated" in run(*words, lines=[mistake, "docker ps"]).stderr


def test_why_under_a_goal_ends_with_the_next_step():
    task([{"object": "deploy/web", "path": ".spec.replicas", "equals": 3}], "kubectl scale deploy web --replicas=3")
    text = screen("lesson", "kubectl scale deploy web --replicas=2", "why")
    assert text.endswith("expected 3, found 2. Type hint for more help.")


def test_help_grows_with_the_lesson():
    early, late = (reply(step, "help") for step in ["run", "delete-pod"])
    assert "rewind" not in early and "rewind" in late and "glossary" not in late


def test_enter_repeats_the_command_that_a_pause_asks_for():
    assert reply("crash", "", "a", "").endswith("$ docker logs web")


def test_back_shows_the_previous_pause_and_no_event():
    assert not re.search(r"#\d+", reply("run", "docker run -d shop/web:1", "back"))
    child = terminal("learn", FIRST, "--step", "image-and-container")
    for line in ["0", "back"]:
        child.expect(r"(answer\?|>) $")
        child.sendline(line)
    child.expect("Earlier pause")
    child.sendline("quit")
    child.expect(pexpect.EOF)


@pytest.mark.parametrize(("rows", "expected"), [(2, "row 1 new last EOF"), (40, "... row 39 row 40 last")])
def test_a_solution_shows_the_file_and_not_the_edit(rows, expected):
    setup = [f"seq {rows} | sed 's/^/row /' > a.txt"]
    task([{"output": "cat a.txt", "contains": "last"}], ["sed -i 's/^row 2$/new/' a.txt", "echo last >> a.txt"], setup)
    for lines in ["solution", "yes"], ["skip"]:
        text = screen("lesson", *lines)
        assert expected in text and "sed" not in text


def test_why_hides_credentials_in_helm_values():
    write("chart/Chart.yaml", "apiVersion: v2\nname: chart\nversion: 1.0.0\n")
    write("chart/values.yaml", "auth: {password: a}\n")
    template = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata: {p: {{ .Values.auth.password }} }\n"
    write("chart/templates/c.yaml", template)
    write("mine.yaml", "auth:\n  password: hunter2\n")
    lines = ["helm install shop ./chart -f mine.yaml --set auth.password=swordfish", "why"]
    lines += ["why release/shop auth.password", "why configmap/c .data.p"]
    output = run("sandbox", "--json", *(word for line in lines for word in ("-c", line))).stdout
    answers = [json.loads(line)["out"] for line in output.splitlines()[1:]]
    assert "auth.password" in answers[0] and "auth.password" in answers[1]
    assert not re.search("hunter2|swordfish", "".join(answers[:2]))


@pytest.mark.parametrize(
    ("check", "expected"),
    [
        ({"output": "test -f a && echo same", "equals": "same"}, "[ ] Done Sample solution"),
        ({"output": "kubectl get pods -o name | wc -l", "equals": 2}, "get pods -o name # expected: 2 lines pod/web-"),
        (
            {"object": "deploy/web", "matches": {"$anyOf": [{"a": 1, "b": 2}, {"spec": {"replicas": 2}}]}},
            ".spec.replicas: expected 2, found 1",
        ),
    ],
)
def test_a_difference_shows_the_mistake_and_no_script(check, expected):
    task([check], "touch a; kubectl scale deploy web --replicas=2")
    text = screen("exam", "ls")
    assert expected in text and "wc -l" not in text and "echo same" not in text


@pytest.mark.parametrize(("text", "score"), [("a saved.", 1), ("unsaved", 0), ("saved.com", 0), ("saved-1", 0)])
def test_a_word_is_not_part_of_a_longer_one(text, score):
    task([{"output": "cat a", "matches": {"$word": "saved"}}], "echo saved > a")
    assert exam(f"echo {text} > a")["score"] == score


@pytest.mark.parametrize(
    "line",
    [
        "kubectl set image deploy/web nginx=nginx:1.27",
        "kubectl patch svc web -p '{\"spec\":{\"type\":\"NodePort\"}}'",
        "kubectl cordon node-2",
    ],
)
def test_settings_are_guarded_only_on_request(line):
    solution = "kubectl create configmap a"
    task([{"object": "configmap/a"}], solution, world={"nodes": 2})
    edit_yaml("demo/practice.yaml", lambda practice: practice.update(guardSettings=True))
    assert exam(solution, line)["score"] == 0.5
    task([{"object": "configmap/a"}], solution, world={"nodes": 2})
    assert exam(solution, line)["score"] == 1


def test_an_ephemeral_container_changes_nothing():
    task([{"object": "pod/p", "unchanged": True}], "ls", ["kubectl run p --image=nginx"])
    assert exam("kubectl debug p --image=busybox:1.36 -- true")["score"] == 1
