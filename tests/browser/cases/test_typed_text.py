"""Typed text survives a live update, an ended session, a refusal and a length limit."""

import re

from playwright.async_api import FilePayload, Page, expect

from services.portal.visit import PORTAL_DIR
from tests.browser.sample_pages import REFUSAL_REASONS, create_waiting_case, fill_refusal_form
from tests.browser.visitors import SESSION_COOKIES, DisplaySettings, Visitors, end_session
from tests.journeys.installation import Installation
from tests.support.whole_system import PROCEDURE

MESSAGE = "Құжаттарды қайта әкеліңіз"


async def end_browser_session(page: Page) -> None:
    for name in SESSION_COOKIES:
        await page.context.clear_cookies(name=name)


async def test_live_update_waits_for_a_half_written_message(installation: Installation, visitors: Visitors) -> None:
    case = await create_waiting_case(installation)
    async with visitors.page("executor", DisplaySettings("en")) as page:
        async with page.expect_response("**/live"):
            await page.goto(f"/cases/{case.application}?all")
        message = page.locator("#write-to-applicant-text")
        await message.fill(MESSAGE)
        refusal = {"ground": "incomplete-package", "reasons": REFUSAL_REASONS}
        await case.send_command("executor", f"/api/intake/v1/applications/{case.application}/refusal", refusal)
        await expect(page.locator("#held")).to_contain_text("This page has changed")
        await expect(message).to_have_value(MESSAGE)
        cookies = await page.context.cookies()
        await end_browser_session(page)
        await page.evaluate("fresh()")
        await expect(page.locator("#held")).to_contain_text("Your session has ended")
        await expect(message).to_have_value(MESSAGE)
        await page.context.add_cookies(cookies)
        await message.fill("")
        await page.get_by_role("heading", name="How to complain").wait_for()


async def test_browser_asks_before_another_language_or_tab_drops_a_message(
    installation: Installation, visitors: Visitors
) -> None:
    case = await create_waiting_case(installation)
    async with visitors.page("executor", DisplaySettings("en")) as page:
        await page.goto(f"/cases/{case.application}?part=messages")
        await page.fill("#write-to-applicant-text", MESSAGE)
        await page.click(".languages [lang=ru]")  # Playwright answers "Cancel".
        await page.get_by_role("link", name="To print").click()
        await expect(page.locator("#write-to-applicant-text")).to_have_value(MESSAGE)
        page.once("dialog", lambda dialog: dialog.accept())
        await page.click(".languages [lang=ru]")
        await expect(page.locator("html")).to_have_attribute("lang", "ru")


async def test_text_comes_back_after_a_login_although_a_photo_was_attached(
    installation: Installation, visitors: Visitors
) -> None:
    await installation.set_clock("2019-11-25 10:00")
    async with visitors.page("clerk", DisplaySettings("ru")) as page:
        await page.goto(f"/services/{PROCEDURE}/register")
        await page.fill("[name='applicant.name']", MESSAGE)
        photo = FilePayload(name="photo.jpg", mimeType="image/jpeg", buffer=bytes(580_000))
        await page.set_input_files("[name='documents.identity.scan']", photo)
        await end_browser_session(page)
        await page.locator("main form").evaluate("form => { form.noValidate = true; form.requestSubmit() }")
        for name, text in visitors.get_credentials("clerk").items():
            await page.fill(f"main [name={name}]", text)
        await page.press("[name=password]", "Enter")
        await expect(page.locator("[name='applicant.name']")).to_have_value(MESSAGE)
        await expect(page.locator("main")).to_contain_text("Форма ещё не отправлена")


async def test_form_stays_if_its_text_is_too_large_to_carry_or_to_read(
    installation: Installation, visitors: Visitors
) -> None:
    case = await create_waiting_case(installation)
    async with visitors.page("executor", DisplaySettings("en")) as page:
        await fill_refusal_form(page, case.application)
        reasons = page.locator("[name=reasons]")
        await reasons.evaluate("field => { field.hidden = true; field.value = 'x'.repeat(1_250_000) }")
        await page.locator("main form").evaluate("form => form.requestSubmit()")
        await expect(page.locator("main form #errors")).to_contain_text("too long")
        cookies = await page.context.cookies()
        await end_browser_session(page)
        await page.locator("main form").evaluate("form => form.requestSubmit()")
        await expect(page.locator("#held")).to_contain_text("Your session has ended")
        assert await reasons.evaluate("field => field.value.length") == 1_250_000
        await page.context.add_cookies(cookies)


async def test_login_carries_as_many_inputs_as_a_form_may_have(installation: Installation, visitors: Visitors) -> None:
    case = await create_waiting_case(installation)
    page = await visitors.open_plain("executor", f"/cases/{case.application}/refuse")
    sealed = {name: page.find(f"[name={name}]").attrib["value"] for name in ("command", "key")}
    end_session(page)
    many = {f"row.{number}": "1" for number in range(1100)}
    page.show(await page.http.post(page.response.url, data={**sealed, **many, "reasons": MESSAGE}), 401)
    await page.submit(visitors.get_credentials("executor"))
    assert page.read("[name=reasons]") == MESSAGE


async def test_long_message_stays_whole_beside_its_limit(installation: Installation, visitors: Visitors) -> None:
    case = await create_waiting_case(installation)
    for length in (4001, 60_000):  # The API refuses the second one unread.
        page = await visitors.open_plain("executor", f"/cases/{case.application}?part=messages")
        await page.press(page.find("form[action*=write-to-applicant] button"), {"text": "ж" * length}, 422)
        assert page.read("[name=text]") == "ж" * length
        assert re.search("4,?000", page.read("#text-why"))


def test_no_template_lets_the_browser_cut_a_text() -> None:
    tags = (tag for path in PORTAL_DIR.rglob("*.html") for tag in re.findall("[^<]*maxlength[^>]*", path.read_text()))
    assert [tag for tag in tags if 'type="search"' not in tag and "one-time-code" not in tag] == []
