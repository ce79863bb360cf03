"""A family benefit pays 100 tenge for each person from April to July 2016. People move between families."""

from datetime import date
from types import SimpleNamespace
from uuid import uuid4

import pytest

from services.commission.sitting.conflicts import _find_members_who_are_parties_by_iin
from services.intake.cases.takeover.claims import find_claim
from shared.case.loading import load_case
from shared.case.money.recalculations import find_calculation_of_month, find_household_of_month
from shared.case.people.parties import (
    CallerIdentity,
    is_caller_party_to_case,
)
from shared.identity.digests import compute_iin_or_bin_digest
from tests.commission.calculated import require_journal_to_agree
from tests.commission.district import IINS, District
from tests.commission.families import BENEFITS, CHILD, FIELDS, build_answers, get_sums, grant_family, move
from tests.commission.office import HEAD, SECRET, CommissionDriver
from tests.commission.races import run_with_concurrent_commit
from tests.commission.successors import TITLE, create_successor, grant, load_current_case, replace_grant


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office, applicant_kind="citizen").set_up()
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, once_a_year=None)
    return district


async def remove_budget(district: District) -> None:
    """Concurrent commands would conflict on a shared budget, whether or not they conflict on the person."""
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, once_a_year=None, budget=None)


async def test_child_is_paid_for_in_one_family_in_each_month(district: District) -> None:
    first, second = await grant_family(district, 0, CHILD), await grant_family(district, 1)
    assert await move(district, second, 6, CHILD) == "member-already-paid-for"
    assert await move(district, first, 6) is None
    assert await move(district, second, 5, CHILD) == "member-already-paid-for"
    assert await move(district, second, 6, CHILD) is None
    assert await move(district, first, 7, CHILD) == "member-already-paid-for"
    assert await get_sums(district, first) == {4: 200, 5: 200, 6: 100, 7: 100}
    assert await get_sums(district, second) == {4: 100, 5: 100, 6: 200, 7: 200}
    await require_journal_to_agree(district)


async def test_only_one_of_two_concurrent_recalculations_adds_a_person(district: District) -> None:
    await remove_budget(district)
    slow, quick = await grant_family(district, 0), await grant_family(district, 1)
    refusals = await run_with_concurrent_commit(move(district, slow, 6, CHILD), lambda: move(district, quick, 7, CHILD))
    assert refusals == ("member-already-paid-for", None)


async def test_grant_sees_a_concurrent_recalculation_that_adds_its_applicant(district: District) -> None:
    await remove_budget(district)
    family, own = await grant_family(district, 0), await district.create_application(CHILD, answers=build_answers(1))
    refusals = await run_with_concurrent_commit(
        grant(district, own, "monthly"), lambda: move(district, family, 6, CHILD)
    )
    assert (refusals, await get_sums(district, own)) == ((None, None), {4: 100, 5: 100})


async def test_new_grant_leaves_out_the_months_of_an_added_person(district: District) -> None:
    family = await grant_family(district, 0)
    assert await move(district, family, 6, CHILD) is None
    assert await get_sums(district, await grant_family(district, CHILD)) == {4: 100, 5: 100}


async def test_added_person_is_a_party_to_the_case_and_its_successor(district: District) -> None:
    family = await grant_family(district, 0)
    assert await move(district, family, 6, CHILD) is None
    caller = SimpleNamespace(account=uuid4(), holder=compute_iin_or_bin_digest(SECRET, IINS[CHILD]))
    added_member = uuid4()
    members_without_account = {added_member: IINS[CHILD], uuid4(): IINS[1]}
    for application in (family, await create_successor(district, family)):
        work = await district.office.node.begin_unit_of_work()
        case = await load_case(work, application)
        assert await is_caller_party_to_case(work, CallerIdentity(caller, SECRET), case)
        assert await _find_members_who_are_parties_by_iin(work, case, members_without_account) == {added_member}


async def test_removed_person_gets_a_grant_of_their_own(district: District) -> None:
    assert await move(district, await grant_family(district, 0, CHILD), 6) is None
    assert await get_sums(district, await grant_family(district, CHILD)) == {6: 100, 7: 100, 8: 100, 9: 100}


async def test_each_row_needs_a_person_who_is_listed_once(district: District) -> None:
    family = await grant_family(district, 0, 1)
    assert await move(district, family, 5, 1, CHILD, household=None) == "household-differs-from-rows"
    assert await move(district, family, 5, 1, CHILD, answers=None) == "household-differs-from-rows"
    assert await move(district, family, 5, 1, 0) == "named-twice"
    assert await move(district, family, 5, CHILD, answers=None) is None
    assert await move(district, family, 5, CHILD) == "recalculation-changes-nothing"
    assert (
        await move(district, family, 6, household=None, answers={"household.1.share": "1", "household.2.share": "1"})
        is None
    )
    assert await move(district, await grant_family(district, 2), 7, CHILD) == "member-already-paid-for"


async def test_answers_move_with_reordered_members(district: District) -> None:
    family = await grant_family(district, 0, 1, 2)
    assert await move(district, family, 5, 1, 2, answers=build_answers(3) | {"household.3.share": "7.00"}) is None
    assert await move(district, family, 5, 2, 1, answers=None) is None
    answers = find_calculation_of_month(await load_current_case(district, family), date(2016, 5, 1)).answers
    assert answers == build_answers(3) | {"household": "3", "household.2.share": "7.00"}


async def test_successor_holds_the_people_of_the_sums_that_it_keeps(district: District) -> None:
    old, other = await grant_family(district, 0), await grant_family(district, 1)
    assert await move(district, old, 6, CHILD) is None
    successor = await replace_grant(district, await replace_grant(district, old, "monthly"), "monthly")
    assert await get_sums(district, successor) == {4: 100, 5: 100, 6: 200, 7: 200}
    assert await move(district, other, 7, CHILD) == "member-already-paid-for"
    assert await move(district, successor, 7) is None
    assert await move(district, other, 7, CHILD) is None


async def test_import_counts_kept_sums_for_the_people_of_the_cancelled_decision(district: District) -> None:
    """Two others replace the child from June. The successor lists the child again, but keeps their higher sums."""
    old = await grant_family(district, 0, CHILD)
    assert await move(district, old, 6, 7, 8) is None
    successor = await load_current_case(district, await replace_grant(district, old, "monthly"))
    cancelled = await load_current_case(district, old)
    members = (successor.household[0], find_household_of_month(cancelled, date(2016, 6, 1))[0])
    claims = [find_claim(successor, [member.mark], [cancelled]) for member in members]
    assert [{month.month for month in claim.periods} for claim in claims] == [{4, 5}, {6, 7}]


async def test_successor_does_not_pay_again_for_a_person_who_has_moved(district: District) -> None:
    old, other = await grant_family(district, 0, CHILD), await grant_family(district, 1)
    assert await move(district, old, 6) is None
    assert await move(district, other, 6, CHILD) is None
    assert await get_sums(district, await replace_grant(district, old, "monthly")) == {4: 200, 5: 200, 6: 100, 7: 100}
    assert await move(district, other, 7, CHILD, 8) is None


async def test_stopped_benefit_cannot_resume_for_a_person_who_has_joined_another(district: District) -> None:
    stopped, other = await grant_family(district, 0), await grant_family(district, 1)
    assert await move(district, stopped, 6, CHILD) is None
    await district.record_circumstance(0, "2016-04-15")
    assert await move(district, other, 7, CHILD) is None
    assert await district.lift_circumstance(0, "mistaken") == "months-given-anew"


async def test_benefit_of_the_year_counts_for_its_latest_people(district: District) -> None:
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, once_a_year={"assumed": True})
    first, second = await grant_family(district, 0, CHILD, what="once"), await grant_family(district, 1, what="once")
    assert await move(district, second, 4, CHILD) == "member-already-paid-for"
    assert await move(district, first, 4) is None
    assert await move(district, second, 4, CHILD) is None
    own = await district.create_application(CHILD, answers=build_answers(1))
    assert await grant(district, own, "once") == "given-already"


async def test_stopped_benefit_loses_no_month_to_a_new_member(district: District) -> None:
    stopped, _ = await grant_family(district, 0), await grant_family(district, 1, CHILD)
    await district.record_circumstance(0, "2016-04-15")
    assert await move(district, stopped, 6, CHILD) == "member-already-paid-for"


async def test_successor_keeps_its_months_although_a_former_member_is_paid_for_in_them(district: District) -> None:
    old, other = await grant_family(district, 0, CHILD), await grant_family(district, 1)
    assert await move(district, old, 4, 7, 8) is None
    assert await move(district, other, 4, CHILD) is None
    assert await get_sums(district, await replace_grant(district, old, "monthly")) == dict.fromkeys((4, 5, 6, 7), 300)


async def test_successor_of_the_year_cannot_take_back_a_person_who_has_moved(district: District) -> None:
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, once_a_year={"assumed": True})
    old, other = await grant_family(district, 0, CHILD, what="once"), await grant_family(district, 1, what="once")
    assert await move(district, old, 4, 7, 8) is None
    successor = await replace_grant(district, old, "once")
    assert await move(district, other, 4, CHILD) is None
    assert await move(district, successor, 4, CHILD, 7, 8) == "member-already-paid-for"


@pytest.mark.parametrize(
    ("what", "once_a_year", "code"),
    [("monthly", None, "months-given-anew"), ("once", {"assumed": True}, "given-already")],
)
async def test_correction_restores_no_benefit_for_a_person_who_has_moved(
    district: District, what: str, once_a_year: object, code: str
) -> None:
    benefits = [*BENEFITS, {"code": "large", "amount": "5000", **TITLE}]
    await district.publish_edition(False, notifies=True, what=benefits, fields=FIELDS, once_a_year=once_a_year)
    old = await grant_family(district, 0, CHILD, what=what)
    successor = await replace_grant(district, old, "large")
    await grant_family(district, CHILD, what=what)
    response = await district.office.post(
        HEAD, f"/determinations/{successor}/corrections/grant", what=what, correction="-"
    )
    assert response.json()["code"] == code
