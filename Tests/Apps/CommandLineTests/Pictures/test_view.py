"""The live view's server: what it follows, what it leaves alone, and whom it refuses."""

import contextlib
import http.client
import json
import os
import re
import socket
import subprocess
from pathlib import Path
from urllib.parse import quote

import pytest
from support import KUBESTEP, MINE, SOLUTION, author, grade, learn, run, start_pod, terminal

URL = re.compile(r"http://(127\.0\.0\.\d):(\d+)(/[0-9a-f]{32}/)")


class Client:
    def __init__(self, message):
        self.host, port, self.root = URL.search(message).groups()
        self.port = int(port)

    def get(self, path="", method="GET", **headers):
        connection = http.client.HTTPConnection(self.host, self.port, timeout=20)
        connection.request(method, path if path.startswith("/") else self.root + path, headers=headers)
        return connection.getresponse()

    def summaries(self, last):
        """The retained summaries, once frame `last` exists."""
        found = []
        with self.get("events") as stream:
            while not found or found[-1]["n"] < last:
                line = stream.readline()
                assert line, "the stream ended"
                if line.startswith(b"data: "):
                    update = json.loads(line[6:])
                    found = [summary for summary in found + update["summaries"] if summary["n"] >= update["first"]]
        return found

    def pods(self, number):
        self.summaries(number)
        things = json.load(self.get(f"frames/{number}"))["objects"]["cards"]
        return {thing["name"]: thing["id"] for thing in things if thing["kind"] == "Pod"}

    def connect(self, data=""):
        connection = socket.create_connection((self.host, self.port), timeout=20)
        with contextlib.suppress(ConnectionError):
            connection.sendall(data.encode())
        return connection

    def request(self, path):
        return f"GET {self.root}{path} HTTP/1.1\r\nHost: {self.host}:{self.port}\r\n\r\n"


@contextlib.contextmanager
def serving(*words, lines=()):
    """A process whose input stays open, and a client for the URL that it prints."""
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE}
    with subprocess.Popen([KUBESTEP, *words], text=True, bufsize=1, **pipes) as process:
        try:
            enter(process, *lines)
            yield process, Client(process.stderr.readline())
            process.stdin.close()
            process.wait(20)
        finally:
            process.kill()


def enter(process, *lines):
    for line in lines:
        print(line, file=process.stdin)


def answer(connection):
    with connection, contextlib.suppress(ConnectionError):
        return connection.recv(100)
    return b""


def test_follows_commands_and_time_travel():
    with serving("sandbox", "--view") as (process, client):
        lines = [start_pod("web"), "undo", "redo", "back", "step"]
        enter(process, *lines)
        assert [summary["input"] for summary in client.summaries(5)] == ["", *lines]
        assert ["web" in client.pods(number) for number in range(4)] == [False, True, False, True]
        details = json.load(client.get("frames/1/" + quote(client.pods(1)["web"], safe="")))
        assert "image: nginx" in details["yaml"]
        assert json.load(client.get("frames/1/unknown")) is None
        assert [client.get(path).status for path in ("frames/6", "frames/-1", "frames/x", "../x")] == [404] * 4


def test_history_is_bounded():
    with serving("sandbox", "--view", lines=["where"] * 520) as (_, client):
        assert [summary["n"] for summary in client.summaries(520)] == list(range(21, 521))
        assert client.get("frames/20").status == 404


@pytest.mark.parametrize("words", [("sandbox",), ("sandbox", "--json")])
def test_view_and_view_off_after_ssh(words):
    with serving(*words, lines=[start_pod("web"), "ssh node-3", "视图"]) as (process, client):
        assert "web" in client.pods(0)
        stream = client.get("events")
        enter(process, "view", "view off")
        assert stream.read().endswith(b"event: end\ndata:\n\n")
        assert Client(process.stderr.readline()).root == client.root
        assert process.stderr.readline() == "The live view is off.\n"
        with pytest.raises(ConnectionRefusedError):
            client.get()
        enter(process, "view")
        assert Client(process.stderr.readline()).root != client.root


def test_terminal_keeps_the_past_and_follows_into_a_lesson():
    with terminal("sandbox") as child:
        for line in (start_pod("web"), "view"):
            child.expect("kubestep> ")
            child.sendline(line)
        child.expect(URL)
        client = Client(child.after)
        assert [summary["input"] for summary in client.summaries(1)] == ["", start_pod("web")]
        child.sendline("open selectors")
        opening = client.summaries(2)[-1]
        assert opening["opening"] and opening["step"]["number"] == 1
        child.expect(r"selectors 1/\d+")
        child.sendline("quit")
        assert client.summaries(3)[-1]["step"] is None
        assert "web" in client.pods(3)


def test_view_is_not_an_input():
    author()
    lines = [line for original in SOLUTION for line in ("view", original, "view off")]
    plain, viewed = learn(path="plain.cast"), learn(lines, "--view", path="viewed.cast")
    screens = [run("transcript", "convert", path, "--to", "text").stdout for path in (plain, viewed)]
    assert screens[0] == screens[1] != ""
    assert not re.search(r"127.0.0.1|\bview\b", Path(viewed).read_text())
    rows = grade(plain, viewed, *MINE)
    assert [(row["status"], row["passed"], row["score"]) for row in rows] == [("verified", True, rows[0]["score"])] * 2


@pytest.mark.parametrize("options", [("--speed", "0"), ("--at", "2")])
def test_playback(options):
    run("sandbox", "--record", "a.cast", lines=[start_pod("one"), start_pod("two")])
    with serving("play", "a.cast", "--view", *options) as (_, client):
        assert [sorted(client.pods(number)) for number in range(3)] == [[], ["one"], ["one", "two"]]


def test_lines_that_start_no_server():
    result = run("exam", "--tasks", "1", "--seed", "1", lines=["view"])
    assert "not available in an exam" in result.stderr and "http://" not in result.stderr
    result = run("sandbox", lines=["view pod.yaml"])
    assert result.returncode == 127 and "use cat" in result.stderr and "http://" not in result.stderr


def test_access_checks():
    with serving("sandbox", "--view") as (_, client):
        own = f"127.0.0.1:{client.port}"
        assert client.host == "127.0.0.1"
        refused = [client.get(path) for path in ("/", "/events", f"/{'0' * 32}/", client.root[:-2] + "/")]
        refused += [client.get(Host=host) for host in (f"example.test:{client.port}", "127.0.0.1:1", "")]
        refused += [client.get(Origin=origin) for origin in ("http://example.test", "null", "http://127.0.0.1:1")]
        assert {response.status for response in refused} == {403}
        assert b" 403 " in answer(client.connect(f"GET {client.root} HTTP/1.0\r\n\r\n"))
        assert {client.get(method=method).status for method in ("POST", "PUT", "DELETE", "OPTIONS")} == {405}
        accepted = [client.get(Origin=f"http://{own}"), client.get(Host=f"localhost:{client.port}")]
        accepted += [client.get(method="HEAD"), client.get("events")]
        assert {response.status for response in accepted} == {200}
        assert client.get(client.root[:-1]).headers["Location"] == client.root[1:]
        for response in refused + accepted:
            policy = response.headers["Content-Security-Policy"]
            assert "default-src 'none'" in policy and "frame-ancestors 'none'" in policy and "unsafe" not in policy
            names = ("X-Content-Type-Options", "Referrer-Policy", "Cache-Control", "Access-Control-Allow-Origin")
            assert [response.headers[name] for name in names] == ["nosniff", "no-referrer", "no-store", None]


def test_other_address():
    with serving("sandbox", "--view-address", "127.0.0.2") as (_, client):
        assert client.host == "127.0.0.2"
        # A published container port changes the address and the port, but brings no host name.
        hosts = ("localhost:9000", "127.0.0.1:9000", "[::1]:9000", "example.test", "127.0.0.2.example.test")
        assert [client.get(Host=host).status for host in hosts] == [200, 200, 200, 403, 403]
        busy = run("sandbox", "--view-address", f"127.0.0.2:{client.port}")
        assert busy.returncode == 2 and "already in use" in busy.stderr
    for address in ("", "nonsense", "127.0.0.2:65536", "127.0.0.2:"):
        bad = run("sandbox", "--view-address", address)
        assert bad.returncode == 2 and "must be an IP address" in bad.stderr


def test_oversized_requests():
    with serving("sandbox", "--view") as (_, client):
        head = client.request("").removesuffix("\r\n")
        post = head.replace("GET", "POST")
        assert b" 413 " in answer(client.connect(post + "Content-Length: 1000000000\r\n\r\n"))
        for data in ("GET /" + "a" * 20_000, head + "X: " + "a" * 20_000, head + "X: y\r\n" * 5_000):
            assert re.match(rb"HTTP/1.\d 4", answer(client.connect(data)))
        assert b" 200 " not in answer(client.connect(post + "Transfer-Encoding: chunked\r\n\r\n" + "1" * 200_000))
        assert client.get().status == 200


def test_stalled_clients_block_nothing():
    with serving("sandbox", "--view") as (process, client), contextlib.ExitStack() as stack:
        tab = stack.enter_context(client.get("events"))
        # These never read their responses, leave early, or never finish their requests.
        for data in (client.request("") * 40, client.request("events")):
            stack.enter_context(client.connect(data))
            client.connect(data).close()
        for _ in range(200):
            stack.enter_context(client.connect("GET /"))
        enter(process, start_pod("web"))
        assert "web" in client.pods(1)
        assert any(b"kubectl run web" in line for line in tab)
        assert len(os.listdir(f"/proc/{process.pid}/fd")) < 100
        process.stdin.close()
        assert process.wait(3) == 0
