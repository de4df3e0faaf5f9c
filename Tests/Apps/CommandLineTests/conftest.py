import importlib
import os

import pytest
from support import ROOT, built


@pytest.fixture(autouse=True)
def isolated(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    monkeypatch.setenv("KUBESTEP_LESSONS", str(ROOT / "lessons"))
    for name, value in {"TERM": "dumb", "LC_ALL": "C.UTF-8", "TZ": "UTC", "SWIFT_BACKTRACE": "enable=no"}.items():
        monkeypatch.setenv(name, value)


@pytest.fixture(scope="module")
def scheduler(tmp_path_factory):
    """The address of a Dask scheduler with two worker processes on loopback."""
    # The import takes a second, which the other tests need not wait for.
    distributed = importlib.import_module("distributed")
    # Dask serves health checks over HTTP even without a dashboard, so that port is bound to loopback too.
    with distributed.LocalCluster(
        n_workers=2,
        threads_per_worker=1,
        processes=True,
        host="127.0.0.1",
        dashboard_address=None,
        scheduler_kwargs={"dashboard": False, "dashboard_address": "127.0.0.1:0"},
        local_directory=str(tmp_path_factory.mktemp("dask")),
    ) as cluster:
        yield cluster.scheduler_address


def pytest_configure(config):
    """`make` builds both programs and sets KUBESTEP. Bare pytest does so here, once for all workers."""
    if "KUBESTEP" not in os.environ:
        os.environ["KUBESTEP"] = str(built("--product=kubestep-dev"))
