"""Nothing typed for kubestep or its editor reaches the real system. Editors and clients here are mocks."""

import contextlib
import fcntl
import os
import pty
import select
import signal
import subprocess
import termios
import time
import tty
from pathlib import Path

import pexpect
import pytest
from support import KUBESTEP, run, terminal

EXAM = ["exam", "--fresh", "--topic", "cka", "--seed", "4417"]


def script(path, text):
    path = Path(path).absolute()
    path.parent.mkdir(exist_ok=True)
    path.write_text("#!/bin/sh\n" + text + "\n")
    path.chmod(0o755)
    return path


@pytest.fixture
def mocks(monkeypatch):
    """Leaves only mocks on PATH."""
    for name in ("kubectl", "docker"):
        script(f"bin/{name}", f"echo {name} >> {Path.cwd()}/ran")
    monkeypatch.setenv("PATH", str(Path("bin").absolute()))
    for name in ("EDITOR", "VISUAL", "KUBE_EDITOR"):
        monkeypatch.delenv(name, raising=False)


@pytest.mark.usefixtures("mocks")
@pytest.mark.parametrize(
    ("arguments", "language", "message"), [("-a two", "en", "close the editor"), ("-a 'two'", "zh-Hans", "退出编辑器")]
)
def test_editor_cannot_run_clients(monkeypatch, arguments, language, message):
    editor = script(
        "editor",
        """
        "$SHELL" -c "$PWD/bin/kubectl apply" 2> said
        "$SHELL" < /dev/null 2>> said
        kubectl apply 2>> said
        /bin/sh -c 'docker ps' 2>> said
        echo "$DOCKER_HOST context=$DOCKER_CONTEXT" > variables
        /bin/cat "$KUBECONFIG" >> variables
        echo "saved $1 $2" > "$3"
        """,
    )
    Path("config").write_text("own cluster")
    settings = {"EDITOR": f"{editor} {arguments}", "SHELL": "/bin/sh", "DOCKER_CONTEXT": "own", "KUBECONFIG": "config"}
    for name, value in settings.items():
        monkeypatch.setenv(name, value)
    child = terminal("sandbox", "--lang", language)
    child.expect("kubestep> ")
    child.sendline("vi a.txt; cat a.txt")
    child.expect("saved -a two")
    child.close()
    assert not Path("ran").exists()
    assert Path("said").read_text().count(message) == 4
    variables = Path("variables").read_text()
    assert "/none.sock context=\n" in variables
    assert "kubestep.invalid" in variables


@pytest.mark.slow
@pytest.mark.usefixtures("mocks")
def test_missing_editor_names_its_replacement():
    script("bin/vi", 'echo from-vi > "$1"')
    child = terminal("sandbox")
    child.expect("kubestep> ")
    child.sendline("nano a.txt; cat a.txt")
    child.expect("nano is not installed on this computer, so vi opens instead.*:wq")
    child.expect("from-vi")
    child.close()


class Terminal:
    """A pseudo-terminal with no shell behind it, whose input queue outlives kubestep."""

    def __init__(self, *words, output=None):
        self.master, self.slave = pty.openpty()
        # A test run in the background or under nohup ignores signals that these tests send.
        command = ["env", "--default-signal=HUP,INT,QUIT", KUBESTEP, *words]
        self.process = subprocess.Popen(
            command, stdin=self.slave, stdout=output or self.slave, stderr=self.slave, start_new_session=True
        )

    def read(self):
        return os.read(self.master, 65536) if select.select([self.master], [], [], 0.05)[0] else b""

    def expect(self, text):
        seen, deadline = b"", time.monotonic() + 120
        while text.encode() not in seen:
            assert time.monotonic() < deadline, seen
            seen += self.read()

    def send(self, text):
        os.write(self.master, text.encode())

    def left_over(self):
        deadline = time.monotonic() + 120
        while self.process.poll() is None and time.monotonic() < deadline:
            self.read()
        assert self.process.poll() is not None
        assert termios.tcgetattr(self.slave)[3] & termios.ECHO
        tty.setraw(self.slave, termios.TCSANOW)
        fcntl.fcntl(self.slave, fcntl.F_SETFL, os.O_NONBLOCK)
        text = b""
        with contextlib.suppress(BlockingIOError):
            text = os.read(self.slave, 65536)
        os.close(self.master)
        os.close(self.slave)
        return text


# More than kubestep reads at once.
AHEAD = "# typed ahead\n" * 400


@pytest.mark.parametrize("ending", ["quit\n", "exit\n", "\x04"])
def test_type_ahead_is_discarded(ending):
    session = Terminal("sandbox")
    session.expect("kubestep> ")
    session.send(ending + AHEAD + "# partial")
    assert session.left_over() == b""


@pytest.mark.slow
def test_paste_that_is_still_arriving_is_discarded():
    session = Terminal("sandbox")
    session.expect("kubestep> ")
    session.send("\033[200~quit\n")
    for _ in range(2):
        time.sleep(0.8)
        session.send("# pasted\n")
    session.send("\033[201~")
    assert session.left_over() == b""


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT])
def test_type_ahead_is_discarded_on_a_signal(number):
    session = Terminal("sandbox")
    session.expect("kubestep> ")
    session.send("echo $((6 * 7)); while true; do kubectl get pods > /dev/null 2>&1; done\n")
    session.expect("42")
    session.send("# typed ahead\n")
    session.process.send_signal(number)
    assert session.left_over() == b""
    assert session.process.returncode == -number


def test_type_ahead_is_discarded_when_output_is_redirected():
    session = Terminal("sandbox", output=subprocess.DEVNULL)
    session.send("quit\n# typed ahead\n")
    assert session.left_over() == b""


@pytest.mark.parametrize(
    ("words", "left"),
    [(["sandbox", "--world", "none"], b""), (["exam", "--bad"], b""), (["sandbox", "-c", "true"], b"# next\n")],
)
def test_only_lines_meant_for_a_prompt_are_discarded(words, left):
    session = Terminal(*words)
    session.send("# next\n")
    assert session.left_over() == left


def test_exam_shows_the_open_shell_and_asks_before_quitting():
    child = terminal(*EXAM)
    steps = [
        ("task 1", r"exam 1/16 \S+ +> "),
        ("ssh node-2", "root@node-2:~# "),
        ("task 5", r"exam 5/16 \S+ +> "),
        ("task 1", r"exam 1/16 \S+ root@node-2:~# "),
        ("exit", "Connection to node-2 closed"),
        ("exit", "Quit kubestep"),
        ("no", "The exam continues"),
        ("exit", "Quit kubestep"),
        ("echo $((6 * 7))x", "42x"),
    ]
    child.expect("exam 1/16")
    for line, shown in steps:
        child.sendline(line)
        child.expect(shown)
    child.sendeof()
    child.expect("Quit kubestep")
    child.sendline("yes")
    child.expect("The exam is paused")
    child.expect(pexpect.EOF)


def test_exit_in_an_exam_script_does_not_ask():
    result = run(*EXAM, lines=["exit"])
    assert "ended without being submitted" in result.stderr
    assert "Quit kubestep" not in result.stdout


@pytest.mark.parametrize("machine", [[], ["ssh node-1"]])
def test_k_is_a_program_in_exams(machine):
    create = "create configmap {} --from-literal='a=b c' --dry-run=client -o name"
    lines = [
        "sudo k " + create.format("one"),
        "echo two | xargs -I N k " + create.format("N"),
        "bash",
        "true; k " + create.format("three"),
        "k create cm four --dry-run=client -o yaml | k label --local -f - a=b -o name",
        "k unknown; echo status=$?",
        "which k",
    ]
    output = run("exam", "--topic", "liveness", lines=[*machine, *lines]).stdout
    for name in ("one", "two", "three", "four"):
        assert f"configmap/{name}\n" in output
    assert "status=1\n" in output
    assert "/usr/local/bin/k\n" in output
