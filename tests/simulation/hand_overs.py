"""Compares the product's deliveries with the simulation's record, and checks that a clerk is given the missing ones."""

from datetime import date, datetime

from tests.simulation.notices import Notice, NoticeRecord, add_working_days, parse_day
from tests.simulation.office import Json
from tests.simulation.violations import require
from tests.simulation.world import KnownCase, World

NOTIFICATION = "/api/notification/v1"
AWAITED_STATES = ("sending", "to-hand-over")


async def fetch_hand_overs(world: World) -> list[Json]:
    return (await world.office.find("official", f"{NOTIFICATION}/hand-overs", limit=200))["items"]


async def check_deliveries(record: NoticeRecord, case: KnownCase) -> set[str]:
    """Return the ids of the case's notices that a clerk has to hand over, now or soon."""
    shown = await record.world.office.find("official", f"{NOTIFICATION}/applications/{case.id}/deliveries")
    for notice in shown:
        _check_delivery_agrees(record, case, notice)
        if right := record.crossed.pop(notice["id"], None):
            require(
                notice["is_decided_early"], f"lost-unnoticed {right}", f"nobody reviews the decision in {case.name}"
            )
            record.situations[f"to review: {right}"] += 1
        if notice["state"] == "sending":
            await _check_wait_is_short(record, notice)
        elif notice["state"] == "to-hand-over":
            await _check_task(record, notice)
    return {notice["id"] for notice in shown if notice["state"] in AWAITED_STATES}


async def check_blocked_cases(record: NoticeRecord) -> None:
    """Check the cases in which a command has just been blocked for lack of a delivery."""
    blocked = record.world.office.system.undelivered_numbers
    for case in [case for case in record.world.cases.values() if case.number in blocked]:
        if case is record.world.chains[case.chain][-1]:
            awaited = set().union(*[await check_deliveries(record, one) for one in record.world.chains[case.chain]])
            rights = [right for (_, right), notice in record.limits.items() if notice.id in awaited]
            require(rights, "nobodys-hand-over", f"{case.name} waits for a notice that nobody has to hand over")
            record.situations[f"blocked: {rights[-1]}"] += 1
    blocked.clear()


def _check_delivery_agrees(record: NoticeRecord, case: KnownCase, shown: Json) -> None:
    """The product may overlook a cabinet that it learned of after the notice, which takes no time from the applicant."""
    notice = Notice(shown["id"], parse_day(shown["sent_at"]))
    cabinet_since = record.cabinets.get(case.applicant)
    deliveries = [record.find_delivery(notice, cabinet_since)]
    known_since = record.known_cabinets.get(case.applicant, date.max)
    if cabinet_since and (known_since >= notice.sent_on or shown["state"] not in AWAITED_STATES):
        deliveries.append(record.find_delivery(notice, None))
    day = shown["delivered_at"] and parse_day(shown["delivered_at"])
    detail = f"the {shown['kind']} of {case.name} shows {shown['way']} on {day} instead of {deliveries[0]}"
    require(day in [one and one.day for one in deliveries], "delivery-disagrees", detail)


async def _check_wait_is_short(record: NoticeRecord, notice: Json) -> None:
    """The clock moves by days, so the four working hours are checked after one working day."""
    sent_at = datetime.fromisoformat(notice["sent_at"])
    if sent_at.date() < record.world.today:
        days_off = await record.fetch_days_off() | record.moved_days
        due = add_working_days(sent_at.date(), 1 + (sent_at.date() in days_off), days_off)
        is_short = record.world.office.system.clock.at < datetime.combine(due, sent_at.timetz())
        require(is_short, "nobodys-hand-over", f"the {notice['kind']} of {sent_at} is still being sent")


async def _check_task(record: NoticeRecord, notice: Json) -> None:
    office = record.world.office
    paper = next((row["paper"] for row in await fetch_hand_overs(record.world) if row["id"] == notice["id"]), None)
    require(paper, "nobodys-hand-over", f"the list lacks the {notice['kind']} of {notice['sent_at']}")
    response = await office.send(office.tokens["official"], "GET", paper)
    require(response.content.startswith(b"%PDF"), f"paper {notice['kind']}", f"{paper} answered {response.text[:200]}")
    record.situations[f"to hand over: {notice['kind']}"] += 1
    record.situations[f"to hand over, e-mail: {notice['outcomes'].get('email', 'not sent')}"] += 1
