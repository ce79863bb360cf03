"""Choose the OS user for PostgreSQL, which refuses to run as root or as a user without a name."""

import ctypes
import os
import pwd
import subprocess
import time
from collections.abc import Callable, Iterable
from pathlib import Path

from deploy.child import ServerStartFailed, defer_signals

_THREAD_EXIT_TIMEOUT_SECONDS = 5
_CLONE_NEWUSER = 0x10000000
_libc = ctypes.CDLL(None, use_errno=True)
_NOBODY_OS_USER = pwd.getpwnam("nobody")


class OsUserHasNoName(ServerStartFailed):
    """The current user id has no name in /etc/passwd, which PostgreSQL's `initdb` requires."""

    def __init__(self) -> None:
        RuntimeError.__init__(
            self,
            f"user id {os.geteuid()} has no name, and PostgreSQL requires one: start Reglament as a user"
            " listed in /etc/passwd, or set POSTGRES_HOST to your own PostgreSQL",
        )


def choose_os_user_switch_function(*folders: Path) -> Callable[[], None] | None:
    """Return the function that switches the child process to another OS user before it runs PostgreSQL.

    The first option that works is used:

    - If the current user can run PostgreSQL, return None.
    - Enter a user namespace in which the current user appears as `nobody`. Files keep their owner and permissions.
    - If this process is root, really become `nobody`, who is made the owner of `folders`. The parent directory of
      `folders` must be open to all users.

    Raises OsUserHasNoName if no option works.
    """
    if os.geteuid() != 0 and _does_current_os_user_have_name():
        return None
    try:
        with defer_signals():
            subprocess.run(["/bin/true"], preexec_fn=enter_user_namespace_as_unprivileged_user, check=True)
    except subprocess.SubprocessError, OSError:
        if os.geteuid() != 0:
            raise OsUserHasNoName from None
        change_folder_owner_recursively(folders, _NOBODY_OS_USER.pw_uid, _NOBODY_OS_USER.pw_gid)
        return switch_to_user_nobody
    change_folder_owner_recursively(folders, os.geteuid(), os.getegid())
    return enter_user_namespace_as_unprivileged_user


def _does_current_os_user_have_name() -> bool:
    try:
        return bool(pwd.getpwuid(os.geteuid()))
    except KeyError:
        return False


def get_uids_allowed_to_own_server_folders() -> set[int]:
    """Return the user ids that may own the server's folders."""
    return {os.geteuid()} if os.geteuid() != 0 else {0, _NOBODY_OS_USER.pw_uid}


def _wait_for_other_threads_to_exit() -> None:
    """Only a process with one thread may enter a user namespace, and OpenTelemetry starts a short one after each fork."""
    deadline = time.monotonic() + _THREAD_EXIT_TIMEOUT_SECONDS
    while len(list(Path("/proc/self/task").iterdir())) > 1 and time.monotonic() < deadline:
        time.sleep(0.001)


def enter_user_namespace_as_unprivileged_user() -> None:
    """Enter a user namespace in which this process is `nobody`. Raises OSError if namespaces are forbidden."""
    user, group = os.geteuid(), os.getegid()
    _wait_for_other_threads_to_exit()
    if _libc.unshare(_CLONE_NEWUSER) != 0:
        raise OSError(ctypes.get_errno(), "user namespaces are forbidden here")
    Path("/proc/self/setgroups").write_text("deny")
    Path("/proc/self/uid_map").write_text(f"{_NOBODY_OS_USER.pw_uid} {user} 1")
    Path("/proc/self/gid_map").write_text(f"{_NOBODY_OS_USER.pw_gid} {group} 1")


def switch_to_user_nobody() -> None:
    os.setgroups([])
    os.setgid(_NOBODY_OS_USER.pw_gid)
    os.setuid(_NOBODY_OS_USER.pw_uid)


def change_folder_owner_recursively(folders: Iterable[Path], user: int, group: int) -> None:
    """Change the owner of these folders and their contents. Skip a folder that already has this owner.

    The folder itself is changed after its contents. After an interruption, the next call therefore does not skip it.
    """
    for folder in folders:
        if folder.stat().st_uid != user:
            for path in (*folder.rglob("*"), folder):
                os.chown(path, user, group)
