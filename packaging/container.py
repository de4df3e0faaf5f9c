"""The container image: an OCI archive that `docker load` also reads. It has no base image."""

import hashlib
import json
import re
import sys
import time
from pathlib import Path

import notices
from release import ARCHITECTURE, EPOCH, MACHINE, NOTICES, Files, Release, compress, files_in, output, tar

MEDIA_TYPE = "application/vnd.oci.image."
EDITOR = Path("/usr/bin/vim.tiny")
# Arrow keys and Backspace work in insert mode, and Tab inserts the spaces that YAML needs.
VIMRC = b"set nocompatible backspace=indent,eol,start expandtab tabstop=2 shiftwidth=2 showmode ttimeoutlen=100\n"
GCONV = f"usr/lib/{MACHINE}-linux-gnu/gconv"
# The encodings of rosters and of file names in zip archives, and the glibc modules that convert them.
ENCODINGS = {f"WINDOWS-{page}": f"CP{page}" for page in (1250, 1251, 1252)}
ENCODINGS |= {"GB18030": "GB18030", "BIG5": "BIG5", "CP932": "CP932", "CP949": "UHC", "CP437": "IBM437"}
# One module converts both byte orders.
UTF_16 = "".join(
    f"module {name}// INTERNAL UTF-16 1\nmodule INTERNAL {name}// UTF-16 1\n" for name in ("UTF-16LE", "UTF-16BE")
)


def system_files(binary: Path) -> Files:
    """What the image takes from the build machine."""
    libraries = re.findall(r"/(\S+) \(0x", output("ldd", binary, EDITOR))
    modules = [f"{GCONV}/{module}.so" for module in [*ENCODINGS.values(), "UTF-16"]]
    files: Files = {path: Path("/", path) for path in libraries + modules}
    files["usr/bin/vi"] = EDITOR
    locale = files_in(Path("/usr/lib/locale/C.utf8"), "usr/lib/locale/C.utf8")
    if not locale:
        sys.exit("the image needs /usr/lib/locale/C.utf8; reinstall libc-bin")
    for path in output("dpkg-query", "--listfiles", "ncurses-base", "tzdata").splitlines():
        if re.search(r"/terminfo/./|/zoneinfo/[A-Z]", path) and Path(path).is_file():
            files[path.lstrip("/")] = Path(path)
    return files | locale


def layer(release: Release) -> bytes:
    system = system_files(release.prefix / "bin/kubestep")
    bundled = [source for source in system.values() if isinstance(source, Path)]
    files = release.portable_files("opt/kubestep") | system
    files[f"opt/kubestep/{NOTICES}"] = notices.collect(release.link_inputs + bundled, release.checkouts)
    files[f"{GCONV}/gconv-modules"] = UTF_16.encode() + "".join(
        (f"alias {name}// {module}//\n" if name != module else "")
        + f"module {module}// INTERNAL {module} 1\nmodule INTERNAL {module}// {module} 1\n"
        for name, module in ENCODINGS.items()
    ).encode()
    files["etc/vim/vimrc.tiny"] = VIMRC
    files["etc/passwd"] = b"root:x:0:0:root:/root:\n"
    return tar(files, {"tmp": 0o1777, "root": 0o755})


def digest(data: bytes) -> str:
    return "sha256:" + hashlib.sha256(data).hexdigest()


def blob_path(data: bytes) -> str:
    return "blobs/" + digest(data).replace(":", "/")


def descriptor(kind: str, data: bytes) -> dict[str, object]:
    return {"mediaType": MEDIA_TYPE + kind, "digest": digest(data), "size": len(data)}


def image(release: Release) -> tuple[str, bytes]:
    name = f"kubestep:{release.version}"
    created = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(EPOCH))
    raw = layer(release)
    packed = compress(raw)
    config = json.dumps({
        "architecture": ARCHITECTURE, "os": "linux", "created": created,
        "config": {
            "Entrypoint": ["/opt/kubestep/bin/kubestep"], "WorkingDir": "/root", "Volumes": {"/root": {}},
            "Env": ["PATH=/opt/kubestep/bin:/usr/bin", "HOME=/root", "TERM=xterm-256color", "LANG=C.UTF-8"],
        },
        "rootfs": {"type": "layers", "diff_ids": [digest(raw)]},
        "history": [{"created": created, "created_by": "make dist"}],
    }).encode()
    manifest = json.dumps({
        "schemaVersion": 2, "mediaType": MEDIA_TYPE + "manifest.v1+json",
        "config": descriptor("config.v1+json", config), "layers": [descriptor("layer.v1.tar+gzip", packed)],
    }).encode()
    annotations = {
        "io.containerd.image.name": "docker.io/library/" + name, "org.opencontainers.image.ref.name": release.version,
    }
    files: Files = {blob_path(data): data for data in (config, manifest, packed)}
    files["oci-layout"] = b'{"imageLayoutVersion":"1.0.0"}'
    files["index.json"] = json.dumps({
        "schemaVersion": 2, "mediaType": MEDIA_TYPE + "index.v1+json",
        "manifests": [descriptor("manifest.v1+json", manifest) | {"annotations": annotations}],
    }).encode()
    files["manifest.json"] = json.dumps(
        [{"Config": blob_path(config), "RepoTags": [name], "Layers": [blob_path(packed)]}]
    ).encode()
    return f"kubestep-{release.version}-image.tar", tar(files)
