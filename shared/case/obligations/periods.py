"""The periods around a review that no act states."""

from functools import cache
from pathlib import Path

from shared.calendar.term import Term
from shared.procedure.basics import RuleWithLegalSource
from shared.texts.bundled_yaml import load_bundled_yaml


class ObligationPeriods(RuleWithLegalSource):
    remind_days_before: int
    report_within: Term
    review_within: Term
    repay_within: Term


@cache
def load_obligation_periods() -> ObligationPeriods:
    return ObligationPeriods.model_validate(load_bundled_yaml(Path(__file__).with_suffix(".yaml")))
