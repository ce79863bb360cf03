"""Placeholders for translatable text in an application's stored state, such as `{"@":"action:check"}`.

These texts are the same for all cases under one edition of a regulation. Each is rendered once per language as JSON and
inserted when a state is read. User input cannot be mistaken for a placeholder, because quotes inside JSON strings are
escaped.

See docs/decisions/0027-store-placeholders-for-edition-texts.md.
"""

from collections.abc import Callable, Iterable, Mapping
from functools import lru_cache
from typing import Any

from pydantic_core import from_json, to_json

from services.notification.cabinet.renderer import LocalisedValueRenderer
from services.notification.cabinet.titles import (
    get_benefit_stop_reason_title,
    get_benefit_title,
    get_refusal_ground_title,
    join_document_titles,
)
from shared.calendar.reason import DeadlineReason
from shared.case.deadlines.timeline import TITLE_GETTER_BY_KIND_OF_CODE
from shared.case.money.benefit_texts import describe_benefit
from shared.case.reports import get_attachment_title
from shared.contracts.commission import Giving
from shared.contracts.common import Because
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names, get_form_field_title, get_step_title
from shared.procedure.editions import parse_edition
from shared.procedure.format import LegalTextContradiction
from shared.texts.languages import Language
from shared.texts.texts import load_display_names

TranslationPlaceholder = dict[str, str]
PLACEHOLDER_START = '{"@":"'
PLACEHOLDER_END = '"}'


def build_display_name_placeholder(kind: str, code: str = "") -> TranslationPlaceholder:
    """Return a placeholder that is later replaced by a translated display name.

    `DISPLAY_NAME_RESOLVERS` lists the kinds.
    """
    return {"@": f"{kind}:{code}"}


def build_deadline_reason_placeholders(reasons: Iterable[Because | DeadlineReason]) -> list[TranslationPlaceholder]:
    return [{"@": f"why:{r.code}", **r.params} for r in reasons]


def build_benefit_placeholder(grant: Giving) -> TranslationPlaceholder:
    """Return a placeholder for a granted benefit and the calculation of its amount."""
    fields = {name: str(value) for name, value in grant.model_dump(exclude_none=True).items()}
    if grant.schedule is not None:
        fields["schedule"] = " ".join(f"{p.month}/{p.sum}/{p.provisional}/{p.stated}" for p in grant.schedule)
    return {"@": "given:", **fields}


def _parse_benefit_placeholder(params: TranslationPlaceholder) -> Giving:
    payments = (payment.split("/") for payment in str(params.get("schedule", "")).split())
    schedule = [dict(zip(("month", "sum", "provisional", "stated"), payment, strict=True)) for payment in payments]
    return Giving.model_validate({**params, "schedule": schedule if "schedule" in params else None})


@lru_cache(50_000)
def render_placeholder(placeholder: str, edition_text: str, language: Language) -> str:
    """Return the JSON text that replaces a placeholder in an application's stored state, in this language.

    The result holds no personal data, so it is cached. Two placeholders can change between reads: `past` (whether a
    deadline has passed) and `messages`. For these, return an empty string.
    """
    params: TranslationPlaceholder = from_json(f"{PLACEHOLDER_START}{placeholder}{PLACEHOLDER_END}")
    kind, _, code = params.pop("@").partition(":")
    if kind in ("past", "messages"):
        return ""
    edition = parse_edition(edition_text).edition
    match kind:
        case "why":
            value: Any = {"reason": code, "params": params}
        case "given":
            value = describe_benefit(edition.procedure, _parse_benefit_placeholder(params))
        case _:
            value = DISPLAY_NAME_RESOLVERS[kind](edition, code)
    return to_json(LocalisedValueRenderer(language, edition.provider_calendar.zone).render(value)).decode()


def _contradiction_to_json(contradiction: LegalTextContradiction) -> dict[str, Any]:
    return {
        "code": contradiction.code,
        "about": contradiction.about.text_by_language,
        "in_use": contradiction.in_use,
        "why": contradiction.why.text_by_language,
        "readings": [
            {"value": r.value, "says": r.says.text_by_language, "paragraph": r.paragraph, "assumed": r.assumed}
            for r in contradiction.readings
        ],
    }


DISPLAY_NAME_RESOLVERS: Mapping[str, Callable[[RegulationEdition, str], Any]] = {
    **TITLE_GETTER_BY_KIND_OF_CODE,
    "provider": lambda edition, _: edition.procedure.provider.title.text_by_language,
    "procedure": lambda edition, _: edition.procedure.title.text_by_language,
    "short": lambda edition, _: get_display_names(edition).short.text_by_language,
    "documents": lambda edition, codes: join_document_titles(edition.procedure, codes.split()),
    "field": lambda edition, code: get_form_field_title(edition, code).text_by_language,
    "ground": lambda edition, code: get_refusal_ground_title(edition.procedure, code),
    "stop": lambda edition, code: get_benefit_stop_reason_title(edition.procedure, code),
    "step": lambda edition, code: get_step_title(edition.procedure, code).text_by_language,
    "unit": lambda edition, code: edition.act.units[code].text_by_language,
    "what": lambda edition, code: get_benefit_title(edition.procedure, code),
    "attachment": lambda _, code: get_attachment_title(code),
    "next": lambda _, code: load_display_names("next-step")[code].model_dump(),
    "status": lambda _, code: load_display_names("statuses")[code].model_dump(),
    "outcome": lambda _, code: load_display_names("outcomes")[code].model_dump(),
    "contradictions": lambda edition, _: [_contradiction_to_json(c) for c in edition.procedure.contradictions],
}
"""For each kind of name placeholder, the function that returns its text in all three languages."""
