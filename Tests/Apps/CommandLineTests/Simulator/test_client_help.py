"""Walks the --help of every simulated client except kubectl."""

import functools
import re
import unicodedata

import pytest
from support import ROOT, run

PROGRAMS = [
    *["docker", "etcdctl", "etcdutl", "kubeadm", "crictl", "minikube", "gcloud"],
    *["psql", "pg_isready", "mysql", "mariadb", "mysqladmin", "redis-cli"],
]
HAN = re.compile("[\u4e00-\u9fff]")


def outputs(lines, language="en"):
    script = [f"on node-1 {line} 2>&1; echo @@" for line in lines]
    result = run("sandbox", "--kubernetes", "1.32", "--lang", language, "-c", "\n".join(script))
    texts = result.stdout.split("@@\n")[:-1]
    assert len(texts) == len(lines), result.stderr
    return texts


def rows(page, *headings):
    """The names and descriptions in the sections with these headings."""
    found = []
    for section in page.split("\n\n"):
        heading, _, body = section.partition("\n")
        if heading in headings:
            for row in re.split(r"\n(?=  \S)", body):
                name, *text = re.split(r"\s{2,}", row.strip())
                found.append((name, " ".join(text)))
    return found


def options(page):
    return rows(page, "Options:", "Global options:", "选项：", "全局选项：")


def flags(page):
    return {flag for name, _ in options(page) for flag in re.findall(r"(?<!\S)--?[\w-]+", name)}


@functools.cache
def pages(language="en"):
    found, commands = {}, PROGRAMS
    while commands:
        level = dict(zip(commands, outputs([f"{command} --help" for command in commands], language), strict=True))
        found.update(level)
        commands = [f"{command} {name}" for command in level for name, _ in rows(level[command], "Commands:", "命令：")]
    return found


@pytest.mark.parametrize("language", ["en", "zh-Hans"])
def test_every_command_and_flag_is_described(language):
    assert {"docker compose up", "etcdctl lease grant", "kubeadm init phase preflight"} <= set(pages(language))
    for command, page in pages(language).items():
        usage, summary, *_ = page.split("\n\n")
        assert re.match(rf"(Usage:|用法：)  {command.split()[0]} ", usage), page
        assert command.split()[-1] in page and not summary.splitlines()[0].endswith((":", "：")), page
        assert flags(page) == flags(pages()[command]), command
        for name, text in [("summary", summary), *options(page), *rows(page, "Commands:", "命令：")]:
            assert text and not text.startswith(("Default:", "默认为")), f"{command}: {name}"
            assert bool(HAN.search(text)) == (language == "zh-Hans"), f"{command}: {name}"
        for line in page.splitlines():
            assert sum(1 + (unicodedata.east_asian_width(c) in "WF") for c in line) <= 80, line


def test_listed_flags_are_accepted():
    listed = {
        command: [flag + "=0" for flag in sorted(flags(page)) if flag.startswith("--") and flag != "--write-out"]
        for command, page in pages().items()
        if command.startswith(("docker ", "etcdctl "))
    }
    lines = [" ".join([command, *words, "--help"]) for command, words in listed.items()]
    assert outputs(lines) == [pages()[command] for command in listed]


@pytest.mark.parametrize(
    ("program", "sources", "unlisted"),
    [
        # Apart from --help, the unlisted flags are read only to print a note.
        ("docker", "Docker/**/*.swift", "help call check compatibility verbose disable-content-trust"),
        ("etcdctl", "Etcdctl/*.swift", "help"),
        ("kubeadm", "Kubeadm/*.swift", ""),
        ("minikube", "Kubeadm/Clients/Minikube*.swift", ""),
        ("gcloud", "Kubeadm/Clients/Gcloud*.swift", ""),
        ("psql", "DatabaseClients/PostgresClient.swift", ""),
        ("pg_isready", "DatabaseClients/PostgresReadiness.swift", ""),
        ("mysql", "DatabaseClients/MySQLClient.swift", ""),
    ],
)
def test_every_flag_that_the_code_reads_is_listed(program, sources, unlisted):
    code = "".join(path.read_text() for path in (ROOT / "Sources/Tools").glob(sources))
    read = set(re.findall(r'\b(?:flags|global|given|line|parsed)(?:\.(?!range)\w+\(|\[)"(\w[\w-]*)"', code))
    listed = {flag.lstrip("-") for name, page in pages().items() if name.startswith(program) for flag in flags(page)}
    assert read and read - listed <= set(unlisted.split())


def test_help_gives_defaults_and_leaves_out_what_is_not_simulated():
    assert dict(options(pages()["docker run"]))["--pull POLICY"].endswith("always, missing or never. Default: missing.")
    assert "--gpus" not in flags(pages()["docker run"])
    assert "--progress-notify" not in flags(pages()["etcdctl watch"])
    assert "--endpoints" not in flags(pages()["etcdutl snapshot status"])
