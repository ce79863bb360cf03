"""Decide from its facts whether one organisation meets the criterion of a row.

Each question is a pure function of one fact. `judge_organisation` finds that fact, or reports it as missing.
"""

from collections.abc import Callable, Mapping
from typing import Any

from services.scoring.sheet.edition import PartRow
from services.scoring.sheet.fact_resolution import EffectiveFacts, resolve_facts
from services.scoring.sheet.facts import (
    Audits,
    Fact,
    Indicator,
    Indicators,
    NetResult,
    Objects,
    Organisation,
    PlanQuality,
    Plans,
    Reports,
    Solvency,
    Submission,
    Transfer,
)
from services.scoring.sheet.scale import FactKind, Question
from services.scoring.sheet.tally import FactGap, Standing, Verdict

Choices = Mapping[str, str]


def judge_net_result(fact: NetResult, _: Choices) -> Standing:
    """Return "against" for a loss, and "apart" (not applicable) if the organisation did not exist that year."""
    if fact.amount is None:
        return "apart"
    return "against" if fact.amount < 0 else "for"


def judge_transfer(fact: Transfer, _: Choices) -> Standing:
    """Return "for" if the payments made by the deadline cover the amount due, and "apart" if nothing was due."""
    if not fact.due or fact.due_by is None:
        return "apart"
    in_time = sum(payment.amount for payment in fact.payments if payment.on <= fact.due_by)
    return "for" if in_time >= fact.due else "against"


def judge_audits(fact: Audits, _: Choices) -> Standing:
    if not fact.audits:
        return "apart"
    return "against" if any(audit.violations for audit in fact.audits) else "for"


def judge_objects(fact: Objects, choices: Choices) -> Standing:
    others = fact.inventory + fact.revaluation if choices["objects-counted"] == "all-three" else 0
    return "against" if fact.passporting + others else "for"


def judge_submissions(fact: Plans | Reports, choices: Choices) -> Standing:
    if not fact.submissions:
        return "apart"
    return "for" if all(_counts_as_submitted(item, choices) for item in fact.submissions) else "against"


def _counts_as_submitted(submission: Submission, choices: Choices) -> bool:
    late_counts = choices["given-late"] == "given"
    return submission.given_on is not None and (late_counts or submission.given_on <= submission.due_by)


def judge_plan_quality(fact: PlanQuality, _: Choices) -> Standing:
    return "for" if fact.measurable and fact.tied else "against"


def judge_indicators(fact: Indicators, _: Choices) -> Standing:
    if not fact.indicators:
        return "apart"
    return "for" if all(_is_target_reached(item) for item in fact.indicators) else "against"


def _is_target_reached(indicator: Indicator) -> bool:
    if indicator.better == "less":
        return indicator.reached <= indicator.planned
    return indicator.reached >= indicator.planned


def judge_solvency(fact: Solvency, _: Choices) -> Standing:
    return "for" if fact.solvent else "against"


JUDGE_BY_FACT: dict[FactKind, Callable[[Any, Choices], Standing]] = {
    "net-result": judge_net_result,
    "transfer": judge_transfer,
    "audits": judge_audits,
    "objects": judge_objects,
    "plans": judge_submissions,
    "reports": judge_submissions,
    "plan-quality": judge_plan_quality,
    "indicators": judge_indicators,
    "solvency": judge_solvency,
}


def judge_organisation(row: PartRow, organisation: Organisation, period: int) -> Verdict:
    """Return an organisation's verdict in one row, based only on its own facts."""
    return judge_effective_facts(row, resolve_facts(organisation.facts), period)


def judge_effective_facts(row: PartRow, effective_facts: EffectiveFacts, period: int) -> Verdict:
    """Return the verdict in one row from facts already resolved, so that all rows of an organisation can share them."""
    now = _judge_year(row, effective_facts, period, before=False)
    if row.criterion.rule != "compared-with-last-year":
        return now
    last_year = _judge_year(row, effective_facts, period - 1, before=True)
    before: Standing = last_year.standing
    if before == "missing" and row.choices["last-year-unknown"] == "as-not-negative":
        return Verdict(now.standing, "for", now.lacks, now.assumed)
    return Verdict(now.standing, before, now.lacks + last_year.lacks, now.assumed + last_year.assumed)


def _judge_year(row: PartRow, effective_facts: EffectiveFacts, year: int, *, before: bool) -> Verdict:
    question = row.criterion.question
    key = get_fact_key(question, year)
    fact: Fact | None = effective_facts.get(key)
    if fact is None:
        return Verdict(
            "missing", lacks=(FactGap(key, "contradictory" if key in effective_facts else "not-reported", before),)
        )
    return Verdict(JUDGE_BY_FACT[question.asks](fact, row.choices), assumed=(key,) if fact.assumed else ())


def get_fact_key(question: Question, year: int) -> str:
    """Return the key of the fact that answers a question."""
    if question.asks == "net-result":
        return f"{question.asks}:{year}"
    return f"{question.asks}:{question.norm}" if question.norm else question.asks


def list_fact_keys(row: PartRow, period: int) -> tuple[str, ...]:
    """Return the keys of all facts that a row may need: this year's first, then last year's if it is compared."""
    years = (period, period - 1) if row.criterion.rule == "compared-with-last-year" else (period,)
    return tuple(get_fact_key(row.criterion.question, year) for year in years)
