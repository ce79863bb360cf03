"""A benefit of 600 tenge a month from April to June, whose rate can be recalculated."""

from typing import Any
from uuid import UUID

import pytest

from services.commission.benefits.entitlement import chain_changes
from services.commission.benefits.entitlement.domain import Entitlement
from tests.commission.calculated import FIELDS, MONTHLY, apply, recalculate, require_journal_to_agree
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD
from tests.commission.revocations import complain, decide
from tests.commission.successors import grant, replace_grant

BENEFIT = {"code": "quarter", "amount": "rate", "times": 3, **MONTHLY}


async def pay_april(district: District, *, withheld: bool = False) -> UUID:
    recovery = {"assumed": True, "withheld": withheld}
    await district.publish_edition(False, what=[BENEFIT], fields=FIELDS, once_a_year=None, recovery=recovery)
    application = await apply(district, rate="600")
    assert await grant(district, application, "quarter") is None
    assert await district.issue_pay_list() == [(0, "600.00")]
    return application


async def set_rate(district: District, application: UUID, rate: int, month: int = 4) -> None:
    assert await recalculate(district, application, f"2016-{month:02}-01", rate=str(rate)) is None


async def stop_from(district: District, application: UUID, month: int) -> None:
    path = f"/entitlements/{application}/stop"
    await district.office.post_ok(EXECUTOR, path, ground="moved-away", since=f"2016-{month:02}-15")


async def lose_debt_as_earlier_release(district: District) -> UUID:
    """Return the successor. Of April's 600 tenge, 300 were moved to May, which is stopped."""
    first = await pay_april(district)
    successor = await replace_grant(district, first, "quarter")
    district.set_date(5, 20)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(chain_changes, "rebalance_chain", lambda *_: None)
        patch.setattr(chain_changes, "correct_balance_of_earlier_release", lambda *_: None)
        patch.setattr(
            Entitlement, "recalculate", lambda one, *args, **_: one._record_benefit_recalculated(*args, False, False)
        )
        await set_rate(district, successor, 300)
        await stop_from(district, successor, 5)
    return successor


async def undo_reduction(district: District, application: UUID) -> None:
    """Satisfy a complaint about the latest reduction, and carry that out."""
    filed = await complain(district.office, application, "reduction")
    await decide(district.office, application, filed)
    path = f"/determinations/{application}/reductions/{filed.contested}/undoing"
    await district.office.post_ok(HEAD, path, reasons="-")


async def post(district: District, application: UUID, command: str, **fields: Any) -> str | None:
    """Return the error code if it is refused."""
    return (await district.office.post(EXECUTOR, f"/entitlements/{application}/{command}", **fields)).json().get("code")


async def pay_until_june(district: District) -> list[str]:
    district.set_date(6, 20)
    return [amount for _, amount in await district.issue_pay_list()]


def select_sums(figures: dict[str, Any]) -> dict[str, float]:
    return {name: float(value) for name, value in figures.items() if name not in ("month", "why") and float(value)}


async def read_statement(district: District, year: int = 2016) -> Any:
    await require_journal_to_agree(district)
    return await district.office.get_json(HEAD, f"{district.payments_path}/statement?year={year}")


async def read_totals(district: District, year: int = 2016) -> dict[str, float]:
    return select_sums((await read_statement(district, year))["total"])


async def read_months(district: District, application: UUID) -> list[dict[str, float]]:
    balance = await district.office.get_json(EXECUTOR, f"/applications/{application}/balance")
    return [select_sums(month) for month in balance["months"]]


async def send_again(district: District, application: UUID) -> None:
    """Record April's payment as returned, and pay in cash."""
    assert await post(district, application, "sent-back", month="2016-04-01", reason="-") is None
    assert (await district.office.put(EXECUTOR, f"/entitlements/{application}/cash")).is_success
    assert await post(district, application, "payments") is None


async def send_twice(district: District, application: UUID) -> None:
    assert await post(district, application, "payments") is None
    await send_again(district, application)
    assert await post(district, application, "sent-back/undone", payment=1, reason="-") is None
