"""Types for the facts about organisations that commands and events carry.

They are validated with the same strict models as facts in a JSON file.
"""

from typing import Annotated, Any, Literal
from unicodedata import normalize

from pydantic import ValidatorFunctionWrapHandler, WrapValidator
from pydantic_core import to_json

from services.scoring.sheet.facts import REPORTED_FACT_ADAPTER, ReportedFact, ReportedFactBase

ReportingParty = Literal["authority", "evaluated"]
"""The party that reports a fact: the evaluating authority, or the evaluated state body and its organisations."""


def parse_reported_fact(value: Any) -> ReportedFact:
    """Validate decoded JSON as a fact reported about an organisation.

    It is re-encoded first, because strict models accept date strings only in JSON.
    """
    return REPORTED_FACT_ADAPTER.validate_json(to_json(value))


def _coerce_to_reported_fact(value: Any, _: ValidatorFunctionWrapHandler) -> Any:
    return value if isinstance(value, ReportedFactBase) else parse_reported_fact(value)


StoredReportedFact = Annotated[ReportedFact, WrapValidator(_coerce_to_reported_fact)]


def get_fact_report_storage_key(fact: ReportedFact, by: ReportingParty) -> tuple[str, ...]:
    """Return the key under which a reported fact is stored: the fact's key, its source and the reporting party.

    A later report with the same key replaces the earlier one. Reports from another source or party are kept as well.
    """
    source_key = ("assumed",) if fact.source is None else (fact.source.kind, normalize("NFC", fact.source.reference))
    return fact.key, *source_key, by


def is_same_report(first: ReportedFact, second: ReportedFact) -> bool:
    """Return True if two reports of a fact differ at most in who reported them and in the Unicode form of their texts."""
    second = second.model_copy(update={"reporter": first.reporter})
    return first == second or normalize("NFC", first.model_dump_json()) == normalize("NFC", second.model_dump_json())
