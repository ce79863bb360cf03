"""Lint checks that the applicant can object before a refusal.

Time limits that leave too little time do not contradict each other, and the regulation's author often cannot change them.
So they only get a warning.
"""

from collections.abc import Iterator
from datetime import date, timedelta

from services.intake.regulations.lint.action_path import ProcedureDurationCalculator
from services.intake.regulations.lint.durations import convert_time_limit_to_whole_days
from services.intake.regulations.lint.finding import ProcedureLintInput
from shared.calendar.term import Term
from shared.case.disputes.hearing_periods import find_applicable_hearing_rule
from shared.case.refusing_steps import list_steps_that_finalise_refusal
from shared.case.withdrawal import PROTOCOL_STEP_KINDS
from shared.procedure.act import LegalAct
from shared.procedure.checks import RegulationFault
from shared.procedure.format import PrescribedAction, Procedure, ProcedureStep, TimeLimitStartPoint
from shared.procedure.general_law import HearingRule
from shared.texts.sentences import translate_message


def check_final_vote_waits_for_hearing(act: LegalAct, procedure: Procedure) -> list[RegulationFault]:
    """A body's refusal is announced at its vote and becomes final with its protocol, so it needs that later step."""
    kinds = {step.kind for _, step in procedure.steps.values()}
    if kinds & {"draw-protocol", "determine"} or not _find_last_hearing_rule(act, procedure):
        return []
    message = "a refusal needs a hearing before it is final; let a step of kind draw-protocol follow {step}"
    return [
        RegulationFault(loc, translate_message(message, step=step.code))
        for loc, _, step in procedure.steps_with_key_paths
        if step.kind == "decide"
    ]


def find_time_limits_too_short_for_hearing(text: ProcedureLintInput) -> Iterator[RegulationFault]:
    """Yield a lint warning for each step where the applicant would have too little time to object before a refusal."""
    procedure = text.procedure
    if (rule := _find_last_hearing_rule(text.act, procedure)) is None:
        return
    for step in list_steps_that_finalise_refusal(procedure):
        action, left = text.get_action_for_step(step.code), _count_days_left_for_hearing(procedure, step)
        if left is not None and left < convert_time_limit_to_whole_days(rule.before):
            message = translate_message(
                "{action} leaves no room to hear the applicant before a refusal: working days needed {needed},"
                " left after the earlier actions {left}; such a refusal can be late",
                action=action.code,
                needed=convert_time_limit_to_whole_days(rule.before),
                left=max(left, 0),
            )
            yield RegulationFault(("actions", procedure.actions.index(action)), message)


def _find_last_hearing_rule(act: LegalAct, procedure: Procedure) -> HearingRule | None:
    """Return the rule on the act's last day in force. An act that was repealed before hearings began has none."""
    until = act.in_force.until
    return find_applicable_hearing_rule(procedure, until - timedelta(days=1) if until else date.max)


def _count_days_left_for_hearing(procedure: Procedure, step: ProcedureStep) -> int | None:
    """Return how many days are left for the applicant to object before a refusal at this step is due.

    The earlier actions are assumed to use their full time limits. Return None if the refusal has no deadline.
    """
    action = procedure.steps[step.code][0]
    term = _get_refusal_time_limit(action, step)
    durations = {
        a.code: convert_time_limit_to_whole_days(a.term) for a in procedure.actions if a.term and not a.term_for
    }
    path = ProcedureDurationCalculator(
        procedure,
        TimeLimitStartPoint(moment="receipt"),
        durations | {action.code: convert_time_limit_to_whole_days(term) if term else 0},
    )
    earlier = [procedure.steps[code] for code in procedure.preceding_steps[step.code]]
    # A commission's vote announces the refusal, so the hearing can run while the protocol is being prepared.
    is_vote = step.kind in PROTOCOL_STEP_KINDS
    before = [a for a, s in earlier if a is not action and not (is_vote and s.kind in PROTOCOL_STEP_KINDS)]
    ready = max((path.compute_action_end_offset(a) or 0 for a in before), default=0)
    if term:
        return (path.compute_action_end_offset(action) or 0) - ready
    return convert_time_limit_to_whole_days(procedure.total.term) - ready if procedure.total else None


def _get_refusal_time_limit(action: PrescribedAction, step: ProcedureStep) -> Term | None:
    refusal = f"{step.code}.refused"
    usual = action.term if action.term_for is None or str(action.term_for) == refusal else None
    return next((other.term for other in action.other_terms if str(other.outcome) == refusal), usual)
