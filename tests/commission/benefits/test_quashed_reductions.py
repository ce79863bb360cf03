"""A benefit pays its rate plus the sum in each row from April to June 2016. It starts at 1,000, and April is paid."""

from uuid import UUID

import pytest

from shared.case.money.payment_status import get_granted_sum_by_month
from shared.case.money.recalculations import get_current_benefit
from shared.contracts.complaints import ComplaintRegistered
from shared.contracts.personal import Personal
from shared.contracts.revocations import RevocationIntended
from tests.commission.calculated import FIELDS, MONTHLY, NAMED, apply, recalculate, require_journal_to_agree
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.revocations import complain, decide
from tests.commission.successors import get_entitlement, grant, load_current_case, replace_grant


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office, applicant_kind="citizen").set_up()
    animals = FIELDS[1] | {"fields": [{"code": "tag", "type": "tenge", **NAMED}]}
    benefit = {"code": "upkeep", "amount": "rate + sum(animals.tag)", "times": 3, **MONTHLY}
    await district.publish_edition(False, what=[benefit], fields=[FIELDS[0], animals], once_a_year=None)
    return district


@pytest.fixture
async def paid(district: District) -> UUID:
    application = await apply(district, 0, "0.00", rate="1000.00")
    assert await grant(district, application, "upkeep") is None
    await district.issue_pay_list()
    return application


async def reduce_and_complain(district: District, application: UUID, month: int, rate: str) -> ComplaintRegistered:
    assert await recalculate(district, application, f"2016-{month:02}-01", "0", rate=rate) is None
    return await complain(district.office, application, "reduction")


def name_undoing(application: UUID, filed: ComplaintRegistered) -> str:
    return f"/determinations/{application}/reductions/{filed.contested}/undoing"


async def quash(district: District, application: UUID, filed: ComplaintRegistered) -> list[int]:
    """Satisfy the complaint, undo its reduction, and return the monthly sums."""
    await decide(district.office, application, filed)
    await district.office.post_ok(HEAD, name_undoing(application, filed), reasons="-")
    gives = get_current_benefit(await load_current_case(district, application))
    return [int(amount) for amount in get_granted_sum_by_month(gives).values()]


async def test_undoing_keeps_a_later_change(district: District, paid: UUID) -> None:
    filed = await reduce_and_complain(district, paid, 4, "400")
    assert await recalculate(district, paid, "2016-06-01", "0", "1000", rate="400") is None
    assert await quash(district, paid, filed) == [1000, 1000, 2000]
    assert await district.get_reserved_and_owed() == ("4000.00", "0.00")
    assert (await district.office.get_json(HEAD, f"/applications/{paid}/benefit-review"))["causes"] == []
    await require_journal_to_agree(district)


async def test_undoing_keeps_an_earlier_reduction_of_a_later_month(district: District, paid: UUID) -> None:
    assert await recalculate(district, paid, "2016-06-01", "0", rate="400") is None
    assert await quash(district, paid, await reduce_and_complain(district, paid, 4, "400")) == [1000, 1000, 400]


@pytest.mark.parametrize(("first", "between"), [(0, 400), (1, 700)])
async def test_two_reductions_are_undone_in_either_order(
    district: District, paid: UUID, first: int, between: int
) -> None:
    filed = [await reduce_and_complain(district, paid, 5, rate) for rate in ("700", "400")]
    assert await quash(district, paid, filed[first]) == [1000, between, between]
    assert await quash(district, paid, filed[1 - first]) == [1000, 1000, 1000]


async def test_only_a_quashed_reduction_is_undone_once(district: District, paid: UUID) -> None:
    filed = await reduce_and_complain(district, paid, 5, "0")
    assert await district.office.post_refused(HEAD, name_undoing(paid, filed), reasons="-") == "no-reduction-to-undo"
    assert await quash(district, paid, filed) == [1000, 1000, 1000]
    assert await district.office.post_refused(HEAD, name_undoing(paid, filed), reasons="-") == "no-reduction-to-undo"


async def test_undoing_leaves_out_the_months_of_a_new_application(district: District, paid: UUID) -> None:
    filed = await reduce_and_complain(district, paid, 4, "0")
    assert await grant(district, await apply(district, 0, "0.00", rate="1000.00"), "upkeep") is None
    assert await quash(district, paid, filed) == [1000]
    assert await district.get_reserved_and_owed() == ("4000.00", "0.00")


async def test_undoing_is_a_raise_unconfirmed(district: District, paid: UUID) -> None:
    await hold_requests(district)
    await quash(district, paid, await reduce_and_complain(district, paid, 4, "400"))
    [request] = await get_waiting_paths(district)
    await district.office.post_ok(EXECUTOR, f"{request}/approval")


async def test_dispute_lasts_until_the_old_answers_are_back(district: District, paid: UUID) -> None:
    await decide(district.office, paid, await reduce_and_complain(district, paid, 4, "400"))
    for rate, is_disputed in (("900", True), ("1000", False)):
        assert await recalculate(district, paid, "2016-04-01", "0", rate=rate) is None
        assert (await get_entitlement(district, paid))["disputed"] == is_disputed


async def test_successor_is_not_asked_to_repeat_a_quashed_reduction(district: District, paid: UUID) -> None:
    filed = await reduce_and_complain(district, paid, 5, "400")
    path = f"/applications/{await replace_grant(district, paid, 'upkeep')}/benefit-review"
    assert (await district.office.get_json(HEAD, path))["causes"]
    await decide(district.office, paid, filed)
    assert (await district.office.get_json(HEAD, path))["causes"] == []


async def test_hearing_of_a_revocation_holds_up_only_reductions(district: District, paid: UUID) -> None:
    times = dict.fromkeys(("happened_at", "told_at", "object_until", "revoke_from"), district.office.clock.at)
    intent = RevocationIntended(ground="unreliable-data", reasons=Personal(person=paid, text="-"), **times)
    await district.office.deliver_event("intake", str(paid), intent, paid)
    assert await recalculate(district, paid, "2016-05-01", "0", rate="400") == "reduction-awaits-revocation"
    assert await recalculate(district, paid, "2016-05-01", "0", rate="1200") is None
