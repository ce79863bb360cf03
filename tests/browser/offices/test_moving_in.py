"""A head moves in from an untidy table, without JavaScript."""

from pathlib import Path

from lxml import html

from reglament.client.moving_in import import_table
from reglament.demo.people import DEMO_PASSWORD
from reglament.operate.moving_in import _format_preview
from tests.browser.plain_page import read_initial_values
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official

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
    http = (await visitors.open_plain("moving", PAGE)).http

    async def send(shown: str, **changes: str) -> str:
        inputs = html.fromstring(shown).xpath("//main//form//*[self::select or @type='hidden']")
        values = {one.get("name"): read_initial_values(one)[0] for one in inputs}
        values = {name: "taught-at-home" if value == "?" else value for name, value in values.items()}
        return (await http.post(PAGE, data=values | changes, follow_redirects=True)).text

    file.write_bytes(TABLE.format(number, "2 121,00 тг").encode("kz1048"))
    unmatched = (await http.post(PAGE, files={"file": (file.name, file.read_bytes())})).text
    assert 'name="confirm"' not in unmatched
    matched = await send(unmatched)
    [digest] = html.fromstring(matched).xpath("//button[@name='confirm']/@value")
    assert "Something has changed since the preview" in await send(matched, confirm="another")
    started = await send(matched, confirm=digest)
    assert "<h1>old.csv</h1>" in started
    assert (await http.get(f"{PAGE}/template.xlsx")).content.startswith(b"PK")

    client = await installation.operator.log_in(head.number, DEMO_PASSWORD)
    matching = {"values": {"benefit": {"надомники": "taught-at-home"}}}
    file.write_text(TABLE.format(installation.new_iin(), 21210))
    [problem] = (await import_table(client, "sozak-social", file, matching))["problems"]
    assert (problem["row"], problem["column"], problem["code"]) == (3, "G", "sum-may-be-total")
    file.write_text(TABLE.format(installation.new_iin(), 2121))
    result = await import_table(client, "sozak-social", file, matching)
    assert result["import"]["state"] == "finished"
    assert "Total of benefit: rows 1 (0 imported earlier), paid 19089.00, due 2121.00" in _format_preview(result)
    assert (await import_table(client, "sozak-social", file, matching))["new"] == 0
    done = (await http.get(f"{PAGE}/{result['import']['id']}")).text
    assert "/reverse-takeover" in done
    for name, text in (("a", unmatched), ("b", matched), ("c", done)):
        Path(f"/tmp/w/importer53-{name}.html").write_text(text)
