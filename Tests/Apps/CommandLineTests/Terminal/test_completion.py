"""Tab completion, and `k` for kubectl."""

import base64
import json
import os
from pathlib import Path

import pytest
from support import MINE, author, edit_yaml, grade, learn, repeats, run, terminal, verdict
from web_client import Web

SETUP = [
    "k create deploy web --image=nginx:1.27; k run db --image=redis -l tier=back,env=qa",
    "k create ns shop; k -n shop run cart --image=nginx -l team=blue",
    "docker run -d --name site nginx:1.27; docker tag nginx:1.27 mine:v1",
    "echo 'services: {api: {image: nginx}}' > compose.yaml; touch 'my notes'; alias kg='k get'",
]
# Each row has a line and all the words that Tab offers for it.
OFFERS = """
k get pods | gre → grep
k get pods|gre → pods|grep
true; k desc → describe
true && sudo -u root A=b k logs d → db
echo "$(kubect → "$(kubectl
k logs $(echo db) -n sho → shop
for p in a b; do k desc → describe
watch -n 1 'k get deploym → deployments
watch k desc → describe
echo db | xargs -I {} k desc → describe
save comp → compose.yaml
map | gre → grep
kg pod d → db
k exec db -- printe → printenv
k exec db -- cat /etc/resol → /etc/resolv.conf
docker exec -it site sh -c 'ls /etc/ngi → /etc/nginx/
k get pods 2>&1 > comp → compose.yaml
echo 'a | gre →
true # k desc →
k get pods -l ti → tier=
k get pods -ltier=b → -ltier=back
k get pods --selector=tier=back,env!= → --selector=tier=back,env!=qa
k get pods -l 'tier=b → 'tier=back'
k get pods -l 'env in (q → (qa
k get pods -l te →
k get pods -A -l te → team=
k --namespace=shop get pod/ → pod/cart
k label pod db ap → app=
k label node node-1 kubernetes.io/os= → kubernetes.io/os=linux
k run a --image=busyb → --image=busybox
k run a --image busybox:1.37 → busybox:1.37
k set image deploy/web n → nginx=
k set image deploy web nginx=nginx:1.27-a → nginx=nginx:1.27-alpine
docker run -dp 80:80 --name a mine → mine:v1
docker pull ubuntu:22 → ubuntu:22.04
docker rmi ng → nginx:1.27
docker rmi busyb →
docker container stop s → site
docker run --network=br → --network=bridge
k explain deploym → deployments.
k explain po.spec.cont → po.spec.containers.
k explain deployments.apps.spec.template.metadata.lab → deployments.apps.spec.template.metadata.labels
k explain sv → svc.
k explain pod.nothing. →
glossary Kubele → kubelet
术语 控制平 → 控制平面 控制平面端点
kubeadm upgrade p → plan
kubeadm certs renew etcd-p → etcd-peer
kubeadm token create --print → --print-join-command
ssh node-1 sudo systemctl rest → restart
on node-1 systemctl restart kubel → kubelet
ssh node-1 journalctl -fu kubel → kubelet
ssh node-1 crictl insp → inspect inspectp
ssh node-1 ip -d l show fl → flannel.1
ip r g → get
helm repo a → add
ETCDCTL_API=3 etcdctl --endpoints x snapshot s → save status
etcdutl snapshot restore --data → --data-dir
docker compose -f compose.yaml lo → logs
docker-compose logs -f a → api
minikube addons enable me → metrics-server
gcloud container clusters g → get-credentials
openssl x → x509
"""


def offered(web, line, session="sandbox"):
    return [row["text"] for row in web.post("complete", session=session, text=line)]


def test_tab_offers_what_fits_the_innermost_command():
    expected = {line: words.split() for line, words in (row.split(" →") for row in OFFERS.strip().splitlines())}
    expected.update({"cat my": ["my\\ notes"], "k get \\\n pod d": ["db"], "cat <<EOF\nkubect": []})
    expected["glossary control pl"] = ["plane", "plane endpoint"]
    with Web() as web:
        web.type("sandbox", *SETUP)
        before = web.output("sandbox", "where")
        assert {line: offered(web, line) for line in expected} == expected
        assert web.output("sandbox", "where") == before
        web.type("sandbox", "k config set-context --current --namespace=shop")
        assert offered(web, "k logs ") == ["cart"]
        web.type("sandbox", "alias k=docker")
        assert offered(web, "k logs ") == ["site"]
        web.type("sandbox", "ssh node-1")
        assert offered(web, "cat /var/lib/kubelet/conf") == ["/var/lib/kubelet/config.yaml"]
        running = web.output("sandbox", "crictl ps -aq").split()
        assert running and offered(web, "crictl logs ") == sorted(name[:13] for name in running)
        assert offered(web, "glossary kubele", "exam") == []


def test_tab_reads_no_copied_file():
    with Web() as web:
        web.post("upload", name="app/compose.yaml", data=base64.b64encode(b"services: {planted: {}}").decode())
        web.type("sandbox", "cp -r app copy; cd copy; export KUBECONFIG=compose.yaml", "docker() { cat compose.yaml; }")
        assert offered(web, "cat c") == ["compose.yaml"]
        assert offered(web, "docker compose up ") == offered(web, "k logs ") == []
        web.type("sandbox", "true")
    assert "planted" not in "".join(path.read_text() for path in Path(os.environ["XDG_STATE_HOME"]).rglob("*.cast"))


@pytest.mark.parametrize(
    ("prefix", "programs"),
    repeats(
        ("ssh node-1", "ip bridge brctl ipset getent"),
        ("ssh node-1", "apt apt-get apt-cache apt-mark git"),
        ("docker run --rm node:alpine", "apk npm"),
        ("docker run --rm python", "pip pip3"),
        ("docker run --rm mysql", "mysqladmin"),
    ),
)
def test_programs_accept_the_keywords_that_tab_lists_for_them(prefix, programs):
    with Web() as web:
        groups = programs.split()
        groups += [f"{name} {word}" for name in groups if name in ("ip", "bridge") for word in offered(web, name + " ")]
        words = {group: offered(web, group + " ") for group in groups}
    assert all(words[name] for name in programs.split())
    calls = [(group, word) for group in groups for word in ["nonsense", *words[group]]]
    lines = [f"{prefix} true"] + [f"{prefix} {group} {word} kubelet" for group, word in calls]
    rows = dict(zip(calls, map(json.loads, run("sandbox", "--json", lines=lines).stdout.splitlines()[1:]), strict=True))
    for (group, word), row in rows.items():
        if word != "nonsense":
            refusal = rows[group, "nonsense"]
            assert 0 in (row["exit"], refusal["exit"]) or row["err"] != refusal["err"].replace("nonsense", word), row
            assert f"{word}: not supported" not in row["err"], row


def test_tab_on_a_terminal():
    child = terminal("sandbox")
    for keys, output in [
        ("k expl\tpod.sp\tcont\timageP\t|gre\tFIELD", "imagePullPolicy <string>"),
        ("echo 节点 $(k get no -o name -l kubernetes.io/hostn\tnode-2)", "节点 node/node-2"),
        ("glossary 镜像仓\t", "registry"),
    ]:
        child.expect_exact("kubestep> ")
        child.sendline(keys)
        child.expect_exact(output)
    child.close()


def test_k_runs_kubectl_unless_the_learner_defines_it():
    get, name = "k get ns default -o name", "namespace/default\n"
    forms = ["{}", "sudo {} | cat", "ssh control-plane {}", "for i in 1; do echo $({}); done", "sh -c '{}'"]
    rows = [(form.format(get), name) for form in forms] + [
        ("echo default | xargs k get ns -o name", name),
        ("which k", "/usr/local/bin/k\n"),
        ("alias k=echo", ""),
        ("k mine", "mine\n"),
        ("unalias k", ""),
        (get, name),
        ("docker run busybox sh -c k 2>/dev/null; echo $?", "127\n"),
    ]
    result = run("sandbox", "--json", lines=[line for line, _ in rows] + ["watch " + get])
    *outputs, watched = [json.loads(row)["out"] for row in result.stdout.splitlines()]
    assert outputs == [output for _, output in rows] and name in watched


def test_checks_read_k_as_kubectl():
    author("one summary")
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][0].update(checks=[{"typed": "*kubectl get*"}]))
    assert verdict(grade(*MINE, learn(["true; sudo k get pods", "", ""]))[0])[3]
    wrong = learn(["echo k get pods", "alias k=echo", "k get pods", "", ""], path="b.cast")
    assert verdict(grade(*MINE, wrong)[0])[1] == 0


def test_a_command_answer_may_start_with_k():
    author("intro summary")
    question = {"kind": "question", "form": "word", "points": 2, "answer": {"known": "kubectl get pods"}}
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][0].update(question))
    assert verdict(grade(*MINE, learn(["k get pods", "", ""]))[0])[:3] == ("verified", 2, 2)
