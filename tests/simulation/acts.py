"""The simulated office's procedures. They are bundled ones, taken over by one provider so that they share its budgets."""

import json
from functools import cache
from typing import Any

from shared.contracts.canonical import canonical
from shared.procedure.editions import PublishedEdition, parse_edition
from tests.procedure.builders import BLANK_NAMES, build_action
from tests.simulation.model.law import RANKED_KINDS
from tests.support.law_today import shorten_hardship, take_over_procedure

PROVIDER = "simulated"
SOURCE_BY_KIND = {
    "benefit": "example-2026/hardship",
    "direct": "example-2026/hardship",
    "calculated": "social-code-2026/targeted-assistance",
    "list": "sozak-2015/memorial-days",
    "competition": "example-2026/competition",
    "grant": "karaganda-2019/innovation-projects",
    "innovation": "example-grants-2026/innovation",
}
"""A `direct` benefit is decided by the head without a sitting, so a history reaches its payments in three commands.

Its `four-months` runs on into the next year. A `calculated` benefit runs for four months too, so that it has
provisional ones. It and an `innovation` grant oblige the recipient to report.
"""
FEE_STEP = "fee"
CALLS = (
    {"code": "autumn", "opens": "2026-11-02T09:00:00", "closes": "2026-11-06T18:00:00", "tenge": "1800000"},
    {"code": "winter", "opens": "2026-12-01T09:00:00", "closes": "2026-12-23T18:00:00", "tenge": "1800000"},
)


@cache
def build_edition(kind: str) -> PublishedEdition:
    edition = take_over_procedure(SOURCE_BY_KIND[kind], f"{PROVIDER}-{kind}")
    act, procedure = edition["act"], edition["procedure"]
    act["example"] = False
    procedure["provider"] |= {"code": PROVIDER, "number_prefix": "SIM"}
    if kind == "direct":
        shorten_hardship(procedure)
        procedure["code"] = "direct"
        act["sections"] = []
        monthly = next(benefit for benefit in procedure["gives"]["what"] if benefit.get("every"))
        procedure["gives"]["what"].append(monthly | {"code": "four-months", "mci": "2", "times": 4})
    if kind == "calculated":
        act |= {"template": False, "in_force": {"since": "2026-01-01", "assumed": True}}
        _shorten_targeted_assistance(procedure)
        _add_obligation(procedure)
    if kind in RANKED_KINDS:
        procedure["calls"]["announced"] = [procedure["calls"]["announced"][0] | call for call in CALLS]
    if kind == "grant":
        _add_requests_for_documents(procedure)
    if kind != "benefit":
        act.pop("units", None)
        act.pop("offices", None)
        for step in (step for action in procedure["actions"] for step in action["steps"]):
            step.pop("office", None)
    return parse_edition(canonical(edition))


def _shorten_targeted_assistance(procedure: dict[str, Any]) -> None:
    register, *_, income, decision, notice = procedure["actions"]
    del income["other_terms"], decision["other_terms"], procedure["contradictions"]
    income |= {"from": {"first": "register"}, "steps": [income["steps"][-1] | {"after": ["register"]}]}
    procedure["actions"] = [register, income, decision, notice]
    procedure["refusal_grounds"] = [ground for ground in procedure["refusal_grounds"] if "shown_by" not in ground]
    procedure["gives"]["what"][0]["until"] = "add_months(received, 3)"


def _add_obligation(procedure: dict[str, Any]) -> None:
    misspent = {"code": "misspent", "type": "tenge", "title": BLANK_NAMES, "entered_in": "use"}
    procedure["form"]["fields"].append(misspent)
    terms = {"until": "add_months(paid, 2)", "breach": "misspent > 0", "repay": "misspent", "stop": "contract-ended"}
    procedure["obligations"] = [{"code": "use", "title": BLANK_NAMES, "every": "year", "assumed": True, **terms}]


def _add_requests_for_documents(procedure: dict[str, Any]) -> None:
    """Let the check ask for corrections, and make an admitted applicant bring a receipt."""
    procedure["corrections"] = {"during": "check", "role": "executor", "term": {"working_days": 2}, "assumed": True}
    procedure["documents"].append({"code": "receipt", "title": BLANK_NAMES, "required": False, "assumed": True})
    [sending] = [step for action in procedure["actions"] for step in action["steps"] if step["kind"] == "send"]
    fee = {"code": FEE_STEP, "kind": "bring", "role": "applicant", "documents": ["receipt"], "after": sending["after"]}
    sending["after"] = [FEE_STEP]
    time_limit = {"term": {"working_days": 3}, "from": {"first": "check"}}
    procedure["actions"].insert(2, build_action(FEE_STEP, fee) | time_limit)


def build_amended_edition(kind: str, number: int) -> PublishedEdition:
    """Return an edition whose benefits are `number` MCI larger, or whose title changed if it has no benefits."""
    edition: dict[str, Any] = json.loads(build_edition(kind).text)
    edition["procedure"]["title"]["en"] += f" ({number})"
    for benefit in (edition["procedure"].get("gives") or {}).get("what", ()):
        if "amount" in benefit:
            benefit["amount"] += f" + {number} * mci"
        else:
            benefit["mci"] = str(int(float(benefit["mci"])) + number)
    return parse_edition(canonical(edition))
