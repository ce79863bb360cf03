"""A refused citizen complains on a phone in Kazakh, the office answers, and its report counts the complaint."""

import re

from playwright.async_api import FilePayload, expect

from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.complaints import REFUSED_ACTS, ContestedCase
from tests.journeys.installation import Installation

PHONE = DisplaySettings("kk", 360)
TEXT, REASONS = "Мен осы ауданда қырық жыл тұрамын.", "Тұрғылықты жері анықтамамен расталды."
CERTIFICATE = make_sample_scan_pdf("a certificate of residence")


async def test_citizen_complains_in_kazakh_and_the_head_satisfies_it(
    installation: Installation, visitors: Visitors
) -> None:
    case = await ContestedCase.play(installation, REFUSED_ACTS)
    await case.move_clock("2026-05-04 10:00")
    visitors.numbers["citizen"], url = case.driver.applicant.number, f"/cases/{case.driver.application}"
    async with visitors.page("citizen", PHONE) as phone:
        await phone.goto(url)
        await expect(phone.locator("main")).to_contain_text(re.compile("соңғы күні: 2026.+12 маусым"))
        await phone.get_by_role("link", name="Шағым беру").click()
        await expect(phone.locator("main form")).to_contain_text("Ауданда тұрақты тұрмайды")
        await phone.get_by_label("Немен келіспейсіз?").fill(TEXT)
        await phone.set_input_files(
            "[name='scans.scan.scan']", FilePayload(name="a.pdf", mimeType="application/pdf", buffer=CERTIFICATE)
        )
        await phone.get_by_role("button", name="Шағым беру").click()
        await expect(phone.locator(".complaint")).to_contain_text("13 мамыр")
        await expect(phone.get_by_role("link", name="Шағым беру")).to_have_count(0)
        assert await phone.evaluate("document.documentElement.scrollWidth") <= PHONE.width

        head = await visitors.open_plain("head", url, "ru")
        assert TEXT in head.read(".complaint")
        assert await head.download(".complaint a[href*=/documents/]") == CERTIFICATE
        await head.follow(text="Удовлетворить жалобу")
        await head.submit({"reasons": REASONS})
        await installation.wait_until_consistent(case.driver.application)

        await phone.goto(url)
        await expect(phone.locator(".complaint h2")).to_have_text("Шағым қанағаттандырылды")
        await expect(phone.locator(".complaint")).to_contain_text(REASONS)

    async with visitors.page("head", PHONE) as phone:
        await phone.goto("/overview")
        report = phone.locator("section", has=phone.get_by_role("heading", name="Шағымдар", exact=True))
        await report.get_by_role("link", name=re.compile("^Қанағаттандырылды")).click()
        await expect(phone.locator("tr", has=phone.locator(f"a[href='{url}']"))).to_contain_text("Қанағаттандырылды")
        assert await phone.evaluate("document.documentElement.scrollWidth") <= PHONE.width
