"""Installs kubestep into an empty folder, in each supported way."""

import json
import os
import shutil
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path

import pexpect

ROOT = Path(__file__).resolve().parents[3]


@dataclass
class Installation:
    command: list[str]
    prefix: Path
    home: Path
    environment: dict[str, str] = field(default_factory=dict)

    @property
    def manual(self) -> Path:
        return self.prefix / "share/doc/kubestep"

    def spawn(self, *arguments: str) -> pexpect.spawn:
        defaults = {"HOME": str(self.home), "PATH": "/usr/bin:/bin", "TERM": "xterm-256color", "LANG": "C.UTF-8"}
        return pexpect.spawn(
            self.command[0], [*self.command[1:], *arguments], cwd=self.home, env=defaults | self.environment,
            dimensions=(50, 100), encoding="utf-8", timeout=60,
        )  # fmt: skip


def run(*command: str | Path) -> str:
    return subprocess.check_output(command, text=True)


def package(pattern: str) -> Path:
    found = list((ROOT / "dist").glob(pattern))
    assert len(found) == 1, f"expected one dist/{pattern}; run `make dist`"
    return found[0]


def native(folder: Path, prefix: Path) -> Installation:
    return Installation([str(prefix / "bin/kubestep")], prefix, folder / "home")


def archive(folder: Path) -> Installation:
    run("tar", "-xzf", package("*.tar.gz"), "-C", folder)
    return native(folder, next(folder.glob("kubestep-*")))


def deb(folder: Path) -> Installation:
    run("dpkg-deb", "--extract", package("*.deb"), folder)
    return native(folder, folder / "usr")


def wheel(folder: Path) -> Installation:
    venv = folder / "venv"
    run(sys.executable, "-m", "venv", venv)
    run(venv / "bin/pip", "install", "--no-index", package("*.whl"))
    command = [str(venv / "bin/kubestep")]
    return Installation(command, next(venv.glob("lib/*/site-packages/kubestep")), folder / "home")


def image(folder: Path) -> Installation:
    """Starts the unpacked image as its configuration says, with a folder mounted as its volume."""
    source = f"docker-archive:{package('*-image.tar')}"
    config = json.loads(run("skopeo", "inspect", "--config", source))["config"]
    run("skopeo", "copy", "--quiet", source, f"oci:{folder}/image:kubestep")
    run("umoci", "unpack", "--rootless", "--image", f"{folder}/image:kubestep", folder / "bundle")
    root, home = folder / "bundle/rootfs", folder / "home"
    (volume,) = config["Volumes"]
    for name in ("proc", "dev"):
        (root / name).mkdir()
    (root / "dev/null").touch()
    script = f"""set -e
        mount --rbind /proc "$0/proc"
        mount --bind /dev/null "$0/dev/null"
        mount --bind . "$0{volume}"
        exec unshare --root="$0" --wd={config["WorkingDir"]} "$@"
    """
    user = [] if os.geteuid() == 0 else ["--map-root-user"]
    command = ["unshare", *user, "--mount", "sh", "-c", script, str(root), *config["Entrypoint"]]
    return Installation(command, root / "opt/kubestep", home, dict(item.split("=", 1) for item in config["Env"]))


def make_without_building(target: str, *variables: str) -> None:
    binary = os.environ.get("KUBESTEP", ".build/release/kubestep")
    run("make", "-C", ROOT, "--assume-old=build", target, f"BINARY={binary}", *variables)


def install(folder: Path) -> Installation:
    make_without_building("install", "DESTDIR=", f"PREFIX={folder}/my programs")
    return native(folder, folder / "my programs")


def clone(folder: Path, keep: Path | None) -> Installation:
    checkout = keep or folder / "clone"
    if (checkout / ".git").exists():
        run("git", "-C", checkout, "pull", "--ff-only", ROOT, "HEAD")
    else:
        run("git", "clone", ROOT, checkout)
    subprocess.run(["make", "-C", checkout, "install", "DESTDIR=", f"PREFIX={folder}/prefix"], check=True)
    if not keep:
        shutil.rmtree(checkout)
    return native(folder, folder / "prefix")
