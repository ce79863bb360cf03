"""The browser of the tests: a headless Chromium of this machine. Run this module to download one if there is none."""

import os
import shutil
import subprocess
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from playwright.async_api import Browser, async_playwright

DEBIAN_PACKAGE = "chromium-headless-shell"
EXECUTABLE_NAMES = (DEBIAN_PACKAGE, "chromium", "chromium-browser", "google-chrome")
"""Executables in order of preference. The headless shell draws no hidden windows and is three times as fast."""
OFFLINE_FLAGS = (
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    "--disable-domain-reliability",
    "--disable-quic",
    "--no-pings",
)
"""Flags, in addition to Playwright's own, that stop the browser from contacting or resolving any host but this one."""


def find_chromium() -> str | None:
    """Return the path in the CHROMIUM variable, or else the first known browser on PATH, or None."""
    return os.environ.get("CHROMIUM") or next(filter(None, map(shutil.which, EXECUTABLE_NAMES)), None)


@asynccontextmanager
async def launch_chromium(*options: str) -> AsyncIterator[Browser]:
    """Launch the machine's Chromium, or else the one that `make browser` downloaded."""
    async with async_playwright() as playwright:
        flags = [*OFFLINE_FLAGS, "--disable-gpu", *options]  # Emulating a graphics card costs a fifth of the time.
        browser = await playwright.chromium.launch(executable_path=find_chromium(), args=flags)
        try:
            yield browser
        finally:
            await browser.close()


def download_if_missing() -> int:
    """Download Playwright's own Chromium if the machine has none, as on Ubuntu. Return an exit code."""
    if find_chromium():
        return 0
    return subprocess.run([sys.executable, "-m", "playwright", "install", DEBIAN_PACKAGE]).returncode


if __name__ == "__main__":
    sys.exit(download_if_missing())
