"""Configure, format, start and stop one Kafka process, which is both broker and controller."""

import re
import signal
import subprocess
import time
from pathlib import Path

from deploy.child import ServerStartFailed, defer_signals, exit_with_parent
from deploy.kafka.jars import KAFKA_DEPLOY_DIR
from deploy.kafka.jvm import build_java_command
from shared.paths import is_present

_STARTED_LOG_TEXT = "Kafka Server started"
_PORT_TAKEN_LOG_TEXT = "Address already in use"


class PortTaken(ServerStartFailed):
    """Another program is already listening on the broker's port."""


class BrokerProcess:
    """One Kafka process with its data in `root`. The process exits with its parent, but the data remains."""

    def __init__(self, root: Path) -> None:
        self.root = root.absolute()
        self.log_path = self.root / "broker.log"
        self._properties = self.root / "server.properties"
        self._process: subprocess.Popen[bytes] | None = None
        self._log_start_offset = 0

    @property
    def pid(self) -> int:
        """The process id. Raises RuntimeError if the broker is not running."""
        if self._process is None:
            raise RuntimeError("the broker isn't running")
        return self._process.pid

    @property
    def is_running(self) -> bool:
        return self._process is not None and self._process.poll() is None

    @property
    def cluster_id(self) -> str | None:
        """The cluster id stored in the data folder, or None if the folder is not formatted yet."""
        meta_file = self.root / "data" / "meta.properties"
        return re.findall(r"^cluster\.id=(.+)$", meta_file.read_text(), re.M)[0] if is_present(meta_file) else None

    def write_broker_settings(self, *files: str, **values: object) -> None:
        """Write the broker's settings from these template files. If a setting occurs twice, the last one wins."""
        self.root.mkdir(parents=True, exist_ok=True, mode=0o700)
        text = "\n".join((KAFKA_DEPLOY_DIR / file).read_text() for file in files)
        for name, value in {**values, "ROOT": self.root}.items():
            text = text.replace(f"{{{name}}}", str(value))
        self._properties.touch(mode=0o600)  # it may hold a password
        self._properties.write_text(text)
        self.log_path.touch()

    def write_keystore(self, pem: bytes) -> Path:
        """Store the broker's own copy of its TLS key, so that a restart does not depend on the operator's file."""
        self.root.mkdir(parents=True, exist_ok=True, mode=0o700)
        path = self.root / "agencies.pem"
        path.touch(mode=0o600)
        path.write_bytes(pem)
        return path

    def format_storage(self, cluster_id: str, *options: str) -> None:
        """Format the data folder with the cluster id.

        Arguments go through a file, because other users can see command lines.
        """
        arguments = self.root / "format.arguments"
        arguments.touch(mode=0o600)
        arguments.write_text("\n".join(["format", "-t", cluster_id, "-c", str(self._properties), *options]))
        tool = build_java_command("kafka.tools.StorageTool", f"@{arguments}")
        with self.log_path.open("ab") as log:
            result = subprocess.run(tool, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        arguments.unlink()
        if result.returncode != 0:
            raise ServerStartFailed(f"Kafka couldn't prepare {self.root}", self.log_path)

    def launch(self, *options: str) -> None:
        """Start the process without waiting until it serves. Call this from the main thread."""
        self._log_start_offset = self.log_path.stat().st_size
        preexec = exit_with_parent(signal.SIGKILL)
        with self.log_path.open("ab") as log, defer_signals():
            self._process = subprocess.Popen(
                build_java_command("kafka.Kafka", str(self._properties), options=options),
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                preexec_fn=preexec,
                start_new_session=True,
            )

    def wait_until_ready(self, seconds: float = 60) -> None:
        """Wait until the broker's log says that it has started. An open port could belong to another program.

        On failure, kill the process and raise ServerStartFailed, or PortTaken if that is the cause.
        """
        deadline = time.monotonic() + seconds
        while self.is_running and time.monotonic() < deadline:
            if _STARTED_LOG_TEXT in self._read_new_log_output():
                return
            time.sleep(0.02)
        self.stop(signal.SIGKILL)
        raise (PortTaken if _PORT_TAKEN_LOG_TEXT in self._read_new_log_output() else ServerStartFailed)(
            "The Kafka broker didn't start", self.log_path
        )

    def send_signal(self, stop_signal: signal.Signals) -> None:
        if self._process is not None:
            self._process.send_signal(stop_signal)

    def stop(self, stop_signal: signal.Signals, seconds: float = 15) -> None:
        """Signal the process and wait, killing it after `seconds`. Do nothing if it is not running."""
        if self._process is None:
            return
        self._process.send_signal(stop_signal)
        try:
            self._process.wait(seconds)
        except subprocess.TimeoutExpired:  # without a controller quorum, a broker never finishes shutting down
            self._process.kill()
            self._process.wait()
        self._process = None

    def _read_new_log_output(self) -> str:
        return self.log_path.read_bytes()[self._log_start_offset :].decode(errors="replace")
