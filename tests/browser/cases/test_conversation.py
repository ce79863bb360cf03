"""Tests of the conversation in a case, and of the mistakes at the counter that a clerk can avoid or undo."""

import re
from typing import Any

import pytest
from playwright.async_api import FilePayload, expect

from reglament.demo.driver import ExampleCaseDriver
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.sample_pages import TICKED_AT_COUNTER, TYPED_AT_COUNTER, create_waiting_case
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.filing import INTAKE, NOTIFICATION, REGISTERED_AT
from tests.journeys.installation import Installation
from tests.journeys.officials import HARDSHIP, play_between, prepare_example_case
from tests.support.variations import variations
from tests.support.whole_system import PROCEDURE

NEW_CARD = make_sample_scan_pdf("a sharper identity card")
QUESTION, NOTE = "Шешім қашан болады?", "Плохо слышит, звонить дочери"


async def register_hardship(installation: Installation) -> ExampleCaseDriver:
    case = await prepare_example_case(installation, HARDSHIP)
    await play_between(case, "register", "report")
    return case


async def is_listed_as_unanswered(installation: Installation, case: ExampleCaseDriver) -> bool:
    await installation.wait_until_consistent(case.application)
    rows = (await installation.get("head", f"{INTAKE}/register", unanswered="true"))["items"]
    return case.application in [row["id"] for row in rows]


async def get_deadlines(installation: Installation, case: ExampleCaseDriver) -> Any:
    await installation.wait_until_consistent(case.application)
    state = await installation.get("head", f"{NOTIFICATION}/applications/{case.application}")
    return [(step["step"], step["due"]) for step in state["open"]], state["total_due"], state["pauses"]


async def test_question_clears_after_a_reply_and_a_replaced_card_moves_no_deadline(
    installation: Installation, visitors: Visitors
) -> None:
    case = await register_hardship(installation)
    visitors.numbers["citizen"], url = case.applicant.number, f"/cases/{case.application}"
    deadlines = await get_deadlines(installation, case)
    citizen = await visitors.open_plain("citizen", url, "ru")
    await citizen.submit({"text": QUESTION}, "Отправить сообщение")

    executor = await visitors.open_plain("executor", url, "ru")
    assert executor.select("#write-to-applicant-text")
    await executor.follow(text="Переписка и заметки")
    await executor.submit({"text": NOTE}, "Сохранить заметку")
    assert NOTE in executor.read("#notes")
    assert "Ждёт ответа" in executor.read("#conversation")
    assert await is_listed_as_unanswered(installation, case)
    assert (await visitors.open_plain("executor", "/work", "ru")).select(f"#queue a[data-kind=message][href*={url}]")

    await executor.submit({"text": "После обследования."}, "Отправить заявителю")
    assert "Ждёт ответа" not in executor.read("#conversation")
    assert not await is_listed_as_unanswered(installation, case)
    await executor.goto(url)
    assert NOTE in executor.read("#notes")
    assert not executor.select("[name=document]")
    await executor.follow(text="Другие действия")
    await executor.follow(text="Запросить документ заново")
    await executor.submit({"document": "identity", "text": "Не видно номера."}, "Запросить документ заново")

    await citizen.goto(url)
    assert re.search(f"{re.escape(QUESTION)}.*После обследования.*Не видно номера", citizen.read(".thread"))
    assert NOTE not in citizen.read()
    await citizen.submit({"documents.identity.scan": ("card.pdf", NEW_CARD)}, "Передать новый документ")
    assert QUESTION in citizen.read("#conversation details")
    assert "Не видно номера" not in citizen.read("#conversation details")
    link = citizen.find(".thread li", "Документ заменён").find(".//a")
    assert (await citizen.http.get(link.get("href"))).content == NEW_CARD
    assert not citizen.select("#replacement")
    assert await get_deadlines(installation, case) == deadlines


@pytest.mark.parametrize("has_script", variations([True, False], always=[True]))
async def test_back_after_a_registration_shows_an_empty_form(
    installation: Installation, visitors: Visitors, has_script: bool
) -> None:
    await installation.set_clock(REGISTERED_AT)
    async with visitors.page("clerk", DisplaySettings("ru", has_script=has_script)) as page:
        await page.goto(f"/services/{PROCEDURE}/register")
        for name, text in {"applicant.number": installation.new_iin(), **TYPED_AT_COUNTER}.items():
            await page.fill(f"[name='{name}']", text)
        for name, value in TICKED_AT_COUNTER.items():
            await page.check(f"[name='{name}'][value={value}]")
        card = FilePayload(name="card.pdf", mimeType="application/pdf", buffer=NEW_CARD)
        await page.set_input_files("[name='documents.identity.scan']", card)
        await page.locator("main form button").last.click()
        await page.wait_for_url("**/receipt*")
        next_applicant = page.get_by_role("link", name="Следующий заявитель")
        await expect(next_applicant).to_have_attribute("href", f"/services/{PROCEDURE}/register")
        await page.go_back()
        await expect(page.locator("[name=consent]")).not_to_be_checked()
        for name in ("applicant.name", "documents.identity.scan", "documents.business-plan.sheets"):
            await expect(page.locator(f"[name='{name}']")).to_have_value("")


async def test_clerk_corrects_a_name_registers_again_after_a_wrong_iin_and_removes_a_scan(
    installation: Installation, visitors: Visitors
) -> None:
    await installation.set_clock(REGISTERED_AT)
    number = installation.new_iin()
    page = await visitors.open_plain("clerk", f"/services/{PROCEDURE}/register", "ru")
    mistaken = {"applicant.number": installation.new_iin(), "documents.identity.scan": ("card.pdf", NEW_CARD)}
    await page.submit(TYPED_AT_COUNTER | TICKED_AT_COUNTER | mistaken)
    wrong = page.response.url.path.split("/")[-2]
    await installation.wait_until_consistent(wrong)
    await page.goto(f"/cases/{wrong}?part=messages")
    assert page.select("[data-telephone]")
    await page.follow(text="Другие действия")
    await page.follow(text="Имя, контакты или другие данные")
    assert page.select("[name=project.title]")
    assert page.find("[name=name]").get("value") == "Күләш Сейітова"
    await page.submit({"name": "Күләш Сейітқызы", "reason": "Опечатка"}, "Исправить ошибку в регистрации")

    await page.follow(text="Другие действия")
    await page.follow(text="Неверный ИИН или БИН")
    await page.submit({"reason": "Сверили с удостоверением"}, "Аннулировать регистрацию")
    await page.submit({"applicant.number": number, "consent": "yes"}, "Зарегистрировать с верным ИИН")
    right = page.response.url.path.split("/")[-2]
    old, new = [await installation.get("clerk", f"{INTAKE}/applications/{case}") for case in (wrong, right)]
    assert [correction["field"] for correction in old["corrections"]] == ["applicant.name"]
    assert (old["state"], new["applicant"]["number"]) == ("withdrawn", number)
    assert new["applicant"]["name"] == "Күләш Сейітқызы"
    assert (new["received_at"], new["documents"]) == (old["received_at"], old["documents"])

    scan = f"/cases/{right}/documents/{next(d['digest'] for d in new['documents'] if d['digest'])}"
    assert (await page.http.get(scan)).content == NEW_CARD
    await installation.wait_until_consistent(right)
    await page.goto(f"/cases/{right}")
    await page.follow(text="Другие действия")
    await page.follow("[data-command=remove-scan]")
    await page.submit({"reason": "Удостоверение соседа"}, "Убрать файл из дела")
    assert "Ошибочный файл убран" in page.read("#documents")
    assert (await page.http.get(scan)).status_code == 410


async def test_clerk_replaces_the_scan_of_a_contract_in_force(installation: Installation, visitors: Visitors) -> None:
    case = await create_waiting_case(installation, acts=12)
    page = await visitors.open_plain("clerk", f"/cases/{case.application}?part=commands", "ru")
    await page.follow("#mistakes [data-command=replace-contract-scan]")
    right = make_sample_scan_pdf("the right contract")
    await page.submit({"scan": ("contract.pdf", right)}, "Заменить скан договора")

    [current], [earlier] = (page.select("#papers a", title) for title in ("Скан подписанного", "Заменённый скан"))
    files = [await page.http.get(link.get("href")) for link in (current, earlier)]
    assert [(file.status_code, file.content == right) for file in files] == [(200, True), (200, False)]


async def test_person_without_a_telephone_is_registered_and_sent_a_file(
    installation: Installation, visitors: Visitors
) -> None:
    await installation.set_clock(REGISTERED_AT)
    page = await visitors.open_plain("clerk", f"/services/{PROCEDURE}/register", "ru")
    person = {"applicant.number": installation.new_iin(), "applicant.phone": ""}
    await page.submit(TYPED_AT_COUNTER | TICKED_AT_COUNTER | person | {"documents.identity.sheets": "1"})
    case = page.response.url.path.split("/")[-2]
    for phone, advice in (("87055550231", "по телефону"), ("", "лично или по почте")):
        await page.goto(f"/cases/{case}/correct-registration")
        await page.submit({"phone": phone, "reason": "Со слов заявителя"})
        await installation.wait_until_consistent(case)
        await page.goto(f"/cases/{case}?part=messages")
        assert advice in page.read("[data-telephone]")
    await page.submit({"scans.files.scan": ("sample.pdf", NEW_CARD)}, "Отправить заявителю")
    await page.goto(f"/cases/{case}?part=messages")
    assert (len(page.select(".thread a")), page.select(".thread .typed")) == (1, [])
