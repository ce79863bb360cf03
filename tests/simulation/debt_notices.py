"""Tells the model, before a payment, how far the notices of each debt have got."""

from datetime import date, datetime, timedelta

from shared.case.case import Case
from shared.contracts.commission import ApplicationDetermined
from tests.simulation.facts import Reporter
from tests.simulation.hand_overs import AWAITED_STATES, NOTIFICATION
from tests.simulation.model.chain import DebtNotices
from tests.simulation.model.law import DAYS_TO_REPAY
from tests.simulation.notices import END_OF_WORK, NoticeRecord, add_working_days, parse_day
from tests.simulation.office import Json
from tests.simulation.world import KnownCase
from tests.support.law_today import ALMATY

PAYING_COMMANDS = ("draw-pay-list", "record-payment", "confirm-request")
KINDS_THAT_CLAIM = ("stop", "reduction", "revocation", "demand", "debt")


async def report_debt_notices(reporter: Reporter, record: NoticeRecord) -> None:
    """They are read from the clerks' list, so a debt that waits for a delivery must have given a clerk that task."""
    for name, cases in record.world.chains.items():
        if cases[0].kind == "calculated":
            is_needed = reporter.oracle.may_owe(name)
            reporter.oracle.assume_any(
                name, await _list_possible_states(record, cases) if is_needed else [DebtNotices()]
            )


async def _list_possible_states(record: NoticeRecord, cases: list[KnownCase]) -> list[DebtNotices]:
    office = record.world.office
    notices = [
        notice | {"is_in_successor": case is not cases[0]}
        for case in cases
        for notice in await office.find("official", f"{NOTIFICATION}/applications/{case.id}/deliveries") or ()
    ]
    claims = [
        notice
        for notice in notices
        if notice["kind"] in KINDS_THAT_CLAIM or (notice["kind"] == "decision" and notice["is_in_successor"])
    ]
    demands = [notice for notice in claims if notice["kind"] == "demand"]
    is_unannounced = cases[1:] and _awaits_notice_of_grant(await record.world.load(cases[-1]))
    state = DebtNotices(
        is_delivered=not (is_unannounced or any(notice["state"] in AWAITED_STATES for notice in claims)),
        is_early=any(notice["is_decided_early"] and not notice["kept_because"] for notice in notices),
    )
    days_off = await record.fetch_days_off() if demands else set()
    now = office.system.clock.at
    states = [
        state._replace(running_demands=frozenset(one["id"] for one in demands if now <= _count_time_to_repay(one, off)))
        for off in (days_off, days_off ^ record.moved_days)  # A stated deadline stays when a day off is moved.
    ]
    record.situations[f"debt waits for: {_name_wait(states[0])}"] += 1
    if not office.system.is_settled:  # The paying service may know of more or of fewer deliveries.
        states += [DebtNotices(running_demands=one.running_demands) for one in states]
        states += [DebtNotices(), DebtNotices(is_delivered=False)]
    return list(dict.fromkeys(states))


def _name_wait(state: DebtNotices) -> str:
    if not state.is_delivered:
        return "a delivery"
    return "a review" if state.is_early else "the time to repay" if state.running_demands else "nothing"


def _awaits_notice_of_grant(successor: Case) -> bool:
    decision = successor.get_latest_event(ApplicationDetermined)
    return bool(decision and decision.gives and not successor.progress.ended)


def _count_time_to_repay(demand: Json, days_off: set[date]) -> datetime:
    """A demand that was complained of without a recorded delivery keeps its stated day."""
    told_on = parse_day(demand["delivered_at"] or demand["sent_at"])
    last_day = add_working_days(told_on + timedelta(days=DAYS_TO_REPAY - 1), 1, days_off)
    return datetime.combine(last_day, END_OF_WORK, ALMATY)
