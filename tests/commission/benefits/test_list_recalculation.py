"""A list grants 5 MCI to each person: 10,605 tenge at 2,121, 11,055 at 2,211 and 10,000 at 2,000."""

from collections.abc import AsyncIterator
from datetime import date
from uuid import UUID

import pytest

from shared.case.money.list_benefits import get_benefit_of_listed_person
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.intake import FigureSet
from shared.contracts.money import ShareChanged
from shared.kernel.commands import chunks
from shared.kernel.commands.aggregate import Aggregate
from shared.kernel.commands.unit_of_work import UnitOfWork
from tests.commission.calculated import require_journal_to_agree
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.district import District, wait_for_last_batch
from tests.commission.lists import load_memorial_days_edition
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.reviews import read_causes
from tests.commission.successors import load_current_case


@pytest.fixture
async def district(shared_office: CommissionDriver) -> AsyncIterator[District]:
    shared_office.grants.clear()
    district = await District(shared_office).set_up()
    yield district
    await require_journal_to_agree(district)


@pytest.fixture
async def listed(district: District) -> UUID:
    await enter_mci(district, "2121.00")
    application = await district.propose_list([0], [1], [2])
    await district.office.post_ok(HEAD, f"/determinations/{application}/grant")
    await wait_for_last_batch(district.office, application, "PeopleGranted")
    return application


async def enter_mci(district: District, tenge: str) -> None:
    figure = FigureSet(
        happened_at=district.office.clock.at, figure="mci", since=date(2016, 4, 1), tenge=tenge, source="-"
    )
    await district.office.deliver_event("intake", f"figures:{load_memorial_days_edition().edition.act.code}", figure)


async def recalculate(district: District, listed: UUID, mci: str, by: UUID = HEAD, **fields: str) -> str | None:
    await enter_mci(district, mci)
    fields = await read_causes(district, listed) | fields
    response = await district.office.post(by, f"/applications/{listed}/benefit-review/list-recalculation", **fields)
    for _ in range(3):  # Each batch triggers the next.
        await district.office.wait_until_processed()
    return response.json().get("code")


async def load_share(district: District, listed: UUID, person: int) -> ShareChanged:
    work = await district.office.node.begin_unit_of_work()
    rows = await work.load_events(f"{listed}:{person + 1}")
    return work.parse_event(ShareChanged, [row for row in rows if row.type == "ShareChanged"][-1])


@pytest.mark.parametrize(
    ("mci", "each", "total"), [("2211.00", "11055.00", "33165.00"), ("2000.00", "10000.00", "30000.00")]
)
async def test_unpaid_list_is_paid_at_the_new_sum(district: District, listed: UUID, mci, each, total) -> None:
    """One share is stopped before the recalculation, and one after it."""
    await district.record_circumstance(1, "2016-04-15")
    assert await recalculate(district, listed, mci) is None
    await district.record_circumstance(2, "2016-04-15")
    assert await district.pay_approved_list(listed) == [(0, each)]
    assert await district.get_reserved_and_owed() == (each, "0.00")
    district.set_date(5, 10)
    for person in (1, 2):
        assert await district.lift_circumstance(person, "mistaken") is None
    assert await district.issue_pay_list() == [(1, each), (2, each)]
    assert await district.get_reserved_and_owed() == (total, "0.00")


async def test_separate_shares_are_recalculated_in_chunks(
    district: District, listed: UUID, monkeypatch: pytest.MonkeyPatch
) -> None:
    held = set()
    save_aggregate = UnitOfWork.save_aggregate

    def count_shares(work: UnitOfWork, aggregate: Aggregate) -> None:
        held.add(len(shares & work.list_loaded_names()))
        save_aggregate(work, aggregate)

    for person in (1, 2):
        await district.record_circumstance(person, "2016-04-15")
    shares = {f"entitlement:{(await load_share(district, listed, person)).entitlement}" for person in (1, 2)}
    monkeypatch.setattr(chunks, "MAX_CASES_IN_MEMORY", 1)
    monkeypatch.setattr(UnitOfWork, "save_aggregate", count_shares)
    assert await recalculate(district, listed, "2211.00") is None
    assert max(held) == 1
    for person in (1, 2):
        assert await district.lift_circumstance(person, "mistaken") is None
    assert await district.get_reserved_and_owed() == ("33165.00", "0.00")


async def test_living_people_of_a_paid_list_get_the_difference(district: District, listed: UUID) -> None:
    table = await district.pay_approved_list(listed)
    district.set_date(6, 10)
    await district.record_circumstance(1, "2016-06-01")
    assert await recalculate(district, listed, "2211.00") is None
    assert await district.issue_pay_list() == [(0, "450.00"), (2, "450.00")]
    assert await district.get_reserved_and_owed() == ("32715.00", "0.00")  # 2 × 11,055 + 10,605
    assert await district.read_paid_sums(f"/lists/{listed}/pay-list.xlsx") == table
    assert await recalculate(district, listed, "2211.00") == "nothing-to-review"
    case = await load_current_case(district, listed)
    granted = case.get_latest_event(ApplicationDetermined).gives
    shown = [get_benefit_of_listed_person(case, granted, await load_share(district, listed, one)) for one in (0, 1)]
    assert [gives.sum for gives in shown] == ["11055.00", "10605.00"]


@pytest.mark.parametrize(("mci", "reserved"), [("2211.00", "132660.00"), ("2000.00", "131760.00")])
async def test_mistyped_raise_is_taken_back_unless_it_was_sent(district: District, listed: UUID, mci, reserved) -> None:
    """One person keeps 110,550. The others get 11,055, or keep the 10,605 of the list's payment."""
    await district.pay_approved_list(listed)
    district.set_date(5, 10)
    await recalculate(district, listed, "22110.00")
    share = await load_share(district, listed, 0)
    await district.office.post_ok(EXECUTOR, f"/entitlements/{share.entitlement}/payments")
    assert await recalculate(district, listed, mci) is None
    assert await district.get_reserved_and_owed() == (reserved, "0.00")


async def test_waiting_payment_is_outdated_by_a_new_sum(district: District, listed: UUID) -> None:
    await hold_requests(district)
    await district.office.post_ok(EXECUTOR, f"/lists/{listed}/payment")
    await recalculate(district, listed, "2211.00")
    [request] = await get_waiting_paths(district)
    assert await district.office.post_refused(HEAD, f"{request}/approval") == "confirmation-outdated"
    await district.office.post_ok(EXECUTOR, f"/lists/{listed}/payment")
    [request] = await get_waiting_paths(district)
    await district.office.post_ok(HEAD, f"{request}/approval")


async def test_list_without_accounts_gets_its_difference_in_cash(district: District) -> None:
    district.unbanked = {0}
    await enter_mci(district, "2121.00")
    listed = await district.create_approved_list([0])
    await district.pay_approved_list(listed, unbanked="cash")
    await recalculate(district, listed, "2211.00")
    share = await load_share(district, listed, 0)
    assert (share.held, share.payment.cash, share.standing.sums) == (False, True, ("450.00",))


async def test_paid_list_is_not_lowered(district: District, listed: UUID) -> None:
    await district.pay_approved_list(listed)
    assert await recalculate(district, listed, "2000.00") == "paid-list-not-lowered"


async def test_only_the_deciding_official_applies_the_figure_that_was_shown(district: District, listed: UUID) -> None:
    assert await recalculate(district, listed, "2211.00", EXECUTOR) == "not-your-provider"
    shown = await district.office.get_json(HEAD, f"/applications/{listed}/benefit-review")
    assert await recalculate(district, listed, "22110.00", causes_digest=shown["digest"]) == "review-causes-changed"
