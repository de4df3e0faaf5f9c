"""Gives a test direct access to modules of the front end."""

import subprocess
from pathlib import Path

DATA = Path(__file__).resolve().parents[3] / "Sources/Apps/Web/Data"


def load(page, *modules):
    """Makes the modules' exports globals of the page."""
    source = "".join(f'export * from "./{name}.js";' for name in modules)
    command = ["esbuild", "--bundle", "--global-name=exported"]
    bundle = subprocess.check_output(command, input=source, cwd=DATA / "js", text=True)
    page.evaluate(f"() => {{ {bundle}; Object.assign(window, exported); }}")
