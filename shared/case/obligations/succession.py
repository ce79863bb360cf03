"""What a successor must know of the obligations in the case before it."""

from shared.case.case import Case
from shared.case.obligations.grant import (
    collect_grant_facts,
    find_day_of_stop,
    get_earlier_obligations,
    was_bound_by_obligations,
)
from shared.case.obligations.reviews import ObligationReview, add_up_taken_back, derive_reviews
from shared.contracts.obligations import EarlierObligations, EarlierReview
from shared.procedure.obligations import GrantFacts


def summarize_obligations(case: Case) -> EarlierObligations:
    """The summary includes what the case has inherited itself."""
    facts = collect_grant_facts(case) if was_bound_by_obligations(case) else GrantFacts()
    return EarlierObligations(
        began=get_earlier_obligations(case).began or facts.signed,
        signed=facts.signed,
        paid=facts.paid,
        stopped_since=find_day_of_stop(case),
        taken_back={code: f"{amount:.2f}" for code, amount in add_up_taken_back(case).items() if amount},
        reviews=tuple(_summarize_review(one) for one in derive_reviews(case) if one.is_closed or one.extended_until),
    )


def _summarize_review(review: ObligationReview) -> EarlierReview:
    state = review.state
    return EarlierReview(
        obligation=review.obligation.code,
        review=review.number,
        is_last=review.number == review.count,
        extended_until=review.extended_until,
        closed_as=state if state in ("met", "excused", "settled") else None,
    )
