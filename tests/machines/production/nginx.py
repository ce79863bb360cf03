"""Run an unpacked nginx on loopback: with the shipped file, or as the movable address of a PostgreSQL server."""

import os
import re
import signal
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from deploy.child import exit_with_parent

SHIPPED_FILE = Path(__file__).parents[3] / "deploy" / "nginx" / "reglament.conf"
NGINX_PACKAGES = ("nginx", "libnginx-mod-stream")
TEMPORARY_FOLDERS = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")


@dataclass
class Nginx:
    """`unpacked` holds the packages' files, and `folder` gets this server's."""

    unpacked: Path
    folder: Path
    configuration: str

    def __enter__(self) -> Self:
        self.folder.mkdir()
        self._write_configuration()
        command = [self.unpacked / "usr/sbin/nginx", "-p", self.folder, "-c", "nginx.conf"]
        subprocess.run([*command, "-t"], check=True)
        self._process = subprocess.Popen(command, preexec_fn=exit_with_parent(signal.SIGTERM))
        return self

    def __exit__(self, *_: object) -> None:
        self._process.terminate()
        self._process.wait()

    def reload(self, configuration: str) -> None:
        """Use this configuration for new connections. Open ones stay where they are, as after a change in DNS."""
        self.configuration = configuration
        self._write_configuration()
        self._process.send_signal(signal.SIGHUP)

    def _write_configuration(self) -> None:
        lines = [
            f"load_module {self.unpacked}/usr/lib/nginx/modules/ngx_stream_module.so;",
            "" if os.geteuid() else "user root;",  # Its default user cannot enter the test's folder.
            "daemon off; pid nginx.pid; error_log error.log; events { worker_connections 1000; }",
            self.configuration,
        ]
        (self.folder / "nginx.conf").write_text("\n".join(lines))


def configure_proxy(http_port: int, https_port: int, gateway_port: int, certificate: Path) -> str:
    """Return the shipped file, with only its addresses and its certificate changed."""
    site = re.sub(r"listen \[::\].*", "", SHIPPED_FILE.read_text())
    site = site.replace("127.0.0.1:8000", f"127.0.0.1:{gateway_port}")
    site = site.replace("listen 80", f"listen 127.0.0.1:{http_port}")
    site = site.replace("listen 443", f"listen 127.0.0.1:{https_port}")
    site = re.sub(r"/etc/ssl/reglament/\w+\.pem", str(certificate), site)
    assert site.count("listen ") == site.count("listen 127.0.0.1:")
    folders = " ".join(f"{name}_temp_path {name};" for name in TEMPORARY_FOLDERS)
    return f"http {{ access_log access.log; {folders}\n{site}}}"


def configure_relay(port: int, target_port: int) -> str:
    return f"stream {{ server {{ listen 127.0.0.1:{port}; proxy_pass 127.0.0.1:{target_port}; proxy_timeout 1h; }} }}"
