"""Add calls for applications to an edition of a regulation.

Each change creates a new edition. Cases filed earlier keep their edition.
"""

from collections.abc import Collection, Sequence
from datetime import datetime
from decimal import Decimal
from typing import Any

from services.intake.act.refusals import (
    CallCodeAlreadyUsed,
    CallHasNoMoneyToShare,
    CallMoneyRequired,
    CallsForApplicationsOverlap,
    OpenedCallKeepsItsCode,
    ProcedureHasNoApplicationPeriods,
)
from shared.procedure.act import RegulationEdition
from shared.procedure.calls import ApplicationPeriodSchedule, Call, local_time_to_instant


def add_call_for_applications_to_edition(
    edition: RegulationEdition, call: Call, instead: str | None = None
) -> RegulationEdition:
    """Return a copy of the regulation's edition with this call for applications added.

    `instead` is the code of a call that the new one replaces. Raise ProcedureHasNoApplicationPeriods if the procedure does not
    use calls, or CallsForApplicationsOverlap.
    """
    if (calls := edition.procedure.calls) is None:
        raise ProcedureHasNoApplicationPeriods
    others = [other for other in calls.announced if other.code != instead]
    if other := next((other for other in others if _do_application_periods_overlap(call, other)), None):
        raise CallsForApplicationsOverlap(
            opens=local_time_to_instant(other.opens, edition.act.zone),
            closes=local_time_to_instant(other.closes, edition.act.zone),
        )
    return _replace_calls_for_applications(edition, calls, [*others, call])


def choose_call_money(
    editions: Sequence[RegulationEdition], instead: str | None, tenge: Decimal | None
) -> dict[str, Decimal]:
    """Return the field `tenge` of an announced call. Without money it stays unset, so that it changes no digest.

    A moved call keeps its money unless another sum is given. Raise CallHasNoMoneyToShare or CallMoneyRequired.
    """
    procedure = editions[-1].procedure
    if tenge and not procedure.awards_sum:
        raise CallHasNoMoneyToShare
    calls = (call for edition in reversed(editions) for call in list_calls_for_applications(edition))
    if tenge := tenge or next((call.tenge for call in calls if call.code == instead), None):
        return {"tenge": tenge}
    if procedure.needs_call_money:
        raise CallMoneyRequired
    return {}


def require_unused_call_codes(edition: RegulationEdition, earlier: Sequence[RegulationEdition], now: datetime) -> None:
    """Raise CallCodeAlreadyUsed if a file gives a new call the code of one that is over, and so its money and ranking."""
    last_by_code = {call.code: call for other in earlier for call in list_calls_for_applications(other)}
    for call in list_calls_for_applications(edition):
        last = last_by_code.get(call.code)
        if last is None or not (call.tenge or last.tenge or edition.procedure.scores):
            continue
        if call.opens >= last.closes and local_time_to_instant(last.closes, edition.act.zone) <= now:
            raise CallCodeAlreadyUsed(call=call.code)


def require_call_code_fits(
    editions: Sequence[RegulationEdition], call: Call, instead: str | None, now: datetime
) -> None:
    """Check that an announced call with money or a ranking has a new code, and that a moved one keeps its own.

    Raise CallCodeAlreadyUsed or OpenedCallKeepsItsCode. Under a second code, the call's money would be given out twice.
    """
    if call.code == instead or not (call.tenge or editions[-1].procedure.scores):
        return
    known = {other.code: other for edition in editions for other in list_calls_for_applications(edition)}
    if call.code in known:
        raise CallCodeAlreadyUsed(call=call.code).attach_to_field("/code")
    if instead and local_time_to_instant(known[instead].opens, editions[-1].act.zone) <= now:
        raise OpenedCallKeepsItsCode(call=instead)


def merge_announced_calls_for_applications(
    edition: RegulationEdition, earlier: Sequence[RegulationEdition], announced: Collection[str]
) -> RegulationEdition:
    """Add the calls for applications that were announced through the API to an edition loaded from YAML files.

    `earlier` holds the editions published before. `announced` holds the codes of the calls that were announced or
    rescheduled through the API.

    If a file still has the old dates of a rescheduled call, the dates from the API are kept. If a file has a new call
    that overlaps a call from the API, the file's call is used.
    """
    if (calls := edition.procedure.calls) is None or not earlier:
        return edition
    latest_announced = [call for call in list_calls_for_applications(earlier[-1]) if call.code in announced]
    outdated = [
        call
        for earlier_edition in earlier
        for call in list_calls_for_applications(earlier_edition)
        if call.code in {moved.code for moved in latest_announced}
    ]
    from_files = [call for call in calls.announced if call not in outdated]
    retained = [
        call
        for call in latest_announced
        if not any(_do_application_periods_overlap(call, file_call) for file_call in from_files)
    ]
    return _replace_calls_for_applications(edition, calls, [*from_files, *retained]) if latest_announced else edition


def list_calls_for_applications(edition: RegulationEdition) -> tuple[Call, ...]:
    return edition.procedure.calls.announced if edition.procedure.calls else ()


def _do_application_periods_overlap(call: Call, other: Call) -> bool:
    return call.code == other.code or (call.opens < other.closes and other.opens < call.closes)


def _replace_calls_for_applications(
    edition: RegulationEdition, calls: ApplicationPeriodSchedule, announced: list[Call]
) -> RegulationEdition:
    ordered = tuple(sorted(announced, key=lambda call: call.opens))
    update: dict[str, Any] = {"calls": calls.model_copy(update={"announced": ordered})}
    return edition.model_copy(update={"procedure": edition.procedure.model_copy(update=update)})
