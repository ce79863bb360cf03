"""The browser of the tests: a headless Chromium of this machine. Run this module to download one if there is none."""

import os
import shutil
import subprocess
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from playwright.async_api import Browser, async_playwright

PACKAGE = "chromium-headless-shell"
NAMES = (PACKAGE, "chromium", "chromium-browser", "google-chrome")
"""The first draws no windows that nobody sees, and is three times as quick as the others."""
ALONE = (
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    "--disable-domain-reliability",
    "--disable-quic",
    "--no-pings",
)
"""Beside what Playwright switches off by itself: it calls nobody, and finds nobody but this machine."""


def executable() -> str | None:
    """Where CHROMIUM says, else the first that is on PATH."""
    return os.environ.get("CHROMIUM") or next(filter(None, map(shutil.which, NAMES)), None)


@asynccontextmanager
async def chromium(*options: str) -> AsyncIterator[Browser]:
    """Launch the machine's Chromium, or else the one that `make browser` downloaded."""
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path=executable(), args=[*ALONE, *options])
        try:
            yield browser
        finally:
            await browser.close()


def download_if_missing() -> int:
    """Download Playwright's own Chromium if the machine has none, as on Ubuntu. Return an exit code."""
    if executable():
        return 0
    return subprocess.run([sys.executable, "-m", "playwright", "install", PACKAGE]).returncode


if __name__ == "__main__":
    sys.exit(download_if_missing())
