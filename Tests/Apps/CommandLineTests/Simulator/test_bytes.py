"""Any bytes survive the simulated tools, and archives cross to and from the real programs."""

import base64
import gzip
import hashlib
import io
import random
import subprocess
import tarfile
from pathlib import Path

import pytest
from support import KUBESTEP


def sandbox(*lines, options=()):
    commands = [word for line in lines for word in ("-c", line)]
    result = subprocess.run(
        [KUBESTEP, "sandbox", *options, *commands], stdin=subprocess.DEVNULL, capture_output=True, check=False
    )
    return (result.stdout + result.stderr).decode(errors="replace")


def sample(seed):
    chooser = random.Random(seed)
    parts = [
        b"\0",
        b"\n",
        b"\r\n",
        b"\xff",
        b"\xef\xbb\xbf",
        "你".encode(),
        "你".encode()[:2],
        "\U0010ffe4".encode(),
        b"\x1f\x8b",
    ]
    return b"".join(chooser.choice([*parts, chooser.randbytes(9)]) for _ in range(chooser.randint(5, 80)))


POD = """{"spec": {"volumes": [{"name": "s", "secret": {"secretName": "s"}}, {"name": "m", "configMap": {"name": "m"}}],
"containers": [{"name": "p", "image": "nginx:1.27", "volumeMounts": [{"name": "s", "mountPath": "/s"},
{"name": "m", "mountPath": "/usr/share/nginx/html"}]}]}}""".replace("\n", " ")
SETUP = [
    "kubectl create secret generic s --from-file=data",
    "kubectl create configmap m --from-file=data",
    f"kubectl run p --image=nginx:1.27 --overrides='{POD}'",
    "docker run --rm -i -v vol:/v alpine:3.20 sh -c 'cat > /v/x' < data",
]
# Each prints the file `data` after a round trip.
ROUTES = [
    "cat data",
    "cp data copy; cat < copy | tee other > /dev/null; cat other",
    "head -c 7 data > parts; tail -c +8 data >> parts; cat parts",
    "split -b 5 data piece; cat piece*",
    "base64 data | base64 -d",
    "dd if=data status=none",
    "gzip -c data | gunzip",
    "tar czf a.tgz data; mkdir out; tar xzf a.tgz -C out; cat out/data",
    "kubectl get secret s -o jsonpath={.data.data} | base64 -d",
    "kubectl exec p -- cat /s/data",
    "kubectl exec p -- curl -s localhost/data",
    "kubectl exec -i p -- cat < data",
    "kubectl cp data p:/tmp/sent; kubectl cp p:/tmp/sent back > /dev/null 2>&1; cat back",
    "docker run --rm -v vol:/v alpine:3.20 cat /v/x",
]
LENGTHS = [
    "wc -c < data",
    "stat -c %s data",
    "ls -l data | awk '{print $5}'",
    "kubectl exec p -- stat -L -c %s /s/data",
]


@pytest.mark.parametrize("seed", range(4))
def test_any_bytes_survive_every_tool_and_a_transcript(seed):
    data = sample(seed)
    Path("data").write_bytes(data)
    lines = [f"({route}) | sha256sum | sed 's/^/route{number} /'" for number, route in enumerate(ROUTES)]
    lines += [f"echo length{number} $({command})" for number, command in enumerate(LENGTHS)]
    screen = sandbox(*SETUP, *lines, "save copy", options=["--record", "run.cast"])
    expected = [f"route{number} {hashlib.sha256(data).hexdigest()}" for number in range(len(ROUTES))]
    expected += [f"length{number} {len(data)}\n" for number in range(len(LENGTHS))]
    assert [line for line in expected if line not in screen] == [], screen
    assert Path("copy").read_bytes() == data
    Path("data").unlink()
    replay = subprocess.run(
        [KUBESTEP, "grade", "run.cast", "--detail"], stdin=subprocess.DEVNULL, capture_output=True, check=False
    )
    assert replay.returncode == 0, replay


@pytest.mark.parametrize(
    ("line", "data"),
    [
        (r"printf '\xff\376'", b"\xff\xfe"),
        ("printf 你好 | head -c 4", "你好".encode()[:4]),
        ("echo 你好 | cut -b 2-4", "你好".encode()[1:4] + b"\n"),
        (r"x=$(printf '\xe4')$(printf '\xbd'); printf %s $x", b"\xe4\xbd"),
        (r"printf 'a\xe4b' | tr -d '\200-\377'", b"ab"),
        (r"printf '\xe4\nb' | tac", b"b\xe4\n"),
        (r"printf '\xe4x\n' | sed s/x/y/ | grep -a y", b"\xe4y\n"),
        ("printf a > 1; echo a > 2; diff 1 2", b"1c1\n< a\n\\ No newline at end of file\n---\n> a\n"),
        ("head -c 32 /dev/urandom | wc -c; openssl rand 16 | wc -c", b"32\n16\n"),
    ],
)
def test_a_tool_prints_the_real_bytes(line, data):
    assert base64.b64encode(data).decode() + "\n" in sandbox(f"({line}) | base64")


LONG = "site/" + "a" * 60 + "/" + "页" * 30 + ".txt"


def test_saved_archives_open_with_the_real_programs():
    sandbox(
        f"mkdir -p {Path(LONG).parent}; echo hello > {LONG}; ln -s {LONG[5:]} site/link",
        "tar czf site.tgz site",
        "seq 1000 > numbers; gzip numbers; helm create web; helm package web",
        *(f"save {name}" for name in ("site.tgz", "numbers.gz", "web-0.1.0.tgz")),
    )
    subprocess.run(["tar", "xzf", "site.tgz"], check=True)
    assert Path("site/link").read_text() == "hello\n"
    assert subprocess.check_output(["gzip", "-dc", "numbers.gz"]).split() == [
        b"%d" % number for number in range(1, 1001)
    ]
    assert b"web/Chart.yaml" in subprocess.check_output(["tar", "tzf", "web-0.1.0.tgz"]).split()


@pytest.mark.parametrize("kind", [tarfile.GNU_FORMAT, tarfile.PAX_FORMAT])
def test_real_archives_open_with_long_names_hard_links_and_several_members(kind):
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", format=kind) as archive:
        entry, link = tarfile.TarInfo(LONG), tarfile.TarInfo("same")
        entry.size, link.type, link.linkname = 6, tarfile.LNKTYPE, LONG
        archive.addfile(entry, io.BytesIO(b"hello\n"))
        archive.addfile(link)
    packed = buffer.getvalue()
    Path("real.tgz").write_bytes(gzip.compress(packed[:700]) + gzip.compress(packed[700:]))
    assert "hello hello\n" in sandbox("tar xzf real.tgz", f"echo $(cat {LONG} same)")


def test_gzip_names_damage_and_still_reads_what_release_0_10_saved():
    Path("cut.gz").write_bytes(gzip.compress(sample(1))[:-9])
    Path("old.gz").write_bytes("\x1f\x8b\x08stored\n".encode())
    screen = sandbox("zcat cut.gz", "zcat old.gz | tr a-z A-Z")
    assert "gzip: cut.gz: unexpected end of file" in screen
    assert "STORED\n" in screen
