"""One dry run tells `check`, the first page and the course list whether a scenario works."""

import json
from pathlib import Path

import pytest
from support import run, write
from test_scenarios import learn, scenario
from web_client import Web

TOO_FEW = "the text has too few working commands to tell"
NEEDS = "stops at step 1: needs the "
UNSURE = "cannot tell, because "
LACKS = UNSURE + "the setup of the intro needs "
CLONE = "git clone https://github.com/myschool/labs"


def text(*commands):
    return "\n\n".join(f"`{command}`{{{{exec}}}}" for command in commands)


@pytest.mark.parametrize(
    ("setup", "steps", "expected"),
    [
        ("git config --global a b; true", [{"text": text("touch a"), "verify": "ls a"}], LACKS + "git config"),
        ("true", [{"text": text("ls", "pwd", "id")}], "works"),
        ("true", [{"text": text("terraform init", "touch a"), "verify": "ls a"}], "works"),
        ("true", [{"text": text("ls")}], TOO_FEW),
        ("true", [{"text": text("docker pss", "ls a", "ls")}], TOO_FEW),
        ("true", [{"text": "Create a.", "verify": "ls a"}], TOO_FEW),
        ("true", [{"text": "Run tofu.", "verify": "true"}], TOO_FEW),
        ("", [{"text": text("ls")}, {"text": text("docker run my/app")}], "stops at step 2: needs the image my/app"),
        ("git config --global a b; true", [{"text": text(CLONE)}], NEEDS + "address https://github.com/myschool/labs"),
        ("true", [{"text": text("curl -s https://get.k3s.io/a | sh")}], NEEDS + "address https://get.k3s.io/a"),
        ("true", [{"text": text("ls"), "verify": "terraform validate"}], NEEDS + "command terraform"),
        (f"{CLONE}; true", [{"text": text("cd labs"), "verify": "ls labs"}], "stops at the intro: needs the address"),
    ],
)
def test_the_verdict_is_the_same_everywhere(setup, steps, expected):
    scenario(background=setup, steps=steps)
    checked = run("check", "lab")
    assert checked.returncode == 0
    assert checked.stdout.splitlines()[-1].startswith(
        ("stop" if "stops" in expected else "ok  ") + f"  lab: {expected}"
    )
    assert f"Dry run of this scenario: {expected}" in learn()
    assert f"({expected}" in run("lessons", "--lessons", "lab").stdout


GOOD = [{"text": text("ls", "pwd", "id")}]
FAILS = UNSURE + "cat gone exits with 1 in the setup of the intro"


def verdict(*options):
    return run("check", "lab", *options).stdout.splitlines()[-1].split("lab: ", 1)[1]


@pytest.mark.parametrize("script", ["background", "foreground"])
@pytest.mark.parametrize(
    ("setup", "expected"),
    [
        ("cat gone\ntouch ready", FAILS),
        ("cat gone | sort\ntouch ready", FAILS),
        ("cat gone && touch a\ntouch ready", FAILS),
        ("cat gone &\nsleep 1", FAILS),
        ("bash /root/more.sh", FAILS),
        ("wget https://example.org/a.yaml\ntouch ready", LACKS + "the internet host example.org"),
        ("exit 3", UNSURE + "a setup script of the intro exits with 3"),
        ("sleep 1000", UNSURE + "the setup of the intro does not finish"),
        ("cat gone || touch gone\nif ls x; then pwd; fi\ngrep x gone\ncommand -v x && pwd\ntrue", "works ("),
        ("(sleep 3; touch a) &\nfor i in 1 2 3 4 5; do cat a && break; sleep 1; done", "works ("),
    ],
)
def test_a_scenario_works_only_if_its_setup_ran_whole(script, setup, expected):
    assets = {"assets": [{"file": "more.sh"}], "files": {"assets/more.sh": "head -1 /etc/hosts; cat gone; true"}}
    scenario(steps=GOOD, **assets, **{script: setup})
    assert verdict().startswith(expected)


def test_a_missing_setup_script_is_named():
    scenario(steps=GOOD, background="true")
    Path("lab/0/background").unlink()
    assert verdict().startswith(UNSURE + "the setup's file 0/background is missing")


EDIT = ["kubectl create configmap a", "kubectl edit configmap a", "kubectl get configmap a"]
EDITOR = UNSURE + "step 1 opens an editor, which a dry run cannot use"


@pytest.mark.parametrize(
    ("step", "expected"),
    [
        ({"text": text(*EDIT, "ls")}, EDITOR),
        ({"text": text(*EDIT), "verify": "kubectl get configmap a -o yaml | grep color"}, EDITOR),
        ({"text": text(*EDIT), "verify": "kubectl get configmap a"}, "works ("),
        ({"text": text("vi a.yaml", "kubectl apply -f a.yaml", "ls", "pwd", "id", "ls")}, EDITOR),
        ({"text": text("sleep 200; touch a", "ls", "pwd")}, UNSURE + "a command in step 1 runs longer"),
        ({"text": text(*EDIT, "terraform init")}, NEEDS + "command terraform"),
    ],
)
def test_a_limit_of_the_dry_run_is_not_blamed_on_the_scenario(step, expected):
    scenario(image="kubernetes-kubeadm-1node", steps=[step])
    assert verdict().startswith(expected)


def test_the_reason_is_on_the_first_page_in_both_languages():
    scenario(steps=GOOD, background="cat gone; true")
    chinese = "无法判断，因为在介绍页的环境准备中，cat gone 的退出码为 1"
    assert verdict("--lang", "zh-Hans").startswith(chinese)
    assert f"Dry run of this scenario: {FAILS}." in learn()
    assert chinese.replace(" ", "") in learn(options=["--lang", "zh-Hans"]).replace(" ", "")
    assert json.loads(run("lessons", "--lessons", "lab", "--json").stdout)["lessons"][0]["verdict"]["kind"] == "unknown"


def test_a_failing_setup_does_not_fill_the_page():
    noise = "\n".join(
        f"ls --color=always -X{letter}; git {verb}"
        for letter, verb in zip("abcd", ["log", "add", "tag", "mv"], strict=True)
    )
    scenario(background=noise, steps=[{"background": noise}])
    output = learn("")
    assert output.count("not simulated") <= 3 and "kubestep check lists" in output


def test_a_world_file_supplies_what_is_missing():
    steps = [{"text": text(CLONE, "docker run --name app myschool/app"), "verify": "docker logs app | grep hello"}]
    scenario(steps=steps, files={"stand-in/Dockerfile": "FROM alpine\nCMD echo hello\n"})

    def kind():
        return json.loads(run("lessons", "--lessons", "lab", "--json").stdout)["lessons"][0]["verdict"]["kind"]

    assert kind() == "stops"
    images = "images: [{name: myschool/app, build: stand-in}]"
    write("lab/kubestep.yaml", images + "\nurls:\n  https://github.com/myschool/labs: gone\n")
    assert "lab/kubestep.yaml:3: " in run("check", "lab").stdout
    write("lab/gone/README", "A lab.")
    assert kind() == "works"
    with Web("lab") as web:
        assert web.post("verdict", id="lab", language="zh-Hans") == {"text": "可以完成"}


def test_learn_uses_the_cached_verdict():
    scenario()
    assert "Dry run of this scenario: works" in learn()
    (cached,) = Path("state/kubestep/verdicts").iterdir()
    cached.write_text(cached.read_text().replace('"english":"works', '"english":"as cached'))
    assert "Dry run of this scenario: as cached" in learn()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "expected"),
    [("true", UNSURE + "step 1 takes too much work"), ("kubectl run web --image=nginx", "works (")],
)
def test_a_verify_script_that_never_ends_stays_within_the_limit(command, expected):
    step = {"text": text(command), "verify": "until kubectl get pod web; do true; done"}
    scenario(image="kubernetes-kubeadm-1node", steps=[step])
    assert run("check", "lab").stdout.splitlines()[-1].startswith(f"ok    lab: {expected}")


def fence(*lines):
    return "\n```bash\n" + "\n".join(lines) + "\n```\n"


HELM = ["curl -fsSLo get.sh https://raw.githubusercontent.com/helm/helm/main/scripts/get-helm-3", "./get.sh"]
KEY = "curl -fsSL https://download.docker.com/linux/ubuntu/gpg | sudo tee /etc/apt/docker.asc"
FILE = "wget https://raw.githubusercontent.com/myschool/labs/app.yaml"


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        ([fence("ls", "pwd", "id")], "works"),
        ([fence("$ pwd", "/root", "$ echo a \\", "  b", "a b", "$ id", "uid=0")], "works"),
        ([text("ls", "pwd", "id") + "\n" + fence("brew install helm")], "works"),
        ([fence(*HELM, "helm version", "ls", "pwd")], "works"),
        ([fence(KEY, "docker version"), fence("talosctl cluster create")], "step 2: needs the command talosctl"),
        ([fence("curl https://example.org/banner"), fence("terraform init")], "step 2: needs the command terraform"),
        ([fence(FILE + ".sig", FILE, FILE + ".md"), fence("cat app.yaml", "tofu init")], "labs/app.yaml ("),
    ],
)
def test_shell_fences_run_and_the_need_that_matters_is_named(steps, expected):
    scenario(steps=[{"text": step} for step in steps])
    assert expected in run("check", "lab").stdout.splitlines()[-1]
