"""Browser tests of the conversation in a case, and of the mistakes at the counter that a clerk can avoid or undo."""

from collections.abc import AsyncIterator
from typing import Any

import pytest
from playwright.async_api import Browser, FilePayload, Page, expect

from reglament.demo.driver import ExampleCaseDriver
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.filing import INTAKE, NOTIFICATION, REGISTERED_AT
from tests.journeys.installation import Installation
from tests.journeys.officials import HARDSHIP, play_between, prepare_example_case
from tests.support.whole_system import PROCEDURE

DESK, PHONE = DisplaySettings("ru"), DisplaySettings("ru", 360)
NEW_CARD = make_sample_scan_pdf("a sharper identity card")
QUESTION, NOTE = "Шешім қашан болады?", "Плохо слышит, звонить дочери"


@pytest.fixture(params=[True, False], ids=["with script", "without script"])
async def clerks(
    installation: Installation, browser: Browser, request: pytest.FixtureRequest
) -> AsyncIterator[Visitors]:
    visitors = Visitors(browser, installation.url, {"java_script_enabled": request.param})
    yield visitors
    await visitors.close()


async def register_hardship(installation: Installation) -> ExampleCaseDriver:
    case = await prepare_example_case(installation, HARDSHIP)
    await play_between(case, "register", "report")
    return case


async def press(page: Page, title: str) -> None:
    """Press a form's button and wait for the page that confirms the command."""
    async with page.expect_navigation():
        await page.get_by_role("button", name=title).click()
    await expect(page.locator(".errors")).to_have_count(0)


async def is_listed_as_unanswered(installation: Installation, case: ExampleCaseDriver) -> bool:
    await installation.wait_until_consistent(case.application)
    rows = (await installation.get("head", f"{INTAKE}/register", unanswered="true"))["items"]
    return case.application in [row["id"] for row in rows]


async def get_deadlines(installation: Installation, case: ExampleCaseDriver) -> Any:
    await installation.wait_until_consistent(case.application)
    state = await installation.get("head", f"{NOTIFICATION}/applications/{case.application}")
    return [(step["step"], step["due"]) for step in state["open"]], state["total_due"], state["pauses"]


@pytest.mark.exhaustive
async def test_question_clears_after_a_reply_and_a_replaced_card_moves_no_deadline(
    installation: Installation, visitors: Visitors
) -> None:
    case = await register_hardship(installation)
    visitors.numbers["citizen"], url = case.applicant.number, f"/cases/{case.application}"
    deadlines = await get_deadlines(installation, case)
    async with visitors.page("citizen", PHONE) as phone, visitors.page("executor", DESK) as desk:
        await phone.goto(url)
        await phone.get_by_label("Ваш вопрос или сообщение").fill(QUESTION)
        await press(phone, "Отправить сообщение")

        await desk.goto(url)
        await desk.get_by_text("Добавить заметку").click()
        await desk.get_by_label("Заметка").fill(NOTE)
        await press(desk, "Сохранить заметку")
        await expect(desk.locator("#notes")).to_contain_text(NOTE)
        await expect(desk.locator("#conversation")).to_contain_text("Ждёт ответа")
        assert await is_listed_as_unanswered(installation, case)

        await desk.get_by_label("Ответ").fill("После обследования.")
        await press(desk, "Отправить заявителю")
        await expect(desk.locator("#conversation")).not_to_contain_text("Ждёт ответа")
        assert not await is_listed_as_unanswered(installation, case)

        await desk.locator("summary", has_text="Запросить документ заново").click()
        await desk.check("[name=document][value=identity]")
        await desk.get_by_label("Что не так с документом").fill("Не видно номера.")
        await press(desk, "Запросить документ заново")

        await phone.reload()
        await expect(phone.locator(".thread li")).to_contain_text([QUESTION, "После обследования.", "Не видно номера."])
        await expect(phone.locator("main")).not_to_contain_text(NOTE)
        await phone.set_input_files("[name='documents.identity.scan']", to_file(NEW_CARD))
        await press(phone, "Передать новый документ")
        link = await phone.locator(".thread li", has_text="Документ заменён").locator("a").first.get_attribute("href")
        assert await (await phone.request.get(link or "")).body() == NEW_CARD
        await expect(phone.locator("#replacement")).to_have_count(0)
    assert await get_deadlines(installation, case) == deadlines


def to_file(content: bytes) -> FilePayload:
    return FilePayload(name="card.pdf", mimeType="application/pdf", buffer=content)


async def register_at_counter(page: Page, number: str) -> None:
    await page.goto(f"/services/{PROCEDURE}/register")
    texts = {"applicant.number": number, "applicant.name": "Күләш Сейітова", "applicant.phone": "+77015550123"}
    texts |= {"project.title": "Наубайхана", "project.kind_of_activity": "Нан пісіру", "project.amount": "3000000"}
    texts |= {f"documents.{code}.sheets": "1" for code in ("application-form", "business-plan", "no-tax-arrears")}
    for name, text in texts.items():
        await page.fill(f"[name='{name}']", text)
    for name, value in (("applicant.kind", "entrepreneur"), ("applicant.language", "kk"), ("consent", "yes")):
        await page.check(f"[name='{name}'][value={value}]")
    await page.set_input_files("[name='documents.identity.scan']", to_file(NEW_CARD))
    await page.locator("main form button").last.click()
    await page.wait_for_url("**/receipt*")


async def test_back_after_a_registration_shows_an_empty_form(installation: Installation, clerks: Visitors) -> None:
    await installation.set_clock(REGISTERED_AT)
    async with clerks.page("clerk", DESK) as page:
        await register_at_counter(page, installation.new_iin())
        next_applicant = page.get_by_role("link", name="Следующий заявитель")
        await expect(next_applicant).to_have_attribute("href", f"/services/{PROCEDURE}/register")
        await page.go_back()
        await expect(page.locator("[name=consent]")).not_to_be_checked()
        for name in ("applicant.name", "documents.identity.scan", "documents.business-plan.sheets"):
            await expect(page.locator(f"[name='{name}']")).to_have_value("")


@pytest.mark.exhaustive
async def test_clerk_corrects_a_name_registers_again_after_a_wrong_iin_and_removes_a_scan(
    installation: Installation, visitors: Visitors
) -> None:
    await installation.set_clock(REGISTERED_AT)
    number = installation.new_iin()
    async with visitors.page("clerk", DESK) as page:
        await register_at_counter(page, installation.new_iin())
        wrong = page.url.split("/")[-2]
        await page.goto(f"/cases/{wrong}")
        await expect(page.locator("[data-telephone]")).to_be_visible()
        await page.get_by_text("Имя, контакты или другие данные").click()
        await expect(page.locator("[name='project.title']")).to_be_visible()
        await expect(page.locator("[name=name]")).to_have_value("Күләш Сейітова")
        await page.fill("[name=name]", "Күләш Сейітқызы")
        await page.fill("[name=reason]", "Опечатка")
        await press(page, "Исправить ошибку в регистрации")

        await page.get_by_text("Неверный ИИН или БИН").click()
        await page.fill("[name=reason]", "Сверили с удостоверением")
        await press(page, "Аннулировать регистрацию")
        await page.fill("[name='applicant.number']", number)
        await page.check("[name=consent]")
        await press(page, "Зарегистрировать с верным ИИН")
        right = page.url.split("/")[-2]
        old, new = [await installation.get("clerk", f"{INTAKE}/applications/{case}") for case in (wrong, right)]
        assert [correction["field"] for correction in old["corrections"]] == ["applicant.name"]
        assert (old["state"], new["applicant"]["number"]) == ("withdrawn", number)
        assert new["applicant"]["name"] == "Күләш Сейітқызы"
        assert (new["received_at"], new["documents"]) == (old["received_at"], old["documents"])

        scan = f"/cases/{right}/documents/{next(d['digest'] for d in new['documents'] if d['digest'])}"
        assert await (await page.request.get(scan)).body() == NEW_CARD
        await page.goto(f"/cases/{right}")
        await page.get_by_text("Убрать чужой документ").click()
        await page.locator("[data-command=remove-scan]").click()
        await page.fill("[name=reason]", "Удостоверение соседа")
        await press(page, "Убрать файл из дела")
        await expect(page.locator("aside")).to_contain_text("Ошибочный файл убран")
        assert (await page.request.get(scan)).status == 410
