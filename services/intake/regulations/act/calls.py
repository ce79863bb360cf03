"""Add calls for applications to an edition of a regulation.

Each change creates a new edition. Cases filed earlier keep their edition.
"""

from collections.abc import Collection, Sequence
from datetime import datetime
from decimal import Decimal
from typing import Any

from services.intake.regulations.act.refusals import (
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


def choose_call_budget(
    editions: Sequence[RegulationEdition], instead: str | None, tenge: Decimal | None
) -> dict[str, Decimal]:
    """Return the budget of a call for applications as `{"tenge": sum}`, or an empty dict if the call has no budget.

    A rescheduled call keeps its budget unless another sum is given. A missing budget is left unset instead of null, so
    that it does not change the edition's digest. Raise CallHasNoMoneyToShare or CallMoneyRequired.
    """
    procedure = editions[-1].procedure
    if tenge and not procedure.awards_sum:
        raise CallHasNoMoneyToShare
    calls = (call for edition in reversed(editions) for call in list_calls_for_applications(edition))
    if tenge := tenge or next((call.tenge for call in calls if call.code == instead), None):
        return {"tenge": tenge}
    if procedure.requires_budget_per_call:
        raise CallMoneyRequired
    return {}


def check_call_codes_in_file(edition: RegulationEdition, earlier: Sequence[RegulationEdition], now: datetime) -> None:
    """Check the codes of the calls for applications in a procedure's file against the editions published earlier.

    A call's budget and its ranking of applications are tied to its code, so only calls that have one of these are
    checked.

    Raise CallCodeAlreadyUsed if a new call reuses the code of a closed call, because the two would share one budget.
    Raise OpenedCallKeepsItsCode if a call that has opened gets a new code, because its budget would be awarded twice.
    """
    known, calls, zone = index_calls_by_code(earlier), list_calls_for_applications(edition), edition.act.zone
    codes = {call.code for call in calls}
    dropped = [last for last in (list_calls_for_applications(earlier[-1]) if earlier else ()) if last.code not in codes]
    for call in calls:
        last = known.get(call.code)
        is_new = last and call.opens >= last.closes and local_time_to_instant(last.closes, zone) <= now
        if is_new and _does_call_have_budget_or_ranking(edition, call, last):
            raise CallCodeAlreadyUsed(call=call.code)
        for replaced in (other for other in dropped if _do_application_periods_overlap(call, other)):
            if (
                _does_call_have_budget_or_ranking(edition, call, replaced)
                and local_time_to_instant(replaced.opens, zone) <= now
            ):
                raise OpenedCallKeepsItsCode(call=replaced.code)


def check_announced_call_code(
    editions: Sequence[RegulationEdition], call: Call, instead: str | None, now: datetime
) -> None:
    """Check the code of a call for applications that is announced through the API and has a budget or a ranking.

    Raise CallCodeAlreadyUsed if another call has had this code. Raise OpenedCallKeepsItsCode if a call that has already
    opened is rescheduled under a new code.
    """
    known = index_calls_by_code(editions)
    if call.code == instead or not _does_call_have_budget_or_ranking(editions[-1], call, known.get(call.code)):
        return
    if call.code in known:
        raise CallCodeAlreadyUsed(call=call.code).attach_to_field("/code")
    if instead and local_time_to_instant(known[instead].opens, editions[-1].act.zone) <= now:
        raise OpenedCallKeepsItsCode(call=instead).attach_to_field("/code")


def index_calls_by_code(editions: Sequence[RegulationEdition]) -> dict[str, Call]:
    """Return the calls for applications of these editions by code. If several editions have a call, the last one is used."""
    return {call.code: call for edition in editions for call in list_calls_for_applications(edition)}


def _does_call_have_budget_or_ranking(edition: RegulationEdition, call: Call, earlier: Call | None) -> bool:
    return bool(edition.procedure.scores or call.tenge or (earlier and earlier.tenge))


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
