"""Help, error messages and the generated command reference."""

import json
import re
import subprocess

import pytest
from support import DEVELOPMENT_COMMANDS, ROOT, run, write

REFERENCE = (ROOT / "docs/reference/commands.md").read_text()
LEAVES = re.findall(r"^### kubestep (.+)", REFERENCE, re.MULTILINE)
COMMANDS = sorted({"", *LEAVES, "reference", *(name.split()[0] for name in LEAVES)})
CHINESE = re.compile("[\u4e00-\u9fff]")


@pytest.fixture
def chinese(monkeypatch):
    monkeypatch.setenv("LC_ALL", "zh_CN.UTF-8")
    monkeypatch.setenv("COLUMNS", "1000")


def untranslated(text):
    """Lines without Chinese, other than examples and bare names, and lines with the parser's English."""
    syntax = re.compile(r"|  kubestep .*|  - \S+|  (--\S+ )?<\S+>")
    parser = re.compile(r"^[A-Za-z]+:|\((default|values)")
    lines = [line for line in text.splitlines() if not syntax.fullmatch(line)]
    return [line for line in lines if not CHINESE.search(line) or parser.search(line)]


def test_reference_is_current():
    assert run("reference").stdout == REFERENCE, "run: kubestep reference --lang en > docs/reference/commands.md"


@pytest.mark.parametrize("command", DEVELOPMENT_COMMANDS)
def test_the_program_has_no_development_subcommands(command):
    assert f"kubestep {command}" not in run("help", command).stdout
    assert f"kubestep-dev {command}" in run(command, "--help").stdout


@pytest.mark.parametrize("language", ["C.UTF-8", "zh_CN.UTF-8"])
def test_text_for_programs_is_not_wrapped(monkeypatch, language):
    monkeypatch.setenv("LC_ALL", language)
    monkeypatch.setenv("COLUMNS", "40")
    script = run("--generate-completion-script", "bash").stdout
    assert "sandbox" in script
    assert subprocess.run(["bash", "-n"], input=script, text=True, check=False).returncode == 0
    assert json.loads(run("grade", "--experimental-dump-help").stdout)["command"]["commandName"] == "grade"


def test_man_page_covers_the_reference():
    names = LEAVES + re.findall(r"`([A-Z_]+|\d+)`", REFERENCE.split("## Exit codes")[1])
    page = (ROOT / "packaging/kubestep.1").read_text()
    assert {"learn", "NO_COLOR", "130"} <= set(names)
    assert [name for name in names if rf"\fB{name}\fR" not in page] == []


@pytest.mark.parametrize("command", [*COMMANDS, "help"])
def test_chinese_help_is_chinese(chinese, command):
    text = run("help", *command.split()).stdout
    assert CHINESE.search(text.splitlines()[0].removeprefix("概述："))
    # A translated default must not hide an English description.
    assert untranslated(re.sub("（(默认|可选值)[^）]*）", "", text)) == []


def test_flag_overrides_the_locale(chinese):
    assert run("reference", "--lang", "en").stdout == REFERENCE
    assert not CHINESE.search(REFERENCE)
    assert run("exam", "--lang=en", "--help").stdout.startswith("OVERVIEW: Take")


@pytest.mark.parametrize(
    ("command", "message"),
    [
        ("exam --sed", "未知选项 --sed。你是想输入 --seed 吗？"),
        ("exam --xxxxxxxxxx", "未知选项 --xxxxxxxxxx。"),
        ("exam ---x", "无效选项 ---x。"),
        ("exam 100%", "多余的参数 100%。"),
        ("exam a b", "有 2 个多余的参数：'a', 'b'"),
        ("exam --seed", "--seed <seed> 缺少值。"),
        ("play", "缺少参数 <file>。"),
        ("exam --json=1", "选项 --json 不接受值，但指定了 1。"),
        ("exam --seed x", "x 不是 --seed <seed> 的有效值。"),
        ("grade --format x", "x 不是 --format <format> 的有效值。可选值："),
        ("transcript convert a --to x", "x 不是 --to <format> 的有效值。请使用 'cast2', 'text' 或 'html'。"),
    ],
)
def test_parser_errors_are_recognized(chinese, command, message):
    """A failure after upgrading swift-argument-parser means that ParserMessages.swift needs its new wording."""
    result = run(*command.split())
    assert (result.returncode, result.stderr.splitlines()[0]) == (2, "错误：" + message)
    assert untranslated(result.stderr) == []


@pytest.mark.parametrize(
    ("command", "english", "translation"),
    [
        ("sandbox --nodes 0", "between 1 and 5000", "1 到 5000"),
        ("sandbox --world missing", "no such file or directory", "没有那个文件或目录"),
        ("sandbox --record file/a.cast", "not a directory", "不是目录"),
        ("sandbox --record file", "already exists", "文件已存在"),
        ("sandbox --resume", "no sandbox to resume", "没有可恢复的沙箱"),
        ("worlds x", 'unknown world "x"', "未知的环境“x”"),
        ("quiz --import .", "is a directory", "是一个目录"),
        ("quiz --export x", "gift, aiken", "gift、aiken"),
        ("play missing.cast", "no such file or directory", "没有那个文件或目录"),
    ],
)
def test_errors_in_both_languages(command, english, translation):
    write("file", "text")
    for language, expected in {"en": english, "zh-Hans": translation}.items():
        result = run(*command.split(), "--lang", language)
        assert result.returncode == 2
        assert expected in result.stderr


def test_simulated_programs_report_system_errors_in_english(chinese):
    result = json.loads(run("sandbox", "--json", "-c", "cat missing").stdout)
    assert "No such file or directory" in result["err"]


def test_help_takes_a_language_alias():
    chinese = run("sandbox", "--lang", "zh-Hans", "--help").stdout
    assert run("sandbox", "--lang", "zh-CN", "--help").stdout == chinese != run("sandbox", "--help").stdout
