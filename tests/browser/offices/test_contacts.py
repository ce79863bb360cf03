"""A head enters the office's contacts."""

from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official


async def test_head_enters_the_contacts_and_loses_nothing_to_a_mistake(
    installation: Installation, visitors: Visitors
) -> None:
    await installation.set_clock("2015-11-23 10:00")
    visitors.numbers["akim"] = (await hire_official(installation, ["head"], ["akim/tasty"])).number
    page = await visitors.open_plain("akim", "/account", "ru")
    await page.follow(text="Настройки")
    await page.submit({"address.ru": "с. Тасты, ул. Абая, 1", "telephone": "8 725 464 12 34"}, "Сохранить", status=422)
    assert page.read(".errors li").startswith("Часы приёма: Заполните хотя бы на одном языке.")
    await page.submit({"hours.kk": "09:00–18:30"}, "Сохранить")
    assert page.find("[name=telephone]").get("value") == "+7 725 464 12 34"
    await page.goto("/offices/akim/shu", status=404)
    details = (await installation.http.get("/api/intake/v1/offices/akim/tasty/details")).json()
    assert (details["address"], details["hours"]) == ("с. Тасты, ул. Абая, 1", "09:00–18:30")
