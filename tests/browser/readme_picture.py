"""Takes the README's picture of the first story from a running demonstration."""

from pathlib import Path

from tests.browser.chromium import launch_chromium

PICTURE = Path(__file__).parents[2] / "docs" / "first-story.png"
SIZE = {"width": 1366, "height": 768}
WITHOUT_FOOTER = {"x": 0, "y": 0, "width": 1366, "height": 728}
TIMEOUT_MILLISECONDS = 300_000


async def regenerate_picture(url: str) -> None:
    """Play the story until the contract is signed, when the events reach back to the protocol."""
    async with launch_chromium() as browser:
        page = await browser.new_page(base_url=url, viewport=SIZE, reduced_motion="reduce")
        page.set_default_timeout(TIMEOUT_MILLISECONDS)
        await page.goto("/demonstration?lang=en")
        await page.click("button[value=grant]")
        await page.frame_locator("iframe").locator(".tag.good").first.wait_for()
        await page.locator(".flow", has_text="ContractSigned").wait_for()
        await page.locator(".panes .now", has_text="16 of 17").wait_for()
        await page.screenshot(path=PICTURE, animations="disabled", clip=WITHOUT_FOOTER)
    print(PICTURE)
