"""A head moves in from an untidy table, without JavaScript."""

from pathlib import Path

from reglament.client.moving_in import import_table
from reglament.demo.people import DEMO_PASSWORD
from reglament.operate.moving_in import _format_preview
from services.portal.offices.imports.table_form import build_choice_name
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import apply_policy, hire_official
from tests.support.waiting import eventually

PAGE = "/imports/sozak-social"
TABLE = """Список получателей;;;;;;;
№;Ф.И.О. получателя;ИИН;Село;Вид помощи;Решение;Сумма, тг;Выплачено по
1;Үлгіова Сәуле;{};Таукент;надомники;№ 7 от 20.03.2016;{};ноябрь 2016
;Итого;;;;;;
"""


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
    await page.submit({build_choice_name("values", "benefit", "надомники", "?"): "taught-at-home"})
    await page.submit({"file": (file.name, TABLE.format(number, "2120").encode())}, "Import the rows", 409)
    assert "Something has changed since the preview" in page.read()
    await page.submit(button="Import the rows")
    assert page.read("h1") == "old.csv"

    client = await installation.operator.log_in(head.number, DEMO_PASSWORD)
    matching = {"values": {"benefit": {"надомники": "taught-at-home"}}}
    file.write_text(TABLE.format(installation.new_iin(), 19089))
    [problem] = (await import_table(client, "sozak-social", file, matching))["problems"]
    assert (problem["row"], problem["column"], problem["code"]) == (3, "G", "sum-may-be-total")
    file.write_text(TABLE.replace("Список получателей", "Выбывшие").format(installation.new_iin(), 2121))
    [problem] = (await import_table(client, "sozak-social", file, matching))["problems"]
    assert problem["code"] == "due-despite-end"
    file.write_text(TABLE.format(installation.new_iin(), 2121))
    result = await import_table(client, "sozak-social", file, matching)
    assert result["import"]["state"] == "finished"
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
    async with apply_policy(installation, "sozak-social", "four-eyes"):
        head = await visitors.open_plain("spender", PAGE)
        await head.submit({"file": ("spent.csv", "Дата;Сумма;Вид помощи\n01.06.2014;5000;taught-at-home".encode())})
        assert "from the budget for 2014. That budget is not entered" in head.read()
        await head.submit(button="Import the rows")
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
