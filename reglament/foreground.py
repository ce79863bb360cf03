"""Port selection and signal handling for commands that serve in the foreground."""

import os
import signal
import socket
from errno import EACCES, EADDRINUSE

from reglament.http_server import bind_socket
from shared.telemetry.log import alert_operator

DEFAULT_PORT = 8000


class PortUnavailable(Exception):
    """The port or address is invalid, or another program is using it."""


def read_port(default: int = DEFAULT_PORT) -> int:
    """Return the port from the PORT environment variable, or the default.

    Port 0 lets the system choose. Raises PortUnavailable.
    """
    value = os.environ.get("PORT") or str(default)
    if not (value.isascii() and value.isdigit() and int(value) < 2**16):
        raise PortUnavailable(f"PORT is {value!r}; set it to a number from 0 to 65535")
    return int(value)


def read_host() -> str:
    """Return the HOST environment variable, or 127.0.0.1. An IPv6 address may be written with or without brackets."""
    host = os.environ.get("HOST") or "127.0.0.1"
    return host[1:-1] if host.startswith("[") and host.endswith("]") else host


def bind_port(port: int) -> socket.socket:
    """Return a socket bound to this port on HOST. Raises PortUnavailable."""
    try:
        return bind_socket(read_host(), port)
    except OSError as error:
        if error.errno not in (EADDRINUSE, EACCES):
            raise PortUnavailable(
                f"HOST {read_host()} can't be used ({error.strerror}); set it to an address of this machine."
            ) from error
        reason = "is taken by another program" if error.errno == EADDRINUSE else f"can't be used ({error.strerror})"
        raise PortUnavailable(f"Port {port} {reason}; set PORT to another one.") from error


def notify_service_manager() -> None:
    """Tell systemd that the installation is ready, if systemd started it. See sd_notify(3)."""
    if not (address := os.environ.get("NOTIFY_SOCKET")):
        return
    try:
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            manager.sendto(b"READY=1", "\0" + address[1:] if address.startswith("@") else address)
    except OSError as error:
        reason = error.strerror or str(error)
        alert_operator(
            "systemd-not-notified",
            f"Reglament is ready, but cannot tell systemd at {address} ({reason}). The unit stays 'activating', and"
            " the nightly backup waits for it. Make that socket writable, and restart the unit.",
            socket=address,
            reason=reason,
        )


def ignore_stop_signals() -> None:
    """Ignore SIGINT and SIGTERM during shutdown, because interrupting it would leave processes or files behind."""
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.SIG_IGN)


def stop_on_sigterm() -> None:
    """Make SIGTERM act like Ctrl-C, and enable Ctrl-C even if the parent shell disabled it."""
    signal.signal(signal.SIGINT, signal.default_int_handler)
    signal.signal(signal.SIGTERM, lambda *_: signal.raise_signal(signal.SIGINT))
