"""A lint warning for a competition whose ranking is due before it can be closed. It never makes the lint fail."""

from collections.abc import Iterator
from typing import Literal, NamedTuple

from services.intake.regulations.lint.action_path import ProcedureDurationCalculator
from services.intake.regulations.lint.durations import convert_time_limit_to_whole_days
from services.intake.regulations.lint.finding import ProcedureLintInput
from shared.procedure.checks import RegulationFault
from shared.procedure.format import PrescribedAction, Procedure, TimeLimitStartPoint
from shared.texts.sentences import translate_message


class EarlyRankingLimit(NamedTuple):
    """The action's limit can end before the call's `close`, or before the last application's earlier `steps` are due."""

    action: PrescribedAction
    before: Literal["close", "steps"]


def find_early_ranking_limit(procedure: Procedure) -> EarlyRankingLimit | None:
    if not procedure.scores:
        return None
    action, step = next(pair for pair in procedure.steps.values() if pair[1].kind == "decide")
    if not action.term or _starts_when_officials_choose(procedure, action):
        return None
    durations = {one.code: convert_time_limit_to_whole_days(one.term) for one in procedure.actions if one.term}
    from_close = ProcedureDurationCalculator(procedure, TimeLimitStartPoint(moment="call-close"), durations)
    if (due := from_close.compute_action_end_offset(action)) is None:
        return EarlyRankingLimit(action, "close")
    from_receipt = ProcedureDurationCalculator(procedure, TimeLimitStartPoint(moment="receipt"), durations)
    earlier = (procedure.steps[code][0] for code in procedure.preceding_steps[step.code])
    ready = max(from_receipt.compute_action_end_offset(one) or 0 for one in earlier)
    return EarlyRankingLimit(action, "steps") if due < ready else None


def _starts_when_officials_choose(procedure: Procedure, action: PrescribedAction) -> bool:
    """Return whether the limit runs from a step of the sitting for which no other limit runs."""
    if not (start := action.runs_from and (action.runs_from.first or action.runs_from.latest)):
        return False
    earlier, step = procedure.steps[start]
    return step.kind in ("convene", "sit") and (earlier is action or earlier.term is None)


def find_ranking_due_too_early(text: ProcedureLintInput) -> Iterator[RegulationFault]:
    if (early := find_early_ranking_limit(text.procedure)) is None:
        return
    if early.before == "close":
        message = "the time limit of {action} can end before the call closes, and the ranking cannot; count it from call-close"
    else:
        message = (
            "the time limit of {action} can end before the call's last application is ready to be ranked; lengthen it"
        )
    place = ("actions", text.procedure.actions.index(early.action))
    yield RegulationFault(place, translate_message(message, action=early.action.code))
