"""Regenerates every picture of the portal from a temporary demonstration: make screenshots."""

import asyncio
import os
import socket
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.browser.guide_shots import regenerate_screenshots
from tests.browser.readme_picture import regenerate_picture

REGLAMENT = str(Path(sys.executable).with_name("reglament"))


def regenerate_pictures(folder: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    url = f"http://127.0.0.1:{port}"
    environment = os.environ | {"REGLAMENT_HOME": str(folder / "home"), "PORT": str(port)}
    with subprocess.Popen([REGLAMENT, "run", "--demo"], env=environment, stdout=subprocess.PIPE, text=True) as demo:
        try:
            if not any(line.startswith("The portal:") for line in demo.stdout):
                raise SystemExit("The demonstration did not start.")
            # Without a backup, the System page would ask for one.
            subprocess.run([REGLAMENT, "backup", str(folder / "backup")], env=environment, check=True)
            asyncio.run(regenerate_screenshots(url))
            asyncio.run(regenerate_picture(url))
        finally:
            demo.terminate()
            demo.communicate()


if __name__ == "__main__":
    with TemporaryDirectory(prefix="reglament-pictures-") as temporary:
        Path(temporary).chmod(0o755)  # Under root, PostgreSQL runs as another user.
        regenerate_pictures(Path(temporary))
