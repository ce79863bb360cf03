"""Commands about money wait for a second official."""

from typing import Any
from uuid import uuid4

import pytest

from reglament.demo.environment import make_fictional_iban
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.identity.roles import AccountRoleGrant, Role
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.district import IINS, District
from tests.commission.lists import RECEIVED_AT
from tests.commission.office import CLERK, EXECUTOR, HEAD, CommissionDriver

IBAN = "KZ86125KZT5004100100"


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office).set_up()
    await shared_office.vault.create_key(derive_provider_encryption_key_id(district.code))
    await hold_requests(district)
    return district


async def confirm_only_request(district: District, **body: Any) -> dict[str, Any]:
    """Confirm the one waiting request as the head, and return what its page showed."""
    [path] = await get_waiting_paths(district)
    shown: dict[str, Any] = await district.office.get_json(HEAD, path)
    await district.office.post_ok(HEAD, f"{path}/approval", **body)
    return {"lines": shown["lines"], "values": [line["value"] for line in shown["says"]]}


async def draw_pay_list(district: District) -> str:
    await district.office.wait_until_processed()
    number = await district.office.post_ok(EXECUTOR, f"{district.payments_path}/pay-lists")
    return f"{district.payments_path}/pay-lists/{number}"


async def test_confirmed_pay_list_leaves_off_whoever_changed_and_adds_nothing_new(district: District) -> None:
    _, _, moved = [await district.create_grant(person_index) for person_index in range(3)]
    await district.office.put(EXECUTOR, f"/entitlements/{moved}/account", iban=IBAN)
    [account_request] = await get_waiting_paths(district)
    table = await draw_pay_list(district)
    await district.office.post_ok(HEAD, f"{account_request}/approval")
    await district.record_circumstance(1, "2016-04-19")
    await district.create_grant(3)
    district.set_date(5, 5)
    shown = await confirm_only_request(district)
    assert sorted((line["iin"], line["left_off"]) for line in shown["lines"]) == list(
        zip(IINS, (False, True, True), strict=False)
    )
    assert (shown["values"][-3:], await district.read_paid_sums(table)) == (["1", "2", "1000.00"], [(0, "1000.00")])
    await draw_pay_list(district)
    flagged = [line["account"] for line in (await confirm_only_request(district))["lines"] if line["account_changed"]]
    assert flagged == [IBAN]


async def test_replaced_or_rejected_request_cannot_be_confirmed(district: District) -> None:
    office, grant = district.office, await district.create_grant(0)
    await draw_pay_list(district)
    [replaced] = await get_waiting_paths(district)
    table = await draw_pay_list(district)
    [rejected] = await get_waiting_paths(district)
    await office.post_ok(HEAD, f"{rejected}/rejection", reason="Сомасы дұрыс емес")
    for path in (replaced, rejected):
        assert await office.post_refused(HEAD, f"{path}/approval") == "confirmation-already-closed"
    [shown] = (await office.get_json(EXECUTOR, f"{district.payments_path}/confirmations"))["rejected"]
    assert (shown["note"], await office.get_refused(EXECUTOR, table)) == ("Сомасы дұрыс емес", "not-found")
    assert (await office.get_json(EXECUTOR, f"/entitlements/{grant}"))["paid"] == []


async def test_only_an_uninvolved_executor_or_head_of_the_provider_confirms(district: District) -> None:
    office, applicant, colleague = district.office, await district.create_grant(0), uuid4()
    await office.put(EXECUTOR, f"/entitlements/{applicant}/account", iban=IBAN)
    [path] = await get_waiting_paths(district)
    office.grants[CLERK] = (AccountRoleGrant(role=Role.CHANCELLERY, provider=district.code),)
    office.grants[colleague] = (AccountRoleGrant(role=Role.EXECUTOR, provider="elsewhere"),)
    office.grants[applicant] = office.grants[EXECUTOR]
    refused = [await office.post(sender, f"{path}/approval") for sender in (CLERK, colleague, applicant)]
    assert [response.is_client_error for response in refused] == [True] * 3
    assert await office.get_refused(colleague, path) == "not-your-provider"
    office.grants[colleague] = office.grants[EXECUTOR]
    await office.post_ok(colleague, f"{path}/approval")
    assert (await office.get_json(EXECUTOR, f"/entitlements/{applicant}"))["account"] == IBAN


async def test_payment_outside_the_pay_lists_is_outdated_once_more_is_due(district: District) -> None:
    office, grant = district.office, await district.create_grant(0)
    await office.post_ok(EXECUTOR, f"/entitlements/{grant}/payments")
    district.set_date(5, 5)
    [path] = await get_waiting_paths(district)
    assert await office.post_refused(HEAD, f"{path}/approval") == "confirmation-outdated"
    await office.post_ok(EXECUTOR, f"/entitlements/{grant}/payments")
    assert "2000.00" in (await confirm_only_request(district))["values"]
    assert await office.post_refused(EXECUTOR, f"/entitlements/{grant}/payments") == "nothing-due"


async def test_stop_counts_at_once_but_repayment_and_resumption_wait(district: District) -> None:
    office, grant = district.office, await district.create_grant(0)
    path = f"/entitlements/{grant}"
    await draw_pay_list(district)
    await confirm_only_request(district)
    for command, body, owed in (
        ("stop", {"ground": "moved-away", "since": "2016-04-12"}, ["1000.00"]),
        ("returns", {"sum": "400", "reference": "PP-1"}, ["1000.00", "600.00"]),
        ("returns/undone", {"reason": "-"}, ["600.00", "1000.00"]),
        ("resumption", {"ground": "moved-away", "reason": "-"}, ["1000.00", "0.00"]),
    ):
        await office.post_ok(EXECUTOR, f"{path}/{command}", **body)
        assert (await office.get_json(EXECUTOR, path))["owed"] == owed[0]
        if owed[1:]:
            await confirm_only_request(district)
            assert (await office.get_json(EXECUTOR, path))["owed"] == owed[1]
    await district.record_circumstance(0, "2016-04-19")
    assert await district.lift_circumstance(0, "mistaken") is None
    assert (await office.get_json(EXECUTOR, path))["stopped"]
    await confirm_only_request(district)
    assert (await office.get_json(EXECUTOR, path))["stopped"] is None


async def test_list_of_people_is_paid_and_returned_only_with_confirmation(district: District) -> None:
    office, listed = district.office, await district.create_approved_list([0, 1])
    district.set_date(5, 5)
    await office.post_ok(EXECUTOR, f"/lists/{listed}/payment")
    assert await office.get_refused(EXECUTOR, f"/lists/{listed}/pay-list.xlsx") == "not-paid-yet"
    [waiting] = (await office.get_json(HEAD, "/current-work"))["groups"]
    assert (waiting["kind"], [item["application"] for item in waiting["items"]]) == ("confirmation", [str(listed)])
    await district.record_circumstance(1, "2016-05-02")
    assert [line["account"] for line in (await confirm_only_request(district))["lines"]] == [
        make_fictional_iban(IINS[0])
    ]
    assert await district.read_paid_sums(f"/lists/{listed}/pay-list.xlsx") == [(0, "10605.00")]
    share = await office.post_ok(EXECUTOR, f"/lists/{listed}/sent-back", number=IINS[0], reason="-")
    assert (await office.get_json(EXECUTOR, f"/entitlements/{share}"))["due"] == "0.00"
    await confirm_only_request(district, reference="17")
    assert (await office.get_json(EXECUTOR, f"/entitlements/{share}"))["held"] == "returned"


async def test_only_a_repeated_repayment_replaces_a_waiting_one(district: District) -> None:
    office, path = district.office, f"/entitlements/{await district.create_grant(0)}"
    await draw_pay_list(district)
    await confirm_only_request(district)
    await office.post_ok(EXECUTOR, f"{path}/stop", ground="moved-away", since="2016-04-12")
    for amount in ("400", "300", "400"):
        await office.post_ok(EXECUTOR, f"{path}/returns", sum=amount, reference=f"№ {amount}")
    assert len(await get_waiting_paths(district)) == 2
    await hold_requests(district, on=False)
    await office.post_ok(EXECUTOR, f"{path}/returns", sum="400", reference="№ 400")
    await confirm_only_request(district)
    assert (await office.get_json(EXECUTOR, path))["owed"] == "300.00"


async def test_deciders_correction_of_the_account_waits(district: District) -> None:
    office, grant = district.office, await district.create_grant(0)
    payment = PaymentDetails(iban=Personal(person=grant, text=IBAN))
    corrected = ApplicantDetailsGiven(happened_at=RECEIVED_AT, payment=payment, corrected_by=HEAD)
    await office.deliver_event("intake", str(grant), corrected, grant)
    await office.wait_until_processed()
    assert (await office.get_json(EXECUTOR, f"/entitlements/{grant}"))["account"] == make_fictional_iban(IINS[0])
    [path] = await get_waiting_paths(district)
    await office.post_ok(EXECUTOR, f"{path}/approval")
    assert (await office.get_json(EXECUTOR, f"/entitlements/{grant}"))["account"] == IBAN
