"""Facts as they stand in commands and in the log: the same models, the same strict form, as in a file of facts."""

from typing import Annotated, Any, Literal

from pydantic import ValidatorFunctionWrapHandler, WrapValidator
from pydantic_core import to_json

from services.scoring.sheet.facts import FACT_ADAPTER, Fact, Reported

Side = Literal["authority", "evaluated"]
"""Who says something: the evaluating authority, or the side that it evaluates, a body and its organisations."""


def parse_fact(value: Any) -> Fact:
    """What has been parsed from JSON is read again as JSON: only there a date may be a text."""
    return FACT_ADAPTER.validate_json(to_json(value))


def _coerce_fact(value: Any, _: ValidatorFunctionWrapHandler) -> Any:
    return value if isinstance(value, Reported) else parse_fact(value)


StoredFact = Annotated[Fact, WrapValidator(_coerce_fact)]


def get_report_slot(fact: Fact, by: Side) -> tuple[str, ...]:
    """Where a fact stands: a later report of the same by the same side from the same source takes its place; another source,
    or what the other side reads in this one, stands beside."""
    source_key = ("assumed",) if fact.source is None else (fact.source.kind, fact.source.reference)
    return fact.key, *source_key, by


def is_same_report(first: Fact, second: Fact) -> bool:
    """Whoever reports it."""
    return first == second.model_copy(update={"reporter": first.reporter})
