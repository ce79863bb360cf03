"""Browser tests of online filing: on a phone, in Kazakh, with a digital signature."""

from collections import Counter
from dataclasses import replace

import pytest
from playwright.async_api import FilePayload, Page, Route

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import FictionalApplicant
from reglament.examples.loading import load_example_case
from shared.documents.embedded_signatures import verify_embedded_signatures
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.input_methods import PointerInput
from tests.browser.visitors import DisplaySettings, Visitors
from tests.browser.walker import PageWalker
from tests.journeys.installation import Installation
from tests.support.whole_system import PROCEDURE

PHONE = DisplaySettings("kk", 360)
DRAFT_SECTIONS = ("give-own-data", "give-project", "give-documents")


async def log_in(page: Page, number: str) -> None:
    """Log in by certificate, starting from the service's page and returning to it."""
    await page.goto(f"/services/{PROCEDURE}")
    await page.get_by_text("Өтінім беру").click()
    await page.fill("[name=number]", number)
    await page.click("[data-eds]")
    await page.get_by_role("button", name="Өтінім беру").wait_for()


async def fill_draft(page: Page, visitors: Visitors, number: str) -> None:
    """Start a draft and fill in all its required sections."""
    answers = {"tel": "+77015550123", "email": "aliya@example.kz", "decimal": "3000000"}
    walker = PageWalker(visitors, PHONE, PointerInput(), answers, case=number)
    await page.get_by_role("button", name="Өтінім беру").click()
    for part in DRAFT_SECTIONS:
        await page.click(f"[data-command={part}]")
        await walker.submit(page, page.locator("main form").last)


async def sign_and_file(page: Page) -> str:
    """Review the draft, sign it and return the application's id."""
    await page.click("[data-command=file-application]")
    assert "Дербес деректер операторы: Қарағанды" in await page.locator("#consent").inner_text()
    await page.check("[name=consent]")
    await page.press("[name=consent]", "Enter")
    await page.wait_for_url("**/cases/*")
    return page.url.partition("?")[0].rsplit("/", 1)[1]


async def test_application_is_signed_filed_and_updated_live(installation: Installation, visitors: Visitors) -> None:
    number = FictionalApplicant.generate_applicant("from home", installation.stage.published).number
    async with visitors.page("", PHONE) as page:
        await log_in(page, number)
        await fill_draft(page, visitors, number)
        await page.goto(f"/services/{installation.stage.published.edition.code}")
        await page.click("main a[href^='/drafts/']")  # The service's page leads back to the started draft.
        application = await sign_and_file(page)
        await page.get_by_text("Өтінім тіркелді").first.wait_for()
        assert "KRG/2019/" in await page.locator(".over").inner_text()
        pdf = await (await page.request.get(f"/cases/{application}/papers/0")).body()
        assert [signed.certificate_holder.iin for signed, _ in verify_embedded_signatures(pdf).signatures] == [number]
        await installation.send_ok("executor", f"/api/intake/v1/applications/{application}/admission", {})
        await page.locator("[aria-current=step]", has_text="Күн тәртібі").wait_for()


async def test_invalid_upload_is_reported_and_the_other_files_stay_selected(
    installation: Installation, visitors: Visitors
) -> None:
    async with visitors.page("", PHONE) as page:
        await log_in(page, installation.new_iin())
        await page.get_by_role("button", name="Өтінім беру").click()
        await page.click("[data-command=give-documents]")
        scans = page.locator("[type=file]")
        for index, content in enumerate((make_sample_scan_pdf(""), b"")):
            await scans.nth(index).set_input_files({"name": "a.pdf", "mimeType": "application/pdf", "buffer": content})
        await page.click("main form button")
        error_text, chosen = await page.locator(".errors").inner_text(), await page.locator(".files").inner_text()
    assert "Бизнес-жоспар: Файлдың пішімі танылмады. Файл бос." in error_text
    assert chosen.strip().endswith("a.pdf")


async def test_photos_are_added_one_after_another_and_removed_singly(
    installation: Installation, visitors: Visitors
) -> None:
    async with visitors.page("", PHONE) as page:
        await log_in(page, installation.new_iin())
        await page.get_by_role("button", name="Өтінім беру").click()
        for names, removed in ((("front", "blurred", "back"), "Алып тастау: blurred"), (("third",), None)):
            await page.click("[data-command=give-documents]")
            for name in names:
                file = FilePayload(name=name, mimeType="application/pdf", buffer=make_sample_scan_pdf(name))
                await page.locator("[type=file]").first.set_input_files(file)
            await (page.get_by_label(removed) if removed else page.locator("[name=removed_files]").first).click()
            await page.click("main form button")
            await page.locator("[role=status]").wait_for()
        links = [await link.get_attribute("href") or "" for link in await page.locator(".scans .narrow-only").all()]
        files = [await (await page.request.get(link)).body() for link in links]
    assert files == [make_sample_scan_pdf("back"), make_sample_scan_pdf("third")]


async def test_filing_succeeds_after_a_wrong_key_and_a_concurrent_change_are_reported(
    installation: Installation, visitors: Visitors
) -> None:
    number = installation.new_iin()
    async with visitors.page("", PHONE) as page, visitors.page("", PHONE) as other:
        await log_in(page, number)
        await fill_draft(page, visitors, number)
        await other.context.add_cookies(await page.context.cookies())
        await other.goto(page.url.partition("?")[0] + "/give-project")
        await page.click("[data-command=file-application]")
        await page.check("[name=consent]")
        wrong_signer = {"text": (await _fetch_text_to_sign(page))["text"], "whose": {"iin": installation.new_iin()}}
        await page.route(lambda url: url.endswith("?text"), lambda route: route.fulfill(json=wrong_signer), times=1)
        await page.click("[data-eds]")
        await page.get_by_text("ЖСН немесе БСН-ге берілген кілтпен қол қойыңыз").wait_for()
        await other.fill('[name="project.title"]', "Дүкен")
        await other.click("main form button")
        await other.locator("[role=status]").wait_for()
        await page.click("[data-eds]")
        await page.get_by_text("өтінім өзгерді").wait_for()
        await page.click("[data-eds]")
        await page.get_by_role("heading", name="Дүкен").wait_for()


async def _fetch_text_to_sign(page: Page) -> dict[str, str]:
    return await page.locator("main form").evaluate(
        "async form => (await fetch(form.action + '?text', {method: 'POST', body: new FormData(form)})).json()"
    )


async def test_applicant_with_a_counter_code_can_file_without_javascript(
    installation: Installation, visitors: Visitors
) -> None:
    number, phone = installation.new_iin(), replace(PHONE, has_script=False)
    async with visitors.page("clerk", phone) as page:
        await page.goto(f"/services/{PROCEDURE}")
        await page.click("[data-command=give-first-code]")
        await PageWalker(visitors, PHONE, PointerInput(), {"numeric": number}).fill(page.locator("main form"))
        await page.click("main form button")
        code = await page.locator(".code").inner_text()
    async with visitors.page("", phone) as page:
        await page.goto("/password")
        for name, typed in (("number", number), ("code", code), ("password", "үйден беремін")):
            await page.fill(f"[name={name}]", typed)
        await page.click("main form button")
        await page.get_by_role("link", name="Қызметті таңдау").click()
        await page.click(f'[href$="{PROCEDURE}"]')
        await fill_draft(page, visitors, number)
        await page.click("[data-command=file-application]")
        await page.check("[name=consent]")
        assert "JavaScript қосулы болуы керек. Онсыз да ЭЦҚ-сыз" in await page.locator("main").inner_text()
        await page.get_by_role("button", name="ЭЦҚ-сыз қол қою").click()
        await page.wait_for_url("**/cases/*")


async def test_official_signs_a_refusal_with_their_certificate(installation: Installation, visitors: Visitors) -> None:
    case = ExampleCaseDriver(installation.stage, load_example_case(PROCEDURE, "portal-refused")[1])
    await case.wait_for_automatic_steps(await case.intake.file_application(case.example_case.acts[0]))
    async with visitors.page("executor", PHONE) as page:
        await page.goto(f"/cases/{case.application}/refuse")
        await page.locator("[name=ground]").first.check()
        await page.fill("[name=reasons]", "Смета жоқ.\nАнықтама ескірген.")
        await page.click("[data-eds]")
        await page.locator("[role=status]").wait_for()
    _, pdf = await (await case.get_applicant_client()).file(
        f"/api/intake/v1/applications/{case.application}/refusal/paper"
    )
    assert [signed.certificate_holder.iin for signed, _ in verify_embedded_signatures(pdf).signatures] == [
        visitors.numbers["executor"]
    ]


async def test_portal_step_of_an_unconnected_system_explains_its_replacement(visitors: Visitors) -> None:
    page = await visitors.open_plain("", "/services/karaganda-2019/infrastructure", "kk")
    assert "Шлюз қосылмаған, портал ақы алмайды" in page.read()


@pytest.mark.exhaustive
async def test_application_is_filed_once_although_every_first_response_is_lost(
    installation: Installation, visitors: Visitors
) -> None:
    number, sent = FictionalApplicant.generate_applicant("lost", installation.stage.published).number, Counter[str]()

    async def drop_first_response(route: Route) -> None:
        sent[route.request.url] += 1
        if route.request.method != "POST" or sent[route.request.url] > 1:
            return await route.continue_()
        await route.fetch(max_redirects=0)
        return await route.abort()

    async with visitors.page("", PHONE) as page:
        await log_in(page, number)
        await page.route("**/*", drop_first_response)
        await fill_draft(page, visitors, number)
        await sign_and_file(page)
        await page.goto("/")
        assert await page.locator(".work li").count() == 1
    assert {count for url, count in sent.items() if url.endswith(("-application", *DRAFT_SECTIONS))} == {2}
