"""PostgreSQL refuses to run as root, and as a user without a name: who the server is then."""

import ctypes
import os
import pwd
import subprocess
from collections.abc import Callable, Iterable
from pathlib import Path

from deploy.child import ServerStartFailed, defer_signals

_CLONE_NEWUSER = 0x10000000
_libc = ctypes.CDLL(None, use_errno=True)
_NOBODY = pwd.getpwnam("nobody")


class UserHasNoName(ServerStartFailed):
    """PostgreSQL's `initdb` looks its user up."""

    def __init__(self) -> None:
        RuntimeError.__init__(
            self,
            f"the user with the number {os.geteuid()} has no name here, which PostgreSQL wants: start Reglament as a user"
            " that /etc/passwd knows, or name a PostgreSQL of your own by POSTGRES_HOST (`reglament process …`)",
        )


def choose_user_switch(*folders: Path) -> Callable[[], None] | None:
    """What the child does before it becomes PostgreSQL; None when this process may be it.

    In a user namespace where this user is called nobody, files stay its own and no path has to be opened up. Where the
    container's rules forbid namespaces, root's child really becomes nobody, and `folders` are given to it; the home
    above them must then be open to all users. Raises Nameless when this user can't do that.
    """
    if os.geteuid() != 0 and _has_user_name():
        return None
    try:
        with defer_signals():
            subprocess.run(["/bin/true"], preexec_fn=enter_namespace_as_nobody, check=True)
    except (subprocess.SubprocessError, OSError):
        if os.geteuid() != 0:
            raise UserHasNoName from None
        change_owner(folders, _NOBODY.pw_uid, _NOBODY.pw_gid)
        return become_nobody
    change_owner(folders, os.geteuid(), os.getegid())
    return enter_namespace_as_nobody


def _has_user_name() -> bool:
    try:
        return bool(pwd.getpwuid(os.geteuid()))
    except KeyError:
        return False


def get_allowed_owner_ids() -> set[int]:
    """Whose the server's folders may be."""
    return {os.geteuid()} if os.geteuid() != 0 else {0, _NOBODY.pw_uid}


def enter_namespace_as_nobody() -> None:
    """Enter a user namespace in which this process is nobody; OSError where that is forbidden."""
    user, group = os.geteuid(), os.getegid()
    if _libc.unshare(_CLONE_NEWUSER) != 0:
        raise OSError(ctypes.get_errno(), "user namespaces are forbidden here")
    Path("/proc/self/setgroups").write_text("deny")
    Path("/proc/self/uid_map").write_text(f"{_NOBODY.pw_uid} {user} 1")
    Path("/proc/self/gid_map").write_text(f"{_NOBODY.pw_gid} {group} 1")


def become_nobody() -> None:
    os.setgroups([])
    os.setgid(_NOBODY.pw_gid)
    os.setuid(_NOBODY.pw_uid)


def change_owner(folders: Iterable[Path], user: int, group: int) -> None:
    """The folder itself last: while it isn't given, an interrupted hand-over is done again."""
    for folder in folders:
        if folder.stat().st_uid != user:
            for path in (*folder.rglob("*"), folder):
                os.chown(path, user, group)
