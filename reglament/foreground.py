"""What a program in the foreground is told: on which port it serves, and to stop."""

import os
import signal
import socket
from errno import EADDRINUSE

from reglament.http_server import bind_socket

DEFAULT_PORT = 8000


class PortUnavailable(Exception):
    """There is no such address, or another program listens there."""


def read_port(default: int = DEFAULT_PORT) -> int:
    """PORT, or the default; 0 lets the system choose. Raises NoPort."""
    value = os.environ.get("PORT") or str(default)
    if not (value.isascii() and value.isdigit() and int(value) < 2**16):
        raise PortUnavailable(f"PORT is {value!r}; set it to a number from 0 to 65535")
    return int(value)


def bind_port(port: int) -> socket.socket:
    """A socket there, on the loopback or HOST. Raises NoPort."""
    try:
        return bind_socket(os.environ.get("HOST") or "127.0.0.1", port)
    except OSError as error:
        reason = "is taken by another program" if error.errno == EADDRINUSE else f"can't be used ({error.strerror})"
        raise PortUnavailable(f"Port {port} {reason}; set PORT to another one.") from error


def ignore_stop_signals() -> None:
    """From here on everything is being stopped already; what hurries it would leave something behind."""
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.SIG_IGN)


def stop_on_sigterm() -> None:
    """At any moment like Ctrl-C, also where a shell has had that ignored."""
    signal.signal(signal.SIGINT, signal.default_int_handler)
    signal.signal(signal.SIGTERM, lambda *_: signal.raise_signal(signal.SIGINT))
