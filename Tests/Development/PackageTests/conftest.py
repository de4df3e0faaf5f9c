"""Runs each test once for each case that --cases selects. A test's `cases` mark narrows the list."""

import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path

import installations
import pytest

CASES = ["archive", "deb", "wheel", "image", "install", "clone"]


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--cases", default="", help=f"any of: {' '.join(CASES)} (default: all)")
    parser.addoption("--clone", help="a folder to keep the clone in; an existing clone is fast-forwarded")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "cases(*names): the cases that a test applies to")
    for name in config.getoption("cases").split():
        if name not in CASES:
            raise pytest.UsageError(f"unknown case {name}; choose from {', '.join(CASES)}")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    def is_selected(item: pytest.Function) -> bool:
        name, mark = item.callspec.params["installed"], item.get_closest_marker("cases")
        return name in (config.getoption("cases").split() or CASES) and (not mark or name in mark.args)

    items[:] = filter(is_selected, items)


@pytest.fixture(scope="session", params=CASES)
def installed(request: pytest.FixtureRequest) -> Iterator[installations.Installation]:
    with tempfile.TemporaryDirectory() as folder:
        if request.param == "clone":
            keep = request.config.getoption("clone")
            yield installations.clone(Path(folder), Path(keep).expanduser().resolve() if keep else None)
        else:
            yield getattr(installations, request.param)(Path(folder))


@pytest.fixture
def kubestep(installed: installations.Installation) -> Iterator[installations.Installation]:
    """An installation with an empty home folder."""
    installed.home.mkdir()
    yield installed
    shutil.rmtree(installed.home)
