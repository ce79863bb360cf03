"""A network of hosts, each a network namespace, joined by a bridge in the namespace of this process.

This process must itself run in an empty namespace (`IN_EMPTY_NETWORK`). No namespace has a default route, so no packet
can leave, and the machine's own network is never changed.
"""

import json
import signal
import subprocess
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass

from deploy.child import exit_with_parent

SERVERS_ADDRESS = "192.0.2.1"
"""The address of the bridge itself, where PostgreSQL, Kafka, the agency's receiver and the clients are."""
_BRIDGE_RULES = """
table bridge lan {{
  set cut {{ type ipv4_addr . inet_service; }}
  set open {{ type ipv4_addr . ipv4_addr . inet_service; elements = {{ {allowed} }} }}
  counter dropped {{}}
  counter forbidden {{}}
  chain firewall {{
    tcp flags & (syn | ack) == syn ip saddr . ip daddr . tcp dport != @open counter name forbidden drop
  }}
  chain between_hosts {{ type filter hook forward priority 0; jump firewall; }}
  chain to_servers {{
    type filter hook input priority 0; ip saddr . tcp dport @cut counter name dropped drop; jump firewall;
  }}
  chain from_servers {{ type filter hook output priority 0; ip daddr . tcp sport @cut counter name dropped drop; }}
}}
"""
"""The bridge drops packets as a failed switch would: neither end gets an error, so TCP backs off on both sides."""


@dataclass(frozen=True)
class Host:
    address: str
    namespace_pid: int

    @property
    def command_prefix(self) -> list[str]:
        return ["nsenter", f"--target={self.namespace_pid}", "--net"]


def _run(*command: str, stdin: str = "") -> str:
    return subprocess.run(command, input=stdin, stdout=subprocess.PIPE, text=True, check=True).stdout


@contextmanager
def create_hosts(names: Iterable[str]) -> Iterator[dict[str, Host]]:
    """Create the bridge, and yield a host on it for each name."""
    assert not _run("ip", "-brief", "link", "show", "up"), "this process is not in an empty network namespace"
    setup = f"link set lo up\nlink add name lan up type bridge\naddress add {SERVERS_ADDRESS}/24 dev lan\n"
    _run("ip", "-batch", "-", stdin=setup)
    with ExitStack() as stack:
        yield {name: stack.enter_context(_create_host(number)) for number, name in enumerate(names, 2)}


@contextmanager
def _create_host(number: int) -> Iterator[Host]:
    command, pipe = ["unshare", "--net", "sh", "-c", "echo && exec cat"], subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, preexec_fn=exit_with_parent(signal.SIGKILL)) as holder:
        holder.stdout.readline()
        host = Host(f"{SERVERS_ADDRESS.rpartition('.')[0]}.{number}", holder.pid)
        cable = f"link add name port{number} up master lan type veth peer name eth0 netns {holder.pid}\n"
        _run("ip", "-batch", "-", stdin=cable)
        setup = f"link set lo up\nlink set eth0 up\naddress add {host.address}/24 dev eth0\n"
        _run(*host.command_prefix, "ip", "-batch", "-", stdin=setup)
        yield host


def start_firewall(allowed: Iterable[tuple[str, str, int]]) -> None:
    """Let the hosts open only these connections, each given as source, destination and port."""
    elements = ", ".join(" . ".join(map(str, connection)) for connection in allowed)
    _run("nft", "--file", "-", stdin=_BRIDGE_RULES.format(allowed=elements))


@contextmanager
def cut_off(hosts: Iterable[Host], port: int) -> Iterator[None]:
    """Silently drop all packets between these hosts and the server on this port, in both directions."""
    _run("nft", f"add element bridge lan cut {{ {', '.join(f'{host.address} . {port}' for host in hosts)} }}")
    try:
        yield
    finally:
        _run("nft", "flush set bridge lan cut")


def count_packets(counter: str) -> int:
    """Return how many packets the cuts have `dropped`, or how many the firewall has `forbidden`."""
    return int(
        json.loads(_run("nft", "--json", f"list counter bridge lan {counter}"))["nftables"][1]["counter"]["packets"]
    )
