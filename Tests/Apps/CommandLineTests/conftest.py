import pytest
from support import ROOT


@pytest.fixture(autouse=True)
def isolated(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    monkeypatch.setenv("KUBESTEP_LESSONS", str(ROOT / "lessons"))
    for name, value in {"TERM": "dumb", "LC_ALL": "C.UTF-8", "TZ": "UTC", "SWIFT_BACKTRACE": "enable=no"}.items():
        monkeypatch.setenv(name, value)
