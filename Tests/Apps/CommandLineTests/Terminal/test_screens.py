"""What a terminal of 80 columns shows of wide output, repeated commands and `watch`."""

import pexpect
from support import KUBESTEP


def screens(*lines, world="default"):
    child = pexpect.spawn(KUBESTEP, ["sandbox", "--world", world], encoding="utf-8", timeout=60, dimensions=(24, 80))
    child.expect("kubestep> ")
    shown = []
    for line in lines:
        child.sendline(line)
        child.expect("\r\n")
        child.expect("kubestep> ")
        shown.append(child.before.replace("\r", ""))
    child.close()
    return shown


def test_a_join_command_stays_one_line():
    [shown] = screens("ssh control-plane kubeadm token create --print-join-command", world="kubeadm")
    assert any("kubeadm join" in line and "sha256:" in line for line in shown.split("\n"))


def test_a_wide_table_is_labeled_only_on_the_terminal():
    shown, counted = screens("kubectl get nodes -o wide", "kubectl get nodes -o wide | wc -l")
    assert shown.count("CONTAINER-RUNTIME: containerd") == 3
    assert "4\n" in counted


def test_marks_ignore_ages_and_are_explained_once():
    get = "kubectl get nodes"
    shown = screens(get, "kubectl cordon node-1", get, "sleep 90", get, "kubectl cordon node-2", get)
    assert shown[2].count("  ◂") == 1 and "◂ marks the lines" in shown[2]
    assert "◂" not in shown[4]
    assert shown[6].count("◂") == 1


def test_watch_redraws(monkeypatch):
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setenv("NO_COLOR", "1")
    _, shown = screens("unplug node-2", "watch kubectl get nodes")
    frames = shown.split("\x1b[H\x1b[2J")[1:]
    assert ["NotReady" in frame for frame in frames] == [False, True]
