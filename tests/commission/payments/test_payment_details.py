"""People who cannot be paid stay due, and the head sees accounts that several recipients share."""

from uuid import uuid4

import pytest

from reglament.demo.environment import make_fictional_iban
from services.commission.benefits.confirmation.domain import ConfirmationRequest, Proposal
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.recipient_list import pay_list
from services.commission.payments.payment.confirmables import get_confirmable
from shared.contracts.payment_details import ApplicantDetailsGiven
from shared.contracts.personal import Personal
from shared.identity.roles import AccountRoleGrant, Role
from tests.commission.confirmations import list_values
from tests.commission.district import IINS, District, wait_for_last_batch
from tests.commission.lists import RECEIVED_AT
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    return await District(shared_office).set_up()


async def test_unbanked_people_of_every_batch_stay_due_and_go_on_a_later_pay_list(district: District) -> None:
    district.unbanked, office = {1, 2, 4, 5}, district.office
    listed = await district.propose_list([0, 1, 2], [3], [4, 5])
    await office.post_ok(HEAD, f"/determinations/{listed}/grant")
    await wait_for_last_batch(office, listed, "PeopleGranted")
    district.set_date(5, 5)
    await district.record_circumstance(2, "2016-05-02")
    [pay] = [c for c in await office.get_json(EXECUTOR, f"/applications/{listed}/commands") if c["name"] == "pay-list"]
    assert (list_values(pay)[-1], pay["form"]["required"]) == ("3", ["unbanked"])
    named = (await office.get_json(EXECUTOR, f"/lists/{listed}/unbanked"))["lines"]
    assert [IINS.index(line["number"]) for line in named] == [1, 4, 5]
    assert await office.post_refused(EXECUTOR, f"/lists/{listed}/payment") == "unbanked-rule-required"
    assert await district.pay_approved_list(listed, unbanked="stay-due") == [(0, "10605.00"), (3, "10605.00")]
    await wait_for_last_batch(office, listed, "PeopleHeld")
    held = (await office.get_json(EXECUTOR, f"{district.payments_path}/entitlements?part=unbanked"))["items"]
    assert sorted(IINS.index(item["iin"]) for item in held) == [1, 4, 5]
    assert await office.post_refused(EXECUTOR, f"{district.payments_path}/pay-lists") == "nobody-can-be-paid"
    await office.put(EXECUTOR, f"/entitlements/{held[0]['id']}/cash")
    assert await district.issue_pay_list() == [(IINS.index(held[0]["iin"]), "10605.00")]


async def test_pay_list_has_the_applicants_address(district: District) -> None:
    grant, office = await district.create_grant(0), district.office
    given = ApplicantDetailsGiven(
        happened_at=RECEIVED_AT, address=Personal(person=grant, text="Шу, Абай 7"), corrected_by=uuid4()
    )
    await office.deliver_event("intake", str(grant), given, grant)
    await office.put(EXECUTOR, f"/entitlements/{grant}/cash")
    await district.issue_pay_list()
    path = f"{district.payments_path}/pay-lists/1"
    assert [row[3] for row in await district.read_table_rows(path)] == ["Шу, Абай 7"]


async def test_bank_table_keeps_the_order_of_a_list_that_takes_several_queries(
    district: District, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(pay_list, "RECIPIENT_BATCHES_PER_QUERY", 2)
    listed = await district.propose_list([4, 0], [3], [1, 2])
    await district.office.post_ok(HEAD, f"/determinations/{listed}/grant")
    await wait_for_last_batch(district.office, listed, "PeopleGranted")
    await district.office.post_ok(EXECUTOR, f"/lists/{listed}/payment")
    rows = await district.read_table_rows(f"/lists/{listed}/pay-list.xlsx")
    assert [(row[0], IINS.index(row[1])) for row in rows] == [(1, 4), (2, 0), (3, 3), (4, 1), (5, 2)]


@pytest.mark.parametrize("unbanked", [{1}, {0, 1}])
async def test_list_is_paid_whole_only_if_cash_is_chosen(district: District, unbanked: set[int]) -> None:
    district.unbanked = unbanked
    listed = await district.create_approved_list([0, 1])
    assert await district.office.post_refused(EXECUTOR, f"/lists/{listed}/payment") == "unbanked-rule-required"
    assert await district.pay_approved_list(listed, unbanked="cash") == [(0, "10605.00"), (1, "10605.00")]


async def test_returned_payment_waits_until_the_same_account_is_entered_again(district: District) -> None:
    office, grant = district.office, await district.create_grant(0, "once")
    await district.issue_pay_list()
    await office.post_ok(EXECUTOR, f"/entitlements/{grant}/sent-back", month="2016-04-01", reason="Счёт закрыт")
    assert await district.issue_pay_list() == []
    draw, *_ = await office.get_json(EXECUTOR, f"{district.payments_path}/commands")
    assert (list_values(draw), bool(draw["blocked"])) == (["0", "0", "1", "0.00"], True)
    await office.put(EXECUTOR, f"/entitlements/{grant}/account", iban=make_fictional_iban(IINS[0]))
    assert await district.issue_pay_list() == [(0, "5000.00")]


@pytest.mark.parametrize(("later_accounts", "held"), [([1], None), ([1, 0], "returned")])
async def test_returned_payment_is_held_unless_another_account_was_entered_since(
    district: District, later_accounts: list[int], held: str | None
) -> None:
    office, path = district.office, f"/entitlements/{await district.create_grant(0)}"
    await district.issue_pay_list()
    for index in later_accounts:
        await office.put(EXECUTOR, f"{path}/account", iban=make_fictional_iban(IINS[index]))
    await office.post_ok(EXECUTOR, f"{path}/sent-back", month="2016-04-01", reason="Счёт закрыт")
    assert (await office.get_json(EXECUTOR, path))["held"] == held


async def get_confirmation_values(office: CommissionDriver, path: str, name: str) -> list[str]:
    await office.wait_until_processed()  # The values come from a read model.
    [command] = [offer for offer in await office.get_json(EXECUTOR, f"{path}/commands") if offer["name"] == name]
    return list_values(command)


async def test_listed_account_that_returned_a_payment_is_held_until_it_is_confirmed(district: District) -> None:
    """The list repeats the closed account, although the returned payment has since gone to a new one."""
    office, grant = district.office, await district.create_grant(0, "once")
    await district.issue_pay_list()
    await office.post_ok(EXECUTOR, f"/entitlements/{grant}/sent-back", month="2016-04-01", reason="Счёт закрыт")
    await office.put(EXECUTOR, f"/entitlements/{grant}/account", iban=make_fictional_iban(IINS[5]))
    await district.issue_pay_list()
    listed = await district.create_approved_list([0, 1])
    assert await get_confirmation_values(office, f"/applications/{listed}", "pay-list") == ["1", "10605.00", "1"]
    assert await district.pay_approved_list(listed) == [(1, "10605.00")]
    district.set_date(5, 10)
    assert await district.issue_pay_list() == []
    [held] = (await office.get_json(EXECUTOR, f"{district.payments_path}/entitlements?part=returned"))["items"]
    await office.put(EXECUTOR, f"/entitlements/{held['id']}/account", iban=make_fictional_iban(IINS[0]))
    assert await get_confirmation_values(office, district.payments_path, "draw-pay-list") == ["1", "0", "0", "10605.00"]
    assert await district.issue_pay_list() == [(0, "10605.00")]


async def test_form_names_another_case_that_goes_to_a_returned_account(district: District) -> None:
    office, grant = district.office, await district.create_grant(0, "once")
    await district.issue_pay_list()
    await office.post_ok(EXECUTOR, f"/entitlements/{grant}/sent-back", month="2016-04-01", reason="Счёт закрыт")
    other = await district.create_grant(0)
    number = (await office.get_json(EXECUTOR, f"/entitlements/{other}"))["number"]
    assert (await get_confirmation_values(office, district.payments_path, "draw-pay-list"))[4:] == [number]
    await office.put(EXECUTOR, f"/entitlements/{grant}/account", iban=make_fictional_iban(IINS[0]))
    assert (await get_confirmation_values(office, district.payments_path, "draw-pay-list"))[4:] == []


async def test_recipient_of_an_earlier_release_is_told_once_even_if_nobody_can_be_paid(district: District) -> None:
    district.unbanked, office = {0}, district.office
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Entitlement, "tell_recipient_of_hold", lambda *_: None)
        grant = await district.create_grant(0)
    await office.wait_until_processed()
    for _ in range(2):
        assert await office.post_refused(EXECUTOR, f"{district.payments_path}/pay-lists") == "nobody-can-be-paid"
    assert [row.type for row in await office.store.read_stream(f"commission:{grant}")].count("PaymentHeld") == 1


def test_queued_repayment_of_an_earlier_release_is_read_as_it_was_stored() -> None:
    person = uuid4()
    proposal = Proposal(provider="district", kind="repayment", target="repayment")
    command = Personal(person=person, text='{"sum": "4000.000"}')
    request = ConfirmationRequest(uuid4(), proposal, command, None, person, RECEIVED_AT)
    assert get_confirmable(request).parse_command(request).sum == 4000


async def test_death_can_be_lifted_only_as_a_mistake(district: District) -> None:
    await district.record_circumstance(0, "2016-04-01")
    assert await district.lift_circumstance(0, "no-longer-so") == "ground-is-permanent"
    assert await district.lift_circumstance(0, "mistaken") is None


async def test_head_sees_an_account_that_an_applicant_shares_with_a_listed_person(district: District) -> None:
    office, account = district.office, make_fictional_iban(IINS[1])
    grant, listed = await district.create_grant(0), await district.create_approved_list([1, 2])
    review = f"{district.payments_path}/review"
    assert (await office.get_json(HEAD, review))["shared_accounts"] == []
    await office.put(EXECUTOR, f"/entitlements/{grant}/account", iban=account)
    await office.put(EXECUTOR, f"/entitlements/{grant}/account", iban=make_fictional_iban(IINS[0]))
    [shared] = (await office.get_json(HEAD, review))["shared_accounts"]
    assert (shared["account"], {r["application"] for r in shared["recipients"]}) == (account, {str(grant), str(listed)})
    assert await office.get_refused(EXECUTOR, review) == "wrong-role"


async def test_auditor_finds_the_paying_providers_and_reviews_them(district: District) -> None:
    auditor = uuid4()
    district.office.grants[auditor] = (AccountRoleGrant(role=Role.AUDITOR),)
    payers = await district.office.get_json(auditor, "/payments?readable=true")
    assert district.code in [payer["provider"] for payer in payers]
    assert (await district.office.get_json(auditor, f"{district.payments_path}/review"))["changed_accounts"] == []


@pytest.mark.parametrize("is_listed", [False, pytest.param(True, marks=pytest.mark.exhaustive)])
async def test_stale_return_does_not_make_a_payment_that_was_sent_again_due(
    district: District, is_listed: bool
) -> None:
    office = district.office
    if is_listed:
        listed = await district.create_approved_list([0])
        await district.pay_approved_list(listed)
        path, paper = f"/lists/{listed}/sent-back", {"number": IINS[0]}
    else:
        path, paper = f"/entitlements/{await district.create_grant(0, 'once')}/sent-back", {"month": "2016-04-01"}
        await district.issue_pay_list()
    entitlement = f"/entitlements/{await office.post_ok(EXECUTOR, path, reason='-', **paper)}"
    district.set_date(5, 12)
    await office.put(EXECUTOR, f"{entitlement}/account", iban=make_fictional_iban(IINS[0]))
    sent_again = await district.issue_pay_list()
    [form] = [c for c in await office.get_json(EXECUTOR, f"{entitlement}/commands") if c["name"] == "record-sent-back"]
    assert "sent_on" in form["form"]["required"]
    for day in ("2016-04-19", "2016-04-20", "2016-05-11"):
        assert await office.post_refused(EXECUTOR, path, reason="-", sent_on=day, **paper) == "return-already-recorded"
    await office.post_ok(EXECUTOR, path, reason="-", sent_on="2016-05-12", **paper)
    assert (await office.get_json(EXECUTOR, entitlement))["due"] == sent_again[0][1]
