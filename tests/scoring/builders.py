"""Test data builders for organisations whose facts meet every criterion unless a test overrides them."""

import json
from collections.abc import Iterable, Mapping, Sequence
from itertools import islice
from typing import Any

from services.scoring.sheet.facts import OrganisationWithReportedData, StateBodyReportedData
from shared.identity.number import compute_check_digit
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR

PERIOD = 2022
KIND_BY_PART = {
    "state-institutions": "state-institution",
    "state-enterprises": "state-enterprise",
    "joint-stock-companies": "joint-stock-company",
    "llp-interests": "llp",
}
"""The kind of organisation that each part of the sheet covers."""
REPORT_METADATA = {"source": {"kind": "document", "reference": "1-2"}, "date": "2023-02-01", "reporter": "accountant"}
PASSING_FACTS: tuple[dict[str, Any], ...] = (
    {"fact": "net-result", "year": 2022, "amount": "10"},
    {"fact": "net-result", "year": 2021, "amount": "10"},
    {"fact": "transfer", "due": "5", "due_by": "2022-06-01", "payments": [{"on": "2022-05-31", "amount": "5"}]},
    *(
        {"fact": "audits", "norm": norm, "audits": [{"on": "2022-03-03", "violations": 0}]}
        for norm in ("areas", "cars", "telephones-furniture", "special-vehicles")
    ),
    {"fact": "objects", "inventory": 0, "passporting": 0, "revaluation": 0},
    {"fact": "plans", "submissions": [{"due_by": "2022-02-01", "given_on": "2022-01-31"}]},
    {"fact": "reports", "submissions": [{"due_by": "2022-08-01", "given_on": "2022-08-01"}]},
    {"fact": "plan-quality", "measurable": True, "tied": True},
    {"fact": "indicators", "indicators": [{"name": "output", "planned": "100", "reached": "100", "better": "more"}]},
    {"fact": "solvency", "solvent": True},
)
EVALUATION_ACT_DIR = BUILT_IN_LEGAL_ACTS_DIR / "evaluation-2022"


def make_bins(count: int) -> list[str]:
    """Return the first `count` valid test BINs, in order."""
    issued = (f"99014{n:06d}" for n in range(10_000_000))
    valid = (eleven + str(digit) for eleven in issued if (digit := compute_check_digit(eleven)) is not None)
    return list(islice(valid, count))


def nth_bin(n: int) -> str:
    return make_bins(n + 1)[n]


def get_fact_key(fact: Mapping[str, Any]) -> str:
    return ":".join(str(fact[word]) for word in ("fact", "year", "norm") if word in fact)


def build_fact_list(
    instead: Iterable[Mapping[str, Any]] = (), without: Sequence[str] = (), also: Iterable[Mapping[str, Any]] = ()
) -> list[dict[str, Any]]:
    """Return the passing facts, with those in `instead` replaced, the keys in `without` removed, and `also` added."""
    changed = {get_fact_key(fact) for fact in instead}
    unchanged = [fact for fact in PASSING_FACTS if get_fact_key(fact) not in {*changed, *without}]
    return [REPORT_METADATA | dict(fact) for fact in (*unchanged, *instead, *also)]


def build_organisation_json(n: int, part: str, **changes: Any) -> dict[str, Any]:
    details = {"bin": nth_bin(n), "name": f"Organisation {n}", "kind": KIND_BY_PART[part], "region": "KAR"}
    return details | {"facts": build_fact_list(**changes)}


def parse_facts(*organisations: Mapping[str, Any]) -> StateBodyReportedData:
    return StateBodyReportedData.model_validate_json(
        json.dumps({"period": PERIOD, "organisations": organisations}, default=str)
    )


def build_organisation(n: int, part: str, **changes: Any) -> OrganisationWithReportedData:
    return parse_facts(build_organisation_json(n, part, **changes)).organisations[0]
