"""Read a procedure's current amounts, time limits and other regional settings, in the format of `ProcedureValues`."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any, NamedTuple

from pydantic import BaseModel

from services.intake.regulations.act.values import commands
from shared.calendar.term import Term
from shared.documents.requisites import APPEAL_AUTHORITY_PARTY_CODE, PartyOfficialDetails
from shared.procedure.basics import RuleWithLegalSource, StepPrecondition, TimeLimitStartPoint
from shared.procedure.format import PROVIDER_OFFICE_CODE, PrescribedAction, Procedure
from shared.procedure.kinds import APPLICANT_PARTY_CODE, SIGNER_ROLE_BY_CONTRACT_PARTY

CORRECTIONS_TIME_LIMIT_KEY = "corrections:answer"
INSTITUTE_PARTY_CODE = "national-institute"
Values = dict[str, Any]


class TimeLimitEntry(NamedTuple):
    """One time limit of a procedure, with its place in the procedure's YAML data.

    - `path`: the keys that lead to the YAML mapping that holds the `term`.
    - `rule`: the rule that cites the act's paragraph for this limit. None for a limit in an action's `other_terms`.
    - `action`: the action that the limit applies to. None for the applicant's time to correct documents or to repay.
    - `key`: the limit's own key in that mapping.
    """

    path: tuple[str | int, ...]
    term: Term
    rule: RuleWithLegalSource | None
    action: PrescribedAction | None = None
    outcome: StepPrecondition | None = None
    runs_from: TimeLimitStartPoint | None = None
    key: str = "term"


def list_time_limits(procedure: Procedure) -> dict[str, TimeLimitEntry]:
    """Return all time limits of a procedure except the overall one, keyed as in `ProcedureValues.terms`."""
    limits = {}
    for i, action in enumerate(procedure.actions):
        if action.term:
            path = ("actions", i)
            limits[action.code] = TimeLimitEntry(path, action.term, action, action, action.term_for, action.runs_from)
        for j, other in enumerate(action.other_terms):
            start = other.runs_from or action.runs_from
            limits[f"{action.code}:{other.outcome}"] = TimeLimitEntry(
                ("actions", i, "other_terms", j), other.term, None, action, other.outcome, start
            )
    if rule := procedure.corrections:
        limits[CORRECTIONS_TIME_LIMIT_KEY] = TimeLimitEntry(("corrections",), rule.term, rule)
    for i, obligation in enumerate(procedure.obligations):
        if term := obligation.repay_within:
            limits[f"{obligation.code}:repay"] = TimeLimitEntry(
                ("obligations", i), term, obligation, key="repay_within"
            )
    return limits


def list_organisations_printed_on_documents(procedure: Procedure) -> list[str]:
    """Return the codes of the organisations whose official details, such as the address, the procedure's documents print.

    The provider comes first, then the other signers of contracts, the experts' institute and the higher body.
    """
    parts = (part for _, step in procedure.steps.values() for part in step.parts if part != APPLICANT_PARTY_CODE)
    signers = (part for part in parts if part in SIGNER_ROLE_BY_CONTRACT_PARTY)
    institute = [INSTITUTE_PARTY_CODE] if procedure.expertise else []
    return list(dict.fromkeys([PROVIDER_OFFICE_CODE, *signers, *institute, APPEAL_AUTHORITY_PARTY_CODE]))


def dump_editable_settings(procedure: Procedure, requisites: Mapping[str, PartyOfficialDetails]) -> Values:
    """Return a procedure's amounts, time limits, required documents and official details as JSON data.

    A setting is null if it applies to this procedure but is not set. It is left out if it does not apply.
    """
    values: Values = {"title": {"name": procedure.title.model_dump()}, **_dump_rules_of_selection(procedure)}
    if gives := procedure.gives:
        values["gives"] = {
            benefit.code: _dump_editable_fields(benefit, commands.BenefitValue) for benefit in gives.what
        }
    if gives and gives.stops and any(benefit.every for benefit in gives.what):
        values["stops"] = {
            stop.code: {"due": stop.is_own_month_due, "paragraph": stop.own_month and stop.own_month.paragraph}
            for stop in gives.stops
        }
    if procedure.asks_for_amount and not (procedure.asks and procedure.asks.amount):
        values["asks"] = procedure.asks and _dump_editable_fields(procedure.asks, commands.AmountValue)
    if means := procedure.means:
        values["means"] = {"percent": means.at_most.percent, "months": means.months, "paragraph": means.paragraph}
    if numbers := [rule for rule in procedure.rules if rule.is_plain_number]:
        values["rules"] = {
            rule.code: {"value": commands.format_plain_number(Decimal(rule.value or 0)), "paragraph": rule.paragraph}
            for rule in numbers
        }
    if not procedure.people:
        values["channels"] = {"online": "portal" in procedure.channels}
    return values | {
        "terms": {
            key: {"term": limit.term.model_dump()} | ({"paragraph": limit.rule.paragraph} if limit.rule else {})
            for key, limit in list_time_limits(procedure).items()
        },
        "total": procedure.total and _dump_editable_fields(procedure.total, commands.TimeLimitValue),
        "documents": {item.code: _dump_editable_fields(item, commands.DocumentValue) for item in procedure.documents},
        "refusal_grounds": {
            ground.code: _dump_editable_fields(ground, commands.RefusalGroundValue)
            for ground in procedure.refusal_grounds
        },
        "requisites": {
            party: _dump_editable_organisation_details(procedure, party, requisites.get(party, PartyOfficialDetails()))
            for party in list_organisations_printed_on_documents(procedure)
        },
    }


def _dump_rules_of_selection(procedure: Procedure) -> Values:
    values: Values = {
        part: {one.code: _dump_editable_fields(one, commands.CriterionValue) for one in rules.criteria}
        for part, rules in (("expertise", procedure.expertise), ("scores", procedure.scores))
        if rules
    }
    if scores := procedure.scores:
        values["pass_mark"] = {"value": commands.format_plain_number(scores.at_least), "paragraph": scores.paragraph}
    if procedure.body:
        quorum = procedure.body.rules.quorum
        values["quorum"] = {
            "comparison": "at_least" if quorum.at_least else "more_than",
            "share": quorum.at_least or commands.format_plain_number(quorum.more_than or Decimal(0)),
            "paragraph": procedure.body.rules.paragraph,
        }
    return values


def _dump_editable_organisation_details(procedure: Procedure, party: str, details: PartyOfficialDetails) -> Values:
    if party == INSTITUTE_PARTY_CODE and not any(party in step.parts for _, step in procedure.steps.values()):
        return details.model_dump(include={"name"})  # It signs no contract, and its conclusion prints only the name.
    if party == APPEAL_AUTHORITY_PARTY_CODE:
        return {"to": details.to and details.to.model_dump(), "address": details.address}
    return details.model_dump(exclude={"to"})


def _dump_editable_fields(rule: BaseModel, model: type[BaseModel]) -> Values:
    """Return a procedure's rule, such as a benefit, as JSON data with only the fields that the request model `model` has."""
    fields = rule.model_dump(include=set(model.model_fields))
    return {name: commands.format_plain_number(v) if isinstance(v, Decimal) else v for name, v in fields.items()}
