"""A treasury's connector pays what the feed orders, and only its report makes anybody read "paid"."""

import csv
from pathlib import Path
from uuid import UUID

import pytest

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from shared.contracts.payment_orders import build_contract_order_path, build_recipient_list_order_path
from tests.journeys.erasure import erase_applicant, open_path
from tests.journeys.filing import INTAKE
from tests.journeys.installation import Installation, Json
from tests.journeys.outside_agencies import connect_agency, find_account
from tests.journeys.social_assistance import (
    MEMORIAL_DAYS_PROCEDURE,
    PAYMENTS,
    SHORT_PROCEDURE,
    approve_list,
    grant_benefit,
    pay_list,
    propose_list,
)
from tests.support.agencies import AGENCIES_API, AddedAgency
from tests.support.confirming import send_confirmed
from tests.support.examples import run_example
from tests.support.messages import list_step_messages
from tests.support.waiting import eventually
from tests.support.whole_system import PROCEDURE

IBAN = "KZ86125KZT5004100100"
UNANIMOUS = {"absent": 0, "in_favour": 5, "against": 0}


async def report(treasury: Client, order: str, line: int, outcome: str, on: str, **texts: str) -> str:
    """Report one line, and return the command's consistency token."""
    done = await treasury.command(
        f"{order}/outcomes", {"lines": [{"line": line, "outcome": outcome, "on": on, **texts}]}
    )
    return str(done["after"])


async def draw_pay_list(
    installation: Installation, case: ExampleCaseDriver, treasury: Client
) -> tuple[str, list[Json]]:
    """Draw a pay list, and return its order with the case's lines. Other tests' benefits may be on it too."""
    await installation.wait_until_consistent(case.application)
    number = (await send_confirmed(case.stage, f"{PAYMENTS}/pay-lists"))["id"]
    order = f"/api/commission/v1/orders/pay-lists/sozak-social/{number}"
    lines = (await treasury.get(order, limit=200))["items"]
    return order, [line for line in lines if line["application"] == case.application]


async def list_payment_events(treasury: Client, subject: str) -> list[tuple[str, str]]:
    pages = [await treasury.get(f"{AGENCIES_API}/events")]
    while pages[-1]["more"]:
        pages.append(await treasury.get(f"{AGENCIES_API}/events", after=pages[-1]["next"]))
    events = [event for page in pages for event in page["items"]]
    return [(e["type"].split(".")[2], e["data"]["sum"]) for e in events if e.get("subject") == subject]


async def read_page(installation: Installation, reader: Client, path: str) -> str:
    return (await open_path(installation, reader, path)).raise_for_status().text.replace("\N{NO-BREAK SPACE}", " ")


async def run_connector(installation: Installation, agency: AddedAgency, folder: Path, *arguments: str) -> str:
    credentials = {"client_id": agency.name, "client_secret": agency.client_secret}
    return await run_example("treasury.py", *arguments, http=installation.http, folder=folder, **credentials)


async def test_payment_returned_twice_is_on_the_next_pay_list_once_and_then_paid(installation: Installation) -> None:
    """A sanatorium in 2015 is 26 MCI: 26 × 1,982 = 51,532."""
    case = await grant_benefit(installation, "sanatorium")
    _, treasury = await connect_agency(installation, "pay", procedures=[SHORT_PROCEDURE])
    applicant, executor = await case.get_applicant_client(), await case.stage.get_client("executor")
    await case.stage.move_demo_clock(case.parse_local_time("2015-12-10 10:00"))
    first, [line] = await draw_pay_list(installation, case, treasury)
    for _ in range(2):
        await report(treasury, first, line["line"], "returned", "2015-12-10", reference="TR-1", reason="AC04")
    await send_confirmed(
        case.stage, f"/api/commission/v1/entitlements/{case.application}/account", {"iban": IBAN}, method="PUT"
    )
    second, [line] = await draw_pay_list(installation, case, treasury)
    assert (line["number"], line["iban"], line["sum"]) == (case.applicant.number, IBAN, "51532.00")
    await installation.wait_until_consistent(case.application)
    assert "Paid" not in await read_page(installation, applicant, f"/cases/{case.application}")

    after = await report(treasury, second, line["line"], "paid", "2015-12-10", reference="TR-2")

    state = await case.fetch_case_state(after)
    assert [payment["paid_on"] for payment in state["given"]["payments"]] == [None, None, "2015-12-10"]
    assert "was paid to you on 10 December 2015." in list_step_messages(state)[-1]["text"]
    assert "Paid: 51 532" in await read_page(installation, applicant, f"/cases/{case.application}")
    assert "Paid: 10 December" in await read_page(installation, applicant, "/")
    assert "AC04" in await read_page(installation, executor, f"/entitlements/{case.application}")
    assert "TR-2" in await read_page(installation, executor, second.removeprefix("/api/commission/v1"))

    async def are_both_readings_shown() -> bool:
        readings = (await applicant.get(f"{INTAKE}/accounts/me/disclosures"))["items"]
        return [reading["ground"] for reading in readings if reading["agency"]] == ["Agreement 7 of 2026"] * 2

    await eventually(are_both_readings_shown)


async def test_line_with_a_replaced_account_is_named_to_everybody_until_it_is_reported(
    installation: Installation, tmp_path: Path
) -> None:
    case = await grant_benefit(installation, "sanatorium")
    agency, treasury = await connect_agency(installation, "pay", procedures=[SHORT_PROCEDURE])
    applicant, executor = await case.get_applicant_client(), await case.stage.get_client("executor")
    account, provider = (
        f"/api/commission/v1/entitlements/{case.application}/account",
        case.stage.published.edition.procedure.provider,
    )
    await case.stage.move_demo_clock(case.parse_local_time("2015-12-10 10:00"))

    async def read_warnings() -> list[bool]:
        await installation.wait_until_consistent(case.application)
        own = [await read_page(installation, applicant, path) for path in ("/", f"/cases/{case.application}")]
        payments = await read_page(installation, executor, f"/payments/{provider.code}")
        return ["may have been skipped" in payments, *("has not reached you" in page for page in own)]

    order, [line] = await draw_pay_list(installation, case, treasury)
    assert await read_warnings() == [False] * 3
    await send_confirmed(case.stage, account, {"iban": IBAN}, method="PUT")
    assert await read_warnings() == [True] * 3
    assert f"{order}: lines skipped: {line['line']}." in await run_connector(installation, agency, tmp_path)
    await report(treasury, order, line["line"], "returned", "2015-12-10")
    assert await read_warnings() == [False] * 3
    await draw_pay_list(installation, case, treasury)
    assert await read_warnings() == [False] * 3


@pytest.mark.usefixtures("paper_sittings")
async def test_connector_pays_a_contract_its_corrected_sum(installation: Installation, tmp_path: Path) -> None:
    published, example = load_example_case(PROCEDURE, "granted")
    day = parse_local_time(example.acts[0].receipt or example.acts[0].at, published.edition.act.zone)
    case = ExampleCaseDriver(await installation.get_stage(PROCEDURE, day), example)
    await case.perform_action(example.acts[0])
    correction = {"reason": "A typo", "project": {"amount": "2500000.00"}}
    await installation.send_ok("clerk", f"{INTAKE}/applications/{case.application}/corrections", correction)
    for act in example.acts[1:]:
        state = await case.perform_action(act.model_copy(update=UNANIMOUS))
    await installation.wait_until_consistent(case.application)
    agency, treasury = await connect_agency(installation, "pay")
    order, today = build_contract_order_path(UUID(case.application)), state["result"]["at"][:10]

    await run_connector(installation, agency, tmp_path, "--since", today)
    bank_file = tmp_path / "orders" / f"contracts-{case.application}.csv"
    [row] = csv.DictReader(bank_file.read_text(encoding="utf-8").splitlines())
    assert (row["order"], row["number"], row["sum"]) == (order, case.applicant.number, "2500000.00")
    statement = tmp_path / "statement.csv"
    statement.write_text(f"order,line,outcome,on,reference,reason\n{order},1,paid,{today},TR-1,\n")
    await run_connector(installation, agency, tmp_path, "--statement", str(statement))

    await installation.wait_until_consistent(case.application)
    page = await read_page(installation, await case.get_applicant_client(), f"/cases/{case.application}")
    assert "Paid: 2 500 000" in page
    events = await list_payment_events(treasury, case.application)
    assert events == [("ordered", "2500000.00"), ("confirmed", "2500000.00")]


async def test_person_on_a_list_reads_paid_and_leaves_the_bank_file_when_erased(
    installation: Installation, tmp_path: Path
) -> None:
    """Each person gets 5 MCI of 2016: 5 × 2,121 = 10,605."""
    people = [(installation.new_iin(), name) for name in ("Айгүл", "Бекзат")]
    case = await propose_list(installation, *people)
    await approve_list(case)
    today = (await pay_list(installation, case))["result"]["at"][:10]
    agency, treasury = await connect_agency(installation, "pay", procedures=[MEMORIAL_DAYS_PROCEDURE])
    order, account = (
        build_recipient_list_order_path(UUID(case.application)),
        await find_account(installation, people[0][0]),
    )
    await run_connector(installation, agency, tmp_path)
    shown = []
    for outcome in ("paid", "returned"):
        await report(treasury, order, 1, outcome, today)
        await installation.wait_until_consistent(f"{case.application}:1")
        [received] = await installation.make_applicant_client(account).get("/api/cabinet/v1/received")
        shown.append((received["paid_on"], received["sent_back"]))
    assert shown == [(today, False), (None, True)]
    events = await list_payment_events(treasury, case.application)
    assert events == [("ordered", "21210.00"), ("confirmed", "10605.00"), ("returned", "10605.00")]
    executor, page = await case.stage.get_client("executor"), f"/orders/lists/{case.application}"
    assert page in await read_page(installation, executor, f"/cases/{case.application}")
    order_page = await read_page(installation, executor, page)
    assert all(count in order_page for count in ("Paid: 0<", "Returned by the bank: 1<", "Not reported yet: 1<"))

    bank_file = tmp_path / "orders" / f"lists-{case.application}.csv"
    assert people[1][0] in bank_file.read_text(encoding="utf-8")
    await erase_applicant(installation, case, await find_account(installation, people[1][0]))

    async def is_forgotten() -> bool:
        await run_connector(installation, agency, tmp_path)
        return people[1][0] not in bank_file.read_text(encoding="utf-8")

    await eventually(is_forgotten)
