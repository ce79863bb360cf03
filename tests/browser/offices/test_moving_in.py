"""A head moves in from an untidy table, without JavaScript."""

import json
from collections.abc import AsyncIterator
from functools import partial
from pathlib import Path

import pytest

from reglament.client.client import Answered, Client
from reglament.client.moving_in import import_table
from reglament.demo.people import DEMO_PASSWORD
from reglament.operate.moving_in import _format_preview
from services.intake.cases.takeover.table import listing
from services.portal.offices.imports.table_form import build_choice_name
from tests.browser.plain_page import PlainPage
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation, Json
from tests.journeys.officials import hire_official
from tests.support.waiting import eventually
from tests.support.whole_system import run_installation

pytestmark = pytest.mark.own_installation

IMPORTS = "/api/intake/v1/providers/sozak-social/imports"
PAGE = "/imports/sozak-social"
TABLE = """Список получателей;;;;;;;
№;Ф.И.О. получателя;ИИН;Село;Вид помощи;Решение;Сумма, тг;Выплачено по
1;Үлгіова Сәуле;{};Таукент;надомники;№ 7 от 20.03.2016;{};ноябрь 2016
;Итого;;;;;;
"""


@pytest.fixture(scope="module")
async def installation(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Installation]:
    """The tables name no service, so no other test may publish a second one for their office."""
    async with run_installation("embedded", None, tmp_path_factory.mktemp("moving-in")) as installation:
        yield installation


def name_answers(page: PlainPage, answers: dict[str, str]) -> dict[str, str]:
    """Find each list by the start of its label."""
    names = {one.attrib["aria-label"]: one.attrib["name"] for one in page.select("select[aria-label]")}
    return {next(names[one] for one in names if one.startswith(label)): code for label, code in answers.items()}


async def approve_newest_import(installation: Installation, head: Client) -> Json:
    """Return the import once it has finished."""
    second = await hire_official(installation, ["executor"], ["sozak-social"])
    await second.client.command(f"{IMPORTS}/{(await head.get(IMPORTS))[0]['id']}/approval", {})

    async def has_finished() -> bool:
        return bool((await head.get(IMPORTS))[0]["state"] == "finished")

    await eventually(has_finished)
    return dict((await head.get(IMPORTS))[0])


async def test_head_matches_previews_and_confirms(
    installation: Installation, visitors: Visitors, tmp_path: Path
) -> None:
    await installation.set_clock("2019-06-03 10:00")
    head = await hire_official(installation, ["head"], ["sozak-social"])
    visitors.numbers["moving"], number, file = head.number, installation.new_iin(), tmp_path / "old.csv"
    page = await visitors.open_plain("moving", PAGE)
    assert (await page.download("a[href*=template]")).startswith(b"PK")
    await page.submit({"file": (file.name, TABLE.format(number, "2 121,00 тг").encode("kz1048"))})
    assert "row 3 · column E · Вид помощи The cell's value was not recognised" in page.read()
    chosen = {
        build_choice_name("values", "benefit", "надомники", "?"): "taught-at-home",
        **name_answers(page, {"Text above": "no-bearing"}),
    }
    await page.submit(chosen, "Check again")
    assert not page.select("[name=confirm]")
    await page.submit({build_choice_name("columns", "", "Сумма, тг", "?"): "sum"}, "Check again")
    await page.submit({"file": (file.name, TABLE.format(number, "2120").encode())}, "Import the rows", 409)
    assert "Something has changed since the preview" in page.read()
    await page.submit(button="Import the rows")
    assert page.read("h1") == "old.csv"
    await approve_newest_import(installation, head.client)

    client = await installation.operator.log_in(head.number, DEMO_PASSWORD)
    matching = {"values": {"benefit": {"надомники": "taught-at-home"}}}
    file.write_text(TABLE.format(installation.new_iin(), 19089))
    [problem] = (await import_table(client, "sozak-social", file, matching))["problems"]
    assert (problem["row"], problem["column"], problem["code"]) == (3, "G", "sum-may-be-total")
    file.write_text(TABLE.replace("Список получателей", "Выбывшие").format(installation.new_iin(), 2121))
    [problem] = (await import_table(client, "sozak-social", file, matching))["problems"]
    assert problem["code"] == "due-despite-end"
    file.write_text(TABLE.format(installation.new_iin(), 2121))
    asked = await import_table(client, "sozak-social", file, matching)
    assert (asked["unanswered"], asked["import"]) == (2, None)
    confirmation = {"matching": json.dumps(matching), "digest": asked["digest"]}
    with pytest.raises(Answered, match="import-has-open-questions"):
        await client.command(f"{IMPORTS}/tables", files={"file": (file.name, file.read_bytes())}, data=confirmation)
    matching |= {"sheets": {"": {"columns": {"G": "sum"}}}, "answers": {asked["questions"][0]["id"]: "no-bearing"}}
    result = await import_table(client, "sozak-social", file, matching)
    assert result["import"]["state"] == "awaiting-approval"
    await approve_newest_import(installation, client)
    assert "Total of benefit: rows 1 (0 imported earlier), paid 19089.00, due 2121.00" in _format_preview(result)
    matching["values"]["benefit"]["уголь"] = "-"
    again = await import_table(client, "sozak-social", file, matching)
    assert (again["new"], [one["code"] for one in again["warnings"]]) == (0, ["matched-text-not-found"])
    await page.goto(f"{PAGE}/{result['import']['id']}")
    assert page.select("a[href*=reverse-takeover]")


async def test_spending_is_imported_and_reversed_with_a_second_official(
    installation: Installation, visitors: Visitors
) -> None:
    await installation.set_clock("2019-06-03 10:00")
    for name, role in (("spender", "head"), ("approver", "executor")):
        visitors.numbers[name] = (await hire_official(installation, [role], ["sozak-social"])).number
    head = await visitors.open_plain("spender", PAGE)
    await head.submit({"file": ("spent.csv", "Дата;Сумма;Вид помощи\n01.06.2014;5000;taught-at-home".encode())})
    assert "from the budget for 2014. That budget is not entered" in head.read()
    await head.submit(name_answers(head, {"Sums without people": "paid"}), "Check again")
    await head.submit(button="Import the rows")
    assert not (await visitors.open_plain("spender", "/work")).select("a[data-kind=import]")
    second = await visitors.open_plain("approver", "/work")
    [link] = second.select("a[href*=imports]")
    await second.goto(path := link.attrib["href"])
    await second.submit(button="Approve the import")

    async def has_finished() -> bool:
        await head.goto(path)
        return "The import has finished" in head.read()

    await eventually(has_finished)
    await head.submit({"reason": "Entered twice"}, "Reverse")
    await second.goto(path)
    assert "Entered twice" in second.read()
    await second.submit(button="Approve the reversal")
    assert "Reversed" in second.read()


async def test_page_imports_no_money_on_an_unanswered_guess(
    installation: Installation, visitors: Visitors, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A monthly row has paid 2,000 for November. Only the first has December due, and the one-time 5,000 are unpaid."""
    monkeypatch.setattr(listing, "ROWS_PER_PAGE", 3)
    await installation.set_clock("2019-06-03 10:00")
    head = await hire_official(installation, ["head"], ["sozak-social"])
    visitors.numbers["asked"] = head.number
    mother = installation.new_iin()
    monthly = "{};Ким Ян;Таукент;taught-at-home;{}.11.2016;2000;11.2016;;{}"
    lines = [
        "Оказанная помощь",
        "ИИН;ФИО;Село;Вид помощи;Дата решения;Сумма;Выплачено по;Дата выплаты;Прочее",
        monthly.format(mother, 10, "новый адрес"),
        monthly.format(installation.new_iin(), 10, "в интернате"),
        monthly.format(installation.new_iin(), 10, "чужой район"),
        f"{installation.new_iin()};Ли Ия;Таукент;hardship;10.11.2016;5000;;;",
    ]
    (file := tmp_path / "old.csv").write_text("\n".join(lines))
    script = await import_table(head.client, "sozak-social", file, {}, only_check=True)
    assert script["digest"], script["problems"]
    asked = {(one["row"], one["code"]): one["detail"] for one in script["warnings"]}
    assert "в интернате" in asked[4, "text-not-understood"]
    assert (6, "payment-not-shown") in asked

    page = await visitors.open_plain("asked", PAGE)
    await page.submit({"file": (file.name, file.read_bytes())})
    assert not page.select("[name=confirm]")
    answers = {
        "Text above": "no-bearing",
        "I. ": "no-bearing",
        "в инт": "ended",
        "чужой": "leave-out",
        "No day": "unpaid",
    }
    with_second_child = file.name, "\n".join([*lines, monthly.format(mother, 11, "")]).encode()
    await page.submit({**name_answers(page, answers), "file": with_second_child, "page": "2"}, "Open the page")
    assert "its 2 000 tenge paid and 2 000 tenge due are not imported" in page.read("#records")
    await page.submit(name_answers(page, {"row 7": "paid-only"}), "Left out")
    assert len(page.select("#records s", "2 000")) == 2
    await page.submit(name_answers(page, {"Text above": ""}), "Import the rows", 409)
    with_new_note = file.name, with_second_child[1].replace("новый адрес".encode(), "не найден".encode())
    await page.submit({**name_answers(page, {"Text above": "no-bearing"}), "file": with_new_note}, "Check again")
    assert not page.select("[name=confirm]")
    await page.submit(name_answers(page, {"I. ": "no-bearing"}), "Check again")
    await page.submit(button="Import the rows")
    newest = await approve_newest_import(installation, head.client)
    assert (newest["rows"], newest["paid"], newest["due"]) == (4, "6000.00", "7000.00")
    await installation.wait_for_feed()
    returning = [(mother, 11), (installation.new_iin(), 11)]
    file.write_text("\n".join([lines[1], *(monthly.format(number, day, "") for number, day in returning)]))
    again = await import_table(head.client, "sozak-social", file, {}, only_check=True)
    assert [one["code"] for one in again["problems"]] == ["row-imported-as-spending", "row-resembles-spending"]
    file.with_stem("moved").write_text("\n".join([lines[1], monthly.format(mother, 12, "второй")]))
    check = partial(import_table, head.client, "sozak-social", file.with_stem("moved"), only_check=True)
    [column] = (await check({}))["questions"]
    [problem] = (await check({"answers": {column["id"]: "paid-only"}}))["problems"]
    assert problem["code"] == "row-resembles-spending"
    answers = dict(zip((row["id"] for row in again["rows"]), ("leave-out", "no-bearing"), strict=True))
    assert (await import_table(head.client, "sozak-social", file, {"answers": answers}))["import"]
    namesake = await approve_newest_import(installation, head.client)
    assert (namesake["done"], namesake["skipped"]) == (1, 0)

    await page.goto(PAGE)
    await page.submit({"file": (file.name, b"x" * 7_000_000)}, status=413)
    assert "Split the table into files of at most 5 MB" in page.read()
