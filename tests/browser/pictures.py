"""Regenerates every screenshot from temporary demonstrations: make screenshots."""

import asyncio
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from deploy.kafka.addresses import find_free_ports
from tests.browser.example_frontend import regenerate_frontend_picture
from tests.browser.guide_shots import regenerate_screenshots
from tests.browser.readme_picture import regenerate_picture

REGLAMENT = str(Path(sys.executable).with_name("reglament"))


@contextmanager
def run_demonstration(home: Path, port: int, **variables: str) -> Iterator[str]:
    """Yield its address once the sample case has ended."""
    environment = os.environ | {"REGLAMENT_HOME": str(home), "PORT": str(port)} | variables
    with subprocess.Popen([REGLAMENT, "run", "--demo"], env=environment, stdout=subprocess.PIPE, text=True) as demo:
        try:
            if not any(line.startswith("The portal:") for line in demo.stdout):
                raise SystemExit("The demonstration did not start.")
            # Without a backup, the System page would ask for one.
            subprocess.run([REGLAMENT, "backup", f"{home}-backup"], env=environment, check=True)
            yield f"http://127.0.0.1:{port}"
        finally:
            demo.terminate()
            demo.communicate()


def regenerate_portal_pictures(folder: Path) -> None:
    with run_demonstration(folder / "home", find_free_ports(1)[0]) as url:
        asyncio.run(regenerate_screenshots(url))
        asyncio.run(regenerate_picture(url))


def regenerate_example_picture(folder: Path) -> None:
    """The example has its own demonstration, so that its application appears in no picture of the portal."""
    api_port, page_port = find_free_ports(2)
    with run_demonstration(folder / "example", api_port, ORIGINS=f"http://127.0.0.1:{page_port}") as url:
        asyncio.run(regenerate_frontend_picture(url, folder / "frontend", page_port))


if __name__ == "__main__":
    with TemporaryDirectory(prefix="reglament-pictures-") as temporary:
        Path(temporary).chmod(0o755)  # Under root, PostgreSQL runs as another user.
        regenerate_example_picture(Path(temporary))
        regenerate_portal_pictures(Path(temporary))
