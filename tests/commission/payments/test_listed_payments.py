"""The lists of payments read excerpts of cases, and still show what the route of one benefit or contract shows."""

from typing import Any
from uuid import UUID

import pytest

from shared.case.excerpts import load_case_excerpts
from shared.contracts.commission import ContractSigned
from shared.kernel.commands.unit_of_work import UnitOfWork
from tests.commission.contracts import OTHER_IBAN, win_grant
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.revocations import complain, decide, revoke


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office, applicant_kind="citizen").set_up()
    await district.publish_edition(False, carry_out={"term": {"working_days": 5}, "assumed": True})
    return district


async def compare_listed_entitlement(district: District, key: UUID, part: str) -> Any:
    await district.office.wait_until_processed()
    [listed] = (await district.office.get_json(EXECUTOR, f"{district.payments_path}/entitlements?part={part}"))["items"]
    assert listed == await district.office.get_json(EXECUTOR, f"/entitlements/{key}")
    return listed


async def test_listed_entitlement_equals_the_single_one(district: District) -> None:
    office, grant = district.office, await district.create_grant(0, "once")
    granted = await compare_listed_entitlement(district, grant, "due")
    assert granted["account"]
    assert granted["pay_by"]["why"]
    await district.issue_pay_list()
    await office.post_ok(EXECUTOR, f"/entitlements/{grant}/sent-back", month="2016-04-01", reason="Счёт закрыт")
    assert (await compare_listed_entitlement(district, grant, "returned"))["pay_by"]["held"]
    await office.put(EXECUTOR, f"/entitlements/{grant}/account", iban=OTHER_IBAN)
    await district.issue_pay_list()
    await revoke(office, grant)
    await complain(office, grant, "revocation")
    assert (await compare_listed_entitlement(district, grant, "owing"))["disputed"]


async def test_erased_person_is_blank_before_the_read_model_knows(district: District) -> None:
    grant = await district.create_grant(0, "once")
    await compare_listed_entitlement(district, grant, "due")
    await district.office.vault.delete_key(grant)
    erased = await compare_listed_entitlement(district, grant, "due")
    assert (erased["name"], erased["account"], erased["gives"], erased["pay_by"]) == ("", "", {}, None)


async def test_listed_contract_equals_the_single_one(office: CommissionDriver) -> None:
    async def compare_listed_contract(*names: str) -> tuple[Any, ...]:
        await office.wait_until_processed()
        [listed] = (await office.get_json(HEAD, f"{grant.payments_path}/contracts"))["items"]
        assert listed == await office.get_json(HEAD, f"{grant.path}/money")
        return tuple(listed[name] for name in names)

    grant = await win_grant(office)
    await grant.sign()
    await grant.set_account(OTHER_IBAN)
    assert await compare_listed_contract("task") == ("withheld",)
    await grant.report("paid")
    await revoke(office, grant.application)
    complaint = await complain(office, grant.application, "revocation")
    assert await compare_listed_contract("disputed", "awaits_restoration") == (True, False)
    await grant.hold_requests()
    await decide(office, grant.application, complaint)
    assert await compare_listed_contract("disputed", "awaits_restoration") == (True, True)


async def test_excerpt_refuses_what_it_cannot_know(district: District) -> None:
    node, grant = district.office.node, await district.create_grant(0, "once")
    work = UnitOfWork(node.store, node.service, node.vault, district.office.clock.at)
    excerpt = (await load_case_excerpts(work, [grant]))[grant]
    assert [event.name for event in excerpt.events.values()] == ["ApplicationRegistered"]
    with pytest.raises(AssertionError, match="whole case"):
        _ = excerpt.progress
    with pytest.raises(AssertionError, match="ContractSigned"):
        excerpt.get_latest_event(ContractSigned)
