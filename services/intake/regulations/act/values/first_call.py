"""The call for applications with which a region's copy of a procedure starts."""

from datetime import date, datetime

from services.intake.regulations.act.calls import choose_call_budget
from services.intake.regulations.act.refusals import ApplicationPeriodEndsBeforeStart, CallForApplicationsAlreadyClosed
from services.intake.regulations.act.values.commands import FirstCallValue
from services.intake.regulations.act.values.refusals import CallOpensBeforeAct, ValueNotInProcedure
from shared.procedure.act import RegulationEdition
from shared.procedure.calls import Call
from shared.refusal import Refused


def build_first_call(
    edition: RegulationEdition, call: FirstCallValue, since: date | None, now: datetime, pointer: str
) -> Call:
    """`since` is the copy's first day, if it is known. Errors refer to the values at `pointer`."""
    try:
        _require_call_can_open(edition, call, since, now)
        money = choose_call_budget([edition], None, call.tenge)
    except Refused as refused:
        raise refused.attach_to_field(f"{pointer}/first_call") from None
    return Call(code=str(call.opens.date()), opens=call.opens, closes=call.closes, **money)


def _require_call_can_open(edition: RegulationEdition, call: FirstCallValue, since: date | None, now: datetime) -> None:
    local_now = now.astimezone(edition.provider_calendar.zone)
    if edition.procedure.calls is None:
        raise ValueNotInProcedure
    if call.closes <= call.opens:
        raise ApplicationPeriodEndsBeforeStart
    if since and call.opens.date() < since:
        raise CallOpensBeforeAct
    if call.closes <= local_now.replace(tzinfo=None):
        raise CallForApplicationsAlreadyClosed(now=local_now)
