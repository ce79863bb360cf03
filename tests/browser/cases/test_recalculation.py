"""The head recalculates a benefit in the case's page."""

from services.commission.decisions.review.subscription import get_review_list
from tests.browser.plain_page import read_initial_values
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.targeted_assistance import ACTS, INCOMES, NEWBORN, enter_poverty_line, grant_assistance
from tests.support.waiting import eventually


async def test_head_adds_a_child_and_confirms_the_new_total(installation: Installation, visitors: Visitors) -> None:
    chain = await grant_assistance(installation, "newborn")
    page = await visitors.open_plain("head", f"/cases/{chain.application}/recalculate-benefit")
    assert read_initial_values(page.find("[name='answers.household.3.born']")) == ["2019-02-20"]
    await page.submit({"since": "2026-03-01", "reasons": "Бала туды."}, "Add a family member")
    child = {"answers.household.5.born": "2026-02-11", "answers.household.5.income": "0"}
    child |= {"household.3.number": NEWBORN["number"], "household.3.name": NEWBORN["name"]}
    await page.press(page.select(".bar button")[0], child | {"household.3.number": "123"}, status=422)
    assert page.find(".errors a").get("href") == "#household.3.number"
    await page.press(page.select(".bar button")[0], child, status=409)
    assert "65 908" in page.read(".errors")
    await page.press(page.select(".bar button")[0], {"total_confirmed": "yes"})
    assert all(part in page.read("main") for part in ("48 240", f"5. {NEWBORN['name']}"))
    later = await visitors.open_plain("head", f"/cases/{chain.application}/recalculate-benefit")
    assert read_initial_values(later.find("[name='household.3.number']")) == [NEWBORN["number"]]
    earlier = await visitors.open_plain("head", f"/cases/{chain.application}/recalculate-benefit?item=2026-02-01")
    assert read_initial_values(earlier.find("[name='answers.household.3.born']")) == ["2019-02-20"]
    assert not earlier.select("[name='answers.household.5.born']")


async def test_head_follows_the_review_of_a_successor_that_lacks_a_birth(
    installation: Installation, visitors: Visitors
) -> None:
    chain = await grant_assistance(installation, "forgotten-birth")
    page = await visitors.open_plain("head", f"/cases/{chain.application}/recalculate-benefit")
    await page.submit({"since": "2026-03-01", "reasons": "Бала туды."}, "Add a family member")
    child = {"answers.household.5.born": "2026-02-11", "answers.household.5.income": "0"}
    child |= {"household.3.number": NEWBORN["number"], "household.3.name": NEWBORN["name"]}
    await page.press(page.select(".bar button")[0], child, status=409)
    await page.press(page.select(".bar button")[0], {"total_confirmed": "yes"})
    await installation.wait_until_consistent(chain.application)
    await chain.cancel_on_complaint("2026-02-13 09:00")
    poorer = INCOMES | {"household": [{"income": "240000"}, {"income": "0"}, {"income": "0"}, {}]}
    acts = [*ACTS[1:-1], ACTS[-1] | {"answers": poorer}]
    await chain.play(*(act | {"at": f"2026-02-13 1{hour}:00"} for hour, act in enumerate(acts)))
    await chain.decide("2026-02-16")

    await eventually(lambda: get_review_list(installation.system.nodes["commission"]).wait_until_current(1))
    assert (await visitors.open_plain("head", "/work")).select(
        f"a[data-kind=review][href='/cases/{chain.application}']"
    )
    assert (await visitors.open_plain("head", "/benefit-reviews")).select(f"a[href='/cases/{chain.application}']")
    page = await visitors.open_plain("head", f"/cases/{chain.application}")
    assert f"({NEWBORN['name']})" in page.read("#review")
    page = await visitors.open_plain("head", page.find("#review [data-command='recalculate-benefit']").get("href"))
    await page.press(page.select(".bar button")[0], {"reasons": "Бала туды."}, status=409)
    await page.press(page.select(".bar button")[0], {"total_confirmed": "yes"})
    assert not page.select("#review")
    assert await chain.get_reserved() == "105908.00"  # 3 × 37,060 − 80,000 + 6,488, and 4 × 37,060 − 80,000.


async def test_head_raises_or_keeps_a_benefit_after_a_corrected_figure(
    installation: Installation, visitors: Visitors
) -> None:
    chain = await grant_assistance(installation, "mistyped-line")
    await enter_poverty_line(chain, "2026-01-01", "37600")
    await eventually(lambda: get_review_list(installation.system.nodes["commission"]).wait_until_current(1))
    page = await visitors.open_plain("head", "/benefit-reviews")
    page = await visitors.open_plain("head", page.find("[data-command='apply-corrected-figures']").get("href"))
    await page.press(page.select(".bar button")[0], {})
    assert await chain.get_reserved() == "32088.00"  # 28,848 + 2 × 3 × 540.
    await enter_poverty_line(chain, "2026-01-01", "37599")
    page = await visitors.open_plain("head", f"/cases/{chain.application}/keep-benefit")
    assert "37 599" in page.read("main")
    await page.press(page.select(".bar button")[0], {"reasons": "Көрсеткіш қате енгізілген."})
    assert not page.select("#review")
    assert "Көрсеткіш қате енгізілген." in page.read("main")
