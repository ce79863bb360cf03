"""Starts and uses the manual's TypeScript example, for its tests and its picture."""

import asyncio
import os
import shutil
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path

from playwright.async_api import Page, expect

from tests.architecture.sources import ROOT
from tests.browser.chromium import launch_chromium

EXAMPLE = ROOT / "docs/integration/examples/frontend"
NPM_VARIABLES = {"npm_config_audit": "false", "npm_config_fund": "false", "npm_config_update_notifier": "false"}
PICTURE = ROOT / "docs/integration/frontend.png"
PICTURE_SIZE = {"width": 1100, "height": 560}


async def start_program(folder: Path, *command: str, **variables: str) -> asyncio.subprocess.Process:
    return await asyncio.create_subprocess_exec(
        *command,
        cwd=folder,
        env=os.environ | NPM_VARIABLES | variables,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.STDOUT,
        start_new_session=True,
    )


async def run_program(folder: Path, *command: str) -> str:
    process = await start_program(folder, *command)
    output, _ = await process.communicate()
    assert process.returncode == 0, output.decode()
    return output.decode()


async def install_example(folder: Path) -> None:
    shutil.copytree(EXAMPLE, folder, ignore=shutil.ignore_patterns("node_modules", "generated"))
    await run_program(folder, "npm", "ci")


@asynccontextmanager
async def serve_example(project: Path, api_url: str, port: int) -> AsyncIterator[str]:
    """Yield the page's address. `npm start` serves it only if the generated client and the example compile."""
    server = await start_program(project, "npm", "start", REGLAMENT_URL=api_url, FRONTEND_PORT=str(port))
    try:
        output, url = b"", f"http://127.0.0.1:{port}"
        while f"Open {url}".encode() not in output:
            line = await server.stdout.readline()
            assert line, output.decode()
            output += line
        yield url
    finally:
        with suppress(ProcessLookupError):
            os.killpg(server.pid, signal.SIGTERM)
        await server.wait()


async def log_in(page: Page) -> None:
    await page.goto("/")
    await page.get_by_role("button", name="Log in").click()
    await expect(page.locator("#connection")).to_have_text("Live")


async def file_application(page: Page, title: str) -> str:
    """Return the new application's id."""
    await page.get_by_role("button", name="Start an application").click()
    await page.get_by_label("Project", exact=True).fill(title)
    await page.get_by_role("button", name="Attach sample scans").click()
    await expect(page.locator("input[type=file]:invalid")).to_have_count(0)
    await page.get_by_role("button", name="Continue").click()
    await expect(page.locator("#consent")).to_contain_text("years")
    await page.get_by_label("I consent").check()
    await page.get_by_role("button", name="Sign and file").click()
    return str(await page.locator("article", has_text=title).get_attribute("id"))


async def regenerate_frontend_picture(api_url: str, project: Path, port: int) -> None:
    await install_example(project)
    async with serve_example(project, api_url, port) as url, launch_chromium() as browser:
        page = await browser.new_page(base_url=url, viewport=PICTURE_SIZE)
        await log_in(page)
        await file_application(page, "A village bakery")
        await page.get_by_text("Your application is filed.").wait_for()
        await page.locator("article", has_text="A village bakery").get_by_role("listitem").first.wait_for()
        await page.screenshot(path=PICTURE)
    print(PICTURE)
