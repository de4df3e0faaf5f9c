"""The archive, the Debian package and the Python wheel. Each function returns a file's name and contents."""

import base64
import hashlib
import io
import time
import zipfile

from release import ARCHITECTURE, EPOCH, MACHINE, SUMMARY, Release, compress, contents, files_in, mode, tar

LAUNCHER = b'''"""Starts the kubestep binary of this package."""
import os, sys


def main():
    here = os.path.dirname(os.path.abspath(__file__))
    os.environ.setdefault("KUBESTEP_LESSONS", os.path.join(here, "lessons"))
    os.execv(os.path.join(here, "bin", "kubestep"), ["kubestep"] + sys.argv[1:])
'''


def archive(release: Release) -> tuple[str, bytes]:
    name = f"kubestep-{release.version}"
    return f"{name}-linux-{MACHINE}.tar.gz", compress(tar(release.portable_files(name)))


def deb(release: Release) -> tuple[str, bytes]:
    files = files_in(release.prefix, "usr")
    control = f"""Package: kubestep
Version: {release.version}
Architecture: {ARCHITECTURE}
Maintainer: kubestep <kubestep@localhost>
Installed-Size: {sum(len(contents(source)) for source in files.values()) // 1024}
Depends: libc6 (>= {release.glibc})
Recommends: vim-tiny | vim
Section: education
Priority: optional
Description: {SUMMARY}
"""
    members = {
        "debian-binary": b"2.0\n",
        "control.tar.gz": compress(tar({"control": control.encode()}, prefix="./")),
        "data.tar.gz": compress(tar(files, prefix="./")),
    }
    result = b"!<arch>\n"
    for name, data in members.items():
        result += f"{name:<16}{EPOCH:<12}0     0     100644  {len(data):<10}`\n".encode()
        result += data + b"\n" * (len(data) % 2)
    return f"kubestep_{release.version}_{ARCHITECTURE}.deb", result


def wheel(release: Release) -> tuple[str, bytes]:
    info = f"kubestep-{release.version}.dist-info"
    tag = f"py3-none-manylinux_{release.glibc.replace('.', '_')}_{MACHINE}"
    metadata = f"Metadata-Version: 2.1\nName: kubestep\nVersion: {release.version}\nSummary: {SUMMARY}\n"
    files = release.portable_files("kubestep") | {
        "kubestep/__init__.py": LAUNCHER,
        "kubestep/__main__.py": b"from kubestep import main\n\nmain()\n",
        f"{info}/METADATA": metadata.encode(),
        f"{info}/WHEEL": f"Wheel-Version: 1.0\nGenerator: kubestep\nRoot-Is-Purelib: false\nTag: {tag}\n".encode(),
        f"{info}/entry_points.txt": b"[console_scripts]\nkubestep = kubestep:main\n",
    }
    record = ""
    for path, source in files.items():
        data = contents(source)
        digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).rstrip(b"=").decode()
        record += f"{path},sha256={digest},{len(data)}\n"
    files[f"{info}/RECORD"] = f"{record}{info}/RECORD,,\n".encode()
    result = io.BytesIO()
    with zipfile.ZipFile(result, "w") as package:
        for path, source in files.items():
            entry = zipfile.ZipInfo(path, time.gmtime(EPOCH)[:6])
            # pip keeps the executable bit only if the mode includes the file type.
            entry.external_attr = (0o100000 | mode(source)) << 16
            package.writestr(entry, contents(source), zipfile.ZIP_DEFLATED)
    return f"kubestep-{release.version}-{tag}.whl", result.getvalue()
