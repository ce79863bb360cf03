"""Placeholders for translatable text in a stored cabinet state, such as `{"@":"action:check"}`.

These texts are the same for all cases of an edition. Each is rendered once per language as JSON and inserted when a
state is read. User input cannot be mistaken for a placeholder, because quotes inside JSON strings are escaped.

See docs/decisions/0027-store-placeholders-for-edition-texts.md.
"""

from collections.abc import Callable, Iterable, Mapping
from functools import lru_cache
from typing import Any

from pydantic_core import from_json, to_json

from services.notification.cabinet.renderer import Renderer
from services.notification.cabinet.titles import benefit_title, document_titles, ground_title, stop_ground_title
from shared.calendar.reason import Reason
from shared.case.benefit_texts import describe_benefit
from shared.case.timeline import TITLE_LOOKUPS
from shared.contracts.commission import Giving
from shared.contracts.common import Because
from shared.procedure.act import Edition
from shared.procedure.display_names import form_field_title, get_display_names
from shared.procedure.editions import parse_edition
from shared.procedure.format import Contradiction
from shared.texts.languages import Language
from shared.texts.texts import load_display_names

Placeholder = dict[str, str]
PLACEHOLDER_START = '{"@":"'
PLACEHOLDER_END = '"}'


def name_placeholder(kind: str, code: str = "") -> Placeholder:
    """Return a placeholder for a display name. `NAME_RESOLVERS` lists the kinds."""
    return {"@": f"{kind}:{code}"}


def reason_placeholders(reasons: Iterable[Because | Reason]) -> list[Placeholder]:
    return [{"@": f"why:{r.code}", **r.params} for r in reasons]


def benefit_placeholder(grant: Giving) -> Placeholder:
    """Return a placeholder for a granted benefit and the calculation of its amount."""
    return {"@": "given:", **{name: str(value) for name, value in grant.model_dump(exclude_none=True).items()}}


@lru_cache(50_000)
def render_placeholder(placeholder: str, edition_text: str, language: Language) -> str:
    """Render a placeholder as JSON. The result holds no personal data, so it is cached.

    Return an empty string for placeholders whose value varies between reads (`past` and `messages`).
    """
    params: Placeholder = from_json(f"{PLACEHOLDER_START}{placeholder}{PLACEHOLDER_END}")
    kind, _, code = params.pop("@").partition(":")
    if kind in ("past", "messages"):
        return ""
    edition = parse_edition(edition_text).edition
    match kind:
        case "why":
            value: Any = {"reason": code, "params": params}
        case "given":
            value = describe_benefit(edition.procedure, Giving.model_validate(params))
        case _:
            value = NAME_RESOLVERS[kind](edition, code)
    return to_json(Renderer(language, edition.provider_calendar.zone).render(value)).decode()


def _contradiction_to_json(contradiction: Contradiction) -> dict[str, Any]:
    return {
        "code": contradiction.code,
        "about": contradiction.about.by_language,
        "in_use": contradiction.in_use,
        "why": contradiction.why.by_language,
        "readings": [
            {"value": r.value, "says": r.says.by_language, "paragraph": r.paragraph, "assumed": r.assumed}
            for r in contradiction.readings
        ],
    }


NAME_RESOLVERS: Mapping[str, Callable[[Edition, str], Any]] = {
    **TITLE_LOOKUPS,
    "provider": lambda edition, _: edition.procedure.provider.title.by_language,
    "procedure": lambda edition, _: edition.procedure.title.by_language,
    "short": lambda edition, _: get_display_names(edition).short.by_language,
    "documents": lambda edition, codes: document_titles(edition.procedure, codes.split()),
    "field": lambda edition, code: form_field_title(edition, code).by_language,
    "ground": lambda edition, code: ground_title(edition.procedure, code),
    "stop": lambda edition, code: stop_ground_title(edition.procedure, code),
    "unit": lambda edition, code: edition.act.units[code].by_language,
    "what": lambda edition, code: benefit_title(edition.procedure, code),
    "status": lambda _, code: load_display_names("statuses")[code].model_dump(),
    "outcome": lambda _, code: load_display_names("outcomes")[code].model_dump(),
    "contradictions": lambda edition, _: [_contradiction_to_json(c) for c in edition.procedure.contradictions],
}
"""For each kind of name placeholder, the function that returns its text in all three languages."""
