"""Calls for applications in an edition: another one is another edition, and cases filed before keep theirs."""

from collections.abc import Collection, Sequence
from typing import Any

from services.intake.act.refusals import CallsOverlap, TakesApplicationsAlways
from shared.procedure.act import Edition
from shared.procedure.calls import Call, Calls, instant


def with_call(edition: Edition, call: Call, instead: str | None = None) -> Edition:
    """`instead`: the code of the call in whose place it stands. Raises TakesApplicationsAlways, CallsOverlap."""
    if (calls := edition.procedure.calls) is None:
        raise TakesApplicationsAlways
    others = [other for other in calls.announced if other.code != instead]
    if other := next((other for other in others if _overlap(call, other)), None):
        raise CallsOverlap(opens=instant(other.opens, edition.act.zone), closes=instant(other.closes, edition.act.zone))
    return _announcing(edition, calls, [*others, call])


def keeping_calls(edition: Edition, earlier: Sequence[Edition], announced: Collection[str]) -> Edition:
    """As its files have it, with the calls that were `announced` or moved beside them. Files win where they say something new:
    one that only has a call as it was before doesn't move it back."""
    if (calls := edition.procedure.calls) is None or not earlier:
        return edition
    last = [call for call in calls_of(earlier[-1]) if call.code in announced]
    outdated = [call for one in earlier for call in calls_of(one) if call.code in {moved.code for moved in last}]
    ours = [call for call in calls.announced if call not in outdated]
    kept = [call for call in last if not any(_overlap(call, own) for own in ours)]
    return _announcing(edition, calls, [*ours, *kept]) if last else edition


def calls_of(edition: Edition) -> tuple[Call, ...]:
    return edition.procedure.calls.announced if edition.procedure.calls else ()


def _overlap(one: Call, other: Call) -> bool:
    return one.code == other.code or (one.opens < other.closes and other.opens < one.closes)


def _announcing(edition: Edition, calls: Calls, announced: list[Call]) -> Edition:
    ordered = tuple(sorted(announced, key=lambda call: call.opens))
    told: dict[str, Any] = {"calls": calls.model_copy(update={"announced": ordered})}
    return edition.model_copy(update={"procedure": edition.procedure.model_copy(update=told)})
