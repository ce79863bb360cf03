"""A treasury reads payment orders and reports each line as paid or returned."""

from functools import partial
from uuid import UUID

import pytest

from reglament.demo.environment import make_fictional_iban
from services.notification.cabinet.payments import describe_grant_payment, list_benefit_payments
from shared.contracts.payment_orders import PayListDrawn
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.district import IINS, District, wait_for_last_batch
from tests.commission.lists import MEMORIAL_DAYS_PROCEDURE
from tests.commission.office import AGENCY, EXECUTOR, HEAD, PREFIX, PROCEDURE, CommissionDriver
from tests.commission.races import run_with_concurrent_commit
from tests.commission.treasury import IBAN, Treasury, name_pay_list


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    return await District(shared_office).set_up()


@pytest.fixture
def treasury(district: District) -> Treasury:
    return Treasury(district.office, (f"{district.code}-first/help", MEMORIAL_DAYS_PROCEDURE))


async def enter_account_again(district: District, grant: UUID | str, person_index: int = 0) -> None:
    iban = make_fictional_iban(IINS[person_index])
    (await district.office.put(EXECUTOR, f"/entitlements/{grant}/account", iban=iban)).raise_for_status()


async def list_cabinet_payments(district: District, grant: UUID) -> list[tuple[bool, str | None]]:
    return [(p["back"], p.get("paid_on")) for p in list_benefit_payments(await district.office.load_case(grant))]


async def test_payment_returned_twice_is_sent_once_more_and_late_reports_leave_it_alone(
    district: District, treasury: Treasury
) -> None:
    grant, first = await district.create_grant(0), name_pay_list(district)
    district.set_date(5, 5)
    await district.issue_pay_list()
    payee = {"number": IINS[0], "name": "Айгүл Серікқызы Омарова", "iban": make_fictional_iban(IINS[0])}
    assert await treasury.read(first) == [{"line": 1, "application": str(grant), **payee, "sum": "2000.00"}]
    for _ in range(2):
        assert await treasury.report(first, (1, "returned"), reason="AC04") == []
    assert await district.issue_pay_list() == []
    await enter_account_again(district, grant)
    assert await district.issue_pay_list() == [(0, "2000.00")]
    assert await treasury.report(first, (1, "returned"), reference="TR-2") == []
    assert await district.issue_pay_list() == []
    assert await treasury.report(name_pay_list(district, 2), (1, "paid"), reference="TR-3") == []
    sent, back = (False, None), (True, None)
    assert await list_cabinet_payments(district, grant) == [sent, back, back, (False, "2016-05-05")]
    shown = await district.office.get_json(EXECUTOR, f"/entitlements/{grant}/outcomes")
    assert [(o["outcome"], o["reference"], o["reason"]) for o in shown] == [
        ("returned", "TR-1", "AC04"),
        ("paid", "TR-3", None),
    ]


async def test_first_report_on_an_old_order_spares_the_newer_payment(district: District, treasury: Treasury) -> None:
    """The executor recorded the return from a paper, and the clock has not moved between the two pay lists."""
    grant, first = await district.create_grant(0), name_pay_list(district)
    await district.issue_pay_list()
    await district.office.post_ok(EXECUTOR, f"/entitlements/{grant}/sent-back", month="2016-04-01", reason="Жабық")
    await enter_account_again(district, grant)
    await district.issue_pay_list()
    lines = [*await treasury.read(first), *await treasury.read(name_pay_list(district, 2))]
    assert [line.get("sent_back") for line in lines] == [True, None]
    assert (await district.office.get_json(EXECUTOR, f"{first}/outcomes"))["items"][0]["sent_back"]
    assert await treasury.report(first, (1, "paid")) == []
    assert await treasury.report(first, (1, "returned")) == []
    assert (await district.office.get_json(EXECUTOR, f"/entitlements/{grant}"))["paid"] == ["2016-04-01"]


@pytest.mark.parametrize("is_report_first", [False, True])
@pytest.mark.parametrize("outcome", ["paid", "returned"])
async def test_report_that_races_with_an_executors_return_makes_the_sum_due_once(
    district: District, treasury: Treasury, outcome: str, is_report_first: bool
) -> None:
    grant = await district.create_grant(0)
    await district.issue_pay_list()
    path = f"/entitlements/{grant}/sent-back"
    report = partial(treasury.report, name_pay_list(district), (1, outcome))
    send_back = partial(district.office.post, EXECUTOR, path, month="2016-04-01", reason="Жабық")
    first, second = (report, send_back) if is_report_first else (send_back, report)
    await run_with_concurrent_commit(second(), first)
    if is_report_first and outcome == "paid":  # The return can then no longer be confirmed.
        assert await list_cabinet_payments(district, grant) == [(False, "2016-04-20")]
        assert await district.issue_pay_list() == []
        return
    assert await list_cabinet_payments(district, grant) == [(False, None), (True, None)]
    # If `paid` came second, it contradicts the return.
    await district.office.post(EXECUTOR, f"/entitlements/{grant}/sent-back/confirmation", payment=1, reference="7")
    await enter_account_again(district, grant)
    assert [await district.issue_pay_list() for _ in range(2)] == [[(0, "1000.00")], []]


async def test_return_takes_a_confirmation_back_for_good(district: District, treasury: Treasury) -> None:
    grant, order = await district.create_grant(0), name_pay_list(district)
    await district.issue_pay_list()
    district.set_date(4, 25)
    assert await treasury.report(order, (1, "paid"), on="2016-04-22") == []
    assert await list_cabinet_payments(district, grant) == [(False, "2016-04-22")]
    assert await treasury.report(order, (1, "returned"), on="2016-04-21") == [("outcome-date-too-early", "/lines/0/on")]
    assert await treasury.report(order, (1, "returned")) == []
    assert await treasury.report(order, (1, "paid"), on="2016-04-22") == []
    assert await list_cabinet_payments(district, grant) == [(False, None), (True, None)]
    assert [line["outcome"] for line in await treasury.read(order)] == ["returned"]


async def test_refused_line_leaves_the_whole_report_unrecorded(district: District, treasury: Treasury) -> None:
    order = name_pay_list(district)
    for person_index in range(2):
        await district.create_grant(person_index)
    await district.issue_pay_list()
    assert await treasury.report(order, (1, "paid"), (3, "paid")) == [("unknown-order-line", "/lines/1/line")]
    assert await treasury.report(order, (1, "paid"), (1, "returned")) == [
        ("order-line-reported-twice", "/lines/1/line")
    ]
    assert await treasury.report(order, (1, "paid"), on="2098-04-21") == [("outcome-date-in-future", "/lines/0/on")]
    assert await treasury.report(order, (1, "paid"), on="2016-04-19") == [("outcome-date-too-early", "/lines/0/on")]
    assert await treasury.report(order, (2, "returned"), on="2020-01-13") == []
    assert await treasury.report(order, (1, "paid"), (2, "paid")) == [("outcome-date-too-early", "/lines/1/on")]
    assert [line.get("outcome") for line in await treasury.read(order)] == [None, "returned"]


async def test_agency_sees_and_reports_only_the_lines_of_its_procedures(district: District, treasury: Treasury) -> None:
    office, order = district.office, name_pay_list(district)
    await office.put(EXECUTOR, f"/entitlements/{await district.create_grant(0, 'once')}/cash")
    district.act = "second"
    await district.create_grant(1)
    await district.issue_pay_list()
    [own] = await treasury.read(order)
    assert (own["number"], own["iban"], own["cash"]) == (IINS[0], None, True)
    assert await treasury.report(order, (3 - own["line"], "paid")) == [("unknown-order-line", "/lines/0/line")]
    assert (await Treasury(office, (PROCEDURE,)).send("GET", order)).status_code == 404
    [row] = await office.store.read_stream(f"commission:pay-list:{district.code}:1")
    drawn = PayListDrawn.model_validate_json(
        row.data, context=await office.vault.load_keys_to_decrypt_texts([row.data])
    )
    [procedure] = drawn.lines.keys() & treasury.procedures
    assert (drawn.lines[procedure], drawn.sums[procedure]) == (1, "5000.00")
    assert (drawn.order, "5000.00" in row.data) == (PREFIX + order, False)


async def test_erased_payee_has_a_blank_line_that_holds_up_no_report(district: District, treasury: Treasury) -> None:
    grant, order = await district.create_grant(0), name_pay_list(district)
    await district.issue_pay_list()
    await district.office.vault.delete_key(grant)
    assert await treasury.report(order, (1, "returned"), reason="AC04") == []
    blank = dict.fromkeys(("number", "name", "iban", "sum"))
    assert await treasury.read(order) == [{"line": 1, "application": str(grant), **blank, "outcome": "returned"}]
    [shown] = (await district.office.get_json(EXECUTOR, f"{order}/outcomes"))["items"]
    assert (shown["name"], shown["sum"], shown["outcomes"][0]["reason"]) == (None, None, None)


async def test_lines_of_a_list_are_those_of_its_table_for_the_bank(district: District, treasury: Treasury) -> None:
    district.unbanked, office = {1, 3}, district.office
    listed = await district.propose_list([0, 1, 2], [3], [4, 5, 6])
    await office.post_ok(HEAD, f"/determinations/{listed}/grant")
    await wait_for_last_batch(office, listed, "PeopleGranted")
    order = f"/orders/lists/{listed}"
    assert (await treasury.send("GET", order)).status_code == 404
    district.set_date(5, 10)
    await district.record_circumstance(4, "2016-05-02")
    await district.pay_approved_list(listed, unbanked="stay-due")
    lines = [(line["line"], line["number"], line["sum"]) for line in await treasury.read(order, limit=3)]
    assert lines == [(line, IINS[person], "10605.00") for line, person in enumerate((0, 2, 5, 6), 1)]
    assert await treasury.report(order, (1, "paid"), (3, "returned"), (4, "paid")) == []
    shown = await office.get_json(EXECUTOR, f"{order}/outcomes")
    assert (shown["lines"], shown["paid"], shown["returned"]) == (4, 2, 1)
    assert [line["sent_back"] for line in shown["items"]] == [False, False, True, False]
    await office.wait_until_processed()
    [held] = (await office.get_json(EXECUTOR, f"{district.payments_path}/entitlements?part=returned"))["items"]
    await enter_account_again(district, held["id"], 5)
    assert await district.issue_pay_list() == [(5, "10605.00")]
    assert await treasury.report(name_pay_list(district), (1, "paid")) == []
    stream = await office.store.read_stream(f"commission:{listed}:3")
    assert [row.type for row in stream].count("ShareConfirmed") == 2


async def test_return_needs_no_second_official_and_closes_the_executors_request(
    district: District, treasury: Treasury
) -> None:
    office, grant = district.office, await district.create_grant(0)
    await district.issue_pay_list()
    await hold_requests(district)
    await office.post_ok(EXECUTOR, f"/entitlements/{grant}/sent-back", month="2016-04-01", reason="Жабық")
    assert len(await get_waiting_paths(district)) == 1
    assert await treasury.report(name_pay_list(district), (1, "returned")) == []
    assert await get_waiting_paths(district) == []
    assert (await office.get_json(EXECUTOR, f"/entitlements/{grant}"))["held"] == "returned"


async def test_repaid_payment_that_also_comes_back_is_refunded(district: District, treasury: Treasury) -> None:
    grant = await district.create_grant(0)
    await district.issue_pay_list()
    await district.record_circumstance(0, "2016-04-15")
    await district.office.post_ok(EXECUTOR, f"/entitlements/{grant}/returns", sum="1000.00", reference="PP-21")
    assert await treasury.report(name_pay_list(district), (1, "returned")) == []
    assert (await district.office.get_json(EXECUTOR, f"/entitlements/{grant}"))["due"] == "1000.00"


async def test_order_of_a_contract_stays_open_after_a_return(office: CommissionDriver) -> None:
    application, treasury = await office.create_granted_application(), Treasury(office, (PROCEDURE,))
    order, contract = f"/orders/contracts/{application}", f"/contracts/{application}"
    await office.put(application, f"{contract}/requisites", requisites={"applicant": {"account": IBAN}})
    digest = await office.complete_contract(application)
    for signer, party in ((HEAD, "provider"), (AGENCY, "financial-agency"), (application, "applicant")):
        assert (await treasury.send("GET", order)).status_code == 404
        await office.post_ok(signer, f"{contract}/signatures", party=party, digest=digest)
    assert [(line["iban"], line["sum"]) for line in await treasury.read(order)] == [(IBAN, "3000000.00")]
    assert (await Treasury(office, (MEMORIAL_DAYS_PROCEDURE,)).send("GET", order)).status_code == 404
    shown = []
    for outcome, reference in (("returned", "TR-1"), ("paid", "TR-2"), ("returned", "TR-1")):
        assert await treasury.report(order, (1, outcome), reference=reference) == []
        shown.append((describe_grant_payment(await office.load_case(application)) or {})["outcome"])
    assert shown == ["returned", "paid", "paid"]
