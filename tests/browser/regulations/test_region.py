"""In 2026 a district changes 15 MCI to 20 and imports 45 officials, without YAML."""

import re
from io import BytesIO

from openpyxl import load_workbook
from playwright.async_api import Page, expect

from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from tests.browser.page_checks import FIND_OVERFLOW_JS, find_accessibility_violations
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation

INTAKE = "/api/intake/v1"
DEPARTMENT = "Отдел занятости Аксуатского района"
SETTLEMENTS = [
    "Аксуат",
    "Кокжыра",
    "Кызыл кесик",
    "Ойшилик",
    "Екпин",
    "Кумколь",
    "Сатпаев",
    "Киндикти",
    "Уштобе",
    "Шибынды",
]
POSTS = [
    *((role, place) for place in SETTLEMENTS for role in ("канцелярия", "басшы", "executor", "исполнитель")),
    *((role, DEPARTMENT) for role in ("руководитель", "исполнитель", "секретарь", "председатель", "член комиссии")),
]
IINS = [make_valid_iin_or_bin(f"{50 + n}072745001") for n in range(len(POSTS))]
LOW_INCOME = "[id='hardship/gives/low-income']"


async def test_district_introduces_its_own_amount_and_its_staff(installation: Installation, visitors: Visitors) -> None:
    await installation.set_clock("2026-03-02 10:00")
    released = await list_editions(installation)
    async with visitors.page("operator", DisplaySettings("ru", 360)) as page:
        await fill_first_page(page)
        await change_amount(page, installation)
        code = await import_staff(page)
        await amend_time_limit(page, visitors)
    official = await visitors.open_plain("", "/password", "ru")
    await official.submit({"number": IINS[0], "code": code, "password": DEMO_PASSWORD})
    assert "Сәуле Ахметова" in official.read("header")
    await official.goto("/services/aqsuat-2026/hardship")
    assert "86 500" in official.read()  # 20 × 4,325
    assert "64 875" not in official.read()  # 15 × 4,325
    assert released.items() < (await list_editions(installation)).items()


async def list_editions(district: Installation) -> dict[str, str]:
    return {item["code"]: item["edition"] for item in await district.get(district.operator, f"{INTAKE}/procedures")}


async def submit(page: Page, **typed: str) -> None:
    for name, text in typed.items():
        await page.fill(f'main [name="{name}"]', text)
    await page.locator("main form button").first.click()


async def audit(page: Page) -> None:
    assert await page.evaluate(FIND_OVERFLOW_JS) == []
    assert await find_accessibility_violations(page) == []


async def fill_first_page(page: Page) -> None:
    await page.goto("/acts/sozak-2015")
    await page.click("a[href='/services/sozak-2015/hardship/take-over-act']")
    await page.uncheck("[value=strong-login]")
    await page.check("[value=memorial-days]")
    titles = {"name": DEPARTMENT, "offices.akimat": "Акимат Аксуатского района"}
    names = {f"{field}.{language}": title for field, title in titles.items() for language in ("kk", "ru", "en")}
    days = dict.fromkeys(("adopted", "registered", "since"), "2026-02-02")
    act = {"code": "aqsuat-2026", "prefix": "AQS", "number": "12/3", "registered_as": "7001"}
    await submit(page, units="\n".join(SETTLEMENTS), **act, **names, **days)


async def change_amount(page: Page, district: Installation) -> None:
    await expect(page.locator(LOW_INCOME)).to_contain_text(re.compile(r"64\s875"), timeout=30_000)
    await submit(page, **{"hardship/gives/low-income/amount": "двадцать"})
    await expect(page.locator(f"{LOW_INCOME} .why")).to_be_visible()
    await page.check("[name=compared]")
    await submit(page, **{"hardship/gives/low-income/amount": "2", "hardship/total/term.count": "8"})
    await expect(page.locator("[id='hardship/total'] .finding")).to_contain_text("не сходится со сроками шагов")
    await submit(page, **{"hardship/gives/low-income/amount": "20"})  # changed after the check, so it is checked again
    await expect(page.locator("#changes")).to_contain_text(re.compile(r"20\sМРП.*86\s500"))
    assert "aqsuat-2026/hardship" not in await list_editions(district)
    await audit(page)
    await submit(page)
    await page.wait_for_selector("p.done")
    assert "yaml" not in await page.inner_text("main")


async def import_staff(page: Page) -> str:
    """Fill in the template, correct a wrong cell, and return the first official's one-time code."""
    await page.goto("/people")
    await page.click("[data-command=import-staff]")
    template = await page.request.get(await page.get_attribute("a[href$='table.xlsx']", "href") or "")
    book = load_workbook(BytesIO(await template.body()))
    for iin, (role, office) in zip(IINS, POSTS, strict=True):
        book.worksheets[0].append([iin, "Сәуле Ахметова", role, office])
    for role, selector, count in (("оператор", ".mistakes dt", 1), ("канцелярия", ".slips li", 45)):
        book.worksheets[0]["C2"] = role
        book.save(content := BytesIO())
        file = {"name": "staff.xlsx", "mimeType": XLSX_MEDIA_TYPE, "buffer": content.getvalue()}
        await page.set_input_files("[name=file]", file)
        await submit(page)
        await expect(page.locator(selector)).to_have_count(count, timeout=30_000)
    await audit(page)
    return await page.locator(".slips strong").first.inner_text()


async def amend_time_limit(page: Page, visitors: Visitors) -> None:
    """Amend the act on the same page. The session ends meanwhile, and nothing typed is lost."""
    await page.goto("/acts/aqsuat-2026")
    await page.click("a.button[href='/acts/aqsuat-2026/hardship/values']")
    await page.context.clear_cookies(name=re.compile("^(?!lang$)"))
    await submit(page, **{"hardship/terms/notice/term.count": "5"})
    await visitors.submit_credentials(page, "operator")
    await expect(page.locator("#changes li")).to_have_text([re.compile("5 рабочих дней.*3 рабочих дня", re.DOTALL)])
    await submit(page)
    await page.wait_for_selector("p.done")
    await page.goto("/acts/aqsuat-2026/hardship/values")
    await expect(page.locator("[name='hardship/terms/notice/term.count']")).to_have_value("5")
