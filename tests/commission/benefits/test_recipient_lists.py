"""An approved list is granted to its people from the right budget, in whatever order its events arrive."""

from uuid import uuid4

import pytest

from shared.identity.roles import AccountRoleGrant, Role
from tests.commission.lists import (
    APPROVED_AT,
    PeopleList,
    build_memorial_days_edition,
    get_remaining_budget,
    set_budget,
)
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver


@pytest.fixture
async def provider(shared_office: CommissionDriver) -> str:
    """A new provider with a budget of 100,000 tenge."""
    shared_office.grants.clear()
    name = f"district-{uuid4().hex[:8]}"
    await set_budget(shared_office, name, "100000.00")
    return name


async def test_list_cannot_be_approved_until_its_people_have_arrived(
    shared_office: CommissionDriver, provider: str
) -> None:
    """One of the missing people might be the approver."""
    people = await PeopleList.register(shared_office, provider, "aigul", "bekzat")
    await people.admit(2)
    shared_office.clock.at = APPROVED_AT
    shared_office.grants[HEAD] = (AccountRoleGrant(role=Role.HEAD, provider="akimat"),)
    for deliver in (people.deliver_proposal, people.deliver_people):
        assert await shared_office.post_refused(HEAD, f"/determinations/{people.application}/grant") == "not-open-yet"
        await deliver()
    await people.approve()
    assert await people.get_granted_names() == {"aigul", "bekzat"}


async def test_bank_table_is_refused_while_the_list_has_not_arrived(
    shared_office: CommissionDriver, provider: str
) -> None:
    people = await PeopleList.register(shared_office, provider, "aigul")
    await people.admit(1)
    shared_office.grants[EXECUTOR] = (AccountRoleGrant(role=Role.EXECUTOR, provider=provider),)
    assert await shared_office.get_refused(EXECUTOR, f"/lists/{people.application}/pay-list.xlsx") == "not-paid-yet"


async def test_person_whose_strike_out_arrives_after_the_approval_gets_nothing(
    shared_office: CommissionDriver, provider: str
) -> None:
    people = await PeopleList.register(shared_office, provider, "aigul", "bekzat")
    await people.deliver_proposal()
    await people.deliver_people()
    await people.admit(1)
    await people.approve()
    assert await people.get_granted_names() is None
    await people.strike_person("bekzat")
    assert await people.get_granted_names() == {"aigul"}


async def test_duplicate_person_releases_no_money_if_the_act_has_no_budget(
    shared_office: CommissionDriver, provider: str
) -> None:
    """The provider's budget belongs to another procedure.

    Releasing 5 × 2 121 = 10 605 would let it be granted twice.
    """
    edition = build_memorial_days_edition(budget=None)
    for _ in range(2):
        people = await PeopleList.register(shared_office, provider, "aigul", edition=edition)
        await people.deliver_proposal()
        await people.deliver_people()
        await people.admit(1)
        await people.approve()
        given = await people.get_granted_names()
    assert given == set()
    assert await get_remaining_budget(shared_office, provider) == "100000.00"


async def test_person_on_two_lists_gets_both_unless_the_act_forbids_it(
    shared_office: CommissionDriver, provider: str
) -> None:
    edition = build_memorial_days_edition(once_a_year=None)
    for _ in range(2):
        people = await PeopleList.register(shared_office, provider, "aigul", edition=edition)
        await people.deliver_proposal()
        await people.deliver_people()
        await people.admit(1)
        await people.approve()
        assert await people.get_granted_names() == {"aigul"}
    # 100 000 − 2 × 10 605
    assert await get_remaining_budget(shared_office, provider) == "78790.00"


async def test_approver_of_a_list_is_not_asked_to_choose_the_benefit(
    shared_office: CommissionDriver, provider: str
) -> None:
    people = await PeopleList.register(shared_office, provider, "aigul")
    await people.admit(1)
    shared_office.clock.at = APPROVED_AT
    shared_office.grants[HEAD] = (AccountRoleGrant(role=Role.HEAD, provider="akimat"),)
    offered = await shared_office.get_json(HEAD, f"/applications/{people.application}/commands")
    [grant] = [command for command in offered if command["name"] == "grant-service"]
    assert grant["form"]["properties"]["what"] == {"const": None}


async def test_list_can_only_be_granted_its_own_benefit(shared_office: CommissionDriver, provider: str) -> None:
    """The list is for five MCI to people equated to war veterans. The head can repeat that but cannot change it."""
    people = await PeopleList.register(shared_office, provider, "aigul")
    await people.deliver_proposal()
    await people.deliver_people()
    await people.admit(1)
    shared_office.clock.at = APPROVED_AT
    shared_office.grants[HEAD] = (AccountRoleGrant(role=Role.HEAD, provider="akimat"),)
    grant = f"/determinations/{people.application}/grant"
    assert await shared_office.post_refused(HEAD, grant, what="mothers") == "unknown-help"
    assert await shared_office.post_refused(HEAD, grant, count="2") == "amount-printed"
    await shared_office.post_ok(HEAD, grant, what="war-equated", count="5.00")
