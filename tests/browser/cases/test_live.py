"""Browser tests that an open page updates when its case, sitting or work queue changes."""

import pytest
from playwright.async_api import expect

from reglament.examples.format import COMMISSION_MEMBER_USERNAMES
from reglament.examples.loading import load_example_case
from tests.browser.sample_pages import (
    REFUSAL_REASONS,
    create_sample_examination,
    create_waiting_case,
    fill_refusal_form,
)
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official
from tests.support.whole_system import PROCEDURE

SET_VISIBILITY_JS = """there => {
  Object.defineProperty(document, "hidden", { value: !there, configurable: true });
  document.dispatchEvent(new Event("visibilitychange"));
}"""


async def test_hidden_page_disconnects_and_catches_up_when_shown_again(installation, visitors):
    case = await create_waiting_case(installation)
    visitors.numbers["refused"] = case.applicant.number
    async with visitors.page("refused", DisplaySettings("kk", 360)) as page:
        async with page.expect_request("**/live"):
            await page.goto(f"/cases/{case.application}")
        async with page.expect_event("requestfailed", lambda request: request.url.endswith("/live")):
            await page.evaluate(SET_VISIBILITY_JS, False)
        refusal = {"ground": "incomplete-package", "reasons": REFUSAL_REASONS}
        await case.send_command("executor", f"/api/intake/v1/applications/{case.application}/refusal", refusal)
        await page.evaluate(SET_VISIBILITY_JS, True)
        await page.locator(".now").get_by_text(REFUSAL_REASONS).wait_for()


async def test_open_page_asks_the_applicant_to_answer_an_expert(installation, visitors):
    case = await create_sample_examination(installation, "Жақсы жоба")
    visitors.numbers["asked"], url = case.applicant.number, f"/cases/{case.application}"
    expert = await visitors.open_plain("expert-2", url, "ru")
    async with visitors.page("asked", DisplaySettings("ru", 360)) as page:
        async with page.expect_response("**/live"):
            await page.goto(url)
        await expert.submit({"text": "Образец испытан?"}, "Задать вопрос заявителю")
        await page.get_by_label("Ваш ответ эксперту").fill("Да")
        card = await page.locator("section.now").inner_text()
        assert "Ответьте на вопрос эксперта" in card
        assert "ничего не нужно" not in card
        await page.get_by_role("button", name="Ответить эксперту").click()
        await page.locator("section.now").get_by_text("От вас сейчас ничего не нужно").wait_for()


async def test_ballot_appears_on_a_members_open_page_after_the_discussion(installation, visitors):
    case, (_, example_case) = await create_waiting_case(installation, acts=3), load_example_case(PROCEDURE, "granted")
    await installation.stage.move_demo_clock(case.parse_local_time(example_case.acts[3].at))
    sitting = f"/api/commission/v1/sittings/{case.sitting}"
    await case.send_command(
        "secretary",
        f"{sitting}/roll-call",
        {"present": [installation.stage.accounts[m] for m in COMMISSION_MEMBER_USERNAMES]},
    )
    async with visitors.page("member-1", DisplaySettings("kk", 360)) as page:
        await page.goto(f"/sittings/{case.sitting}")
        assert await page.locator("#ballot").count() == 0
        await case.send_command(
            "secretary", f"{sitting}/items/{case.application}/note", {"note": "Сұрақтарға жауап берілді."}
        )
        await page.locator("#ballot").wait_for()


async def test_confirmation_stays_when_an_update_reloads_the_page(
    installation: Installation, visitors: Visitors
) -> None:
    """A page reloads when it gains a section, which can happen just after a command if an event arrives late."""
    case = await create_waiting_case(installation)
    async with visitors.page("executor", DisplaySettings()) as page:
        await fill_refusal_form(page, case.application)
        await page.route("**/live", lambda route: route.abort())
        async with page.expect_event("load"):
            await page.locator("main form button").last.click()
        confirmation = await page.inner_text("p.done")
        async with page.expect_event("load"):
            await page.evaluate("document.querySelector('aside section').remove(); void fresh()")
        assert await page.locator("p.done").all_inner_texts() == [confirmation]


async def test_queue_that_opened_in_a_hidden_tab_catches_up_when_shown(installation, visitors):
    async with visitors.page("executor", DisplaySettings("kk", 1280)) as page:
        await page.route("**/live", lambda route: route.abort())
        await page.goto("/")
        await page.evaluate(SET_VISIBILITY_JS, False)
        await page.unroute("**/live")
        case = await create_waiting_case(installation, "Жасырын қойындыдағы өтінім")
        await page.evaluate("void (performance.now = () => Infinity)")
        await page.evaluate(SET_VISIBILITY_JS, True)
        await page.locator(f'#queue a[href="/cases/{case.application}"]').wait_for()


async def test_new_work_appears_on_the_open_page(
    installation: Installation, visitors: Visitors, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("services.notification.queues.live.MIN_UPDATE_INTERVAL_SECONDS", 0.1)
    async with visitors.page("executor", DisplaySettings("kk", 1280)) as page:
        async with page.expect_response("**/live"):
            await page.goto("/")
        case = await create_waiting_case(installation, "Жаңа келген өтінім")
        await page.locator(f'#queue a[href="/cases/{case.application}"]').wait_for()


async def test_page_warns_during_an_outage_and_then_catches_up(installation, visitors):
    case = await create_waiting_case(installation)
    async with visitors.page("executor", DisplaySettings("en")) as page:
        await page.route("**/live", lambda route: route.fulfill(status=502))
        try:
            await page.goto(f"/cases/{case.application}")
            await page.get_by_text("may be out of date").wait_for()
            refusal = {"ground": "incomplete-package", "reasons": REFUSAL_REASONS}
            await case.send_command("executor", f"/api/intake/v1/applications/{case.application}/refusal", refusal)
        finally:
            await page.unroute("**/live")
        await page.get_by_role("heading", name="How to complain").wait_for()
        await expect(page.locator("section.now")).to_contain_text(REFUSAL_REASONS)
        await expect(page.locator("#offline")).to_be_hidden()


async def test_refresh_keeps_a_fold_open(installation, visitors):
    visitors.numbers["operator"] = (await hire_official(installation, ["operator"], [None])).number
    async with visitors.page("operator", DisplaySettings("en")) as page:
        await page.goto("/system")
        await page.locator("[data-fresh] summary").first.click()
        await page.evaluate("document.querySelector('[data-fresh] h2').remove(); fresh()")
        await expect(page.locator("[data-fresh] details").first).to_have_attribute("open", "")


async def test_tab_counts_a_message_that_has_just_come(installation, visitors):
    case = await create_waiting_case(installation)
    clerk = await visitors.open_plain("clerk", f"/cases/{case.application}?part=messages")
    async with visitors.page("executor", DisplaySettings("en")) as page:
        async with page.expect_response("**/live"):
            await page.goto(f"/cases/{case.application}?part=papers")
        await clerk.submit({"text": "Please call us."})
        await expect(page.locator(".head nav b")).to_have_text("1")


async def test_confirmation_survives_a_refresh_of_the_page_head(installation, visitors):
    visitors.numbers["operator"] = (await hire_official(installation, ["operator"], [None])).number
    async with visitors.page("operator", DisplaySettings("en")) as page:
        await page.goto("/system")
        await page.locator(".head").evaluate("head => head.insertAdjacentHTML('afterend', '<p class=done>Saved</p>')")
        await page.evaluate("fresh()")
        assert await page.locator("p.done").all_inner_texts() == ["Saved"]
