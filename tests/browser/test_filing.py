"""An application from home: on a phone, in Kazakh, with an electronic signature."""

from collections import Counter

from playwright.async_api import Page, Route

from reglament.demo.driver import Driver
from reglament.demo.stage import InventedApplicant
from reglament.demo.worked_cases import load
from shared.papers.enclosed import enclosed_in
from tests.browser.hands import Hands
from tests.browser.visitors import Look, Visitors
from tests.browser.walker import Walker
from tests.journeys.conftest import PROCEDURE
from tests.journeys.town import Town

PHONE = Look("kk", 360)
PARTS = ("give-own-data", "give-project", "give-documents")


async def log_in(page: Page, number: str) -> None:
    """From the service's page, and back to it."""
    await page.goto(f"/services/{PROCEDURE}")
    await page.get_by_text("Өтінім беру").click()
    await page.fill("[name=number]", number)
    await page.click("[data-eds]")
    await page.get_by_role("button", name="Өтінім беру").wait_for()


async def fill(page: Page, visitors: Visitors, number: str) -> None:
    """To a draft in which nothing lacks."""
    answers = {"tel": "+77015550123", "email": "aliya@example.kz", "decimal": "3000000"}
    walker = Walker(visitors, PHONE, Hands(), answers, case=number)
    await page.get_by_role("button", name="Өтінім беру").click()
    for part in PARTS:
        await page.click(f"[data-command={part}]")
        await walker.send(page, page.locator("main form").last)


async def sign(page: Page) -> str:
    """The whole is read and signed; returns the application."""
    await page.click("[data-command=file-application]")
    await page.check("[name=consent]")
    await page.press("[name=consent]", "Enter")
    await page.wait_for_url("**/cases/*")
    return page.url.partition("?")[0].rsplit("/", 1)[1]


async def test_is_filed_signed_and_followed(town: Town, visitors: Visitors) -> None:
    number = InventedApplicant.invent("from home", town.stage.published).number
    async with visitors.page("", PHONE) as page:
        await log_in(page, number)
        await fill(page, visitors, number)
        application = await sign(page)
        await page.get_by_text("Өтінім тіркелді").first.wait_for()
        assert "KRG/2019/" in await page.locator(".over").inner_text()
        paper = await (await page.request.get(f"/cases/{application}/papers/0")).body()
        assert [signed.holder.iin for signed, _ in enclosed_in(paper).signatures] == [number]
        await town.do("executor", f"/api/intake/v1/applications/{application}/admission", {})
        await page.locator("[aria-current=step]", has_text="Күн тәртібі").wait_for()
        await page.context.clear_cookies()


async def test_a_file_that_is_no_scan_is_named_and_the_others_stay_chosen(town: Town, visitors: Visitors) -> None:
    async with visitors.page("", PHONE) as page:
        await log_in(page, town.newcomer())
        await page.get_by_role("button", name="Өтінім беру").click()
        await page.click("[data-command=give-documents]")
        scans = page.locator("[type=file]")
        for place, content in enumerate((b"%PDF-1.4", b"")):
            await scans.nth(place).set_input_files({"name": "a.pdf", "mimeType": "application/pdf", "buffer": content})
        await page.click("main form button")
        told, chosen = await page.locator(".errors").inner_text(), await scans.first.input_value()
        await page.context.clear_cookies()
    assert "Бизнес-жоспар: Файлдың пішімі танылмады. PDF, JPEG немесе PNG" in told
    assert chosen.endswith("a.pdf")


async def test_a_wrong_key_and_a_change_on_another_device_are_told_and_it_is_filed_after_all(
    town: Town, visitors: Visitors
) -> None:
    number = town.newcomer()
    async with visitors.page("", PHONE) as page, visitors.page("", PHONE) as other:
        await log_in(page, number)
        await fill(page, visitors, number)
        await other.goto(page.url.partition("?")[0] + "/give-project")
        await page.click("[data-command=file-application]")
        await page.check("[name=consent]")
        anothers = {"text": (await _to_sign(page))["text"], "whose": {"iin": town.newcomer()}}
        await page.route(lambda url: url.endswith("?text"), lambda route: route.fulfill(json=anothers), times=1)
        await page.click("[data-eds]")
        await page.get_by_text("ЖСН немесе БСН-ге берілген кілтпен қол қойыңыз").wait_for()
        await other.fill('[name="project.title"]', "Дүкен")
        await other.click("main form button")
        await other.locator("[role=status]").wait_for()
        await page.click("[data-eds]")
        await page.get_by_text("өтінім өзгерді").wait_for()
        await page.click("[data-eds]")
        await page.get_by_role("heading", name="Дүкен").wait_for()
        await page.context.clear_cookies()


async def _to_sign(page: Page) -> dict[str, str]:
    return await page.locator("main form").evaluate(
        "async form => (await fetch(form.action + '?text', {method: 'POST', body: new FormData(form)})).json()"
    )


async def test_without_javascript_it_is_filed_by_the_account_that_the_counter_proved(
    town: Town, visitors: Visitors
) -> None:
    number, plain = town.newcomer(), Visitors(visitors.browser, town.url, {"java_script_enabled": False})
    async with plain.page("clerk", PHONE) as page:
        await page.goto(f"/services/{PROCEDURE}")
        await page.click("[data-command=give-first-code]")
        await Walker(plain, PHONE, Hands(), {"numeric": number}).fill(page.locator("main form"))
        await page.click("main form button")
        code = await page.locator(".code").inner_text()
    async with plain.page("", PHONE) as page:
        await page.goto("/password")
        for name, typed in (("number", number), ("code", code), ("password", "үйден беремін")):
            await page.fill(f"[name={name}]", typed)
        await page.click("main form button")
        await page.get_by_role("link", name="Қызметті таңдау").click()
        await page.click(f'[href$="{PROCEDURE}"]')
        await fill(page, plain, number)
        await page.click("[data-command=file-application]")
        await page.check("[name=consent]")
        assert "JavaScript қосулы болуы керек. Онсыз да ЭЦҚ-сыз" in await page.locator("main").inner_text()
        await page.get_by_role("button", name="ЭЦҚ-сыз қол қою").click()
        await page.wait_for_url("**/cases/*")
    await plain.leave()


async def test_an_official_signs_what_they_typed(town: Town, visitors: Visitors) -> None:
    case = Driver(town.stage, load(PROCEDURE, "portal-refused")[1])
    await case.settled(await case.register(case.worked.acts[0]))
    async with visitors.page("executor", PHONE) as page:
        await page.goto(f"/cases/{case.application}/refuse")
        await page.locator("[name=ground]").first.check()
        await page.fill("[name=reasons]", "Смета жоқ.\nАнықтама ескірген.")
        await page.click("[data-eds]")
        await page.locator("[role=status]").wait_for()
    _, paper = await (await case.cabinet()).file(f"/api/intake/v1/applications/{case.application}/refusal/paper")
    assert [signed.holder.iin for signed, _ in enclosed_in(paper).signatures] == [visitors.numbers["executor"]]


async def test_a_step_of_a_system_that_isnt_connected_says_what_happens_instead(visitors: Visitors) -> None:
    async with visitors.page("", PHONE) as page:
        await page.goto("/services/karaganda-2019/infrastructure")
        await page.get_by_text("Портал арқылы беру тәртібі").click()
        await page.get_by_text("Шлюз қосылмаған, портал ақы алмайды").wait_for()


async def test_is_filed_once_though_the_first_answer_to_everything_is_lost(town: Town, visitors: Visitors) -> None:
    number, sent = InventedApplicant.invent("lost", town.stage.published).number, Counter[str]()

    async def lose_the_first(route: Route) -> None:
        sent[route.request.url] += 1
        if route.request.method != "POST" or sent[route.request.url] > 1:
            return await route.continue_()
        await route.fetch(max_redirects=0)
        return await route.abort()

    async with visitors.page("", PHONE) as page:
        await log_in(page, number)
        await page.route("**/*", lose_the_first)
        await fill(page, visitors, number)
        await sign(page)
        await page.goto("/")
        assert await page.locator(".work li").count() == 1
        await page.context.clear_cookies()
    assert {count for url, count in sent.items() if url.endswith(("-application", *PARTS))} == {2}
