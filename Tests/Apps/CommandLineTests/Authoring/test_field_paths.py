"""`check` compares an author's field paths with the schemas of built-in kinds."""

import json
from pathlib import Path

from support import run, write
from test_author_mistakes import WEB, expect, failures, lesson

WORLD = json.dumps({"nodes": 1, "age": 1, "commands": [WEB, "kubectl expose deploy web --port=80"]})
TYPO = "unknown field externalIps in ServiceSpec; did you mean externalIPs?"
ABSENT = {"object": "svc/web", "path": ".spec.externalIps", "exists": False}
GET = "kubectl get svc web -o jsonpath={.spec.externalIps}"


def field(name, path):
    return {"object": name, "path": path, "exists": False}


def output(line):
    return {"output": line, "equals": "x"}


def in_hints(checks):
    """A lesson with one hint for each check, from line 13 on. `check` never needs these to hold."""
    task = "id: a\n    kind: task\n    checks: [{object: cm/x}]\n    solution: kubectl create cm x\n    hints:"
    hints = "".join(f"\n      - {json.dumps({'id': f'h{n}', 'when': [check]})}" for n, check in enumerate(checks))
    lesson(["{id: a}"], WORLD, "Text.\n" + "".join(f"### hint h{n}\nLook.\n" for n in range(len(checks))))
    write("demo/lesson.yaml", Path("demo/lesson.yaml").read_text().replace("{id: a}", task + hints))


def test_each_kind_of_mistake_is_named_at_its_line():
    mistakes = [
        (ABSENT, TYPO),
        ({"not": [{"any": [ABSENT]}]}, TYPO),
        (field("dev:deployments.apps/web", ".spec.zzz"), "unknown field zzz in DeploymentSpec\n"),
        (field("po/a", ".spec.containers.image"), "containers is a list"),
        (field("po/a", ".spec.nodeName[0]"), "nodeName is not a list"),
        (field("po/a", ".metadata.labels.app.kubernetes.io/name"), "write a dot in a key as \\."),
        (field("po/a", ".spec.containers[*].imag"), "did you mean image?"),
        (field("po/a", '.spec.containers[?(@.nam=="a")].image'), "did you mean name?"),
        (field("po/a", "..restartcount"), "did you mean restartCount?"),
        (field("po/a", ".spec.containers[0"), "invalid JSONPath"),
        ({"object": "svc/web", "matches": {"spec": {"externalIps": None}}}, TYPO),
        ({"objects": "svc", "path": ".spec", "matches": {"$every": {"$not": {"externalIps": 1}}}}, TYPO),
        ({"object": "svc/web", "unchanged": True, "except": [".spec.externalIps[*]"]}, TYPO),
        ({"happened": [{"changed": "svc/web", "matches": {"spec": {"externalIps": None}}}]}, TYPO),
        ({"container": "deploy/web", "matches": {"securityContext": {"privilege": False}}}, "mean privileged?"),
        ({"request": "http://web", "matches": {"stats": 200}}, "did you mean status?"),
        (output(GET), TYPO),
        (output("echo $(kubectl -n a get svc -o jsonpath='{range .items[*]}{.spec.externalIps}{end}')"), TYPO),
        (output("kubectl get svc -o custom-columns=A:.metadata.name,B:.spec.externalIps 2>&1 | sort"), TYPO),
        (output("kubectl get svc --sort-by .spec.externalIps"), TYPO),
        (output("kubectl get svc -l a=b -o jsonpath={.spec.type}"), "unknown field spec in List"),
        ({"output": "kubectl get svc web -o json", "path": ".spec.externalIps", "matches": None}, TYPO),
    ]
    in_hints([check for check, _ in mistakes])
    expect(1, {f"lesson.yaml:{13 + n}": words for n, (_, words) in enumerate(mistakes)})


def test_valid_paths_pass():
    in_hints(
        [
            field("svc/web", ".spec.externalIPs[0]"),
            field("po/a", ".metadata.annotations.example\\.com/any"),
            field("po/a", ".spec.containers[-1].resources.limits.memory"),
            field("po/a", '.status.conditions[?(@.type=="Ready")].status'),
            field("po/a", ".metadata.labels.*"),
            field("po/a", "..tier"),
            field("cm/a", ".data.anything"),
            field("cm/a", ".kind"),
            field("hpa/a", ".spec.behavior.scaleUp.tolerance"),
            field("widgets.example.com/a", ".spec.any[0].thing"),
            field("crd/a", ".spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.size.type"),
            {"object": "secret/a", "matches": {"stringData": {"any": "x"}}},
            {"object": "po/a", "matches": {"spec": {"containers": [{"env": {"A": {"secret": "s"}}}]}}},
            {"container": "po/a", "matches": {"env": [{"name": "A", "valueFrom": {"secretKeyRef": {"key": "k"}}}]}},
            {"container": "po/a", "matches": {"securityContext": {"fsGroup": 1}, "mounts": {"/a": {"claim": "c"}}}},
            {"container": "po/a", "matches": {"flags": {"v": 1}, "commandLine": "x"}},
            {"object": "deploy/web", "unchanged": True, "except": [".spec.temp*", ".spec.template.spec.containers[*]"]},
            {"output": "docker inspect web", "path": "[0].Config.Any", "matches": 1},
            output("kubectl get svc,po -o jsonpath='{.items[*].spec.nodeName}{..ports[0].port}'"),
            output('kubectl get po a -o jsonpath="{.metadata.labels.a\\.b}"'),
            output('kubectl get po $NAME -o jsonpath="{.spec.$FIELD}"'),
            output("kubectl get po -o jsonpath='{range .items[*]}{range .spec.volumes[*]}{.name}{end}{.kind}{end}'"),
            output("kubectl get deploy web --subresource=scale -o jsonpath={.status.selector}"),
            output("kubectl get hpa.v1.autoscaling a -o jsonpath={.spec.targetCPUUtilizationPercentage}"),
        ]
    )
    assert failures() == (0, {})


def test_a_path_can_have_filters_and_wildcards():
    claims = [
        {"object": "svc/web", "path": ".spec.ports[?(@.port==80)].protocol", "equals": "TCP"},
        {"object": "svc/web", "path": ".spec.ports[?(@.port==81)]", "exists": False},
        {"object": "svc/web", "path": ".spec.ports[0]['port','targetPort']", "equals": "80 80"},
        {"object": "deploy/web", "path": "..containers[*].image", "matches": {"$only": ["nginx:1.27"]}},
    ]
    lesson([f"{{id: a, kind: text, claims: {json.dumps(claims)}}}"], WORLD)
    assert failures() == (0, {})


def test_answers_events_texts_and_questions_are_validated():
    event = "{kind: svc, path: .spec.externalIps}"
    lesson(
        [
            "{id: a, kind: text}",
            f"{{id: b, kind: question, form: word, answer: {{output: 'echo a$({GET})'}}}}",
            f"{{id: c, kind: walk, run: kubectl delete svc web, pauses: [{{id: p, event: {event}}}]}}",
        ],
        WORLD,
    )
    text = Path("demo/en.md").read_text().replace("Text.", f"See {{{{{GET}}}}}.", 1)
    write("demo/en.md", text + "### pause p\nLook.\n")
    marks = [{"words": "Made.", "when": [{"object": "cm/x"}]}, {"words": "Kept.", "guard": True, "when": [ABSENT]}]
    question = {"id": "q", "ask": "Do.", "world": {"nodes": 1}, "marks": marks, "solution": "kubectl create cm x"}
    write("demo/questions.yaml", f"format: 1\nlesson: demo\nquestions:\n  - {json.dumps(question)}\n")
    expect(1, dict.fromkeys(["en.md:3", "lesson.yaml:9", "lesson.yaml:10", "questions.yaml:4"], TYPO))


def test_a_text_can_show_a_wrong_path_on_purpose():
    lesson(["{id: a, kind: text, fails: '*externalIps*'}"], WORLD, f"```console\n$ {GET}\n```")
    assert failures() == (0, {})


def test_only_check_refuses_the_lesson():
    checks = json.dumps([{"object": "cm/x"}, ABSENT])
    lesson([f"{{id: a, kind: task, checks: {checks}, solution: kubectl create cm x}}"], WORLD)
    chinese = run("check", "demo", "--lang", "zh-Hans").stdout
    assert "ServiceSpec 中没有字段 externalIps；是否想写 externalIPs？" in chinese
    assert "Solved." in run("learn", "demo", lines=["kubectl create cm x"]).stdout


def test_two_right_choices_are_explained():
    lesson(["{id: a, kind: text}"])
    question = "{id: q, form: choice, ask: A, choices: [{text: X, right: true}, {text: Z, right: true}, {text: W}]}"
    write("demo/questions.yaml", f"format: 1\nlesson: demo\nquestions:\n  - {question}\n")
    message = 'q: 2 choices have "right: true", but "form: choice" allows one; keep one, or use "form: choices"\n'
    assert failures() == (1, {"questions.yaml:4": message})
