"""JupyterHub's configuration for a class on one server. `start` runs it in the class's hub/ folder.

The class's own settings, including sign-in and teachers, go in site_config.py beside data/ and assignments/.
Without that file, the hub has a test login that only this machine can use.
"""

import ipaddress
import os
import sys
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlsplit
from weakref import WeakValueDictionary

from jupyterhub import utils
from jupyterhub.auth import DummyAuthenticator
from jupyterhub.roles import get_roles_for
from jupyterhub.spawner import SimpleLocalProcessSpawner

c: Any = get_config()  # type: ignore[name-defined]  # noqa: F821
HERE = Path(__file__).parent
CLASS = Path.cwd().parent
SITE_CONFIG = CLASS / "site_config.py"
PORT = int(os.environ.get("PORT", "8000"))
# A prefix for the hub's child processes, so that killing the hub leaves none behind.
ENDS_WITH_HUB = ["setpriv", "--pdeathsig", "TERM"]
PROXY_HEADERS = ("forwarded", "via", "x-forwarded-", "x-real-ip")
PORT_OWNERS: WeakValueDictionary[int, Any] = WeakValueDictionary()


def is_loopback(host: str | None) -> bool:
    try:
        return host == "localhost" or ipaddress.ip_address(host or "").is_loopback
    except ValueError:
        return False


class LoopbackAuthenticator(DummyAuthenticator):  # type: ignore[misc]
    """Accepts any name and password, but not through a reverse proxy or under another host name."""

    async def authenticate(self, handler: Any, data: dict[str, str]) -> Any:
        request = handler.request
        is_forwarded = any(name.lower().startswith(PROXY_HEADERS) for name in request.headers)
        hosts = [urlsplit("//" + request.host).hostname, request.remote_ip]
        if is_forwarded or not all(map(is_loopback, hosts)):
            self.log.warning("The test login works only on this machine. Name an authenticator in %s", SITE_CONFIG)
            return None
        return await super().authenticate(handler, data)


def is_teacher(user: Any) -> bool:
    """Whether the hub's database gives the user the role `teacher`, directly or through a group."""
    return any(role.name == "teacher" for role in get_roles_for(user.orm_user))


def merge_teacher_roles(roles: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Combines all definitions of `teacher`, because JupyterHub does not start if a role is defined twice."""
    merged: dict[str, Any] = {}
    for role in roles:
        if role["name"] == "teacher":
            lists = role.keys() & {"users", "groups", "services", "scopes"}
            merged |= role | {key: sorted({*merged.get(key, []), *role[key]}) for key in lists}
    return [role for role in roles if role["name"] != "teacher"] + ([merged] if merged else [])


class ClassSpawner(SimpleLocalProcessSpawner):  # type: ignore[misc]
    started_as_teacher = False

    def load_state(self, state: dict[str, Any]) -> None:
        """No server outlives the hub, so a saved process ID could only be another program's by now."""

    async def start(self) -> Any:
        self.started_as_teacher = is_teacher(self.user)
        # The kernel can offer a port again until a server listens on it, which takes seconds when a class signs in.
        self.port: int = self.port or next(port for port in iter(utils.random_port, None) if port not in PORT_OWNERS)
        PORT_OWNERS[self.port] = self
        return await super().start()

    async def poll(self) -> Any:
        """Ends the server of a user who has gained or lost the role. The next one starts with the right access."""
        if self.proc and self.started_as_teacher != is_teacher(self.user):
            self.proc.terminate()
        return await super().poll()


def state_folder(spawner: Any) -> str:
    """The user's own folder. Only data/ is graded. Escaping a leading dot keeps a name such as `..` inside it."""
    name = quote(spawner.user.name, safe="@")
    parent = CLASS / ("teachers" if is_teacher(spawner.user) else "data")
    return str(parent / ("%2E" + name[1:] if name.startswith(".") else name))


def landing_page(handler: Any) -> str:
    """The teacher's page for a teacher. An empty result means the user's own server."""
    user = handler.current_user
    if not user or not is_teacher(user):
        return ""
    # A new teacher's old server, which is about to end, would refuse the page.
    if user.spawner.ready and not getattr(user.spawner, "started_as_teacher", True):
        return ""
    return f"{handler.hub.base_url}user-redirect/teacher/"


c.JupyterHub.bind_url = f"http://127.0.0.1:{PORT}"
c.JupyterHub.hub_bind_url = f"http://127.0.0.1:{PORT + 1}"
c.ConfigurableHTTPProxy.api_url = f"http://127.0.0.1:{PORT + 2}"
# Without --no-x-forward, it overwrites the client's address and scheme as a reverse proxy reports them.
c.ConfigurableHTTPProxy.command = [*ENDS_WITH_HUB, sys.executable, str(HERE / "hub_proxy.py"), "--no-x-forward"]
# The default is 20 seconds, too short for grading. Each user's own proxy has a fixed limit of 300.
c.ConfigurableHTTPProxy.command.append("--proxy-timeout=310000")

# Students run no real programs, so their servers can share one system account.
c.JupyterHub.spawner_class = ClassSpawner
c.SimpleLocalProcessSpawner.home_dir_template = str(CLASS / "hub/home").replace("{", "{{").replace("}", "}}")
# Linux compares priorities only within a session, and kubestep lowers its own during heavy commands.
c.LocalProcessSpawner.popen_kwargs = {"start_new_session": False}
c.Spawner.cmd = [*ENDS_WITH_HUB, str(HERE / "kubestep-student")]
c.Spawner.env_keep = ["PATH", "LANG", "TZ", "KUBESTEP", "KUBESTEP_LESSONS"]
c.Spawner.environment = {
    "XDG_STATE_HOME": state_folder,
    "KUBESTEP_ASSIGNMENTS": lambda _: str(CLASS / "assignments"),
    "KUBESTEP_CLASS": lambda spawner: str(CLASS) if is_teacher(spawner.user) else "",
    "SWIFT_BACKTRACE": "enable=no",
}
c.JupyterHub.default_url = landing_page
# A whole class signs in within a few minutes.
c.Spawner.http_timeout = 300
c.JupyterHub.concurrent_spawn_limit = 0
# A student whose server has ended or was culled gets a new one by reloading.
c.Spawner.poll_interval = 5
c.JupyterHub.implicit_spawn_seconds = 0.1
c.JupyterHub.services = [
    {
        "name": "idle-culler",
        "command": [*ENDS_WITH_HUB, sys.executable, "-m", "jupyterhub_idle_culler", "--timeout=3600"],
    }
]
CULLER_ROLE = {
    "name": "idle-culler",
    "scopes": ["list:users", "read:users:activity", "read:servers", "delete:servers"],
    "services": ["idle-culler"],
}
# Unlike the default role, this one cannot create API tokens.
USER_ROLE = {
    "name": "user",
    "scopes": ["read:users!user", "servers!user", "access:servers!user", "users:activity!user"],
}
c.JupyterHub.load_roles = [CULLER_ROLE, USER_ROLE]

if SITE_CONFIG.exists():
    # If that file names no authenticator, nobody can sign in.
    c.JupyterHub.authenticator_class = "null"
    # Not the default name, which the test login of kubestep 0.6.0 also used.
    c.JupyterHub.cookie_secret_file = "site_cookie_secret"
    exec(compile(SITE_CONFIG.read_bytes(), SITE_CONFIG, "exec"), {"c": c, "__file__": str(SITE_CONFIG)})
    c.JupyterHub.load_roles = merge_teacher_roles(c.JupyterHub.load_roles)
    # Assigning to load_roles there must not remove the roles above.
    roles = {role["name"] for role in c.JupyterHub.load_roles}
    if "user" not in roles:
        c.JupyterHub.load_roles.append(USER_ROLE)
    if "idle-culler" not in roles and any(service["name"] == "idle-culler" for service in c.JupyterHub.services):
        c.JupyterHub.load_roles.append(CULLER_ROLE)
else:
    c.JupyterHub.authenticator_class = LoopbackAuthenticator
    c.Authenticator.allow_all = True
    c.JupyterHub.load_roles.append({"name": "teacher", "users": ["teacher"], "scopes": ["access:servers!user"]})
    # No user, role or cookie of the test login carries over to the real class.
    c.JupyterHub.db_url = "sqlite:///trial.sqlite"
    c.JupyterHub.cookie_secret_file = "trial_cookie_secret"
    print(
        f"The class is at {c.JupyterHub.bind_url}/ on this machine only. Its files are in {CLASS}\n"
        "Sign in as `teacher` for the teacher's page, or with any other name as a student. Any password works.",
        file=sys.stderr,
    )
