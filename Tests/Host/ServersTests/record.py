#!/usr/bin/env python3
"""Records what a real nginx answers: writes the `=== answer` parts of Recordings/nginx/*.txt anew.

    apt-get install nginx; python3 Tests/Host/ServersTests/record.py [FILE…]

A recording has files (`=== /srv/lab/…`), then requests as they go over the wire (`=== request [PORT]`) or `=== nginx -t`,
each followed by the real answer. All listen on 127.0.0.1, from port 18080 on.
"""
import glob, os, re, shutil, socket, subprocess, sys, time

LAB, MOMENT = "/srv/lab", 1767323045  # 2026-01-02 03:04:05


def ask(text, port):
    with socket.create_connection(("127.0.0.1", port), timeout=2) as s:
        s.sendall(text.replace("\n", "\r\n").encode())
        data = b""
        s.settimeout(0.3)
        try:
            while part := s.recv(65536):
                data += part
        except socket.timeout:
            pass
    return re.sub(r"(?m)^(Date|Expires): .*?(\r?)$", r"\1: <date>\2", data.decode(errors="replace"))


def record(path):
    parts = re.split(r"(?m)^=== (.*)\n", open(path).read())
    shutil.rmtree(LAB, ignore_errors=True)
    os.makedirs(LAB + "/logs")
    sections = list(zip(parts[1::2], parts[2::2]))
    out, process = parts[0], None
    for title, body in sections:
        if title == "answer":
            continue
        out += f"=== {title}\n{body}"
        if title.startswith("/"):
            name = title.split()[0]
            os.makedirs(os.path.dirname(name), exist_ok=True)
            open(name, "w").write(body)
            os.chmod(name, 0o000 if "unreadable" in title else 0o644)
            continue
        for root, folders, files in os.walk(LAB):
            for name in folders + files:
                os.utime(os.path.join(root, name), (MOMENT, MOMENT))
        command = ["nginx", "-c", LAB + "/nginx.conf", "-e", LAB + "/logs/error.log"]
        if title == "nginx -t":
            answer = subprocess.run(command + ["-t"], capture_output=True, text=True).stderr
        else:
            if process is None:
                process = subprocess.Popen(command + ["-g", "daemon off;"], stderr=subprocess.PIPE)
                time.sleep(0.4)
            words = title.split()
            answer = ask(body, int(words[1]) if len(words) > 1 else 18080)
        out += "=== answer\n" + answer.replace("\r\n", "\n") + ("" if answer.endswith("\n") else "\n")
    if process:
        process.terminate()
        process.wait()
    open(path, "w").write(out)


for path in sys.argv[1:] or sorted(glob.glob(os.path.dirname(__file__) + "/Recordings/nginx/*.txt")):
    record(path)
