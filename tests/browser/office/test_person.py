"""The site commission finds the house and files its report from a phone, and a head enters the office's contacts."""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio
from playwright.async_api import FilePayload, expect

from reglament.examples.format import parse_local_time
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.visitors import DisplaySettings, Visitors
from tests.documents.test_scans import JPEG, PNG
from tests.journeys.households import HARDSHIP, register_household
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official

PHONE = DisplaySettings("ru", 360)
ADDRESS_BY_NAME = {
    "Сейітова Күләш": "с. Шу, ул. Жамбыла, 14",
    "Оспанов Ерлан": "с. Шу, ул. Абая, 3",
    "Ким Ольга": "с. Шу, ул. Новая, 27",
}


@pytest_asyncio.fixture(loop_scope="session")
async def sozak(installation: Installation) -> AsyncIterator[Installation]:
    """The shared installation on Monday 23 November 2015. Its clock is put back afterwards."""
    before, day = (
        await installation.system.nodes["intake"].clock.now(),
        parse_local_time("2015-11-23 10:00", "Asia/Almaty"),
    )
    stage = await installation.get_stage(HARDSHIP, day)
    await stage.move_demo_clock(day)
    yield installation
    await stage.move_demo_clock(before)


@pytest.mark.exhaustive
async def test_site_commission_finds_its_houses_and_attaches_photographs(
    sozak: Installation, visitors: Visitors
) -> None:
    cases = {name: await register_household(sozak, "shu", name, address) for name, address in ADDRESS_BY_NAME.items()}
    taukent = await register_household(sozak, "taukent", "Таукентский Марат", "п. Таукент, 5")
    visitors.numbers["shu"] = (await hire_official(sozak, ["executor"], ["site-commission/shu"])).number
    async with visitors.page("shu", PHONE) as page:
        for name, address in ADDRESS_BY_NAME.items():
            await page.goto("/")
            assert taukent not in await page.content()
            await page.locator(f'main a[href^="/cases/{cases[name]}"]').first.click()
            await expect(page.locator("h1")).to_have_text(name)
            await expect(page.locator(".contact")).to_contain_text(address)
            await expect(page.locator('.contact a[href="tel:+77005550142"]')).to_have_text("+7 700 555 01 42")
            shown = await page.locator("main").inner_text()
            assert "4627" not in shown, "the account"
            assert "Другие обращения" not in shown
        await page.locator('[data-command="file-report"]').click()
        await page.check("[name=outcome][value=positive]")
        await page.fill("[name=members]", "Серік Ахметов, төраға\nГүлнар Әбенова, фельдшер")
        await page.fill("[name=findings]", "Печь разрушена, угля нет.")
        act = FilePayload(name="act.pdf", mimeType="application/pdf", buffer=make_sample_scan_pdf("the signed act"))
        await page.set_input_files('[name="attachments.act.scan"]', act)
        roof = FilePayload(name="roof.jpg", mimeType="image/jpeg", buffer=JPEG)
        stove = FilePayload(name="stove.png", mimeType="image/png", buffer=PNG)
        await page.set_input_files('[name="attachments.photo.scan"]', [roof, stove])
        await page.locator("main form button").last.click()
        await page.locator("[role=status]").wait_for()
        assert (await page.request.get(f"/cases/{taukent}")).status in (403, 404)
    await sozak.wait_until_consistent(cases[name])
    async with visitors.page("head", PHONE) as page:
        await page.goto(f"/cases/{cases[name]}")
        files = page.locator(".report-files > a")
        await expect(files).to_have_text(["Подписанный акт", "Фотография 1", "Фотография 2"])
        assert await (await page.request.get(await files.last.get_attribute("href") or "")).body() == PNG
        await expect(page.locator("main")).to_contain_text("4627")


@pytest.mark.exhaustive
async def test_head_enters_the_contacts_and_loses_nothing_to_a_mistake(sozak: Installation, visitors: Visitors) -> None:
    visitors.numbers["akim"] = (await hire_official(sozak, ["head"], ["akim/tasty"])).number
    async with visitors.page("akim", PHONE) as page:
        await page.goto("/account")
        await page.get_by_role("link", name="Контакты учреждения").click()
        await page.fill('[name="address.ru"]', "с. Тасты, ул. Абая, 1")
        await page.fill("[name=telephone]", "8 725 464 12 34")
        await page.get_by_role("button", name="Сохранить").click()
        await expect(page.locator(".errors li")).to_contain_text(["Часы приёма: Заполните хотя бы на одном языке."])
        await page.fill('[name="hours.kk"]', "09:00–18:30")
        await page.get_by_role("button", name="Сохранить").click()
        await expect(page.locator("[name=telephone]")).to_have_value("+7 725 464 12 34")
        assert (await page.request.get("/offices/akim/shu")).status == 404
    details = (await sozak.http.get("/api/intake/v1/offices/akim/tasty/details")).json()
    assert (details["address"], details["hours"]) == ("с. Тасты, ул. Абая, 1", "09:00–18:30")
