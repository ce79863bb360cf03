"""A secretary records a whole sitting by a show of hands. The MCI of 2015 is 1,982 tenge."""

import re
from dataclasses import replace

import pytest
from playwright.async_api import expect

from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.page_checks import (
    LayoutChecker,
    assert_page_is_small,
)
from tests.browser.plain_page import read_text
from tests.browser.visitors import DisplaySettings, Visitors, end_session
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.hardship_sitting import (
    APPLICANT_NAMES,
    HELD_AT,
    HardshipSitting,
    convene_hardship_sitting,
    convene_unexamined_sitting,
    create_cases_awaiting_sitting,
    prepare_unexamined_case,
    take_to_sitting,
)
from tests.journeys.installation import Installation
from tests.support.variations import variations

CHECK, RECORD_AND_DRAW = "Проверить и записать", "Записать и оформить протокол"
SCAN = make_sample_scan_pdf("protocol")


def fill_row(sitting: HardshipSitting, place: int, **answers: str) -> dict[str, str]:
    return {f"{name}.{sitting.cases[place].application}": answer for name, answer in answers.items()}


async def convene_all_waiting_cases(visitors: Visitors, sitting: HardshipSitting) -> None:
    """Convene from the first case. Every waiting case is ticked already; those of other tests are taken off."""
    own = [case.application for case in sitting.cases]
    page = await visitors.open_plain("executor", f"/cases/{own[0]}", "ru")
    await page.follow(text="Назначить заседание")
    assert set(own) <= {box.get("value") for box in page.select("[name=agenda][checked]")}
    await page.submit({"agenda": own, "starts_at": HELD_AT.replace(" ", "T"), "place": "3-кабинет"})
    sitting.id = (await sitting.get_state(sitting.cases[0]))["sitting"]["id"]
    await sitting.set_clock(HELD_AT)


@pytest.mark.parametrize("size", variations([2, 30], always=[2]))
async def test_sitting_is_recorded_in_two_submissions_and_one_item_is_voted_on_again_and_sent_back(
    installation: Installation, visitors: Visitors, size: int
) -> None:
    sitting = HardshipSitting(installation, await create_cases_awaiting_sitting(installation, size))
    await convene_all_waiting_cases(visitors, sitting)
    first_row = f"#item-{sitting.cases[0].application}"
    page = await visitors.open_plain("secretary", "/", "ru")
    await page.follow(f"a[href=/sittings/{sitting.id}]")
    assert_page_is_small(page)
    rest = {"rest": "yes", "rest-what": "low-income"}
    await page.submit(fill_row(sitting, 0, what="hardship", count="10") | rest, CHECK)
    total = f"{(10 + 15 * (size - 1)) * 1982:,}".replace(",", " ")
    assert (page.read().count("19 820 ₸"), page.read().count("29 730 ₸")) == (1, size - 1)
    assert f"Поддержано на {total} ₸" in page.read()
    await page.submit(button=RECORD_AND_DRAW)
    assert "протокол оформлен" in page.read()
    assert await sitting.get_open_steps() == [["sign-protocol"]] * size

    await page.follow(f"{first_row} a", "Переголосовать")
    await page.submit({"reason": "Записано 10 МРП вместо 100."}, "Переголосовать")
    await page.submit(fill_row(sitting, 0, what="hardship", count="100", vote="for"), CHECK)
    assert "198 200 ₸" in page.read()
    await page.submit(button=RECORD_AND_DRAW)

    await page.follow(text="Внести подписи с бумаги")
    await page.submit({"scan": ("a.pdf", SCAN)}, "Внести подписи с бумаги")
    assert "Протокол подписали 5 из 5" in page.read()
    assert await page.download(text="Скан подписанного протокола") == SCAN
    assert await sitting.get_open_steps() == [["determine"]] * size
    await page.goto("/")
    await page.follow(text="Заседания")
    assert "Протокол №" in page.read_row(f"/sittings/{sitting.id}")

    page = await visitors.open_plain("head", f"/cases/{sitting.cases[0].application}", "ru")
    await page.follow(text="Вернуть в комиссию")
    await page.submit({"reason": "Уточнить размер ущерба."}, "Вернуть в комиссию")
    await installation.wait_until_consistent(sitting.cases[0].application)  # The reason comes from a read model.
    await page.goto(f"/sittings/{sitting.id}")
    assert "Уточнить размер ущерба." in page.read(first_row)
    assert await sitting.get_open_steps() == [["convene"]] + [["determine"]] * (size - 1)


@pytest.mark.typesets
async def test_member_adds_a_dissenting_opinion_to_a_paper_signature(
    installation: Installation, visitors: Visitors
) -> None:
    sitting = await convene_unexamined_sitting(installation, 2)
    page = await visitors.open_plain("secretary", f"/sittings/{sitting.id}", "ru")
    by_name = fill_row(sitting, 1, vote="split") | {"rest": "yes", "rest-what": "low-income"}
    await page.submit(fill_row(sitting, 0, vote="later") | by_name, CHECK)
    assert page.read(f"#item-{sitting.cases[1].application} td") == "2"
    await page.submit(button=RECORD_AND_DRAW)
    packet = extract_pdf_text(await page.download(text="Распечатать протокол"))
    assert f"2 {sitting.cases[1].applicant.name}" in packet
    assert "Поддержано – 1, отказано – 0 29 730" in packet
    await page.follow(text="Внести подписи с бумаги")
    await page.submit({"members": sitting.members[1:], "scan": ("a.pdf", SCAN)})

    page = await visitors.open_plain("member-1", f"/sittings/{sitting.id}", "ru")
    await page.follow(text="Добавить особое мнение")
    assert sitting.cases[1].applicant.name in page.read(f"#item-{sitting.cases[1].application}")
    assert "29 730 ₸" in page.read(f"#item-{sitting.cases[1].application}")
    assert "Список решений" in extract_pdf_text(await page.download("details.scan a"))
    await page.submit({"dissent": "  "}, "Подписать без ЭЦП", status=422)
    assert page.select("[name=dissent][aria-invalid=true]")
    await page.submit({"dissent": "Ущерб больше."}, "Подписать без ЭЦП")
    assert len(page.select("#signers .tag", "с особым мнением")) == 1


async def convene_on_named_applicants(installation: Installation, count: int) -> HardshipSitting:
    cases = [await prepare_unexamined_case(installation) for _ in range(count)]
    for case, name in zip(cases, APPLICANT_NAMES, strict=False):
        case.applicant = replace(case.applicant, name=name)
    await take_to_sitting(installation, cases)
    return await HardshipSitting(installation, cases).convene()


async def assert_table_reacts_to_input(visitors: Visitors, sitting: HardshipSitting) -> None:
    """The script converts MCI to tenge and hides absent members, and the style reveals the fields of each choice."""
    async with visitors.page("secretary", DisplaySettings("ru", 1280)) as page:
        await page.goto(f"/sittings/{sitting.id}")
        row = page.locator(".agenda tbody", has_text=APPLICANT_NAMES[0])
        await page.uncheck(f'[name="present.{sitting.members[4]}"]')
        await row.get_by_label("Вид помощи").select_option("hardship")
        await row.get_by_label("Размер помощи").fill("301")
        await expect(row.locator("output")).to_have_text(re.compile(r"596\s582\s₸"))
        for vote, hands in (("Все против", 0), ("Поимённо", 4)):
            await row.get_by_label(vote).check()
            await expect(row.locator(".hands select:visible")).to_have_count(hands)
            await expect(row.get_by_label("Обоснование")).to_be_visible()
        await page.get_by_label("По вопросам без отметки").check()
        await expect(page.get_by_label("Какая помощь")).to_be_visible()
        await page.reload()
        await expect(row.locator("output")).to_have_text(re.compile(r"596\s582\s₸"))
        await expect(row.locator(".hands select:visible")).to_have_count(4)
        await page.get_by_text("Стереть отметки").click()
        await expect(row.get_by_label("Поимённо")).not_to_be_checked()


async def test_nothing_typed_is_lost_after_wrong_rows_a_change_of_mind_or_a_new_login(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    sitting = await convene_on_named_applicants(installation, 4)
    await assert_table_reacts_to_input(visitors, sitting)
    page = await visitors.open_plain("secretary", f"/sittings/{sitting.id}", "ru")
    typed = {
        f"present.{sitting.members[4]}": [],
        **fill_row(sitting, 0, what="hardship", count="301"),
        **fill_row(sitting, 1, vote="against"),
        **fill_row(sitting, 2, what="currency-fall", vote="split", reasons="Доход <ниже> порога."),
        f"hand.{sitting.cases[2].application}.{sitting.members[1]}": "against",
        **fill_row(sitting, 3, vote="later"),
    }
    await page.submit(typed, CHECK, status=422)
    assert {read_text(line).partition(".")[0].strip() for line in page.select("#errors li")} == {*APPLICANT_NAMES[:2]}
    await page.submit(fill_row(sitting, 0, vote="for"), CHECK, status=422)
    assert page.select(f"[name=count.{sitting.cases[0].application}][aria-invalid=true]")
    await layout.assert_fits(page)
    await layout.assert_fits_and_is_accessible(page, 1280)

    end_session(page)
    await page.submit(
        fill_row(sitting, 0, count="30") | fill_row(sitting, 1, reasons="Доход выше порога."), CHECK, status=401
    )
    await page.submit(visitors.get_credentials("secretary"))
    for button in (CHECK, "Изменить", CHECK):
        await page.submit(button=button)
    assert "1 982 ₸ каждый месяц" in page.read()
    await layout.assert_fits(page)
    await layout.assert_fits_and_is_accessible(page, 1280)
    await page.submit(button="Только записать")
    items = await sitting.get_items()
    assert [item["state"] for item in items] == ["granted", "refused", "granted", "taken-off"]
    assert (items[0]["benefit"]["payment"], items[2]["reasons"]) == ("59460.00", "Доход <ниже> порога.")
    assert list(items[2]["votes"].values()) == ["for", "against", "for", "for"]


async def test_voting_card_has_the_person_the_findings_and_tenge(
    installation: Installation, visitors: Visitors
) -> None:
    sitting = await convene_hardship_sitting(installation, 2)
    item = f"{sitting.path}/items/{sitting.cases[0].application}"
    await sitting.send("secretary", f"{sitting.path}/roll-call", {"present": sitting.members})
    await sitting.send("secretary", f"{item}/note", {"note": "Заслушан акт."})
    await sitting.send("secretary", f"{item}/proposal", {"what": "hardship", "count": "100"})
    page = await visitors.open_plain("member-1", f"/sittings/{sitting.id}", "ru")
    assert page.read(".now h2") == APPLICANT_NAMES[0]
    for fact in ("Үй-жай орнында қаралды.", "на человека", "198 200 ₸", "100 МРП"):
        assert fact in page.read(".now")
