"""A known person at the counter, and what a site commission takes along."""

from playwright.async_api import expect

from tests.browser.page_checks import LayoutChecker
from tests.browser.plain_page import read_initial_values, read_text
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.households import HARDSHIP, register_household
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official, prepare_example_case

FORM = f"/services/{HARDSHIP}/register"


async def register_with_relative(installation: Installation, unit: str, address: str, number: str = "") -> None:
    case = await prepare_example_case(installation, HARDSHIP)
    await case.stage.move_demo_clock(case.parse_local_time("2015-11-23 10:00"))
    household = [{"number": installation.new_iin(), "name": "Ким Артём"}]
    await register_household(installation, unit, "Ким <b>Ольга", address, number, household=household)


async def test_known_details_fill_only_empty_fields_without_a_script(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    number = installation.new_iin()
    await register_with_relative(installation, "shu", "ул. Новая, 27", number)
    page = await visitors.open_plain("clerk", FORM, "ru")
    await page.press(page.find("[name=find-applicant]"), {"applicant.number": number[:-1]})
    assert "Проверьте номер" in page.read("[data-known-applicant]")
    await page.press(
        page.find("[name=find-applicant]"), {"applicant.number": number, "applicant.phone": "+77011112233"}
    )
    assert "уже есть дело в работе" in page.read("[data-known-applicant]")
    await layout.assert_fits_and_is_accessible(page)
    await page.press(page.find("[name=use-known-details]"), {})
    expected = {"applicant.name": "Ким <b>Ольга", "applicant.phone": "+77011112233", "address": "ул. Новая, 27"}
    expected |= {"household.0.name": "Ким Артём", "unit": "shu", "payment.iban": ""}
    assert {name: read_initial_values(page.find(f"[name={name}]"))[0] for name in expected} == expected

    another = {"applicant.number": installation.new_iin(), "address": "ул. Своя, 1"}
    await page.press(page.find("[name=turn-away]"), another, 409)
    assert "ИИН изменился" in page.read(".errors")
    expected |= {"applicant.name": "", "household.0.name": "", "address": "ул. Своя, 1"}
    del expected["unit"]
    assert {name: read_initial_values(page.find(f"[name={name}]"))[0] for name in expected} == expected


async def test_offer_follows_the_typed_iin(installation: Installation, visitors: Visitors) -> None:
    number = installation.new_iin()
    await register_with_relative(installation, "shu", "ул. Новая, 27", number)
    async with visitors.page("clerk", DisplaySettings("ru")) as page:
        await page.goto(FORM)
        await page.fill("[name='applicant.number']", number)
        await expect(page.locator("[data-known-applicant] .notice")).to_be_visible()
        await page.click("[name=use-known-details]")
        await expect(page.locator("[name=address]")).to_have_value("ул. Новая, 27")
        await page.fill("[name='applicant.number']", installation.new_iin())
        await expect(page.locator("[data-known-applicant] [aria-live]")).to_contain_text("нет заявлений этого человека")


async def test_site_commission_prints_its_route_and_blank_acts(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    for unit, address in (("syzgan", "ул. Абая, 10"), ("syzgan", "ул. Абая, 2"), ("kumkent", "ул. Чужая, 1")):
        await register_with_relative(installation, unit, address)
    visitors.numbers["site"] = (await hire_official(installation, ["executor"], ["site-commission/syzgan"])).number
    page = await visitors.open_plain("site", "/", "ru")
    assert "ул. Абая, 10" in page.read("#queue")
    await page.follow(text="Маршрутный лист")
    assert [read_text(address) for address in page.select("td bdi")] == ["ул. Абая, 2", "ул. Абая, 10"]
    assert ["Ким Артём" in read_text(act) for act in page.select(".blank-act")] == [True, True]
    await layout.assert_fits_and_is_accessible(page)
    await page.goto("/cases/print")
    assert "ул. Абая, 10" in page.read()
