"""Where granted money goes: the applicant's account, people who cannot be paid, and the second official."""

from io import BytesIO
from typing import Any

import pytest
from openpyxl import load_workbook

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import FictionalApplicant, make_fictional_iban
from reglament.demo.step_requests import confirm_waiting_requests
from tests.journeys.installation import Installation, Json
from tests.journeys.officials import (
    HARDSHIP,
    MEMORIAL_DAYS,
    play_between,
    prepare_example_case,
)
from tests.journeys.social_assistance import grant_benefit
from tests.support.confirming import send_confirmed
from tests.support.messages import list_step_messages

COMMISSION, PROVIDER = "/api/commission/v1", "sozak-social"
PAYMENTS = f"{COMMISSION}/payments/{PROVIDER}"
OTHER_ACCOUNT = "KZ86125KZT5004100100"


async def read_state(installation: Installation, case: ExampleCaseDriver) -> Json:
    await installation.wait_until_consistent(case.application)
    return await case.fetch_case_state("")


async def read_accounts(official: Client, path: str, iin: str) -> list[Any]:
    """Return the accounts that a table for the bank has for this person."""
    bank, _, *cash = load_workbook(BytesIO((await official.file(path))[1])).worksheets
    in_cash = ["In cash" for sheet in cash for row in sheet.values if row[1] == iin]
    return [row[3] for row in bank.values if row[1] == iin] + in_cash


async def draw_pay_list(installation: Installation, case: ExampleCaseDriver) -> list[Any]:
    """Draw a pay list, which may hold other tests' recipients too, and return the applicant's accounts on it."""
    await installation.wait_until_consistent(case.application)
    executor = await case.stage.get_client("executor")
    drawn = (await installation.send(executor, f"{PAYMENTS}/pay-lists", {})).json()
    if drawn.get("code") in ("nobody-can-be-paid", "nothing-due"):
        return []
    await confirm_waiting_requests(await case.stage.get_client("head"), PROVIDER, None)
    return await read_accounts(executor, f"{PAYMENTS}/pay-lists/{drawn['id']}", case.applicant.number)


async def confirm_offered(official: Client, resource: str, **body: str) -> dict[str, str]:
    """Confirm the oldest request that is offered on this resource, and return what its form showed."""
    offer = next(c for c in await official.get(f"{resource}/commands") if c["name"] == "confirm-request")
    await official.command(offer["href"], body)
    return {line["title"]: line["value"] for line in offer["says"]}


async def test_one_executor_cannot_pay_a_grant_again_into_another_account(installation: Installation) -> None:
    """The executor's word alone changes nothing. With the head's confirmations, the honest repeat goes through."""
    case = await grant_benefit(installation, "sanatorium")
    executor, head = [await case.stage.get_client(name) for name in ("executor", "head")]
    entitlement, own = f"{COMMISSION}/entitlements/{case.application}", make_fictional_iban(case.applicant.number)
    assert await draw_pay_list(installation, case) == [own]
    await executor.command(f"{entitlement}/sent-back", {"month": "2015-12-01", "reason": "Шот жабық"})
    await executor.command(f"{entitlement}/account", {"iban": OTHER_ACCOUNT}, method="PUT")
    assert await draw_pay_list(installation, case) == []
    assert (await executor.get(entitlement))["account"] == own
    own_offer = next(c for c in await executor.get(f"{entitlement}/commands") if c["name"] == "confirm-request")
    await installation.send_refused(executor, own_offer["href"], {}, code="second-official-needed", status=409)
    await installation.send_refused(head, own_offer["href"], {}, code="bank-reference-missing", status=422)

    assert (await confirm_offered(head, entitlement, reference="№ 17, 08.12.2015"))["Sent to"] == own
    assert (await confirm_offered(head, entitlement))["New payment details"] == OTHER_ACCOUNT
    messages = list_step_messages(await read_state(installation, case))
    table = f"{PAYMENTS}/pay-lists/{(await executor.command(f'{PAYMENTS}/pay-lists', {}))['id']}"
    assert (await installation.send(executor, table, method="GET")).status_code == 404
    assert list_step_messages(await read_state(installation, case)) == messages
    await confirm_offered(head, PAYMENTS)
    assert await read_accounts(executor, table, case.applicant.number) == [OTHER_ACCOUNT]
    *_, changed, sent = list_step_messages(await read_state(installation, case))
    assert ("ends in 0100" in changed["text"], "ends in 0100" in sent["text"]) == (True, True)
    assert sent["title"] == "The money was sent to the bank"
    review = await head.get(f"{PAYMENTS}/review")
    [repeated] = [found for found in review["repeated_payments"] if found["application"] == case.application]
    [[change]] = [found["changes"] for found in review["changed_accounts"] if found["application"] == case.application]
    assert [payment["account"] for payment in repeated["payments"]] == [change["was"], change["now"]]
    assert (change["was"], change["now"]) == (own, OTHER_ACCOUNT)
    assert change["confirmed_by"] not in (None, change["by"])


async def test_applicant_stays_due_and_is_told_why_until_the_account_can_be_used(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(FictionalApplicant, "build_payment_fields", lambda *_: {})
    case = await grant_benefit(installation, "sanatorium")
    executor, entitlement = await case.stage.get_client("executor"), f"{COMMISSION}/entitlements/{case.application}"
    assert await draw_pay_list(installation, case) == []
    state = await read_state(installation, case)
    assert (state["given"]["payments"], state["given"]["held"]) == ([], "no-account")
    messages = list_step_messages(state)
    assert [message["template"] for message in messages].index("payment-held") == len(messages) - 1
    assert "To get the money, give your bank account" in messages[-2]["text"]
    await send_confirmed(case.stage, f"{entitlement}/account", {"iban": OTHER_ACCOUNT}, method="PUT")
    assert await draw_pay_list(installation, case) == [OTHER_ACCOUNT]

    await send_confirmed(case.stage, f"{entitlement}/sent-back", {"month": "2015-12-01", "reason": "Счёт закрыт"})
    assert await draw_pay_list(installation, case) == []
    await installation.send_refused(
        executor, f"{entitlement}/payments", {}, code="payment-came-back-from-account", status=409
    )
    assert (await read_state(installation, case))["given"]["held"] == "returned"
    await send_confirmed(case.stage, f"{entitlement}/cash", method="PUT")
    assert await draw_pay_list(installation, case) == ["In cash"]
    state = await read_state(installation, case)
    assert (state["given"]["held"], list_step_messages(state)[-1]["template"]) == (None, "payment-in-cash")


async def test_corrected_account_needs_a_second_official_like_any_other(installation: Installation) -> None:
    case = await prepare_example_case(installation, HARDSHIP)
    await play_between(case, "register", "pass-on")
    await installation.wait_until_consistent(case.application)
    clerk, head = [await case.stage.get_client(name) for name in ("clerk", "head")]
    [href] = [
        command["href"]
        for command in await clerk.get(f"/api/intake/v1/applications/{case.application}/commands")
        if command["name"] == "correct-registration"
    ]
    wrong = {"reason": "-", "payment": {"iban": OTHER_ACCOUNT[:-1] + "1"}}
    await installation.send_refused(clerk, href, wrong, code="no-bank-account", status=422)
    await clerk.command(href, {"reason": "-", "payment": {"cash": True}})
    await installation.wait_until_consistent(case.application)
    await confirm_offered(head, f"{COMMISSION}/applications/{case.application}")
    assert list_step_messages(await read_state(installation, case))[-1]["template"] == "cash-chosen"
    await clerk.command(href, {"reason": "-", "payment": {"iban": OTHER_ACCOUNT.lower()}})
    assert (await read_state(installation, case))["payment"]["cash"]
    await confirm_offered(head, f"{COMMISSION}/applications/{case.application}")
    payment = (await read_state(installation, case))["payment"]
    assert [change["account_ending"] for change in (*payment["changes"], payment)] == [None, "0100", "0100"]
    stored = await installation.system.nodes["commission"].store.pool.fetch("select data from events")
    assert not any(OTHER_ACCOUNT in row["data"] for row in stored)


async def test_listed_person_without_an_account_stays_due_and_is_told(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    banked, unbanked = installation.new_iin(), installation.new_iin()
    table = f"ЖСН;Аты-жөні;IBAN\n{banked};Үлгіов Бек;{OTHER_ACCOUNT}\n{unbanked};Үлгіова Айша;"
    monkeypatch.setattr(FictionalApplicant, "build_beneficiary_csv", lambda _: table.encode())
    case = await prepare_example_case(installation, MEMORIAL_DAYS)
    await play_between(case, "register")
    for subject in (case.application, f"{case.application}:1"):
        await installation.wait_until_consistent(subject)
    executor, people = await case.stage.get_client("executor"), (await read_state(installation, case))["people"]
    assert (people["paid"], people["held"], people["struck"], people["sum"]) == (1, 1, 0, "10605.00")
    assert await read_accounts(executor, f"{COMMISSION}/lists/{case.application}/pay-list.xlsx", unbanked) == []
    lines = (await executor.get(f"/api/intake/v1/applications/{case.application}/people"))["lines"]
    [paid], [held] = [
        await installation.make_applicant_client(line["person"]).get("/api/cabinet/v1/received") for line in lines
    ]
    assert (paid["held"], paid["paid_to"]["account_ending"]) == (None, "0100")
    assert (held["held"], held["paid_at"], held["next"]) == ("no-account", None, "2016-05-01")
