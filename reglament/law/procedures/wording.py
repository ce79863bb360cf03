"""English phrases that `reglament procedures diff` uses to describe a changed field of a regulation.

A field with a simple value has a verb phrase, such as "is called". A field with a nested model has a noun phrase, such
as "the title".
"""

import json
from enum import Enum
from typing import Any

from pydantic import BaseModel

from services.intake.lint.phrases import describe_time_limit, describe_time_limit_start
from shared.calendar.term import Term
from shared.procedure import (
    act,
    asks,
    benefits,
    body,
    calls,
    contradictions,
    fee,
    format,
    messages,
    portal,
    scores,
    text_details,
    time_limit_changes,
)
from shared.procedure.basics import RuleWithLegalSource, StepPrecondition, TimeLimitStartPoint, TrilingualName

MODELS_COMPARED_AS_ONE_VALUE = (Term, TimeLimitStartPoint, StepPrecondition, portal.PortalStepTransition)
"""Models that `reglament procedures diff` compares and prints as a whole, not field by field."""

DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS = {"paragraph": "is stated in", "assumed": "is assumed:"}
DIFF_PHRASES_FOR_CODE_AND_TITLE = {"code": "is called", "title": "the title"}
DIFF_PHRASES_BY_MODEL_AND_FIELD: dict[type[BaseModel], dict[str, str]] = {
    act.ParticipatingOffice: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        "title": "is called",
        "per_unit": "exists in each unit:",
    },
    act.LegalAct: {
        **DIFF_PHRASES_FOR_CODE_AND_TITLE,
        "example": "is an invented example:",
        "number": "has the number",
        "adopted": "was adopted on",
        "registered": "the registration",
        "repealed_by": "is repealed by",
        "in_force": "the interval in force",
        "zone": "counts time in the zone",
        "calendar": "counts working days by the calendar",
        "working_time": "the working time",
        "offices": "the office",
        "units": "the unit",
        "paragraphs": "the number of paragraphs",
        "unnamed_part": "has paragraphs without a part in",
        "sections": "list",
    },
    act.LegalActRegistration: {"day": "is of", "number": "has the number"},
    act.LegalActValidityPeriod: {"since": "begins on", "until": "ends before", "assumed": "is assumed:"},
    text_details.Section: {
        "procedure": "is of",
        "about": "lists",
        "paragraph": "is stated in",
        "items": "has a sub-item count of",
    },
    format.Procedure: {
        **DIFF_PHRASES_FOR_CODE_AND_TITLE,
        "provider": "the provider",
        "channels": "accepts the channels",
        "applicants": "is open to",
        "form": "the form",
        "documents": "document",
        "refusal_grounds": "ground of refusal",
        "originals": "the comparison with originals",
        "checklist": "question of the check",
        "body": "the body",
        "means": "the means test",
        "gives": "the benefits",
        "asks": "the ceiling on the requested sum",
        "fee": "the fee",
        "people": "the list of people",
        "expertise": "the expertise",
        "calls": "the calls",
        "participants": "the list of participants",
        "portal": "portal step",
        "actions": "action",
        "total": "the stated total",
        "result": "gives as its result",
        "given": "the issued result",
        "ends": "end",
        "withdrawal": "the withdrawal rule",
        "corrections": "the corrections asked of the applicant",
        "suspension": "the suspension",
        "extension": "the extension",
        "contradictions": "contradiction",
        "messages": "the messages",
        "demonstration": "the demonstration",
    },
    format.PublicServiceProvider: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        **DIFF_PHRASES_FOR_CODE_AND_TITLE,
        "number_prefix": "begins numbers with",
    },
    format.ApplicationFormDefinition: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        "project": "the project fields",
        "standard_annexes": "the annexes of the Standard",
    },
    format.Document: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        **DIFF_PHRASES_FOR_CODE_AND_TITLE,
        "required": "has to be handed in:",
    },
    format.ChecklistQuestion: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, **DIFF_PHRASES_FOR_CODE_AND_TITLE},
    format.LegalGroundForRefusal: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        **DIFF_PHRASES_FOR_CODE_AND_TITLE,
        "shown_by": "can be named after",
    },
    benefits.HouseholdIncomeTest: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        "months": "has a period in months of",
        "at_most": "the threshold",
    },
    asks.RequestedSumCeiling: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "mci": "in MCI is", "tenge": "in tenge is"},
    fee.ServiceFee: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        "mci": "in MCI is",
        "tenge": "in tenge is",
        "ground": "if unpaid is refused on the ground",
        "refuses": "if unpaid refuses automatically on the channels",
    },
    benefits.IncomeThreshold: {"percent": "has a percentage of", "of": "is of the figure"},
    benefits.BenefitRules: {
        "what": "benefit",
        "once_a_year": "the limit to once a year",
        "budget": "the budget",
        "in_kind": "the option of goods instead of money",
        "stops": "ground for stopping payments",
        "recovery": "the recovery of overpayments",
        "carry_out": "the time limit for paying",
    },
    benefits.PaymentTimeLimit: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "term": "has the time limit"},
    benefits.Stop: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        **DIFF_PHRASES_FOR_CODE_AND_TITLE,
        "for_good": "the permanent stop",
    },
    benefits.BenefitDefinition: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        **DIFF_PHRASES_FOR_CODE_AND_TITLE,
        "mci": "has an amount in MCI of",
        "tenge": "has an amount in tenge of",
        "valid": "is valid for",
        "renew": "is renewed in its last",
        "up_to": "is an upper limit:",
        "every": "is given every",
        "times": "has a payment count of",
        "family": "is for the whole family:",
        "within": "is applied for within",
        "day": "is for the day",
    },
    body.DecisionMakingBody: {
        "kind": "is",
        "title": "the title",
        "rules": "the rules",
        "signers": "the signers",
        "secretary_signs": "the secretary's signature",
        "minimum_size": "the minimum size",
        "scores": "the points",
    },
    scores.ScoringRules: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        "criteria": "criterion",
        "at_least": "have a threshold of",
        "tie": "settle a tie by",
        "winners": "the winners",
    },
    scores.WinnersRule: {"within": "share the money of", "one_for": "are one for each", "among": "are among at least"},
    body.MinimumBodySizeRule: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "members": "in members is"},
    body.QuorumAndVotingRules: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        "quorum": "the quorum",
        "recused_count_for_quorum": "count recused members for the quorum:",
        "abstention": "allow abstaining:",
        "majority": "ask for",
        "tie": "leave a tie to",
        "acting_chair": "have for an absent chair",
    },
    body.QuorumRule: {"more_than": "is more than", "at_least": "is at least"},
    body.MinutesSignersRule: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "who": "are of the members"},
    RuleWithLegalSource: DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
    format.ExpertReviewRules: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "criteria": "criterion"},
    scores.ScoringCriterion: {**DIFF_PHRASES_FOR_CODE_AND_TITLE, "most": "gives at most"},
    calls.ApplicationPeriodSchedule: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "announced": "call"},
    calls.Call: {"code": "is called", "opens": "opens at", "closes": "closes at", "tenge": "has in tenge"},
    act.OfficeWorkingHours: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        "week": "has the days",
        "hours": "has the hours",
        "pause": "has the break",
    },
    time_limit_changes.DocumentCorrectionRule: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        "during": "are asked for during",
        "role": "are asked for by",
        "term": "are due within",
        "times": "have a request limit of",
    },
    time_limit_changes.CaseSuspensionRule: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "role": "is up to"},
    time_limit_changes.DeadlineExtensionRule: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        "role": "is up to",
        "actions": "the maximum time limits",
    },
    text_details.ProcedureParticipantList: {"paragraph": "is stated in", "listed": "names"},
    portal.PortalStep: {
        **DIFF_PHRASES_FOR_CODE_AND_TITLE,
        "paragraph": "is stated in",
        "kind": "is a",
        "where": "is taken at",
        "after": "comes after",
        "optional": "is optional:",
        "ends": "ends the path with",
    },
    format.PrescribedAction: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        **DIFF_PHRASES_FOR_CODE_AND_TITLE,
        "actor": "is done by",
        "term": "has",
        "runs_from": "runs from",
        "term_for": "has a time limit only for",
        "until": "is due until",
        "other_terms": "time limit by outcome",
        "also": "other place",
        "result": "the result",
        "steps": "step",
    },
    text_details.OutcomeDependentTimeLimit: {"outcome": "is for", "term": "is", "runs_from": "runs from"},
    text_details.AlternativeActionDescription: {
        "paragraph": "is stated in",
        "term": "prints",
        "other_terms": "time limit by outcome",
        "actor": "names",
        "runs_from": "runs from",
    },
    text_details.ActionResult: {"paragraph": "is stated in", "starts": "starts"},
    format.ProcedureStep: {
        "code": "is called",
        "kind": "is of the kind",
        "role": "is done by",
        "office": "is done at",
        "only": "is taken only after",
        "documents": "brings",
        "paragraph": "is stated in",
        "after": "comes after",
        "parts": "is answered by",
        "parts_from": "is answered by the parties listed in:",
        "automatic": "is automatic:",
        "assumed": "is assumed:",
    },
    format.OverallTimeLimit: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "term": "is", "runs_from": "runs from"},
    text_details.ResultDocumentsRule: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "papers": "is", "form": "is given as"},
    format.CaseEndingRule: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "after": "comes after", "outcome": "is"},
    format.ApplicationWithdrawalRule: {**DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS, "until": "is closed by"},
    format.LegalTextContradiction: {
        "code": "is called",
        "shows": "explains",
        "about": "the subject",
        "readings": "reading",
        "in_use": "is read as",
        "why": "the reason for the reading in use",
    },
    contradictions.LegalTextInterpretation: {
        **DIFF_PHRASES_FOR_LEGAL_SOURCE_FIELDS,
        "value": "is called",
        "says": "the text",
    },
    messages.MessageText: {"title": "the title", "text": "the text"},
    format.DemoCaseSettings: {"starts_on": "starts on"},
    TrilingualName: {"kk": "in Kazakh is", "ru": "in Russian is", "en": "in English is"},
}

AFFECTED_PARTY_BY_CHANGED_FIELD = {
    **dict.fromkeys(("channels", "applicants", "form", "documents", "refusal_grounds", "calls", "portal"), "applicant"),
    **dict.fromkeys(("fee", "total", "result", "given", "ends", "withdrawal"), "applicant"),
    "body": "commission",
    "expertise": "institute-expert",
}
"""Maps a procedure field to the people who are affected when it changes.

A changed action affects the role that performs it. Any other field that is not listed affects everybody.
"""


def get_list_item_name(item: BaseModel) -> str:
    """Return the name that identifies a list item: its code, or another field that distinguishes it."""
    if isinstance(item, format.CaseEndingRule):
        return f"{item.outcome} after {format_value(item.after)}"
    if isinstance(item, text_details.Section):
        return f"of {item.about} at {item.paragraph}"
    return str(next(getattr(item, key) for key in ("code", "value", "outcome", "paragraph") if hasattr(item, key)))


def format_value(value: Any) -> str:
    """Format the value of a regulation's field as English text."""
    if value is None or value == ():
        return "nothing"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, Term):
        return describe_time_limit(value)
    if isinstance(value, TimeLimitStartPoint):
        return describe_time_limit_start(value)
    if isinstance(value, Enum):
        return str(value.value)
    if isinstance(value, tuple):
        return ", ".join(map(format_value, value))
    if isinstance(value, TrilingualName):
        return value.en
    if isinstance(value, BaseModel) and not isinstance(value, MODELS_COMPARED_AS_ONE_VALUE):
        return _describe_added_list_item(value)
    return json.dumps(value, ensure_ascii=False) if isinstance(value, dict | list) else str(value)


def _describe_added_list_item(item: BaseModel) -> str:
    """Describe an element that was added to a list in a procedure's data, by listing all fields that are set except
    `code`.
    """
    fields = {name: getattr(item, name) for name in type(item).model_fields if name in item.model_fields_set}
    verbs = DIFF_PHRASES_BY_MODEL_AND_FIELD[type(item)]
    return "; ".join(f"{verbs[name]} {format_value(v)}" for name, v in fields.items() if name not in ("code", "value"))
