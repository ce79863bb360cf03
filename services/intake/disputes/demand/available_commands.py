"""The commands with which the head demands a part of a grant back."""

from collections.abc import Iterator
from datetime import datetime

from services.intake.disputes.demand import handlers, limits
from shared.case.case import Case
from shared.case.disputes.reduction import find_open_hearing_on_grant
from shared.case.disputes.revocation import GrantHearing, has_revocable_grant
from shared.case.loading import load_case_with_predecessors
from shared.case.money.demands import find_first_stopped_day, list_standing_demands
from shared.case.obligations.reviews import ObligationReview, find_review, list_open_reviews
from shared.contracts.demands import DemandIntended
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.available_commands.hearing import build_schema_for_answering_objections
from shared.web.available_commands.offer import CandidateCommand


async def list_demand_commands(
    work: UnitOfWork, case: Case, caller: Caller, language: Language
) -> list[CandidateCommand]:
    if case.is_erased or not (caller.has_role(Role.HEAD) and case.progress.ended and has_revocable_grant(case)):
        return []
    chain = await load_case_with_predecessors(work, case)
    offers = [
        CandidateCommand(
            "withdraw-demand",
            handlers.withdraw_demand,
            {"application": case.application, "demand": demand.id},
            item=str(demand.id),
            summary_values={"which_demand": demand.describe(case, language)},
        )
        for demand in list_standing_demands(case)
    ]
    if (hearing := find_open_hearing_on_grant(case)) is None:
        offers += _offer_announcements(case, chain, work.now, language)
    elif isinstance(hearing.intent, DemandIntended):
        offers.append(_offer_decision(case, chain, hearing, hearing.intent, language))
    return offers


def _offer_announcements(
    case: Case, chain: list[Case], now: datetime, language: Language
) -> Iterator[CandidateCommand]:
    if kept := limits.calculate_most_to_demand(chain, None):
        yield CandidateCommand(
            "intend-demand",
            handlers.announce_demand,
            {"application": case.application},
            omitted_fields=("obligation", "stop_since"),
            required_fields=("sum",),
            example={"sum": "0.01"},
            summary_values={"kept_sum": f"{kept:.2f}"},
        )
    for review in list_open_reviews(case):
        if review.state == "breached" or review.is_overdue(now):
            yield _offer_announcement_for_breach(chain, review, now, language)


def _offer_announcement_for_breach(
    chain: list[Case], review: ObligationReview, now: datetime, language: Language
) -> CandidateCommand:
    """Only a sum that the act's formula gives is filled in."""
    most = limits.calculate_most_to_demand(chain, review)
    days = limits.find_days_for_stop(chain, review, now)
    present = {"sum": f"{most:.2f}"} if review.uncovered and most else {}
    if review.state == "breached" and review.verdict and review.verdict.reason:
        present["reasons"] = review.verdict.reason.text or ""
    if days:
        present["stop_since"] = days[1].isoformat()
    preset = {"obligation": review.obligation.code}
    return CandidateCommand(
        "intend-demand-for-breach",
        handlers.announce_demand,
        {"application": review.case.application},
        preset,
        item=review.id,
        omitted_fields=() if days else ("stop_since",),
        required_fields=() if days else ("sum",),
        example={**preset, "sum": "0.01" if most else None, "stop_since": present.get("stop_since")},
        present_values=present,
        summary_values={
            "which_obligation": getattr(review.obligation.title, language),
            "most_to_demand": f"{most:.2f}",
        },
        explain_any_refusal=True,
    )


def _offer_decision(
    case: Case, chain: list[Case], hearing: GrantHearing, intent: DemandIntended, language: Language
) -> CandidateCommand:
    most = limits.calculate_most_to_demand(chain, find_review(case, intent.obligation, intent.review), intent)
    amount = {"sum": f"{most:.2f}"} if most else {}
    since = find_first_stopped_day(case, intent)
    return CandidateCommand(
        "demand-repayment",
        handlers.demand_repayment,
        {"application": case.application},
        schema=build_schema_for_answering_objections(case, hearing, language, is_required=True),
        omitted_fields=tuple(
            name for name, is_asked in (("answers", hearing.objections), ("sum", most)) if not is_asked
        ),
        required_fields=tuple(amount),
        example=amount,
        present_values={"reasons": intent.reasons.text, **amount},
        summary_values={"most_to_demand": f"{most:.2f}", **({"stopped_from": since} if since else {})},
        explain_any_refusal=True,
    )
