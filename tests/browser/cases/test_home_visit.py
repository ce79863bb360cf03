"""The site commission finds the house and files its report."""

from reglament.examples.format import parse_local_time
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.plain_page import read_text
from tests.browser.visitors import Visitors
from tests.journeys.households import HARDSHIP, register_household
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official
from tests.support.scans import JPEG, PNG

ADDRESS_BY_NAME = {
    "Сейітова Күләш": "с. Шу, ул. Жамбыла, 14",
    "Оспанов Ерлан": "с. Шу, ул. Абая, 3",
    "Ким Ольга": "с. Шу, ул. Новая, 27",
}


async def test_site_commission_finds_its_houses_and_attaches_photographs(
    installation: Installation, visitors: Visitors
) -> None:
    monday = parse_local_time("2015-11-23 10:00", "Asia/Almaty")
    await (await installation.get_stage(HARDSHIP, monday)).move_demo_clock(monday)
    cases = {
        name: await register_household(installation, "shu", name, address) for name, address in ADDRESS_BY_NAME.items()
    }
    taukent = await register_household(installation, "taukent", "Таукентский Марат", "п. Таукент, 5")
    visitors.numbers["shu"] = (await hire_official(installation, ["executor"], ["site-commission/shu"])).number
    for name, address in ADDRESS_BY_NAME.items():
        page = await visitors.open_plain("shu", "/", "ru")
        assert taukent not in page.response.text
        await page.follow(f"main a[href*=/cases/{cases[name]}]")
        assert page.read("h1") == name
        assert address in page.read("#applicant")
        assert page.read("#applicant a[href=tel:+77005550142]") == "+7 700 555 01 42"
        assert "4627" not in page.read(), "the account"
        assert "Другие обращения" not in page.read()
    await page.follow("[data-command=file-report]")
    report = {
        "outcome": "positive",
        "members": "Серік Ахметов, төраға\r\nГүлнар Әбенова, фельдшер",
        "findings": "Печь разрушена, угля нет.",
        "attachments.act.scan": ("act.pdf", make_sample_scan_pdf("the signed act")),
        "attachments.photo.scan": [("roof.jpg", JPEG), ("stove.png", PNG)],
    }
    await page.submit(report)
    await page.goto(f"/cases/{taukent}", status=403)
    await installation.wait_until_consistent(cases[name])

    page = await visitors.open_plain("head", f"/cases/{cases[name]}", "ru")
    files = page.select("#findings a.narrow-only")
    assert [read_text(link) for link in files] == ["Подписанный акт", "Фотография 1", "Фотография 2"]
    assert await page.download("#findings a", "Фотография 2") == PNG
    assert "4627" in page.read()
