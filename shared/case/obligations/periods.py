"""The periods for reporting, reviewing and repaying."""

from functools import cache
from pathlib import Path

from shared.calendar.term import Term
from shared.case.case import Case
from shared.case.delivery.requests import ApplicantRequest
from shared.case.money.demands import Demand
from shared.procedure.basics import RuleWithLegalSource
from shared.procedure.format import Procedure
from shared.texts.bundled_yaml import load_bundled_yaml


class ObligationPeriods(RuleWithLegalSource):
    remind_days_before: int
    report_within: Term
    review_within: Term
    repay_within: Term


@cache
def load_obligation_periods() -> ObligationPeriods:
    return ObligationPeriods.model_validate(load_bundled_yaml(Path(__file__).with_suffix(".yaml")))


def get_time_to_repay(procedure: Procedure, obligation: str) -> Term:
    """`obligation` is empty for a demand that follows from none."""
    stated = procedure.obligations_by_code[obligation].repay_within if obligation else None
    return stated or load_obligation_periods().repay_within


def build_request_to_repay(case: Case, demand: Demand) -> ApplicantRequest:
    term = get_time_to_repay(case.procedure, demand.intent.obligation)
    return ApplicantRequest(case, demand.id, demand.event.at, demand.decision.repay_by, term)
