"""An application and its successors have one account and one set of stops, whichever case a command names.

The district's applications arrive on 11 April 2016 and are first decided on the 20th.
"""

from collections.abc import Callable
from datetime import UTC, date, datetime
from decimal import Decimal
from functools import partial
from typing import Any
from uuid import UUID, uuid4

import pytest

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.updates import save_entitlement_and_budget_on_exit
from services.commission.benefits.stop.rulings import was_ruling_handled
from services.commission.chain_updates import update_revoked_chains
from services.notification.cabinet.payment_messages import select_payment_message
from shared.case.disputes.complaints import (
    is_benefit_resumption_awaited,
    is_overpayment_debt_disputed,
    list_complaints,
    list_quashed_stops_awaiting_resumption,
)
from shared.case.disputes.grievances import list_contestable_decisions
from shared.case.events import CaseEvent
from shared.case.money.payment_details import get_payment_details
from shared.contracts.commission import GrantStopped
from shared.contracts.complaints import ComplaintDecided, ComplaintRegistered, ComplaintSubject
from shared.contracts.money import StandingChanged
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails, PaymentDetailsChanged, PaymentHeld
from shared.contracts.personal import Personal
from shared.contracts.successors import DecisionCancelled
from shared.kernel.checks.reaction_effects import find_missing_event_handler_results
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.revocations import complain, decide, quash_revocation, revoke
from tests.commission.successors import (
    BENEFITS,
    TITLE,
    create_successor,
    get_entitlement,
    load_current_case,
    replace_grant,
)
from tests.commission.treasury import IBAN

ON_EITHER_CASE = pytest.mark.parametrize("entered_on", [0, 1], ids=["old", "successor"])


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office).set_up()
    await district.publish_edition(False, what=BENEFITS, once_a_year=None)
    return district


async def create_half_paid_chain(district: District) -> tuple[UUID, UUID]:
    """Pay 1,000 on 20 April, and grant a successor 1,500 on 20 May."""
    old = await district.create_grant(0, "once", count="1000")
    await district.issue_pay_list()
    district.set_date(5, 20)
    return old, await replace_grant(district, old, "once", count="1500")


async def stop(district: District, application: UUID, ground: str, since: str) -> str | None:
    """Stop a benefit by hand, and return the error code if that is refused."""
    response = await district.office.post(EXECUTOR, f"/entitlements/{application}/stop", ground=ground, since=since)
    return None if response.is_success else str(response.json()["code"])


async def list_stopped(district: District, *applications: UUID) -> list[bool]:
    return [bool((await get_entitlement(district, application))["stopped"]) for application in applications]


async def read_next_pay_list(district: District) -> list[tuple[str, int]]:
    """Draw the first pay list, and return the account and the sum of each line."""
    await district.issue_pay_list()
    return [(row[3], row[4]) for row in await district.read_table_rows(f"{district.payments_path}/pay-lists/1")]


async def correct_account(district: District, application: UUID) -> None:
    person = (await load_current_case(district, application)).person
    payment = PaymentDetails(iban=Personal(person=person, text=IBAN))
    corrected = ApplicantDetailsGiven(happened_at=district.office.clock.at, payment=payment, corrected_by=EXECUTOR)
    await district.office.deliver_event("intake", str(application), corrected, person)
    await district.office.wait_until_processed()


async def announce_successor(district: District, old: UUID) -> UUID:
    successor = await create_successor(district, old)
    cancelled = DecisionCancelled(happened_at=district.office.clock.at, successor=successor, number="SZK/2016/000002")
    await district.office.deliver_event("intake", str(old), cancelled)
    return successor


async def correct_to_refusal(district: District, application: UUID) -> None:
    ground = (await load_current_case(district, application)).procedure.refusal_grounds[0].code
    path = f"/determinations/{application}/corrections/refusal"
    await district.office.post_ok(HEAD, path, ground=ground, reasons="-", correction="-")


async def change_one_entitlement(district: District, application: UUID, change: Callable[[Entitlement], Any]) -> None:
    """Change an entitlement without the rest of its chain, as earlier releases did."""

    async def handle(work: UnitOfWork) -> str:
        _, entitlement = await load_entitlement_with_case(work, application)
        async with save_entitlement_and_budget_on_exit(work, entitlement):
            change(entitlement)
        return ""

    await district.office.node.execute_command(handle, SYSTEM_ACTOR)


async def quash_stop(district: District, application: UUID) -> None:
    """Satisfy a complaint about the benefit's stop, and resume the benefit as an executor."""
    office, complaint, case = district.office, uuid4(), await load_current_case(district, application)
    at = datetime(2026, 1, 12, tzinfo=UTC)
    contested, stopped = next((e.id, e.body) for e in case.events.values() if isinstance(e.body, GrantStopped))
    times = dict.fromkeys(("happened_at", "received_at", "pass_on_by", "answer_by"), at)
    fields = {"complaint": complaint, "number": "1", "about": "stop", "contested": contested}
    for event in (
        ComplaintRegistered.model_validate({"handed_in_through": "cabinet", **fields, **times}),
        ComplaintDecided(happened_at=at, complaint=complaint, about="stop", outcome="cancelled", decided_by="court"),
    ):
        await office.deliver_event("intake", str(application), event, case.person)
    await office.post_ok(EXECUTOR, f"/entitlements/{application}/resumption", ground=stopped.ground, reason="-")


class TestStops:
    @ON_EITHER_CASE
    async def test_stop_from_the_application_claims_everything(self, district: District, entered_on: int) -> None:
        chain = await create_half_paid_chain(district)
        assert await stop(district, chain[entered_on], "unreliable-data", "2016-04-10") is None
        assert await district.issue_pay_list() == []
        assert await district.get_reserved_and_owed() == ("1000.00", "1000.00")
        assert await stop(district, chain[1 - entered_on], "unreliable-data", "2016-04-10") == "stopped-already"

    async def test_stop_entered_on_the_cancelled_case_judges_the_whole_paid_sum(self, district: District) -> None:
        old, _ = await create_half_paid_chain(district)
        await district.issue_pay_list()
        district.set_date(6, 20)
        assert await stop(district, old, "unreliable-data", "2016-06-01") == "nothing-to-stop"
        assert await stop(district, old, "moved-away", "2016-04-25") is None
        assert await district.get_reserved_and_owed() == ("1500.00", "500.00")

    @pytest.mark.parametrize(
        ("stops", "refusal"),
        [
            ({"forgery": {}}, None),
            ({"forgery": {"claims_paid_sum": True}}, None),
            ({"forgery": {"claims_paid_sum": False}}, "paid-sum-not-claimable"),
            ({"forgery": {"for_good": True}}, "paid-sum-not-claimable"),
            ({"forgery": {}, "unreliable-data": {}}, "paid-sum-not-claimable"),
        ],
    )
    async def test_request_claims_a_paid_sum_only_if_the_edition_leaves_that_open(
        self, district: District, stops: dict[str, dict[str, bool]], refusal: str | None
    ) -> None:
        grounds = [{"code": code, **TITLE, **stated} for code, stated in stops.items()]
        await district.publish_edition(False, what=BENEFITS, stops=grounds)
        paid = await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        district.set_date(4, 23)
        offers = await district.office.get_json(EXECUTOR, f"/entitlements/{paid}/commands")
        [form] = [one["form"] for one in offers if one["name"] == "stop-payments"]
        assert ("claims_paid_sum" in form["properties"]) == (stops == {"forgery": {}})
        body = {"ground": "forgery", "since": "2016-04-23", "claims_paid_sum": True}
        response = await district.office.post(EXECUTOR, f"/entitlements/{paid}/stop", **body)
        assert response.json().get("code") == refusal
        assert (await get_entitlement(district, paid))["owed"] == ("0.00" if refusal else "1000.00")

    @pytest.mark.parametrize(
        ("ground", "stated", "owed"),
        [
            ("moved-away", {}, "0.00"),
            ("unreliable-data", {}, "1000.00"),
            ("moved-away", {"claims_paid_sum": True}, "1000.00"),
            ("unreliable-data", {"claims_paid_sum": False}, "0.00"),
        ],
    )
    async def test_ground_decides_whether_a_paid_sum_is_claimed_by_either_form(
        self, district: District, ground: str, stated: dict[str, bool], owed: str
    ) -> None:
        await district.publish_edition(False, what=BENEFITS, stops=[{"code": ground, **TITLE, **stated}])
        grants = [await district.create_grant(person, "once", count="1000") for person in (0, 1)]
        await district.issue_pay_list()
        district.set_date(4, 23)
        assert await stop(district, grants[0], ground, "2016-04-23") is None
        await district.record_circumstance(1, "2016-04-23", ground)
        assert [(await get_entitlement(district, grant))["owed"] for grant in grants] == [owed, owed]

    async def test_complaint_reaches_the_stop_that_claimed_the_sum(self, district: District) -> None:
        old, new = await create_half_paid_chain(district)
        await stop(district, new, "moved-away", "2016-05-10")
        await stop(district, new, "unreliable-data", "2016-05-15")
        assert await district.get_reserved_and_owed() == ("1000.00", "1000.00")
        await decide(district.office, new, await complain(district.office, new, "stop"))
        assert await district.get_reserved_and_owed() == ("1000.00", "0.00")
        assert await list_stopped(district, old, new) == [True, True]

    async def test_earlier_ground_of_a_month_stays_in_force(self, district: District) -> None:
        grant = await district.create_grant(0, "monthly", count="100")
        await stop(district, grant, "moved-away", "2016-04-15")
        await stop(district, grant, "institution", "2016-04-18")
        case = await load_current_case(district, grant)
        assert [e.body.ground for e in case.events.values() if isinstance(e.body, GrantStopped)] == ["moved-away"]
        assert case.get_latest_event(StandingChanged).standing.ground == "moved-away"

    async def test_complaint_undoes_every_report_of_its_stop_only(self, district: District) -> None:
        grant = await district.create_grant(0, "monthly", count="100")
        district.set_date(7, 20)
        for day in ("2016-05-15", "2016-05-12", "2016-07-01"):
            await stop(district, grant, "moved-away", day)
        await decide(district.office, grant, await complain(district.office, grant, "stop"))
        assert (await get_entitlement(district, grant))["since"] == "2016-07-01"

    async def test_later_stop_on_the_same_ground_is_undone_by_its_id(self, district: District) -> None:
        grant = await district.create_grant(0, "monthly", count="100")
        district.set_date(7, 20)
        for day in ("2016-05-15", "2016-07-01"):
            await stop(district, grant, "moved-away", day)
        offers = await district.office.get_json(EXECUTOR, f"/entitlements/{grant}/commands")
        [later] = [offer["form"]["properties"]["stop"]["const"] for offer in offers if offer["item"]]
        body = {"ground": "moved-away", "stop": later, "reason": "-"}
        await district.office.post_ok(EXECUTOR, f"/entitlements/{grant}/resumption", **body)
        assert (await get_entitlement(district, grant))["since"] == "2016-05-01"
        assert (
            await district.office.post_refused(EXECUTOR, f"/entitlements/{grant}/resumption", **body) == "unknown-stop"
        )

    async def test_later_stop_does_not_publish_the_earlier_one_again(self, district: District) -> None:
        grant = await district.create_grant(0, "monthly", count="100")
        district.set_date(6, 20)
        await stop(district, grant, "moved-away", "2016-05-15")
        await stop(district, grant, "institution", "2016-06-15")
        await district.office.post_ok(EXECUTOR, f"/entitlements/{grant}/resumption", ground="institution", reason="-")
        names = [event.name for event in (await load_current_case(district, grant)).events.values()]
        assert (names.count("GrantStopped"), names.count("StandingChanged")) == (1, 2)

    async def test_right_cannot_be_stopped_after_its_last_day(self, district: District) -> None:
        right = await district.create_grant(0, "short-right")
        district.set_date(6, 20)
        assert await stop(district, right, "moved-away", "2016-05-20") == "nothing-to-stop"
        assert await stop(district, right, "moved-away", "2016-05-19") is None

    async def test_death_entered_on_a_paid_sum_is_only_a_report(self, district: District) -> None:
        paid = await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        unpaid = await district.create_grant(0, "monthly", count="100")
        district.set_date(4, 28)
        assert await stop(district, paid, "death", "2016-04-22") is None
        assert await list_stopped(district, paid, unpaid) == [False, True]
        assert await district.get_reserved_and_owed() == ("1000.00", "0.00")
        assert await stop(district, paid, "death", "2016-04-22") == "nothing-to-stop"

    async def test_undone_stop_does_not_come_back_with_a_return_or_a_successor(self, district: District) -> None:
        office, old = district.office, await district.create_grant(0, "once", count="1000")
        await district.record_circumstance(0, "2016-04-15", "moved-away")
        await office.post_ok(EXECUTOR, f"/entitlements/{old}/resumption", ground="moved-away", reason="-")
        await district.issue_pay_list()
        await office.post_ok(EXECUTOR, f"/entitlements/{old}/sent-back", month="2016-04-01", reason="-")
        new = await replace_grant(district, old, "once", count="1500")
        assert await list_stopped(district, old, new) == [False, False]
        assert await stop(district, new, "moved-away", "2016-04-15") is None  # an official's new decision

    async def test_quashed_stop_cannot_be_entered_or_reported_again(self, district: District) -> None:
        old = await district.create_grant(0, "monthly", count="100")
        await district.record_circumstance(0, "2016-04-15")
        await quash_stop(district, old)
        await district.record_circumstance(0, "2016-04-15")
        new = await replace_grant(district, old, "monthly", count="200")
        assert await stop(district, new, "death", "2016-04-15") == "stop-was-quashed"
        assert await list_stopped(district, old, new) == [False, False]
        assert await stop(district, new, "death", "2016-04-16") is None

    @pytest.mark.parametrize("is_undone_first", [False, True])
    async def test_quashed_stop_does_not_come_back_from_behind_another(
        self, district: District, is_undone_first: bool
    ) -> None:
        office, grant = district.office, await district.create_grant(0, "monthly", count="100")
        district.set_date(6, 20)
        await stop(district, grant, "moved-away", "2016-06-15")
        filed = await complain(office, grant, "stop")
        await stop(district, grant, "institution", "2016-05-15")
        steps = [
            partial(decide, office, grant, filed),
            partial(office.post_ok, EXECUTOR, f"/entitlements/{grant}/resumption", ground="institution", reason="-"),
        ]
        for step in reversed(steps) if is_undone_first else steps:
            await step()
        assert await district.get_reserved_and_owed() == ("900.00", "0.00")
        assert await stop(district, grant, "moved-away", "2016-06-15") == "stop-was-quashed"

    async def test_death_quashed_behind_another_stop_waits_to_be_lifted_for_the_person(
        self, district: District
    ) -> None:
        office, grant = district.office, await district.create_grant(0, "monthly", count="100")
        other = await district.create_grant(0, "index")
        district.set_date(6, 20)
        await stop(district, grant, "death", "2016-06-15")
        filed = await complain(office, grant, "stop")
        await stop(district, grant, "institution", "2016-05-15")
        await hold_requests(district)
        await decide(office, grant, filed)
        assert await list_stopped(district, grant, other) == [True, True]
        [request] = await get_waiting_paths(district)
        await office.get_ok(EXECUTOR, request)
        await office.post_ok(EXECUTOR, f"{request}/approval")
        assert await list_stopped(district, grant, other) == [True, False]

    async def test_blocked_resumption_is_awaited_again_after_another_stop(self, district: District) -> None:
        office, grant = district.office, await district.create_grant(0, "monthly", count="100")
        await hold_requests(district)
        await stop(district, grant, "moved-away", "2016-04-15")
        await decide(office, grant, await complain(office, grant, "stop"))
        await hold_requests(district, on=False)
        await stop(district, grant, "institution", "2016-03-15")
        await office.post_ok(EXECUTOR, f"/entitlements/{grant}/resumption", ground="institution", reason="-")
        assert list_quashed_stops_awaiting_resumption(await load_current_case(district, grant))

    async def test_new_report_after_a_ruling_is_not_quashed(self, district: District) -> None:
        office, grant = district.office, await district.create_grant(0, "monthly", count="100")
        district.set_date(6, 20)
        await stop(district, grant, "moved-away", "2016-05-15")
        filed = await complain(office, grant, "stop")
        await stop(district, grant, "institution", "2016-06-15")
        await office.post_ok(EXECUTOR, f"/entitlements/{grant}/resumption", ground="moved-away", reason="-")
        await decide(office, grant, filed, at=office.clock.at)
        district.set_date(6, 21)
        await stop(district, grant, "moved-away", "2016-05-16")
        assert not list_quashed_stops_awaiting_resumption(await load_current_case(district, grant))

    async def test_another_services_reaction_to_a_ruling_does_not_carry_it_out(self, district: District) -> None:
        case, ruling = await load_current_case(district, await district.create_grant(0, "index")), uuid4()
        work, handled = await district.office.node.begin_unit_of_work(), {}
        for source in ("notification", "commission"):
            caused = CaseEvent(uuid4(), source, 99, "", PaymentHeld(happened_at=work.now), f'{{"cause": "{ruling}"}}')
            changed = case.copy_with_events([*case.events.values(), caused])
            handled[source] = await was_ruling_handled(work, [changed], ruling)
        assert handled == {"notification": False, "commission": True}

    async def test_resumption_that_waits_is_no_missing_effect(self, district: District) -> None:
        office, grant = district.office, await district.create_grant(0, "monthly", count="100")
        await district.issue_pay_list()
        await stop(district, grant, "moved-away", "2016-04-15")
        await district.set_budget("100")
        await decide(office, grant, await complain(office, grant, "stop"))
        [request] = await get_waiting_paths(district)
        assert await office.post_refused(EXECUTOR, f"{request}/approval") == "budget-spent"
        await office.post_ok(EXECUTOR, f"{request}/rejection", reason="-")
        await district.set_budget("900")
        await office.wait_until_processed()
        problems, _ = await find_missing_event_handler_results(office.node, str(UUID(int=grant.int - 1)), 1)
        assert problems == []

    async def test_open_complaint_reaches_a_successor_before_its_notice(self, district: District) -> None:
        await district.publish_edition(False, what=BENEFITS, once_a_year=None, notifies=True)
        old = await district.create_grant(0, "monthly", count="100")
        await stop(district, old, "moved-away", "2016-04-15")
        await complain(district.office, old, "stop")
        new = await replace_grant(district, old, "monthly", count="200")
        await district.office.wait_until_processed()
        assert is_overpayment_debt_disputed(await load_current_case(district, new))


class TestRevocation:
    """Each benefit is 100 a month from April, so 900 in all, and April is paid."""

    @pytest.fixture
    async def paid(self, district: District) -> UUID:
        grant = await district.create_grant(0, "monthly", count="100")
        await district.issue_pay_list()
        return grant

    async def test_successor_without_a_grant_awaits_the_restoration(self, district: District, paid: UUID) -> None:
        successor = await announce_successor(district, paid)
        await revoke(district.office, successor)
        await hold_requests(district)
        await quash_revocation(district.office, successor)

        async def is_awaited() -> bool:
            await district.office.wait_until_processed()
            case = await load_current_case(district, successor)
            return is_benefit_resumption_awaited(case, *list_complaints(case))

        assert await is_awaited()
        [request] = await get_waiting_paths(district)
        await district.office.post_ok(EXECUTOR, f"{request}/approval")
        assert not await is_awaited()

    @pytest.mark.parametrize("since", ["2016-04-01", "2016-04-15"])
    async def test_quashed_stop_waits_for_the_revocation(self, district: District, paid: UUID, since: str) -> None:
        office, resumption = district.office, {"ground": "unreliable-data", "reason": "-"}
        await stop(district, paid, "unreliable-data", since)
        filed = await complain(office, paid, "stop")
        await revoke(office, paid)
        await decide(office, paid, filed)
        path = f"/entitlements/{paid}/resumption"
        assert await office.post_refused(EXECUTOR, path, **resumption) == "grant-is-revoked"
        assert await district.get_reserved_and_owed() == ("100.00", "100.00")
        assert not list_quashed_stops_awaiting_resumption(await load_current_case(district, paid))

        await quash_revocation(office, paid)
        assert list_quashed_stops_awaiting_resumption(await load_current_case(district, paid))
        await office.post_ok(EXECUTOR, path, **resumption)
        assert await district.get_reserved_and_owed() == ("900.00", "0.00")

    async def test_quashed_revocation_leaves_an_earlier_stop(self, district: District, paid: UUID) -> None:
        await stop(district, paid, "unreliable-data", "2016-03-15")
        await revoke(district.office, paid)
        await quash_revocation(district.office, paid)
        assert (await get_entitlement(district, paid))["since"] == "2016-03-01"

    async def test_later_stop_on_the_same_ground_is_not_disputed(self, district: District, paid: UUID) -> None:
        await revoke(district.office, paid)
        await quash_revocation(district.office, paid)
        assert await stop(district, paid, "unreliable-data", "2016-04-01") is None
        stopped = await get_entitlement(district, paid)
        assert (stopped["owed"], stopped["disputed"]) == ("100.00", False)

    async def test_start_ends_the_dispute_that_an_earlier_release_left_after_a_second_revocation(
        self, district: District, paid: UUID, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        office = district.office
        with monkeypatch.context() as earlier_release:
            earlier_release.setattr("services.commission.chain_updates._publish_revocations", lambda *_: None)
            await revoke(office, paid)
            await quash_revocation(office, paid)
            await revoke(office, await announce_successor(district, paid))
            await office.wait_until_processed()
        assert (await get_entitlement(district, paid))["disputed"]
        await update_revoked_chains(office.node)
        await office.wait_until_processed()
        debt = await get_entitlement(district, paid)
        assert (debt["owed"], debt["disputed"]) == ("100.00", False)

    @pytest.mark.parametrize("about", ["stop", "revocation"])
    async def test_complaint_suspends_an_earlier_cases_debt(
        self, district: District, paid: UUID, about: ComplaintSubject
    ) -> None:
        async def get_disputed() -> str:
            await office.wait_until_processed()
            return str((await office.get_json(EXECUTOR, district.payments_path))["disputed"])

        office, new = district.office, await announce_successor(district, paid)
        await office.post_ok(HEAD, f"/determinations/{new}/grant", what="monthly", count="200")
        await (stop(district, new, "moved-away", "2016-04-15") if about == "stop" else revoke(office, new))
        filed = await complain(office, new, about)
        assert await get_disputed() == "100.00"
        await decide(office, new, filed, "dismissed")
        assert await get_disputed() == "0.00"
        await hold_requests(district)
        await decide(office, new, filed)
        assert await get_disputed() == "100.00"
        [request] = await get_waiting_paths(district)
        await office.post_ok(EXECUTOR, f"{request}/approval")
        await office.wait_until_processed()
        assert not (await get_entitlement(district, paid))["disputed"]

    async def test_lifted_circumstance_leaves_the_revocation(self, district: District, paid: UUID) -> None:
        await revoke(district.office, paid)
        await district.record_circumstance(0, "2016-04-01", "unreliable-data")
        assert await district.lift_circumstance(0, "mistaken", "unreliable-data") is None
        assert await district.get_reserved_and_owed() == ("100.00", "100.00")

    async def test_revocation_is_not_contested_as_an_earlier_cases_stop(self, district: District, paid: UUID) -> None:
        await revoke(district.office, await announce_successor(district, paid))
        assert await list_stopped(district, paid) == [True]
        assert list_contestable_decisions(await load_current_case(district, paid)) == []


class TestAccount:
    async def test_correction_in_a_running_successor_reaches_the_old_benefit(self, district: District) -> None:
        old = await district.create_grant(0, "monthly", count="100")
        await correct_account(district, await create_successor(district, old))
        assert await read_next_pay_list(district) == [(IBAN, 100)]

    async def test_running_successor_shows_the_account_of_the_old_benefit(self, district: District) -> None:
        old = await district.create_grant(0, "monthly", count="100")
        successor = await announce_successor(district, old)
        await district.office.put(EXECUTOR, f"/entitlements/{old}/account", iban=IBAN)
        changed = (await load_current_case(district, successor)).get_latest_event(PaymentDetailsChanged)
        assert changed
        assert changed.payment.account_ending == IBAN[-4:]

    async def test_late_successor_gets_the_account_without_a_second_message(self, district: District) -> None:
        old = await district.create_grant(0, "monthly", count="100")
        seen = await load_current_case(district, old)
        await district.office.put(EXECUTOR, f"/entitlements/{old}/account", iban=IBAN)
        successor = await create_successor(district, old, seen)
        await district.office.wait_until_processed()
        cases = [await load_current_case(district, application) for application in (old, successor)]
        assert [get_payment_details(case).account_ending for case in cases] == [IBAN[-4:]] * 2
        messages = [select_payment_message(case, case.get_latest_event(PaymentDetailsChanged)) for case in cases]
        assert messages == [("account-changed", {"account": IBAN[-4:]}), None]

    async def test_newer_request_replaces_one_in_another_case(self, district: District) -> None:
        old = await district.create_grant(0, "monthly", count="100")
        await hold_requests(district)
        await district.office.put(EXECUTOR, f"/entitlements/{old}/cash")
        [first] = await get_waiting_paths(district)
        await correct_account(district, await create_successor(district, old))
        [second] = await get_waiting_paths(district)
        assert second != first


class TestCorrectedDecision:
    @pytest.fixture
    async def chain(self, district: District) -> tuple[UUID, UUID]:
        """Grant 100 a month, and then 200 in a successor."""
        await district.publish_edition(False, what=BENEFITS, once_a_year=None, notifies=True)
        old = await district.create_grant(0, "monthly", count="100")
        successor = await announce_successor(district, old)
        await district.office.post_ok(HEAD, f"/determinations/{successor}/grant", what="monthly", count="200")
        return old, successor

    async def test_reinstated_benefit_has_the_successors_account(
        self, district: District, chain: tuple[UUID, UUID]
    ) -> None:
        await district.office.put(EXECUTOR, f"/entitlements/{chain[1]}/account", iban=IBAN)
        await correct_to_refusal(district, chain[1])
        reinstated = await get_entitlement(district, chain[0])
        assert (reinstated["account"], reinstated["due"]) == (IBAN, "100.00")

    async def test_demand_that_arrived_late_outlives_the_correction(
        self, district: District, chain: tuple[UUID, UUID]
    ) -> None:
        work = await district.office.node.begin_unit_of_work()
        _, newest = await load_entitlement_with_case(work, chain[1])
        async with save_entitlement_and_budget_on_exit(work, newest):
            newest.forfeit(uuid4(), Decimal(30), HEAD, work.now)
        await work.commit()
        await correct_to_refusal(district, chain[1])
        assert await district.get_reserved_and_owed() == ("870.00", "0.00")  # April to December, less the demand

    async def test_corrected_grant_publishes_its_own_standing(self, district: District) -> None:
        await district.publish_edition(False, what=BENEFITS, once_a_year=None, notifies=True)
        grant = await district.create_grant(0, "monthly", count="100")
        district.set_date(5, 20)
        await stop(district, grant, "moved-away", "2016-05-15")
        fields = {"what": "monthly", "count": "300", "correction": "-"}
        await district.office.post_ok(HEAD, f"/determinations/{grant}/corrections/grant", **fields)
        changed = (await load_current_case(district, grant)).get_latest_event(StandingChanged)
        assert changed
        assert changed.standing
        assert changed.standing.sums == ("300.00",)

    async def test_annulled_grant_offers_nothing(self, district: District, chain: tuple[UUID, UUID]) -> None:
        await correct_to_refusal(district, chain[1])
        assert await district.office.get_json(EXECUTOR, f"/entitlements/{chain[1]}/commands") == []

    async def test_stop_undone_meanwhile_does_not_come_back_with_the_grant(
        self, district: District, chain: tuple[UUID, UUID]
    ) -> None:
        await stop(district, chain[1], "moved-away", "2016-04-15")
        await correct_to_refusal(district, chain[1])
        await district.office.post_ok(EXECUTOR, f"/entitlements/{chain[0]}/resumption", ground="moved-away", reason="-")
        fields = {"what": "monthly", "count": "300", "correction": "-"}
        await district.office.post_ok(HEAD, f"/determinations/{chain[1]}/corrections/grant", **fields)
        assert await list_stopped(district, *chain) == [False, False]
        assert await district.get_reserved_and_owed() == ("2700.00", "0.00")


class TestChainOfAnEarlierRelease:
    async def test_half_stopped_chain_is_stopped_by_the_next_pay_list(self, district: District) -> None:
        old, new = await create_half_paid_chain(district)
        at = district.office.clock.at
        await change_one_entitlement(
            district, old, lambda e: e.stop_benefit("unreliable-data", date(2016, 4, 10), EXECUTOR, at, UTC)
        )
        assert await district.office.post_refused(EXECUTOR, f"/entitlements/{new}/payments") == "nothing-due"
        await district.create_grant(1, "once", count="700")
        assert await district.issue_pay_list() == [(1, "700.00")]
        assert await district.get_reserved_and_owed() == ("1700.00", "1000.00")

    async def test_old_benefit_is_paid_to_the_account_of_its_running_successor(self, district: District) -> None:
        old = await district.create_grant(0, "monthly", count="100")
        successor = await announce_successor(district, old)
        payment = PaymentDetails(iban=Personal(person=old, text=IBAN))

        async def change_successor(work: UnitOfWork) -> str:
            await work.load_stream_version_before_append(str(successor))
            changed = PaymentDetailsChanged(happened_at=work.now, payment=payment, by=EXECUTOR)
            return str(work.record_integration_event(str(successor), changed))

        await district.office.node.execute_command(change_successor, SYSTEM_ACTOR)
        assert await read_next_pay_list(district) == [(IBAN, 100)]


async def test_no_report_of_a_quashed_stop_can_be_entered_again(district: District) -> None:
    """A death lies between the two reports, so it is in force once the first is undone."""
    application = await district.create_grant(0, "monthly", count="100")
    for ground, day in (("moved-away", 12), ("death", 14), ("moved-away", 16)):
        await stop(district, application, ground, f"2016-04-{day}")
    await decide(district.office, application, await complain(district.office, application, "stop"))
    path = f"/entitlements/{application}/stop"
    assert (
        await district.office.post_refused(EXECUTOR, path, ground="moved-away", since="2016-04-16")
        == "stop-was-quashed"
    )
