"""JupyterHub's configuration for a class on one server. `start` runs it in the class's hub/ folder.

The class's own settings, including its sign-in, go in site_config.py beside data/ and assignments/.
Without that file, the hub has a test login that only this machine can use.
"""

import ipaddress
import os
import sys
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlsplit

from jupyterhub.auth import DummyAuthenticator

c: Any = get_config()  # type: ignore[name-defined]  # noqa: F821
CLASS = Path.cwd().parent
SITE_CONFIG = CLASS / "site_config.py"
PORT = int(os.environ.get("PORT", "8000"))


def is_loopback(host: str | None) -> bool:
    try:
        return host == "localhost" or ipaddress.ip_address(host or "").is_loopback
    except ValueError:
        return False


class LoopbackAuthenticator(DummyAuthenticator):  # type: ignore[misc]
    """Accepts any name and password, but not through a reverse proxy or under another host name."""

    async def authenticate(self, handler: Any, data: dict[str, str]) -> Any:
        request = handler.request
        forwarded = request.headers.get("X-Forwarded-For", "").replace(",", " ").split()
        hosts = [urlsplit("//" + request.host).hostname, request.remote_ip, *forwarded]
        return await super().authenticate(handler, data) if all(map(is_loopback, hosts)) else None


def state_folder(spawner: Any) -> str:
    """The student's own folder. Escaping a leading dot keeps a name such as `..` inside data/."""
    name = quote(spawner.user.name, safe="@")
    return str(CLASS / "data" / ("%2E" + name[1:] if name.startswith(".") else name))


c.JupyterHub.bind_url = f"http://127.0.0.1:{PORT}"
c.JupyterHub.hub_bind_url = f"http://127.0.0.1:{PORT + 1}"
c.ConfigurableHTTPProxy.api_url = f"http://127.0.0.1:{PORT + 2}"
# By default this proxy forwards ten requests at a time, so ten slow commands would stall the class.
c.ConfigurableHTTPProxy.command = [
    sys.executable,
    "-c",
    "from tornado.httpclient import AsyncHTTPClient; AsyncHTTPClient.configure(None, max_clients=1000)\n"
    "from configurable_http_proxy.cli import main; main()",
]

# Students run no real programs, so their servers can share one system account.
c.JupyterHub.spawner_class = "simple"
c.SimpleLocalProcessSpawner.home_dir_template = str(CLASS / "hub/home").replace("{", "{{").replace("}", "}}")
c.Spawner.cmd = [str(Path(__file__).with_name("kubestep-student"))]
c.Spawner.env_keep = ["PATH", "LANG", "TZ", "KUBESTEP", "KUBESTEP_LESSONS"]
c.Spawner.environment = {
    "XDG_STATE_HOME": state_folder,
    "KUBESTEP_ASSIGNMENTS": lambda _: str(CLASS / "assignments"),
    "SWIFT_BACKTRACE": "enable=no",
}
# A whole class signs in within a few minutes.
c.Spawner.http_timeout = 300
c.JupyterHub.concurrent_spawn_limit = 0
# A student whose server has ended or was culled gets a new one by reloading.
c.Spawner.poll_interval = 5
c.JupyterHub.implicit_spawn_seconds = 0.1
c.JupyterHub.services = [
    {"name": "idle-culler", "command": [sys.executable, "-m", "jupyterhub_idle_culler", "--timeout=3600"]}
]
c.JupyterHub.load_roles = [
    {
        "name": "idle-culler",
        "scopes": ["list:users", "read:users:activity", "read:servers", "delete:servers"],
        "services": ["idle-culler"],
    },
    # Without the scope for tokens, a student cannot hand out access to their server.
    {"name": "user", "scopes": ["read:users!user", "servers!user", "access:servers!user", "users:activity!user"]},
]

if SITE_CONFIG.exists():
    # If that file names no authenticator, nobody can sign in.
    c.JupyterHub.authenticator_class = "null"
    exec(compile(SITE_CONFIG.read_text(), SITE_CONFIG, "exec"), {"c": c, "__file__": str(SITE_CONFIG)})
else:
    c.JupyterHub.authenticator_class = LoopbackAuthenticator
    c.Authenticator.allow_all = True
    print(
        f"The class is at {c.JupyterHub.bind_url}/ on this machine only. Sign in with any name and password.\n"
        f"Assignments: {CLASS / 'assignments'}\nTo grade: kubestep grade {CLASS / 'data'}",
        file=sys.stderr,
    )
