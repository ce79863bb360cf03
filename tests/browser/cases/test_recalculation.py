"""The head recalculates a benefit in the case's page."""

from tests.browser.plain_page import read_initial_values
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.targeted_assistance import NEWBORN, grant_assistance


async def test_head_adds_a_child_and_confirms_the_new_total(installation: Installation, visitors: Visitors) -> None:
    chain = await grant_assistance(installation, "newborn")
    page = await visitors.open_plain("head", f"/cases/{chain.application}/recalculate-benefit")
    assert read_initial_values(page.find("[name='answers.household.3.born']")) == ["2019-02-20"]
    await page.submit({"since": "2026-03-01", "reasons": "Бала туды."}, "Add a family member")
    child = {"answers.household.5.born": "2026-02-11", "answers.household.5.income": "0"}
    child |= {"household.3.number": NEWBORN["number"], "household.3.name": NEWBORN["name"]}
    await page.press(page.select("p.actions button")[0], child | {"household.3.number": "123"}, status=422)
    assert page.find(".errors a").get("href") == "#household.3.number"
    await page.press(page.select("p.actions button")[0], child, status=409)
    assert "65 908" in page.read(".errors")
    await page.press(page.select("p.actions button")[0], {"total_confirmed": "yes"})
    assert all(part in page.read("main") for part in ("48 240", f"5. {NEWBORN['name']}"))
    later = await visitors.open_plain("head", f"/cases/{chain.application}/recalculate-benefit")
    assert read_initial_values(later.find("[name='household.3.number']")) == [NEWBORN["number"]]
    earlier = await visitors.open_plain("head", f"/cases/{chain.application}/recalculate-benefit?item=2026-02-01")
    assert read_initial_values(earlier.find("[name='answers.household.3.born']")) == ["2019-02-20"]
    assert not earlier.select("[name='answers.household.5.born']")
