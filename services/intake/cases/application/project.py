"""Validate the applicant's answers to the application form, and convert them for storage.

The code calls these answers the "project".
"""

import re
from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any

from jsonschema import Draft202012Validator

from services.intake.cases.application.default_sum import has_default_sum
from services.intake.cases.application.refusals import InvalidApplicationFormAnswers, InvalidLifeEventDate
from services.intake.cases.application.registration import COMMON_APPLICATION_FORM_FIELDS, StoredFormAnswers
from services.intake.cases.application.typed_answers import ApplicantAnswers
from shared.case.entered_answers import AnswersNotValid, require_answers_fit_event
from shared.procedure.act import RegulationEdition
from shared.procedure.benefits import LIFE_EVENT_DATE_FIELD, parse_life_event_date
from shared.procedure.format import Procedure
from shared.refusal import Refused
from shared.texts.amounts import parse_tenge
from shared.texts.languages import Language

COMMON_APPLICATION_FORM_SCHEMA = {"properties": {"amount": {"pattern": r"^[0-9]{1,18}(\.[0-9]{1,2})?$"}}}
"""A schema that applies in addition to every procedure's form: `amount` must be a sum in tenge."""
SUM_POINTER = "/project/amount"
ZERO_OR_NEGATIVE_SUM_PATTERN = re.compile(r"[-−][0-9 .,]+|0[0 .,]*")


def build_stored_form_answers(answers: Mapping[str, str]) -> StoredFormAnswers:
    """Convert the validated answers of an application form to the model in which they are stored.

    Empty answers are dropped.
    """
    answers = _drop_empty_answers(answers)
    return StoredFormAnswers(
        title=answers["title"],
        kind_of_activity=answers.get("kind_of_activity"),
        amount=f"{parse_tenge(answers['amount']):.2f}" if "amount" in answers else None,
        other={name: text for name, text in answers.items() if name not in COMMON_APPLICATION_FORM_FIELDS},
    )


def build_answers_to_store(answers: ApplicantAnswers, language: Language) -> StoredFormAnswers:
    """An application whose form gives it no title has the procedure's, in the applicant's language."""
    title = getattr(answers.edition.procedure.title, language)
    return build_stored_form_answers({"title": title} | _drop_empty_answers(answers.plain) | answers.typed.answers)


def check_applicant_answers(answers: ApplicantAnswers) -> Iterator[Refused]:
    """Yield the mistakes in the plain and the typed answers. Raise AnswersTooLarge."""
    for refusal in check_form_answers(answers.edition.procedure, answers.plain):
        yield _name_cause_of_wrong_sum(refusal, answers)
    if answers.typed.faults:
        yield AnswersNotValid.from_faults("/project", answers.typed.faults)
    require_answers_fit_event(answers.typed.answers)


def _name_cause_of_wrong_sum(
    refusal: InvalidApplicationFormAnswers, answers: ApplicantAnswers
) -> InvalidApplicationFormAnswers:
    """The form's schema would call a zero badly written, and an empty sum required even if it has a default."""
    others = [violation for violation in refusal.schema_violations if violation[0] != SUM_POINTER]
    amount = answers.plain.get("amount", "")
    has_other_cause = ZERO_OR_NEGATIVE_SUM_PATTERN.fullmatch(amount) if amount else has_default_sum(answers.edition)
    if not has_other_cause or len(others) == len(refusal.schema_violations):
        return refusal
    named = InvalidApplicationFormAnswers(others)
    named.field_faults = [(SUM_POINTER, "sum_not_positive" if amount else "no_default_sum", {})]
    return named


def check_form_answers(procedure: Procedure, answers: Mapping[str, str]) -> Iterator[InvalidApplicationFormAnswers]:
    """Yield InvalidApplicationFormAnswers if the answers violate the procedure's form schema."""
    filled = _drop_empty_answers(answers)
    errors = [*Draft202012Validator(procedure.form.project).iter_errors(filled)]
    errors = errors or [*Draft202012Validator(COMMON_APPLICATION_FORM_SCHEMA).iter_errors(filled)]
    if violations := [violation_entry for error in errors for violation_entry in _describe_schema_violation(error)]:
        yield InvalidApplicationFormAnswers(
            [violation for index, violation in enumerate(violations) if violation not in violations[:index]]
        )


def check_life_event_date(
    edition: RegulationEdition, answers: Mapping[str, str], receipt: datetime
) -> Iterator[InvalidLifeEventDate]:
    """Yield InvalidLifeEventDate if the form's life event date is invalid or is after receipt of the application.

    A life event is the event that entitles the applicant to the benefit. The date is checked only if the applicant must
    apply within a time limit after the event.
    """
    gives, stated_day = edition.procedure.gives, answers.get(LIFE_EVENT_DATE_FIELD)
    if stated_day and gives and any(benefit.within for benefit in gives.what):
        occurred_at = parse_life_event_date(stated_day, edition.provider_calendar.zone)
        if occurred_at is None or occurred_at > receipt:
            yield InvalidLifeEventDate()


def _drop_empty_answers(answers: Mapping[str, str]) -> dict[str, str]:
    return {name: text for name, text in answers.items() if text}


def _describe_schema_violation(error: Any) -> Iterator[tuple[str, str, object]]:
    """Yield the JSON pointer, the violated rule and the rule's limit for a schema error.

    The submitted value is left out.
    """
    pointer = "".join(f"/{step}" for step in ("project", *error.absolute_path))
    match error.validator:
        case "required":
            names = [name for name in error.validator_value if name not in error.instance]
        case "additionalProperties":
            names = [name for name in error.instance if name not in error.schema["properties"]]
        case rule:
            yield pointer, rule, error.validator_value
            return
    yield from ((f"{pointer}/{name}", error.validator, None) for name in names)
