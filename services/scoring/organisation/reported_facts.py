"""Types for the facts about organisations that commands and events carry.

They are validated with the same strict models as facts in a JSON file.
"""

from typing import Annotated, Any, Literal

from pydantic import ValidatorFunctionWrapHandler, WrapValidator
from pydantic_core import to_json

from services.scoring.sheet.facts import FACT_ADAPTER, Fact, Reported

ReportingParty = Literal["authority", "evaluated"]
"""The party that reports a fact: the evaluating authority, or the evaluated state body and its organisations."""


def parse_fact(value: Any) -> Fact:
    """Validate decoded JSON as a fact.

    It is re-encoded first, because strict models accept date strings only in JSON.
    """
    return FACT_ADAPTER.validate_json(to_json(value))


def _coerce_fact(value: Any, _: ValidatorFunctionWrapHandler) -> Any:
    return value if isinstance(value, Reported) else parse_fact(value)


StoredFact = Annotated[Fact, WrapValidator(_coerce_fact)]


def get_fact_report_storage_key(fact: Fact, by: ReportingParty) -> tuple[str, ...]:
    """Return the key under which a reported fact is stored: the fact's key, its source and the reporting party.

    A later report with the same key replaces the earlier one. Reports from another source or party are kept as well.
    """
    source_key = ("assumed",) if fact.source is None else (fact.source.kind, fact.source.reference)
    return fact.key, *source_key, by


def is_same_report(first: Fact, second: Fact) -> bool:
    """Return True if two reports are identical apart from their reporter."""
    return first == second.model_copy(update={"reporter": first.reporter})
