"""A typed answer stays with its person, although a colleague has changed the household meanwhile."""

from tests.portal.open_forms import open_form
from tests.portal.stubs import COMMAND

CELL = {"type": "string", "typed": True, "title": "Value"}
COLUMNS = {"type": "object", "required": [], "properties": {"value": CELL}}
IINS = {"Father": "1", "Son": "2", "Daughter": "3", "Aunt": "4"}


def build_offer(rows, **beside):
    household = {"type": "string", "typed": True, "format": "rows", "title": "Family", **rows}
    answers = {"title": "Answers", "ordered": True, "required": ["household"], "properties": {"household": household}}
    form = {"required": ["answers"], "properties": {"answers": answers, **beside}}
    return {**COMMAND, "blocked": None, "papers": [], "says": [], "form": form}


def build_report(*people):
    return build_offer({"existing_rows": [{"title": name, "description": born, **COLUMNS} for name, born in people]})


def build_correction(**born):
    default = {f"{row}.value": year for row, year in enumerate(["1985", *born.values()], 1)}
    people = {"title": "People", "format": "people", "default": [{"number": IINS[name], "name": name} for name in born]}
    rows = {"columns": COLUMNS, "min_rows": 1, "max_rows": 9, "people": "household", "default": default}
    return build_offer(rows, household=people)


def fill(*values):
    return {f"answers.household.{row}.value": value for row, value in enumerate(values, 1)}


def list_rows(page):
    return [[cell.get("value") for cell in row.iter("input")] for row in page.select("fieldset.row")]


async def test_fathers_income_is_not_stored_for_his_son():
    page, requests = await open_form(offers := [build_report(("Mother", "1985"), ("Father", "1983"), ("Son", "2012"))])
    offers[0] = build_report(("Mother", "1986"), ("Son", "2012"), ("Newborn", "2026"))
    await page.submit(fill("60000", "600000", "0"), status=409)
    assert [headers.get("reglament-only-repeat") for method, _, headers in requests if method == "POST"] == ["1"]
    assert list_rows(page) == [["60000"], ["0"], [""]]
    assert all(part in page.read("#stale") for part in ("Father", "600000", "Newborn"))


async def test_namesakes_are_told_apart_by_their_earlier_answers():
    page, _ = await open_form(offers := [build_report(("Arman", "1983"), ("Arman", "2012"))])
    offers[0] = build_report(("Arman", "2012"))
    await page.submit(fill("600000", "0"), status=409)
    assert list_rows(page) == [["0"]]


async def test_two_corrections_merge_person_by_person():
    page, _ = await open_form(offers := [build_correction(Father="1983", Son="2012", Daughter="2015")])
    offers[0] = build_correction(Son="2012", Daughter="2016")
    await page.press(page.find(".bar button"), {"answers.household.3.value": "2011"}, 409)
    assert list_rows(page) == [["1985"], ["2", "Son", "2011"], ["3", "Daughter", "2016"]]
    assert all(part in page.read("#stale") for part in ("Father", "Daughter", "2016"))


async def test_members_whom_the_user_replaced_stay_replaced():
    page, _ = await open_form(offers := [build_correction(Father="1983", Son="2012")])
    offers[0] = build_correction(Son="2012", Daughter="2015")
    aunt = {"household.1.number": "4", "household.1.name": "Aunt", "answers.household.3.value": "1990"}
    await page.press(page.find(".bar button"), aunt, 409)
    assert list_rows(page) == [["1985"], ["3", "Daughter", "2015"], ["4", "Aunt", "1990"]]


async def test_rows_that_look_alike_get_no_guessed_answer():
    page, _ = await open_form(offers := [build_report(("Arman", "2012"), ("Arman", "2012"))])
    offers[0] = build_report(("Arman", "2012"))
    await page.submit(fill("600", "700"), status=409)
    assert list_rows(page) == [[""]]
    assert all(typed in page.read("#stale") for typed in ("600", "700"))
