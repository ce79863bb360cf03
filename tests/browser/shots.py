"""Take a screenshot of every kind of page: python -m tests.browser.shots FOLDER [--language ru]."""

import argparse
import asyncio
import time
from pathlib import Path
from tempfile import TemporaryDirectory

from shared.texts.languages import LANGUAGES, Language
from tests.browser.chromium import launch_chromium
from tests.browser.sample_pages import prepare_sample_pages
from tests.browser.visitors import VIEWPORT_HEIGHT_BY_WIDTH, DisplaySettings, Visitors
from tests.support.whole_system import run_installation


async def take_screenshots(folder: Path, languages: list[Language], name_filter: str, home: Path) -> None:
    async with run_installation("embedded", None, home) as installation, launch_chromium() as browser:
        visitors = Visitors(browser)
        await visitors.switch_site(installation.url, installation.transport)
        for sample_page in (await prepare_sample_pages(installation, visitors.numbers)).values():
            for language in languages if name_filter in sample_page.name else ():
                for width in VIEWPORT_HEIGHT_BY_WIDTH:
                    async with visitors.page(sample_page.visitor, DisplaySettings(language, width)) as page:
                        started = time.monotonic()
                        await page.goto(sample_page.address)
                        elapsed = time.monotonic() - started
                        path = folder / f"{sample_page.name}-{language}-{width}.png"
                        await page.screenshot(path=path, full_page=True)
                    print(f"{path}  {elapsed * 1000:.0f} ms")


def main() -> None:
    parser = argparse.ArgumentParser(
        prog="python -m tests.browser.shots", description="Take a screenshot of every kind of page."
    )
    parser.add_argument("folder", type=Path)
    parser.add_argument("--language", choices=LANGUAGES, action="append", help="default: all three")
    parser.add_argument("--only", default="", help="only pages whose name contains this text")
    arguments = parser.parse_args()
    arguments.folder.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix="reglament-shots-") as home:
        asyncio.run(
            take_screenshots(arguments.folder, arguments.language or list(LANGUAGES), arguments.only, Path(home))
        )


if __name__ == "__main__":
    main()
