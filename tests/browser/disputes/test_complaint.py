"""A refused citizen complains on a phone in Kazakh, the office answers, and its report counts the complaint."""

from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.page_checks import LayoutChecker
from tests.browser.visitors import Visitors
from tests.journeys.disputes.short_cases import play_refusal
from tests.journeys.installation import Installation

TEXT, REASONS = "Мен осы ауданда қырық жыл тұрамын.", "Тұрғылықты жері анықтамамен расталды."
CERTIFICATE = make_sample_scan_pdf("a certificate of residence")


async def test_citizen_complains_in_kazakh_and_the_head_satisfies_it(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    case = await play_refusal(installation)
    await case.move_clock("2026-05-04 10:00")
    visitors.numbers["citizen"], url = case.driver.applicant.number, f"/cases/{case.driver.application}"
    citizen = await visitors.open_plain("citizen", url, "kk")
    assert "соңғы күні: 12 маусым" in citizen.read()
    await citizen.follow(text="Шағым беру")
    assert "Ауданда тұрақты тұрмайды" in citizen.read("main form")
    assert citizen.select("label[for=text]", "Немен келіспейсіз?")
    await citizen.submit({"text": TEXT, "scans.scan.scan": ("a.pdf", CERTIFICATE)}, "Шағым беру")
    assert "13 мамыр" in citizen.read("[data-complaint]")
    assert not citizen.select("a", "Шағым беру")
    await layout.assert_fits(citizen)
    await installation.wait_until_consistent(case.driver.application)

    head = await visitors.open_plain("head", url, "ru")
    assert TEXT in head.read("[data-complaint]")
    assert await head.download("[data-complaint] a[href*=/documents/]") == CERTIFICATE
    await head.follow(text="Удовлетворить жалобу")
    await head.submit({"reasons": REASONS})
    await installation.wait_until_consistent(case.driver.application)

    await citizen.goto(url)
    assert citizen.read("[data-complaint] h2") == "Шағым қанағаттандырылды"
    assert REASONS in citizen.read("[data-complaint]")

    head = await visitors.open_plain("head", "/overview", "kk")
    await head.follow("section a[href*=/cases/complaints]", "Қанағаттандырылды")
    assert "Қанағаттандырылды" in head.read_row(url)
    await layout.assert_fits(head)
