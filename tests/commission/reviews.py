"""A district whose benefit fills a family's income up to the poverty line, and the commands of its reviews."""

from datetime import date
from typing import Any
from uuid import UUID

import pytest

from services.commission.decisions.review import subscription
from shared.case.money.payment_status import get_granted_sum_by_month
from shared.case.money.recalculations import get_current_benefit
from shared.contracts.intake import FigureSet
from tests.commission.calculated import MONTHLY, NAMED
from tests.commission.district import IINS, District
from tests.commission.lists import load_memorial_days_edition
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.successors import TITLE, load_current_case
from tests.support.waiting import eventually

COLUMNS = [{"code": "income", "type": "tenge", **NAMED}, {"code": "home", "type": "yes-no", **NAMED}]
FIELDS = [{"code": "household", "type": "rows", "fields": COLUMNS, **NAMED}]
SHORTFALL = "count(household.home) * poverty_line - sum(household.income) / 3"
BENEFITS = [
    {"code": "help", "amount": SHORTFALL, "family": True, "indexed": True, "times": 3, **MONTHLY},
    {"code": "fixed", "mci": "10", **TITLE},
]
SPOUSE, CHILD, NEWBORN = 1, 2, 3


async def set_up_district(office: CommissionDriver, monkeypatch: pytest.MonkeyPatch) -> District:
    monkeypatch.setattr(subscription, "PAUSE_BETWEEN_BATCHES_SECONDS", 0)
    office.grants.clear()
    district = await District(office, applicant_kind="citizen").set_up()
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, once_a_year=None)
    await enter_figure(district, "40000.00")
    return district


async def enter_figure(district: District, tenge: str, code: str = "poverty-line", month: int = 4) -> None:
    """Wait for the indexation, which would otherwise take a later correction for the figure's first value."""
    figure = FigureSet(
        happened_at=district.office.clock.at, figure=code, since=date(2016, month, 1), tenge=tenge, source="-"
    )
    await district.office.deliver_event("intake", f"figures:{load_memorial_days_edition().edition.act.code}", figure)
    await district.office.wait_until_processed()


def build_answers(members: int, income: int = 180_000) -> dict[str, str]:
    incomes = {f"household.{row}.income": f"{tenge}.00" for row, tenge in enumerate([income, *[0] * members], 1)}
    return incomes | {path.replace("income", "home"): "true" for path in incomes}


async def recalculate(
    district: District, family: UUID, month: int, *members: int, income: int = 180_000, **more: bool
) -> None:
    await district.office.post_ok(
        HEAD,
        f"/determinations/{family}/recalculations",
        since=f"2016-{month:02}-01",
        answers=build_answers(len(members), income),
        household=[{"number": IINS[member], "name": "Айгүл Серікқызы Омарова"} for member in members],
        reasons="-",
        total_confirmed=True,
        **more,
    )


async def list_causes(district: District) -> list[str]:
    await eventually(lambda: subscription.get_review_list(district.office.node).wait_until_current(1))
    page = await district.office.get_json(EXECUTOR, "/benefit-reviews")
    return [kind for item in page["items"] for kind in item["kinds"]]


async def is_named_before_payment(district: District, family: UUID) -> bool:
    """Return whether the pay list's form warns of this benefit's review."""
    offers = await district.office.get_json(EXECUTOR, f"{district.payments_path}/commands")
    named = [line["value"] for offer in offers for line in offer["says"] if line["name"] == "under_review"]
    return (await load_current_case(district, family)).registered.number in named


async def get_thousands(district: District, family: UUID) -> list[float]:
    gives = get_current_benefit(await load_current_case(district, family))
    assert gives
    return [float(tenge / 1000) for tenge in get_granted_sum_by_month(gives).values()]


async def find_review_offer(district: District, family: UUID) -> Any:
    offers = await district.office.get_json(HEAD, f"/applications/{family}/commands?command=recalculate-benefit")
    return next((one for one in offers if one["item"] == "review"), None)


async def read_review_summary(district: District, family: UUID) -> dict[str, str]:
    return {row["name"]: row["value"] for row in (await find_review_offer(district, family))["says"]}


async def send_review_forms(district: District, family: UUID) -> None:
    """Send the review's form as it is filled in, until the task has ended."""
    for _ in range(3):
        if not (offer := await find_review_offer(district, family)):
            break
        form = offer["form"]["properties"]
        cells = form["answers"]["properties"]["household"]["default"]
        await district.office.post_ok(
            HEAD,
            f"/determinations/{family}/recalculations",
            since=form["since"].get("default") or form["since"]["const"],
            answers={f"household.{cell}": text for cell, text in cells.items() if cell},
            household=form["household"]["default"],
            reasons="-",
            total_confirmed=True,
        )
    assert await find_review_offer(district, family) is None


async def follow_review(district: District, family: UUID) -> list[float]:
    """End the district's only review. Return the sums in thousands of tenge."""
    await send_review_forms(district, family)
    assert await list_causes(district) == []
    return await get_thousands(district, family)


async def read_causes(district: District, case: UUID) -> dict[str, str]:
    """Return the field by which a command confirms the review's present causes."""
    return {"causes_digest": (await district.office.get_json(HEAD, f"/applications/{case}/benefit-review"))["digest"]}


async def keep(district: District, family: UUID, **fields: Any) -> str | None:
    fields = await read_causes(district, family) | fields
    path = f"/applications/{family}/benefit-review/closure"
    response = await district.office.post(HEAD, path, reasons="Checked at home", **fields)
    return None if response.is_success else str(response.json()["code"])
