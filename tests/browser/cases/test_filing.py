"""Browser tests of online filing: on a phone, in Kazakh, with a digital signature."""

from collections import Counter

import pytest
from playwright.async_api import FilePayload, Page, Route

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import FictionalApplicant
from reglament.examples.loading import load_example_case
from shared.documents.embedded_signatures import verify_embedded_signatures
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.input_methods import PointerInput
from tests.browser.plain_page import PlainPage
from tests.browser.sample_pages import create_waiting_case
from tests.browser.visitors import DisplaySettings, Visitors
from tests.browser.walker import FormFiller, PageWalker
from tests.journeys.installation import Installation
from tests.support.whole_system import PROCEDURE

PHONE = DisplaySettings("kk", 360)
DRAFT_SECTIONS = ("give-own-data", "give-project", "give-documents")
DRAFT_ANSWERS = {"tel": "+77015550123", "email": "aliya@example.kz", "decimal": "3000000"}


async def log_in(page: Page, number: str) -> None:
    """Log in by certificate, starting from the service's page and returning to it."""
    await page.goto(f"/services/{PROCEDURE}")
    await page.get_by_role("link", name="Өтініш беру").click()
    await page.fill("[name=number]", number)
    await page.click("[data-eds]")
    await page.get_by_role("button", name="Өтініш беру").wait_for()


async def fill_draft(page: PlainPage, visitors: Visitors) -> None:
    """Start a draft from the service's page and fill in all its required sections."""
    await page.submit(button="Өтініш беру")
    for part in DRAFT_SECTIONS:
        await page.follow(f"[data-command={part}]")
        await PageWalker(visitors, PHONE, filler=FormFiller(DRAFT_ANSWERS)).submit_plain(page)


async def open_second_window(page: Page, visitors: Visitors) -> PlainPage:
    """Open the same page in the same session, over plain HTTP."""
    other = PlainPage(await visitors.get_client(""))
    for cookie in await page.context.cookies():
        other.http.cookies.set(cookie["name"], cookie["value"], cookie["domain"])
    await other.goto(page.url)
    return other


async def sign_with_wrong_key(page: Page, number: str) -> None:
    request = await page.locator("main form").evaluate(
        "async form => (await fetch(form.action + '?text', {method: 'POST', body: new FormData(form)})).json()"
    )
    wrong_signer = {"text": request["text"], "whose": {"iin": number}}
    await page.route(lambda url: url.endswith("?text"), lambda route: route.fulfill(json=wrong_signer), times=1)
    await page.click("[data-eds]")


@pytest.mark.typesets
async def test_application_is_signed_after_a_wrong_key_and_a_concurrent_change_are_reported(
    installation: Installation, visitors: Visitors
) -> None:
    number = installation.new_iin()
    async with visitors.page("", PHONE) as page:
        await log_in(page, number)
        other = await open_second_window(page, visitors)
        await fill_draft(other, visitors)
        await other.goto(f"/services/{PROCEDURE}")
        await other.follow("main a[href*=/drafts/]")  # The service's page leads back to the started draft.
        await page.goto(other.find("[data-command=file-application]").get("href"))
        assert "Дербес деректер операторы: Қарағанды" in await page.locator("#consent").inner_text()
        await page.check("[name=consent]")
        await sign_with_wrong_key(page, installation.new_iin())
        await page.get_by_text("ЖСН немесе БСН-ге берілген кілтпен қол қойыңыз").wait_for()

        await other.follow("[data-command=give-project]")
        await other.submit({"project.title": "Дүкен"})
        await page.click("[data-eds]")
        await page.get_by_text("өтініш өзгерді").wait_for()

        await page.press("[name=consent]", "Enter")
        await page.get_by_role("heading", name="Дүкен").wait_for()
        await page.locator("section.now").get_by_role("heading", name="Құжаттарды тексеру").wait_for()
        await page.locator("#nothing-needed").wait_for()
        history = page.locator("details", has_text="Өтініш тіркелді").first
        await history.locator("summary").first.click()
        await history.get_by_text("Өтініш тіркелді").first.wait_for()
        assert "KRG/2019/" in await page.locator(".head").inner_text()
        application = page.url.partition("?")[0].rsplit("/", 1)[1]
        pdf = await (await page.request.get(f"/cases/{application}/papers/0")).body()
        assert [signed.certificate_holder.iin for signed, _ in verify_embedded_signatures(pdf).signatures] == [number]
        await installation.send_ok("executor", f"/api/intake/v1/applications/{application}/admission", {})
        await page.locator("[aria-current=step]", has_text="Күн тәртібі").wait_for()


@pytest.fixture
async def documents_form(installation: Installation, visitors: Visitors) -> str:
    """The address of the form for the documents of a new draft, which belongs to `applicant`."""
    visitors.numbers["applicant"] = (await create_waiting_case(installation)).applicant.number
    page = await visitors.open_plain("applicant", f"/services/{PROCEDURE}", "kk")
    await page.submit(button="Өтініш беру")
    return page.find("[data-command=give-documents]").attrib["href"]


async def test_invalid_upload_is_reported_and_the_other_files_stay_selected(
    visitors: Visitors, documents_form: str
) -> None:
    async with visitors.page("applicant", PHONE) as page:
        await page.goto(documents_form)
        scans = page.locator("[type=file]")
        for index, content in enumerate((make_sample_scan_pdf(""), b"")):
            await scans.nth(index).set_input_files({"name": "a.pdf", "mimeType": "application/pdf", "buffer": content})
        await page.click("main form button")
        error_text, chosen = await page.locator(".errors").inner_text(), await page.locator(".files").inner_text()
    assert "Бизнес-жоспар: Файлдың пішімі танылмады. Файл бос." in error_text
    assert chosen.strip().endswith("a.pdf")


async def test_photos_are_added_one_after_another_and_removed_singly(visitors: Visitors, documents_form: str) -> None:
    async with visitors.page("applicant", PHONE) as page:
        for names, removed in ((("front", "blurred", "back"), "Алып тастау: blurred"), (("third",), None)):
            await page.goto(documents_form)
            for name in names:
                file = FilePayload(name=name, mimeType="application/pdf", buffer=make_sample_scan_pdf(name))
                await page.locator("[type=file]").first.set_input_files(file)
            await (page.get_by_label(removed) if removed else page.locator("[name=removed_files]").first).click()
            await page.click("main form button")
            await page.locator("[role=status]").wait_for()
        links = [await link.get_attribute("href") or "" for link in await page.locator("#scans .narrow-only").all()]
        files = [await (await page.request.get(link)).body() for link in links]
    assert files == [make_sample_scan_pdf("back"), make_sample_scan_pdf("third")]


async def test_applicant_with_a_counter_code_can_file_without_javascript(
    installation: Installation, visitors: Visitors
) -> None:
    number = installation.new_iin()
    clerk = await visitors.open_plain("clerk", f"/services/{PROCEDURE}", "kk")
    await clerk.follow("[data-command=give-first-code]")
    await clerk.submit(FormFiller({"numeric": number}).choose_answers(clerk.find("main form")))

    page = await visitors.open_plain("", f"/login?to=/services/{PROCEDURE}", "kk")
    await page.follow("a[href*=/password]")
    await page.submit({"number": number, "code": clerk.read("[data-code]"), "password": "үйден беремін"})
    assert page.response.url.path == f"/services/{PROCEDURE}"
    await page.goto("/")
    assert not page.select("main .notice")
    await page.follow(text="Қызметті таңдау")
    await page.follow(f"[href=/services/{PROCEDURE}]")
    await fill_draft(page, visitors)
    await page.follow("[data-command=file-application]")
    assert "JavaScript қосулы болуы керек. Онсыз да ЭЦҚ-сыз" in page.read("main noscript")
    await page.submit({"consent": "yes"}, "ЭЦҚ-сыз қол қою")
    assert page.response.url.path.startswith("/cases/")


@pytest.mark.typesets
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
    page = await visitors.open_plain("", "/services/karaganda-2019/infrastructure/diagrams", "kk")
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
        walker = PageWalker(visitors, PHONE, PointerInput(), FormFiller(DRAFT_ANSWERS))
        await page.get_by_role("button", name="Өтініш беру").click()
        for part in DRAFT_SECTIONS:
            await page.click(f"[data-command={part}]")
            await walker.submit(page, page.locator("main form").last)
        await page.click("[data-command=file-application]")
        await page.check("[name=consent]")
        await page.click("[data-eds]")
        await page.wait_for_url("**/cases/*")
        await page.goto("/")
        assert await page.locator(".work li").count() == 1
    assert {count for url, count in sent.items() if url.endswith(("-application", *DRAFT_SECTIONS))} == {2}
