"""Derives from a case's events whether a commission's grant is still in force, and whether the applicant has been told."""

from datetime import date

from shared.case.case import Case
from shared.case.takeover import has_taken_over_grant
from shared.case.withdrawal import PROTOCOL_STEP_KINDS
from shared.contracts.commission import ApplicationDecided, ApplicationScheduled
from shared.contracts.hearing import RefusalIntended

CASE_OUTCOMES_WITHOUT_GRANT = ("refused", "withdrawn", "declined", "closed")
STEP_KINDS_THAT_ANNOUNCE_DECISION = ("notify", "issue", "sign-contract")


def is_money_grant_in_force(case: Case) -> bool:
    return case.procedure.awards_sum and is_decision_to_grant_in_force(case)


def is_decision_to_grant_in_force(case: Case) -> bool:
    """Return whether the decision to grant the application, on which a commission or council voted, still holds.

    If an official decides the case after the vote, the official's decision counts.
    """
    progress = case.progress
    if progress.ended and progress.ended.outcome in CASE_OUTCOMES_WITHOUT_GRANT:
        return False
    decisions = [done for done in progress.done if done.step.kind in ("decide", "determine")]
    return bool((case.standing_vote or has_taken_over_grant(case)) and decisions and decisions[-1].outcome == "granted")


def find_day_of_vote(case: Case) -> date | None:
    """Return the day for which the members saw the sums of the vote in force, or None if there is no such vote.

    It is the day of their sitting, even if the secretary recorded the vote later.
    """
    scheduled = case.get_latest_event(ApplicationScheduled)
    if scheduled is None or case.standing_vote is None:
        return None
    return case.calendar.to_local_date(max(scheduled.starts_at, case.applied_at))


def is_sitting_protocol_final(case: Case) -> bool:
    steps = (step for kind in PROTOCOL_STEP_KINDS for step in case.get_steps_of_kind(kind))
    return all(case.progress.get_step_completion_or_skip(step.code) for step in steps)


def get_granted_sum_if_applicant_notified(case: Case) -> str | None:
    """Return the sum that a commission granted, or None until the applicant has been told of the decision.

    Also return None for a vote that an earlier release recorded, because such a vote names no sum.
    """
    if not is_money_grant_in_force(case) or (vote := case.standing_vote) is None or vote.step is None:
        return None
    return vote.sum if _is_vote_result_told_to_applicant(case, vote.step.step) else None


def find_competition_result_announced_to_applicant(case: Case) -> tuple[ApplicationDecided, bool] | None:
    """Return the application's result in a competition and whether it is preliminary, or None until the applicant is notified.

    A result is preliminary if the applicant knows it only from the announcement of an intended refusal. If the result
    is corrected after that announcement, the correction is returned at once, so that nobody objects to outdated points.
    """
    vote = case.standing_vote if case.procedure.scores else None
    if vote is None or vote.step is None or vote.points is None:
        return None
    if _is_vote_result_told_to_applicant(case, vote.step.step):
        return vote, False
    intent = case.get_latest_event(RefusalIntended)
    return (vote, True) if intent and intent.sitting == vote.sitting else None


def _is_vote_result_told_to_applicant(case: Case, step: str) -> bool:
    announcements = (
        done.step.code for done in case.progress.done if done.step.kind in STEP_KINDS_THAT_ANNOUNCE_DECISION
    )
    return any(step in case.procedure.preceding_steps[code] for code in announcements)
