"""Builds the texts that tell an applicant how to complain about a decision.

For a refusal, they also give its legal basis and say whether the applicant may apply again.

The deciding document, the notice, the e-mail and the case's page all use these texts.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import NamedTuple

from shared.case.case import Case
from shared.case.disputes.complaint_period import (
    ContestableDecision,
    calculate_complaint_deadline,
    find_complaint_time_limit,
    find_decision_event,
)
from shared.case.disputes.refusal_grounds import find_refusal_ground
from shared.case.money.benefit_texts import TextByLanguage
from shared.case.takeover import has_taken_over_grant
from shared.procedure.basics import TrilingualName
from shared.procedure.display_names import format_time_limit
from shared.procedure.general_law import GeneralGroundForRefusal, find_complaint_time_limits
from shared.texts.languages import LANGUAGES
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.texts import load_display_names

REMEDY_TEXT_KEYS = ("basis", "complaint", "how", "higher_body", "term", "last_day", "again")
"""The keys of the texts that tell an applicant how to contest a decision, in the order in which they are displayed."""


class Refusal(NamedTuple):
    """The refusal of an application: its step, the code of its legal ground (if one was named), and its time."""

    step: str
    ground: str | None
    at: datetime


def find_refusal(case: Case) -> Refusal | None:
    """Return the refusal that is in force in the case, or None if the case is undecided or was granted."""
    event = find_decision_event(case)
    if event is None or has_taken_over_grant(case) or (event.step and event.step.outcome != "refused"):
        return None
    step = event.step.step if event.step else case.get_current_step("check").code  # an unpaid fee completes no step
    return Refusal(step, getattr(event.body, "ground", None) or None, event.at)


def describe_remedies_against_refusal(case: Case, refusal: Refusal) -> dict[str, TextByLanguage]:
    """Return the texts for a refused applicant: the legal basis, where to complain, by when, and whether to apply again.

    The keys are `basis`, `complaint`, `term` and `again`. `term` is missing if no rule on complaints is known for the
    refusal's date.
    """
    texts = {"basis": describe_legal_basis(case, refusal)}
    if rule := find_complaint_time_limits(case.calendar.to_local_date(refusal.at)):
        pass_on, within = (format_time_limit(term).text_by_language for term in (rule.pass_on, rule.within))
        texts["complaint"] = _format_remedy_text("complaint", pass_on=pass_on)
        texts["term"] = _format_remedy_text("term", within=within)
    else:
        texts["complaint"] = _format_remedy_text("complaint-under-unknown-law")
    if _is_refused_under_once_a_year_rule(case, refusal):
        return texts | {
            "again": _format_remedy_text("again-next-year", year=case.calendar.to_local_date(refusal.at).year + 1)
        }
    return texts | {"again": _format_remedy_text("again")}


def describe_how_to_complain(case: Case, decision: ContestableDecision) -> dict[str, TextByLanguage]:
    """Return the texts that explain how to complain about a decision: `complaint`, `how`, `term` and `last_day`.

    They replace the texts of `describe_remedies_against_refusal` that have the same keys. `last_day` is missing until the
    applicant has been told of the decision. The result is empty if no rule on complaints is known for the decision's date.
    """
    rule, term = (
        find_complaint_time_limits(case.calendar.to_local_date(decision.at)),
        find_complaint_time_limit(case, decision),
    )
    if rule is None or term is None:
        return {}
    texts = {
        "complaint": _format_remedy_text("complaint", pass_on=format_time_limit(rule.pass_on).text_by_language),
        "how": _format_remedy_text("how"),
        "term": _format_remedy_text("term", within=format_time_limit(term).text_by_language),
    }
    if decision.told_at and (deadline := calculate_complaint_deadline(case, decision)):
        day, last_day = (f"{case.calendar.to_local_date(at):%d.%m.%Y}" for at in (decision.told_at, deadline))
        texts["last_day"] = _format_remedy_text("last-day", day=day, last_day=last_day)
    return texts


def describe_how_to_complain_in_document(
    case: Case, decided_at: datetime, dated: datetime
) -> dict[str, TextByLanguage]:
    """Return the texts on how to complain, for a decision's document.

    The time to complain is counted from the document's date, because the date of delivery is not known yet.
    """
    return describe_how_to_complain(case, ContestableDecision(decided_at, dated, explains_complaint=True))


def add_appeal_authority_to_remedy_texts(
    texts: Mapping[str, TextByLanguage], name: TrilingualName | None, address: str | None
) -> dict[str, TextByLanguage]:
    """Add the name and address of the body that hears complaints, if known, to the texts on how to complain.

    Return the texts in reading order.
    """
    sentences = [
        *([_format_remedy_text("higher-body", name=name.text_by_language)] if name else ()),
        *([_format_remedy_text("higher-body-address", address=address.rstrip("."))] if address else ()),
    ]
    if sentences:
        texts = {**texts, "higher_body": {code: " ".join(s[code] for s in sentences) for code in LANGUAGES}}
    return {key: texts[key] for key in REMEDY_TEXT_KEYS if key in texts}


def _is_refused_under_once_a_year_rule(case: Case, refusal: Refusal) -> bool:
    """Return whether the application was refused because the benefit may be granted only once a year."""
    rule = case.procedure.gives.once_a_year if case.procedure.gives else None
    return bool(rule and rule.paragraph and rule.paragraph == _get_paragraph_of_refusal_ground(case, refusal))


def _get_paragraph_of_refusal_ground(case: Case, refusal: Refusal) -> str | None:
    ground = find_refusal_ground(case.procedure, refusal.ground, case.calendar.to_local_date(refusal.at))
    return ground.paragraph if ground else None


def describe_legal_basis(case: Case, refusal: Refusal, *, is_preliminary: bool = False) -> TextByLanguage:
    """Return a sentence that cites the legal basis of a refusal, in each language.

    It cites the paragraph of the refusal's ground. If there is none, it cites the paragraph of the refusing step.
    """
    ground = find_refusal_ground(case.procedure, refusal.ground, case.calendar.to_local_date(refusal.at))
    if isinstance(ground, GeneralGroundForRefusal):
        return _format_remedy_text(
            "basis-in-general-law", source=_cite_legal_paragraph_in_all_languages(ground.paragraph)
        )
    paragraph = _get_paragraph_of_refusal_ground(case, refusal) or case.get_step_action(refusal.step).paragraph
    return cite_act(case, paragraph, is_preliminary=is_preliminary)


def cite_act(case: Case, paragraph: str | None = None, *, is_preliminary: bool = False) -> TextByLanguage:
    """Return the sentence that names the act under which a decision is made."""
    act = case.edition.act
    code = "preliminary-basis" if is_preliminary else "basis"
    return _format_remedy_text(
        code if paragraph else f"{code}-without-paragraph",
        title=act.title.text_by_language,
        adopted=f"{act.adopted:%d.%m.%Y}",
        number=act.number,
        paragraph=_cite_legal_paragraph_in_all_languages(paragraph or ""),
    )


def _cite_legal_paragraph_in_all_languages(paragraph: str) -> TextByLanguage:
    return {language: format_paragraph_reference(paragraph, language) for language in LANGUAGES}


def _format_remedy_text(code: str, **values: TextByLanguage | str | int) -> TextByLanguage:
    return {
        language: getattr(load_display_names("remedies")[code], language).format(
            **{name: value[language] if isinstance(value, dict) else value for name, value in values.items()}
        )
        for language in LANGUAGES
    }
