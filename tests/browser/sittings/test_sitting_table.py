"""A secretary records a whole sitting by a show of hands, in the browser. The MCI of 2015 is 1,982 tenge."""

import re

import pytest
from playwright.async_api import FilePayload, Locator, Page, expect

from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.page_checks import (
    FIND_OVERFLOW_JS,
    assert_page_is_small,
    find_accessibility_violations,
)
from tests.browser.visitors import VIEWPORT_HEIGHT_BY_WIDTH, DisplaySettings, Visitors
from tests.journeys.hardship_sitting import (
    APPLICANT_NAMES,
    HELD_AT,
    HardshipSitting,
    convene_hardship_sitting,
    create_cases_awaiting_sitting,
)
from tests.journeys.installation import Installation
from tests.support.variations import variations

RUSSIAN = DisplaySettings("ru", 1280)
WITHOUT_SCRIPT = DisplaySettings("ru", 1280, has_script=False)


def find_row(page: Page, place: int) -> Locator:
    return page.locator(".agenda tbody", has_text=APPLICANT_NAMES[place])


async def press(page: Page, name: str) -> None:
    async with page.expect_navigation():
        await page.get_by_role("button", name=name, exact=True).click()


async def read_main(page: Page) -> str:
    return " ".join((await page.locator("main").inner_text()).split())


async def convene_all_waiting_cases(visitors: Visitors, sitting: HardshipSitting) -> None:
    """Convene from the first case. Every waiting case is ticked already; those of other tests are taken off."""
    async with visitors.page("executor", WITHOUT_SCRIPT) as page:
        await page.goto(f"/cases/{sitting.cases[0].application}")
        await page.get_by_role("link", name="Назначить заседание").click()
        own = {case.application for case in sitting.cases}
        for box in await page.locator("[name=agenda]").all():
            if await box.get_attribute("value") not in own:
                await box.uncheck()
        await page.fill("[name=starts_at]", HELD_AT.replace(" ", "T"))
        await page.fill("[name=place]", "3-кабинет")
        await press(page, "Назначить заседание")
    sitting.id = (await sitting.get_state(sitting.cases[0]))["sitting"]["id"]
    await sitting.set_clock(HELD_AT)


async def propose_hardship_benefit(page: Page, count: str) -> None:
    await find_row(page, 0).get_by_label("Вид помощи").select_option("hardship")
    await find_row(page, 0).get_by_label("Размер помощи").fill(count)


@pytest.mark.parametrize("size", variations([2, 30], always=[2]))
async def test_sitting_is_recorded_in_two_submissions_and_one_item_is_voted_on_again_and_sent_back(
    installation: Installation, visitors: Visitors, size: int
) -> None:
    sitting = HardshipSitting(installation, await create_cases_awaiting_sitting(installation, size))
    await convene_all_waiting_cases(visitors, sitting)
    assert_page_is_small(await visitors.open_plain("secretary", f"/sittings/{sitting.id}", "ru"))
    async with visitors.page("secretary", WITHOUT_SCRIPT) as page:
        await page.goto("/")
        await page.locator(f'a[href="/sittings/{sitting.id}"]').first.click()
        await propose_hardship_benefit(page, "10")
        await page.get_by_label("По вопросам без отметки").check()
        await page.get_by_label("Какая помощь").select_option("low-income")
        await press(page, "Проверить и записать")
        total = f"{(10 + 15 * (size - 1)) * 1982:,}".replace(",", " ")
        text = await read_main(page)
        assert (text.count("19 820 ₸"), text.count("29 730 ₸")) == (1, size - 1)
        assert f"Поддержано на {total} ₸" in text
        await press(page, "Записать и оформить протокол")
        assert "протокол оформлен" in await read_main(page)
        assert await sitting.get_open_steps() == [["sign-protocol"]] * size

        await find_row(page, 0).get_by_role("link", name="Переголосовать").click()
        await page.get_by_label("Почему голосуют заново").fill("Записано 10 МРП вместо 100.")
        await press(page, "Переголосовать")
        await propose_hardship_benefit(page, "100")
        await find_row(page, 0).get_by_label("Все за").check()
        await press(page, "Проверить и записать")
        assert "198 200 ₸" in await read_main(page)
        await press(page, "Записать и оформить протокол")

        await page.get_by_role("link", name="Внести подписи с бумаги").click()
        scan = make_sample_scan_pdf("protocol")
        await page.set_input_files("[name=scan]", FilePayload(name="a.pdf", mimeType="application/pdf", buffer=scan))
        await press(page, "Внести подписи с бумаги")
        assert "Протокол подписали 5 из 5" in await read_main(page)
        scan_url = await page.get_by_role("link", name="Скан подписанного протокола").get_attribute("href")
        assert await (await page.request.get(str(scan_url))).body() == scan
    assert await sitting.get_open_steps() == [["determine"]] * size

    async with visitors.page("head", WITHOUT_SCRIPT) as page:
        await page.goto(f"/cases/{sitting.cases[0].application}")
        await page.get_by_role("link", name="Вернуть в комиссию").click()
        await page.get_by_label("Что комиссии нужно пересмотреть").fill("Уточнить размер ущерба.")
        await press(page, "Вернуть в комиссию")
        await page.goto(f"/sittings/{sitting.id}")
        await expect(find_row(page, 0)).to_contain_text("Уточнить размер ущерба.")
    assert await sitting.get_open_steps() == [["convene"]] + [["determine"]] * (size - 1)


async def test_member_adds_a_dissenting_opinion_to_a_paper_signature(
    installation: Installation, visitors: Visitors
) -> None:
    sitting = await convene_hardship_sitting(installation, 1)
    async with visitors.page("secretary", WITHOUT_SCRIPT) as page:
        await page.goto(f"/sittings/{sitting.id}")
        await propose_hardship_benefit(page, "10")
        await find_row(page, 0).get_by_label("Все за").check()
        await press(page, "Проверить и записать")
        await press(page, "Записать и оформить протокол")
        await page.get_by_role("link", name="Внести подписи с бумаги").click()
        await page.locator(f"[name=members][value='{installation.stage.accounts['chair']}']").uncheck()
        scan = FilePayload(name="a.pdf", mimeType="application/pdf", buffer=make_sample_scan_pdf("protocol"))
        await page.set_input_files("[name=scan]", scan)
        await press(page, "Внести подписи с бумаги")

    async with visitors.page("member-1", WITHOUT_SCRIPT) as page:
        await page.goto(f"/sittings/{sitting.id}")
        await page.get_by_role("link", name="Добавить особое мнение").click()
        await page.fill("[name=dissent]", "  ")
        await press(page, "Подписать без ЭЦП")
        await expect(page.locator("[name=dissent]")).to_have_attribute("aria-invalid", "true")
        await page.fill("[name=dissent]", "Ущерб больше.")
        await press(page, "Подписать без ЭЦП")
        await expect(page.locator(".voters li", has_text="с особым мнением")).to_have_count(1)


async def assert_page_fits_and_is_accessible(page: Page) -> None:
    for width, height in VIEWPORT_HEIGHT_BY_WIDTH.items():
        await page.set_viewport_size({"width": width, "height": height})
        overflowing = await page.evaluate(FIND_OVERFLOW_JS)
        assert [element for element in overflowing if not element.startswith(("SELECT", "INPUT"))] == []
    assert await find_accessibility_violations(page) == []


async def test_nothing_typed_is_lost_after_wrong_rows_a_change_of_mind_or_a_new_login(
    installation: Installation, visitors: Visitors
) -> None:
    sitting = await convene_hardship_sitting(installation, 4)
    async with visitors.page("secretary", RUSSIAN) as page:
        await page.goto(f"/sittings/{sitting.id}")
        await page.uncheck(f'[name="present.{sitting.members[4]}"]')
        await propose_hardship_benefit(page, "301")
        await expect(find_row(page, 0).locator("output")).to_have_text(re.compile(r"596\s582\s₸"))
        await find_row(page, 1).get_by_label("Все против").check()
        await find_row(page, 2).get_by_label("Вид помощи").select_option("currency-fall")
        await find_row(page, 2).get_by_label("Поимённо").check()
        await find_row(page, 2).locator(".hands select").nth(1).select_option("against")
        await find_row(page, 2).get_by_label("Обоснование").fill("Доход <ниже> порога.")
        await find_row(page, 3).get_by_label("Отложить").check()
        await press(page, "Проверить и записать")
        assert {line.partition(".")[0] for line in await page.locator("#errors li").all_inner_texts()} == {
            *APPLICANT_NAMES[:2]
        }
        await find_row(page, 0).get_by_label("Все за").check()
        await press(page, "Проверить и записать")
        await expect(find_row(page, 0).get_by_label("Размер помощи")).to_have_attribute("aria-invalid", "true")
        await assert_page_fits_and_is_accessible(page)

        await propose_hardship_benefit(page, "30")
        await find_row(page, 1).get_by_label("Обоснование").fill("Доход выше порога.")
        await page.context.clear_cookies(name=re.compile("session|renewal"))
        await press(page, "Проверить и записать")
        await visitors.submit_credentials(page, "secretary")
        await press(page, "Проверить и записать")
        await press(page, "Изменить")
        await press(page, "Проверить и записать")
        assert "1 982 ₸ каждый месяц" in await read_main(page)
        await assert_page_fits_and_is_accessible(page)
        await press(page, "Только записать")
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
