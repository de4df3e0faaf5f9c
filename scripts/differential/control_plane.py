"""A real etcd, API server and controller manager, in a network namespace that has only loopback."""

import base64
import contextlib
import ctypes
import fcntl
import http.client
import json
import os
import signal
import socket
import struct
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

CLONE_NEWUSER, CLONE_NEWNET = 0x10000000, 0x40000000
SIOCSIFFLAGS, IFF_UP = 0x8914, 1
PR_SET_PDEATHSIG = 1
LIBC = ctypes.CDLL(None, use_errno=True)
NODES = ["node-1", "node-2", "node-3"]
# Keys that the API server renews on a timer.
LEASES = ("/registry/leases/kube-system/apiserver-", "/registry/masterleases/")


def isolate() -> None:
    """Moves this process, and so everything it starts, into a new network namespace."""
    user, group = os.getuid(), os.getgid()
    if LIBC.unshare(CLONE_NEWNET | (CLONE_NEWUSER if user else 0)) != 0:
        raise SystemExit(f"cannot create a network namespace: {os.strerror(ctypes.get_errno())}")
    if user:
        Path("/proc/self/setgroups").write_text("deny")
        Path("/proc/self/uid_map").write_text(f"{user} {user} 1")
        Path("/proc/self/gid_map").write_text(f"{group} {group} 1")
    with socket.socket() as control:
        fcntl.ioctl(control, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))


def encoded(data: bytes) -> str:
    return base64.b64encode(data).decode()


class ControlPlane:
    def __init__(self, programs: Path, folder: Path) -> None:
        self.programs = programs
        self.folder = folder
        self.kubeconfig = folder / "admin.conf"
        self.baseline: dict[str, str] = {}

    def etcd(self, method: str, request: dict[str, Any]) -> Any:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", 2379, timeout=30)) as connection:
            connection.request("POST", f"/v3/kv/{method}", json.dumps(request))
            return json.load(connection.getresponse())

    def revision(self) -> int:
        return int(self.etcd("range", {"key": encoded(b"/")})["header"]["revision"])

    def contents(self) -> dict[str, str]:
        rows = self.etcd("range", {"key": encoded(b"/registry/"), "range_end": encoded(b"/registry0")})["kvs"]
        return {r["key"]: r["value"] for r in rows if not base64.b64decode(r["key"]).decode().startswith(LEASES)}

    def settle(self, since: int, quiet: float = 0.25) -> None:
        """Waits until the controllers have stopped writing."""
        for _ in range(40):
            if (revision := self.revision()) == since:
                return
            since = revision
            time.sleep(quiet)

    def reset(self) -> None:
        """Restores the new cluster's objects directly in etcd, where no finalizer can hold them up."""
        for _ in range(10):
            before, found = self.revision(), self.contents()
            changes: list[dict[str, Any]] = [
                {"requestDeleteRange": {"key": key}} for key in found if key not in self.baseline
            ]
            changes += [
                {"requestPut": {"key": key, "value": value}}
                for key, value in self.baseline.items()
                if found.get(key) != value
            ]
            if not changes:
                return
            self.etcd("txn", {"success": changes})
            self.settle(before)

    def kubectl(self, *words: str, text: str = "", check: bool = True) -> bool:
        command = [str(self.programs / "kubectl"), f"--kubeconfig={self.kubeconfig}", *words]
        environment = {"HOME": str(self.folder)}
        result = subprocess.run(command, input=text.encode(), env=environment, capture_output=True, check=check)
        return result.returncode == 0

    def wait_for(self, server: str, *words: str) -> None:
        deadline = time.monotonic() + 120
        while time.monotonic() < deadline:
            if self.kubectl(*words, check=False):
                return
            time.sleep(0.2)
        raise SystemExit(f"{server} did not start:\n{(self.folder / f'{server}.log').read_text()[-2000:]}")

    def write_credentials(self) -> None:
        signed = ["-CA", "ca.crt", "-CAkey", "ca.key", "-addext", "basicConstraints=CA:FALSE"]
        for name, subject, options in [
            ("ca", "/CN=kubernetes", []),
            ("server", "/CN=kube-apiserver", [*signed, "-addext", "subjectAltName=IP:127.0.0.1"]),
            ("admin", "/O=system:masters/CN=kubernetes-admin", signed),
        ]:
            command = f"openssl req -x509 -newkey rsa:2048 -nodes -keyout {name}.key -out {name}.crt".split()
            subprocess.run([*command, "-subj", subject, *options], cwd=self.folder, capture_output=True, check=True)
        context = "kubernetes-admin@kubernetes"
        authority = f"--certificate-authority={self.folder}/ca.crt"
        client = [f"--client-certificate={self.folder}/admin.crt", f"--client-key={self.folder}/admin.key"]
        server = "--server=https://127.0.0.1:6443"
        self.kubectl("config", "set-cluster", "kubernetes", server, authority, "--embed-certs")
        self.kubectl("config", "set-credentials", "kubernetes-admin", *client, "--embed-certs")
        self.kubectl("config", "set-context", context, "--cluster=kubernetes", "--user=kubernetes-admin")
        self.kubectl("config", "use-context", context)

    @contextlib.contextmanager
    def server(self, name: str, options: str) -> Iterator[None]:
        with (self.folder / f"{name}.log").open("w") as log:
            process = subprocess.Popen(
                [str(self.programs / name), *options.split()],
                cwd=self.folder,
                env={},
                stdout=log,
                stderr=log,
                preexec_fn=lambda: LIBC.prctl(PR_SET_PDEATHSIG, signal.SIGKILL),
            )
        try:
            yield
        finally:
            process.kill()
            process.wait()

    @contextlib.contextmanager
    def servers(self) -> Iterator[None]:
        """Starts etcd, the API server and the controller manager. Call `isolate` and `write_credentials` first."""
        etcd = """--data-dir=etcd --unsafe-no-fsync --max-txn-ops=10000 --listen-peer-urls=http://127.0.0.1:2380
            --listen-client-urls=http://127.0.0.1:2379 --advertise-client-urls=http://127.0.0.1:2379"""
        api_server = """--etcd-servers=http://127.0.0.1:2379 --bind-address=127.0.0.1 --advertise-address=127.0.0.1
            --endpoint-reconciler-type=none --service-cluster-ip-range=10.96.0.0/12 --allow-privileged
            --authorization-mode=Node,RBAC --disable-admission-plugins=TaintNodesByCondition --client-ca-file=ca.crt
            --tls-cert-file=server.crt --tls-private-key-file=server.key --service-account-key-file=server.key
            --service-account-signing-key-file=server.key
            --service-account-issuer=https://kubernetes.default.svc.cluster.local"""
        controllers = """--kubeconfig=admin.conf --leader-elect=false --secure-port=0 --kube-api-qps=500
            --kube-api-burst=500 --controllers=*,-node-lifecycle-controller --root-ca-file=ca.crt
            --service-account-private-key-file=server.key --cluster-signing-cert-file=ca.crt
            --cluster-signing-key-file=ca.key"""
        with self.server("etcd", etcd), self.server("kube-apiserver", api_server):
            self.wait_for("kube-apiserver", "get", "--raw=/readyz")
            with self.server("kube-controller-manager", controllers):
                self.wait_for("kube-controller-manager", "get", "serviceaccount/default", "cm/kube-root-ca.crt")
                yield

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        """There is no scheduler and no kubelet, so pods stay Pending and nodes are only objects."""
        isolate()
        self.write_credentials()
        with self.servers():
            nodes = [{"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}} for name in NODES]
            self.kubectl("create", "-f", "-", text="".join(map(json.dumps, nodes)))
            self.settle(0, quiet=3)
            self.baseline = self.contents()
            yield
