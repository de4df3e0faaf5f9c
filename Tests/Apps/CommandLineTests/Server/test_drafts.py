"""The problems that the page's editor marks, and manifests and `$` at the prompt."""

import pexpect
from support import run, terminal
from web_client import Web

MANIFEST = """apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: nginx:1.27
        ports:
        - containerPort: 80
      - name: log
        image: busybox
        args: [sleep, "9"]
"""
# The text to replace, its replacement, the line to mark, and a part of the explanation.
MISTAKES = [
    ("        image: nginx", "       image: nginx", 17, "8 spaces"),
    ("        image: nginx", "          image: nginx", 17, "8 spaces"),
    ("  replicas", " replicas", 6, "2 spaces"),
    ("  replicas", "   replicas", 6, "2 spaces"),
    ("    metadata:", "     metadata:", 11, "4 spaces"),
    ("    metadata:", "  metadata:", 11, "4 spaces"),
    ("kind", " kind", 2, "0 spaces"),
    ("apiVersion", " apiVersion", 1, "Remove its indentation"),
    ("  selector", "\tselector", 7, "not tabs"),
    ("kind: ", "kind：", 2, "： with :"),
    ("kind: ", "kind:", 2, "a space after the key"),
    ("  name: web", "  name:web", 4, "with the space"),
    ("  name: web", "\u3000name: web", 4, "ordinary space"),
    ("image: nginx", "image:nginx", 17, "a space after the key"),
    ("image: nginx", 'image: "nginx', 17, "matching quotes"),
    ("containerPort: 80", "containerPort:80", 19, "with the space"),
    ('sleep, "9"', "sleep，“9”", 22, "， with ,"),
    ("replicas", "replica", 6, "Replace replica with replicas"),
    ("image: busybox", "imagee: busybox", 21, "Replace imagee with image"),
    ("replicas: 2", "image: nginx", 6, "belongs in Deployment.spec.template.spec.containers"),
    ("replicas: 2", 'replicas: "2"', 6, "without quotes"),
    ('"9"', "9", 22, "Quote it"),
    ("        image: busybox\n", "", 20, "containers[1].image is required"),
    ("  name: web\n", "", 3, "metadata.name is required"),
    ("kind: Deployment\n", "", 1, "kind is required"),
    ("apps/v1", "v1", 1, "apiVersion: apps/v1"),
    ("Deployment", "deployment", 2, "kind: Deployment"),
    ("  replicas: 2\n", "  replicas: 2\n  replicas: 3\n", 7, "twice"),
]
VALID = {
    "web.yaml": f"---\n{MANIFEST}---\n# 注释：没有对象\n",
    "map.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a  # 名称：a\ndata:\n  a: 你好，世界\n"
    "  b: it’s a dash — here\n  c: |\n    key：value\n    “quoted”\n",
    "templates/web.yaml": "{{- if .Values.on }}\n" + MANIFEST.replace("name: web", "name: {{ .Release.Name }}"),
    "kustomization.yaml": "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources: [web.yaml]\n",
    "patch.yaml": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 3\n",
    "compose.yaml": "services:\n  web:\n    image: nginx\n    ports: !override\n      - 8080:80\n",
    "Chart.yaml": "apiVersion: v2\nname: web\nversion: 0.1.0\n",
    "knative.yaml": "apiVersion: serving.knative.dev/v1\nkind: Service\nmetadata:\n  name: a\n",
    "empty.yaml": "",
}


def problems(web, text, session="sandbox", path="web.yaml", **fields):
    found = web.post("check", session=session, text=text, path=path, **fields)
    return [(problem["line"], f"{problem['message']}. {problem['fix']}") for problem in found]


def test_mistakes_are_marked_on_their_lines():
    with Web() as web:
        position = web.post("open", session="sandbox")["position"]
        for old, new, line, words in MISTAKES:
            found = problems(web, MANIFEST.replace(old, new, 1))
            assert [(number, words in text) for number, text in found] == [(line, True)], (new, found)
        for path, text in VALID.items():
            assert problems(web, text, path=path) == [], path

        two = MANIFEST.replace("replicas", "replica") + "---\n" + MANIFEST.replace("  name", "name", 1) + " x"
        assert [line for line, _ in problems(web, two)] == [6, 46]
        assert "把 ： 改为 :" in problems(web, "kind：Pod\n", language="zh-Hans")[0][1]
        ((line, text),) = problems(web, "FROM nginx\n\nCOPPY a b\n", format="dockerfile")
        assert line == 3 and "did you mean COPY" in text
        assert problems(web, "FROM nginx\nRUN echo a \\\n  b\n", format="dockerfile") == []
        assert len(problems(web, MANIFEST + "".join(f"key{n}: 1\n" for n in range(3000)))) == 20
        assert web.post("state", session="sandbox")["position"] == position


def test_live_objects_have_no_problems():
    with Web() as web:
        web.type("sandbox", "kubectl create deploy a --image=nginx; kubectl create job b --image=busybox -- true")
        for kind in ["deploy", "job", "pod", "svc", "cm", "sa", "node", "ns", "ds", "clusterrole", "endpointslice"]:
            for name in web.output("sandbox", f"kubectl get {kind} -o name").split()[:3]:
                text = web.output("sandbox", f"kubectl get {name} -o yaml")
                assert problems(web, text) == [], name


def test_an_exam_marks_only_syntax():
    with Web() as web:
        web.post("start", session="exam", count=1)
        assert problems(web, MANIFEST.replace("replicas", "replica"), "exam") == []
        assert problems(web, MANIFEST.replace("  replicas", " replicas"), "exam")[0][0] == 6


def test_a_terminal_recognizes_a_manifest_and_a_dollar_sign():
    child = terminal("sandbox")
    child.expect("kubestep> ")
    child.send(f"\x1b[200~{MANIFEST}\n---\n{MANIFEST}\x1b[201~")
    child.send("$ echo $((6 * 7))\ncat > f <<EOF\nkind: Pod\nEOF\n")
    child.send("wc -c f\nquit\n")
    child.expect(pexpect.EOF)
    assert child.before.count("looks like a manifest") == 1 and "not found" not in child.before
    assert "42" in child.before and "10 f" in child.before
    assert run("sandbox", lines=["$ echo a", "kind: Pod"]).stderr.count("command not found") == 2
