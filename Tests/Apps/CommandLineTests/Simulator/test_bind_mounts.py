"""Bind mounts show edits that are made on the real disk during a session."""

import json
import subprocess
from pathlib import Path

from support import KUBESTEP


def test_edits_on_disk_reach_a_running_container():
    Path("site").mkdir()
    page = Path("site/index.html")
    page.write_text("first\n")
    command = [KUBESTEP, "sandbox", "--json"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as session:

        def output(line):
            session.stdin.write(line + "\n")
            session.stdin.flush()
            return json.loads(session.stdout.readline())["out"]

        output("docker run -d --name web -p 8080:80 -v ./site:/usr/share/nginx/html nginx; sleep 2")
        assert output("curl -s localhost:8080") == "first\n"
        page.write_text("second\n")
        assert output("curl -s localhost:8080") == "second\n"
        page.rename("site/moved.html")
        assert output("docker exec web ls /usr/share/nginx/html") == "moved.html\n"
