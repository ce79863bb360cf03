"""English labels and values that `reglament procedures diff` uses to describe a changed field of a regulation.

Every label is a noun phrase, so it reads the same whether its field is added, changed or removed.
"""

import json
from enum import Enum
from typing import Any

from pydantic import BaseModel

from services.intake.regulations.lint.phrases import describe_time_limit, describe_time_limit_start
from shared.calendar.term import Term
from shared.procedure import act, benefits, body, calls, format, portal, rules, scores, text_details
from shared.procedure.basics import StepPrecondition, TimeLimitStartPoint, TrilingualName
from shared.procedure.obligations import Obligation
from shared.procedure.time_limit_changes import DeadlineExtensionRule, DocumentCorrectionRule

MODELS_COMPARED_AS_ONE_VALUE = (Term, TimeLimitStartPoint, StepPrecondition, portal.PortalStepTransition)
"""Models that `reglament procedures diff` compares and prints as a whole, not field by field."""

LABEL_BY_FIELD = {
    "about": "subject",
    "abstention": "abstaining allowed",
    "acting_chair": "substitute for an absent chair",
    "actions": "action",
    "actor": "actor",
    "adopted": "date of adoption",
    "after": "preceding steps",
    "also": "other description in",
    "among": "minimum number of competitors",
    "amount": "formula of the amount",
    "announced": "call",
    "applicants": "kinds of applicant",
    "asks": "ceiling on the requested sum",
    "assumed": "assumed",
    "at_least": "minimum points",
    "at_most": "threshold",
    "automatic": "automatic",
    "body": "deciding body",
    "breach": "condition of a breach",
    "budget": "budget",
    "calendar": "calendar of working days",
    "calls": "calls for applications",
    "carry_out": "payment",
    "cases": "case",
    "caveat": "caveat",
    "channels": "filing channels",
    "checklist": "checklist question",
    "claims_paid_sum": "a paid one-time sum is claimed back",
    "closes": "closing time",
    "code": "code",
    "contradictions": "contradiction",
    "corrections": "corrections by the applicant",
    "criteria": "criterion",
    "day": "date",
    "default": "default answer",
    "demonstration": "demonstration",
    "documents": "document",
    "due": "still due",
    "duties": "the recipient's duties",
    "during": "step at which they are requested",
    "en": "in English",
    "ends": "ending",
    "entered_in": "step in which it is entered",
    "every": "payment interval",
    "example": "invented example",
    "expertise": "expert review",
    "extension": "extension",
    "family": "for the whole family",
    "fee": "fee",
    "fields": "field",
    "for_good": "permanent stop",
    "form": "form",
    "given": "issued result",
    "gives": "benefits",
    "ground": "ground for refusal if unpaid",
    "hours": "hours",
    "in_force": "period in force",
    "in_kind": "goods instead of money",
    "in_use": "reading in use",
    "indexed": "indexed by month",
    "items": "number of items",
    "kind": "kind",
    "kk": "in Kazakh",
    "listed": "names",
    "majority": "majority",
    "max": "maximum",
    "mci": "amount in MCI",
    "means": "means test",
    "members": "number of members",
    "messages": "message",
    "min": "minimum",
    "minimum_size": "minimum size",
    "months": "months of income",
    "more_than": "share to exceed",
    "most": "maximum points",
    "number": "number",
    "number_prefix": "prefix of case numbers",
    "of": "reference amount",
    "obligations": "obligation",
    "office": "office",
    "offices": "office",
    "once_a_year": "limit to once a year",
    "once_for": "column that is paid for once",
    "one_for": "one winner per",
    "only": "condition",
    "only_if": "condition",
    "opens": "opening time",
    "optional": "optional",
    "options": "option",
    "originals": "comparison with originals",
    "other_terms": "time limit for the outcome",
    "outcome": "outcome",
    "own_month": "month in which the ground arose",
    "papers": "documents",
    "paragraph": "paragraph",
    "paragraphs": "number of paragraphs in",
    "participants": "participants",
    "parts": "parties",
    "parts_from": "source of the parties",
    "past": "not in the future",
    "pause": "break",
    "people": "list of people",
    "per_unit": "one in each settlement",
    "percent": "percentage",
    "portal": "portal step",
    "procedure": "procedure",
    "project": "project schema",
    "provider": "provider",
    "quorum": "quorum",
    "range": "allowed values",
    "readings": "reading",
    "recovery": "recovery of overpayments",
    "recused_count_for_quorum": "recused members count for the quorum",
    "refusal_grounds": "ground for refusal",
    "refuses": "channels that refuse automatically if unpaid",
    "registered": "state registration",
    "renew": "renewal period",
    "repay": "formula of the sum to return",
    "repay_within": "time limit for returning the money",
    "repealed_by": "repealing act",
    "required": "required",
    "result": "result",
    "role": "role",
    "rows": "rows that it is calculated for",
    "ru": "in Russian",
    "rules": "voting rules",
    "runs_from": "start of the time limit",
    "says": "text",
    "scores": "points",
    "secretary_signs": "secretary's signature",
    "sections": "list",
    "shown_by": "steps that can establish it",
    "shows": "lint findings explained",
    "signers": "signers",
    "since": "first day",
    "standard_annexes": "annexes of the Standard for the channel",
    "starts": "next actions",
    "starts_on": "first day",
    "unlisted": "office that a demo sets up by itself",
    "steps": "step",
    "stop": "ground for stopping payments after a breach",
    "stops": "ground for stopping payments",
    "suspension": "suspension",
    "template": "template for any district",
    "tenge": "amount in tenge",
    "term": "time limit",
    "term_for": "only outcome with a time limit",
    "text": "text",
    "tie": "rule for a tie",
    "times": "number of payments",
    "title": "title",
    "total": "total time limit",
    "type": "type",
    "units": "settlement",
    "unnamed_part": "part meant when a citation names none",
    "until": "deadline",
    "up_to": "amount is an upper limit",
    "valid": "period of validity",
    "value": "code",
    "week": "working days",
    "what": "benefit",
    "when": "condition on the answers",
    "where": "place",
    "who": "members who sign",
    "whole": "whole number",
    "why": "reason for the reading in use",
    "winners": "winners",
    "withdrawal": "withdrawal",
    "withheld": "debts are withheld from later payments",
    "within": "time limit for applying",
    "working_time": "working time of",
    "zone": "time zone",
}
"""The label of a field in any model. A list or a mapping has the label of one item, which the item's name follows."""

LABEL_BY_MODEL_AND_FIELD: dict[tuple[type[BaseModel], str], str] = {
    (act.LegalActValidityPeriod, "until"): "first day no longer in force",
    (benefits.BenefitDefinition, "day"): "fixed day of the year",
    (benefits.BenefitDefinition, "until"): "formula of the last month",
    (body.QuorumRule, "at_least"): "minimum share",
    (calls.Call, "tenge"): "budget in tenge",
    (DeadlineExtensionRule, "actions"): "maximum time limit of",
    (DocumentCorrectionRule, "times"): "maximum number of requests",
    (format.ApplicationWithdrawalRule, "until"): "steps that end the right to withdraw",
    (format.Procedure, "rules"): "rule",
    (format.ProcedureStep, "documents"): "documents",
    (Obligation, "every"): "interval of reviews",
    (Obligation, "until"): "formula of the last day",
    (rules.CalculationRule, "value"): "formula",
    (rules.RuleCase, "value"): "formula",
    (scores.WinnersRule, "within"): "source of the money",
}
"""The labels of fields whose name means something else in one model."""

AFFECTED_PARTY_BY_CHANGED_FIELD = {
    **dict.fromkeys(("channels", "applicants", "form", "documents", "refusal_grounds", "calls", "portal"), "applicant"),
    **dict.fromkeys(("rules", "fee", "total", "result", "given", "ends", "withdrawal", "obligations"), "applicant"),
    "body": "commission",
    "expertise": "institute-expert",
}
"""Maps a procedure field to the people who are affected when it changes.

A changed action affects the role that performs it. Any other field that is not listed affects everybody.
"""


def get_field_label(model: type[BaseModel], name: str) -> str:
    return LABEL_BY_MODEL_AND_FIELD.get((model, name)) or LABEL_BY_FIELD[name]


def is_compared_field_by_field(value: Any) -> bool:
    """Return True for a model that is compared and printed field by field."""
    return isinstance(value, BaseModel) and not isinstance(value, MODELS_COMPARED_AS_ONE_VALUE)


def get_list_item_name(item: BaseModel) -> str:
    """Return the name that identifies a list item: its code, or another field that distinguishes it."""
    if isinstance(item, format.CaseEndingRule):
        return f"{item.outcome} after {format_value(item.after)}"
    if isinstance(item, rules.RuleCase):
        return f"when {item.when}" if item.when else "otherwise"
    if isinstance(item, text_details.Section):
        return f"of {item.about} at {item.paragraph}"
    return str(next(getattr(item, key) for key in ("code", "value", "outcome", "paragraph") if hasattr(item, key)))


def format_value(value: Any) -> str:
    """Format the value of a regulation's field as English text."""
    if value is None or value == ():
        return "none"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, Term):
        return describe_time_limit(value)
    if isinstance(value, TimeLimitStartPoint):
        return describe_time_limit_start(value)
    if isinstance(value, Enum):
        return str(value.value)
    if isinstance(value, tuple):
        return ", ".join(map(_format_list_item, value))
    if isinstance(value, TrilingualName):
        return f'"{value.en}"'
    if is_compared_field_by_field(value):
        return f"({_format_fields(value)})"
    return json.dumps(value, ensure_ascii=False, default=format_value) if isinstance(value, dict | list) else str(value)


def _format_list_item(item: Any) -> str:
    return (
        f"{get_list_item_name(item)} {format_value(item)}" if is_compared_field_by_field(item) else format_value(item)
    )


def _format_fields(record: BaseModel) -> str:
    """List the fields that the regulation file sets, except the code, which is printed before them."""
    model = type(record)
    naming = {"code"} if isinstance(record, rules.CalculationRule | rules.RuleCase) else {"code", "value"}
    names = (name for name in model.model_fields if name in record.model_fields_set - naming)
    return "; ".join(f"{get_field_label(model, name)}: {format_value(getattr(record, name))}" for name in names)
