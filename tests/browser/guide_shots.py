"""Takes the guides' screenshots, and the manual's picture of the overview, from a running demonstration."""

import os
from base64 import b64decode
from dataclasses import dataclass
from pathlib import Path

from playwright.async_api import Page

from reglament.demo.filling.command_line import fill_office_and_wait
from reglament.demo.filling.schemas import DEFAULT_SAMPLE_CASE_COUNT
from services.portal.help.loading import GUIDE_LANGUAGES, GUIDES_DIR
from tests.browser.chromium import launch_chromium

WEBP_QUALITY = 70
# services/portal/static/help.css reserves places of these proportions.
DESKTOP_SIZE = {"width": 1280, "height": 800}
PHONE_SIZE = {"width": 360, "height": 740}
OVERVIEW_PICTURE = Path(__file__).parents[2] / "docs" / "handbook" / "overview.png"
SERVICE_PATH = "/services/sozak-2015/hardship"


@dataclass(frozen=True)
class Screenshot:
    """A picture of the page at `path`, or of the page to which the first match of the selector `link` leads from it."""

    name: str
    path: str
    link: str = ""


SCREENSHOTS_BY_PERSON = {
    "office-applicant": (
        Screenshot("service-phone", SERVICE_PATH),
        Screenshot("application-phone", "/", "main a[href^='/cases/']"),
    ),
    "office-clerk": (Screenshot("registration", f"{SERVICE_PATH}/register"), Screenshot("register", "/cases")),
    "office-executor": (Screenshot("work", "/"), Screenshot("payments", "/payments/sozak-social")),
    "secretary": (Screenshot("sitting", "/", "main a[href^='/sittings/']"),),
    "office-head": (Screenshot("overview", "/overview"), Screenshot("decision", "/work", "a[data-kind=determine]")),
    "operator": (Screenshot("acts", "/acts"), Screenshot("system", "/system")),
}


async def require_russian_date_fields(page: Page) -> None:
    """Exit unless date fields start with the day. They follow the browser's own language, and Chromium has no Kazakh."""
    await page.set_content("<input type=date>")
    devtools = await page.context.new_cdp_session(page)
    if "гггг" not in str(await devtools.send("Accessibility.getFullAXTree")):
        raise SystemExit("Set CHROMIUM to a full browser with Russian (Debian: chromium and chromium-l10n).")


async def log_in(page: Page, person: str) -> None:
    """Press the person's button in the demonstration."""
    await page.goto("/demonstration/examples" if person == "operator" else "/demonstration")
    await page.locator(f"button[name=person][value={person}]").first.dispatch_event("click")
    await page.wait_for_url(lambda url: "/demonstration" not in url)


async def take_screenshot(page: Page, screenshot: Screenshot, language: str) -> bytes:
    """Return the picture as WebP, which is smaller than PNG. Playwright offers it only through DevTools."""
    await page.set_viewport_size(PHONE_SIZE if screenshot.name.endswith("-phone") else DESKTOP_SIZE)
    response = await page.goto(f"{screenshot.path}?lang={language}")
    if screenshot.link:
        response = await page.goto(await page.locator(screenshot.link).first.get_attribute("href"))
    assert response.ok, f"{page.url} answered {response.status}"
    devtools = await page.context.new_cdp_session(page)
    picture = await devtools.send("Page.captureScreenshot", {"format": "webp", "quality": WEBP_QUALITY})
    return b64decode(picture["data"])


async def regenerate_screenshots(url: str) -> None:
    await fill_office_and_wait(url, DEFAULT_SAMPLE_CASE_COUNT)
    os.environ["LANGUAGE"] = "ru"
    async with launch_chromium("--lang=ru") as browser:
        page = await browser.new_page(base_url=url)
        await require_russian_date_fields(page)
        for person, screenshots in SCREENSHOTS_BY_PERSON.items():
            await log_in(page, person)
            for screenshot in screenshots:
                for language in GUIDE_LANGUAGES:
                    file = GUIDES_DIR / language / f"{screenshot.name}.webp"
                    file.write_bytes(await take_screenshot(page, screenshot, language))
                    print(file)
        await log_in(page, "office-head")
        await page.goto("/overview?lang=en")
        await page.screenshot(path=OVERVIEW_PICTURE, full_page=True)
        print(OVERVIEW_PICTURE)
