"""The files in the targets' Data folders match the code that reads them."""

import re

import pytest
from support import ROOT, run

TABLES = sorted(ROOT.glob("Sources/Support/Messages/Data/*.txt"))
# These targets read each file by a literal path.
READ_BY_NAME = ["Servers", "Machines", "Resources", "ImageCatalog", "Containers", "Cluster", "Shell", "Docker"]
TEXT = r"(?:\$\w+|[^$\n].*\n  \S.*)\n"
ROW = rf"\nnames: .+\n(?:  .+\n)*(?:real: {TEXT})?instead: {TEXT}"
TABLE = rf"\[.+\]\n(?:subject: .+NAME\n  .+NAME\n)?(?:{ROW})+"


@pytest.mark.parametrize("target", READ_BY_NAME)
def test_a_target_reads_exactly_its_files(target):
    [data] = ROOT.glob(f"Sources/*/{target}/Data")
    code = "".join(path.read_text() for path in data.parent.rglob("*.swift"))
    files = {str(path.relative_to(data)) for path in data.rglob("*") if path.is_file()}
    assert set(re.findall(r'(?:EmbeddedFiles\[|RowFile\(\s*)"([^"]+)"', code)) == files


@pytest.mark.parametrize("path", TABLES, ids=lambda path: path.stem)
def test_every_limitation_table_loads(path):
    text = path.read_text()
    assert re.fullmatch(rf"(?:\$\w+: {TEXT}\n)*{TABLE}(?:\n{TABLE})*", text)
    listing = run("reference", "--limits", path.stem).stdout
    for title in re.findall(r"(?m)^\[(.+)\]$", text):
        assert f"## {title}\n" in listing
    assert [name for name in re.findall(r"<(\w+)>", text) if re.search(rf"<{name}\\?>", listing)] == []


def test_no_typed_field_is_read_from_rest():
    """`rest` holds only the fields that have no property, so such a read would always find nothing."""
    sources = "".join(path.read_text() for path in (ROOT / "Sources").rglob("*.swift"))
    read = set(re.findall(r'\brest\["(\w+)"\]', sources))
    typed = set(re.findall(r'\.field\(\s*"(\w+)"', sources))
    kept = set(re.findall(r'"(\w+)"', "".join(re.findall(r"\.kept\([^)]*", sources))))
    # A container's image is typed. The one in `rest` is the volume source of newer releases.
    assert len(read) > 20 and read & typed - kept == {"image"}


def test_every_kubectl_flag_is_read_or_listed():
    """A flag that is only declared would be accepted and ignored without a note."""
    sources = "".join(path.read_text() for path in (ROOT / "Sources/Tools/Kubectl").rglob("*.swift"))
    declaration = r'FlagSpec\(\s*"([\w-]+)"'
    declared = set(re.findall(declaration, sources))
    read = set(re.findall(r'"([\w-]+)"', re.sub(declaration, "", sources)))
    limits = (ROOT / "Sources/Support/Messages/Data/kubectl.txt").read_text()
    names = "".join(re.findall(r"(?ms)^names:(.*?)^real:", limits))
    listed = set(re.findall(r"--([\w-]+)", names))
    # These change only how fast or how reliably the real kubectl works.
    tuning = """cache-dir cached chunk-size concurrency disable-compression keepalive log-flush-frequency
        openapi-patch retries use-protocol-buffers"""
    # These apply to Kustomization keys that are refused with a note.
    plugins = """as-current-user enable-alpha-plugins enable-helm helm-api-versions helm-command helm-debug
        helm-kube-version mount network network-name"""
    assert declared - read - listed == set(tuning.split() + plugins.split())
