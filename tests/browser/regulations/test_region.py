"""In 2026 a district changes 15 MCI to 20 and imports its officials, without YAML."""

import re
from io import BytesIO

from openpyxl import load_workbook

from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from tests.browser.page_checks import LayoutChecker
from tests.browser.plain_page import PlainPage, read_text
from tests.browser.visitors import Visitors, end_session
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


async def test_district_introduces_its_own_amount_and_its_staff(
    installation: Installation, visitors: Visitors, layout: LayoutChecker, exhaustive: bool
) -> None:
    """`make test-system` imports only the last settlement's staff and the department's."""
    await installation.set_clock("2026-03-02 10:00")
    released = await list_editions(installation)
    page = await visitors.open_plain("operator", "/acts/sozak-2015", "ru")
    await fill_first_page(page)
    await change_amount(page, layout, installation)
    code = await import_staff(page, layout, POSTS if exhaustive else POSTS[-9:])
    await amend_time_limit(page, visitors)
    await amend_texts(page, layout)
    await hide_title_of_benefit_that_has_only_one(page, installation)
    official = await visitors.open_plain("", "/password", "ru")
    await official.submit({"number": IINS[0], "code": code, "password": DEMO_PASSWORD})
    assert "Сәуле Ахметова" in official.read("header")
    await official.goto("/services/aqsuat-2026/hardship")
    assert "Диабет" in official.read()
    assert "86 500" in official.read()  # 20 × 4,325
    assert "64 875" not in official.read()  # 15 × 4,325
    assert released.items() < (await list_editions(installation)).items()


async def test_district_copies_the_law_in_force_and_changes_a_number(
    installation: Installation, visitors: Visitors
) -> None:
    await installation.set_clock("2026-03-02 10:00")
    page = await visitors.open_plain("operator", "/acts", "en")
    await page.follow("a[href=/services/social-code-2026/targeted-assistance/take-over-act]")
    assert not page.select("[name=number]")
    names = {f"name.{language}": "Отдел занятости Абайского района" for language in ("kk", "ru", "en")}
    await page.submit({"units": "Карауыл", "code": "abai-2026", "prefix": "ABA", "since": "2026-02-02"} | names)
    await page.submit({"targeted-assistance/rules/supplement_rate/value": "1,75"})
    assert re.search("Supplement for one child, in MCI 1.75 .*1.5", page.read("#changes"))
    await page.submit()
    assert "A figure for the quarter from 1 January is missing" in page.read()
    own = await installation.get(installation.operator, f"{INTAKE}/procedures/abai-2026/targeted-assistance")
    assert (own["act"]["title"]["en"], own["act"]["template"]) == ("Social Code of the Republic of Kazakhstan", False)
    await page.goto("/services/abai-2026/targeted-assistance")
    assert "no lawyer has checked them" in page.read()
    assert "30 days in special cases" in page.read().replace("calendar ", "")


async def list_editions(district: Installation) -> dict[str, str]:
    return {item["code"]: item["edition"] for item in await district.get(district.operator, f"{INTAKE}/procedures")}


async def fill_first_page(page: PlainPage) -> None:
    await page.follow("a[href=/services/sozak-2015/hardship/take-over-act]")
    ticked = {page.find("[value=memorial-days]").get("name"): "memorial-days"}
    titles = {"name": DEPARTMENT, "offices.akimat": "Акимат Аксуатского района"}
    names = {f"{field}.{language}": title for field, title in titles.items() for language in ("kk", "ru", "en")}
    days = dict.fromkeys(("adopted", "registered", "since"), "2026-02-02")
    act = {"code": "aqsuat-2026", "prefix": "AQS", "number": "12/3", "registered_as": "7001"}
    await page.submit({"units": "\r\n".join(SETTLEMENTS)} | ticked | act | names | days)


async def change_amount(page: PlainPage, layout: LayoutChecker, district: Installation) -> None:
    amount = "hardship/gives/low-income/amount"
    assert "64 875" in page.read(LOW_INCOME)
    await page.submit({amount: "двадцать"}, status=422)
    assert page.read(f"{LOW_INCOME} .why")
    await page.submit({amount: "2", "hardship/total/term.count": "8", "compared": "yes"})
    assert "не сходится со сроками шагов" in page.read("[id='hardship/total'] .notice")
    await page.submit(button="Добавить свой вид помощи")
    added = page.find("[value=new]").attrib["name"].removesuffix("row")
    await page.submit({amount: "20", f"{added}public_title.ru": "Диабет", f"{added}amount": "5"})
    assert "В делах и документах: «Категория № 1». На странице услуги: «Диабет»" in page.read("#changes")
    await page.submit({amount: "2"}, "Проверить")
    await page.submit({amount: "20"})  # changed after the check, so it is checked again
    assert re.search("20 МРП.*86 500", page.read("#changes"))
    assert "aqsuat-2026/hardship" not in await list_editions(district)
    await layout.assert_fits_and_is_accessible(page)
    await page.submit()
    assert page.select("p.done")
    folded = [read_text(details) for details in page.select("main details") if "open" not in details.attrib]
    assert page.read().count("yaml") == "".join(folded).count("yaml")


async def import_staff(page: PlainPage, layout: LayoutChecker, posts: list[tuple[str, str]]) -> str:
    """Fill in the template, correct a wrong cell, and return the first official's one-time code."""
    await page.goto("/people")
    await page.follow("[data-command=import-staff]")
    book = load_workbook(BytesIO(await page.download("a[href*=table.xlsx]")))
    for iin, (role, office) in zip(IINS, posts, strict=False):
        book.worksheets[0].append([iin, "Сәуле Ахметова", role, office])
    for role, status, selector, count in (
        ("оператор", 422, "#mistakes dt", 1),
        ("канцелярия", 200, ".slip", len(posts)),
    ):
        book.worksheets[0]["C2"] = role
        book.save(content := BytesIO())
        await page.submit({"file": ("staff.xlsx", content.getvalue())}, status=status)
        assert len(page.select(selector)) == count
    await layout.assert_fits_and_is_accessible(page)
    return page.read(".slip strong")


async def amend_texts(page: PlainPage, layout: LayoutChecker) -> None:
    await page.goto("/acts/aqsuat-2026/hardship/values")
    await page.submit(button="Добавить основание")
    added = page.find("[value=new]").attrib["name"].removesuffix("row")
    typed = {
        f"{added}title.ru": "Помощь уже оказана областью",
        f"{added}paragraph": "24.4",
        "hardship/refusal_grounds/not-resident/drop": "on",
        "hardship/channels/online": "on",
        "hardship/eligibility/text.ru": "Жители Аксуатского района.\r\n\r\nИ их дети.",
        "hardship/units/names": "\r\n".join([*SETTLEMENTS, "Жаңатұрмыс"]),
    }
    await page.submit(typed)
    assert len(page.select("#changes li")) == 5
    await layout.assert_variation_fits(page)
    await page.submit()
    await page.goto("/services/aqsuat-2026/hardship")
    assert "И их дети." in page.read()
    assert "Созак" not in page.read("main")


async def amend_time_limit(page: PlainPage, visitors: Visitors) -> None:
    """Amend the act on the same page. The session ends meanwhile, and nothing typed is lost."""
    await page.goto("/acts/aqsuat-2026")
    await page.follow("a.button[href=/acts/aqsuat-2026/hardship/values]")
    end_session(page)
    await page.submit({"hardship/terms/notice/term.count": "5"}, status=401)
    await page.submit(visitors.get_credentials("operator"))
    [change] = page.select("#changes li")
    assert re.search("5 рабочих дней.*3 рабочих дня", read_text(change))
    await page.submit()
    assert page.select("p.done")
    await page.goto("/acts/aqsuat-2026/hardship/values")
    assert page.find("[name=hardship/terms/notice/term.count]").get("value") == "5"


async def hide_title_of_benefit_that_has_only_one(page: PlainPage, district: Installation) -> None:
    title = dict.fromkeys(("kk", "ru", "en"), "Астма")
    amendment = {"values": {"gives": {"own-1a2b3c": {"title": title, "mci": "2"}}}}
    await district.send_ok(district.operator, f"{INTAKE}/procedures/aqsuat-2026/hardship/amendments", amendment)
    await page.goto("/acts/aqsuat-2026")
    await page.follow(".notice a", "Астма")
    await page.submit({"hardship/gives/own-1a2b3c/hide": "on"})
    assert "В делах и документах: «Категория № 2». На странице услуги: «Астма»" in page.read("#changes")
