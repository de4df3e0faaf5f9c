"""A replay that exceeds its CPU limit has no result, and waiting has no limit."""

import json
import os
import signal
import subprocess
import time
from pathlib import Path

import pytest
from support import KUBESTEP, MINE, SOLUTION, author, learn, read, run, verdict, write
from test_pages import data

ADVICE = "to retry, run kubestep grade with --limit 120"


def report(*words):
    author()
    cast = read(learn(SOLUTION, "--learner", "s1"))
    cast.lines[1]["line"] = "for ((i = 0; i < 999999; i++)); do kubectl get nodes -o yaml >/dev/null; done"
    result = run("grade", write("s1.cast", cast.sealed()), *MINE, "--limit", 1, *words)
    assert result.returncode == 4
    assert "not passed" not in result.stdout
    return result


@pytest.mark.slow
def test_json_has_no_score_even_when_the_limits_signal_is_blocked_and_ignored():
    """ReportTests has the other formats that print one row."""
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGXCPU])
    handler = signal.signal(signal.SIGXCPU, signal.SIG_IGN)
    try:
        [row] = json.loads(report("--format", "json").stdout)
    finally:
        signal.signal(signal.SIGXCPU, handler)
        signal.pthread_sigmask(signal.SIG_SETMASK, mask)
    assert verdict(row) == ("unverified", None, None, None)
    assert (row["recordedScore"], row["remarks"][-1]["code"]) == (10, "not-graded")
    assert ADVICE in row["remarks"][-1]["message"]


@pytest.mark.slow
def test_the_class_report_has_no_result():
    report("--format", "html", "--output", "out")
    [row] = data(Path("out/index.html").read_text())["rows"]
    assert (row["score"], row["passed"], row["flags"]) == (None, None, ["unverified", "not-graded"])


def test_a_gradebook_stays_blank():
    sheet = "Identifier,ID number,Grade,Maximum grade\nParticipant 501,s1,,50\n"
    result = report("--gradebook", write("sheet.csv", sheet))
    assert result.stdout == sheet and ADVICE in result.stderr


@pytest.mark.slow
def test_a_worker_that_gets_no_cpu_is_waited_for():
    author()
    job = json.dumps({"id": 1, "transcript": Path(learn()).read_text()})
    command = [KUBESTEP, "grade", "--stream", *MINE, "--limit", "2"]
    pipe = subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, text=True, start_new_session=True) as process:
        assert process.stdout
        print(job, file=process.stdin, flush=True)
        process.stdout.readline()
        os.killpg(process.pid, signal.SIGSTOP)
        process.send_signal(signal.SIGCONT)
        print(job, file=process.stdin, flush=True)
        time.sleep(8)
        os.killpg(process.pid, signal.SIGCONT)
        assert verdict(json.loads(process.stdout.readline())) == ("verified", 10, 10, True)
