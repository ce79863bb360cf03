"""What a state says in words. A mark stands in their place, `{"@":"action:check"}`, since they are the same in all cases of an
edition: they are made once for each language, as JSON, and a state is joined from them.

In JSON no text has a quote of its own, so nothing that somebody wrote can be taken for a mark.

Why: docs/decisions/0027-store-placeholders-for-edition-texts.md
"""

from collections.abc import Callable, Iterable, Mapping
from functools import lru_cache
from typing import Any

from pydantic_core import from_json, to_json

from services.notification.cabinet.renderer import Renderer
from services.notification.cabinet.titles import document_titles, ground_title, stop_title, what_title
from shared.calendar.reason import Reason
from shared.case.giving import told
from shared.case.way import IN_WORDS
from shared.contracts.commission import Giving
from shared.contracts.common import Because
from shared.procedure.act import Edition
from shared.procedure.editions import read
from shared.procedure.format import Contradiction
from shared.procedure.words import field_of, words_of
from shared.texts.languages import Language
from shared.texts.texts import names

Mark = dict[str, str]
BEGIN, END = '{"@":"', '"}'


def name(kind: str, code: str = "") -> Mark:
    """What the edition or the house calls this; `NAMES` has the kinds."""
    return {"@": f"{kind}:{code}"}


def why(reasons: Iterable[Because | Reason]) -> list[Mark]:
    return [{"@": f"why:{r.code}", **r.params} for r in reasons]


def given(said: Giving) -> Mark:
    """What was granted, with how the sum was worked out."""
    return {"@": "given:", **{name: str(value) for name, value in said.model_dump(exclude_none=True).items()}}


@lru_cache(50_000)
def text_of(mark: str, text: str, language: Language) -> str:
    """A name or a reason as JSON, by the text of the edition: nobody's data. Empty for what says another thing each time."""
    params: Mark = from_json(f"{BEGIN}{mark}{END}")
    kind, _, code = params.pop("@").partition(":")
    if kind in ("past", "messages"):
        return ""
    edition = read(text).edition
    match kind:
        case "why":
            said: Any = {"reason": code, "params": params}
        case "given":
            said = told(edition.procedure, Giving.model_validate(params))
        case _:
            said = NAMES[kind](edition, code)
    return to_json(Renderer(language, edition.days.zone).render(said)).decode()


def _contradiction(said: Contradiction) -> dict[str, Any]:
    return {
        "code": said.code,
        "about": said.about.by_language,
        "in_use": said.in_use,
        "why": said.why.by_language,
        "readings": [
            {"value": r.value, "says": r.says.by_language, "paragraph": r.paragraph, "assumed": r.assumed}
            for r in said.readings
        ],
    }


NAMES: Mapping[str, Callable[[Edition, str], Any]] = {
    **IN_WORDS,
    "provider": lambda edition, _: edition.procedure.provider.title.by_language,
    "procedure": lambda edition, _: edition.procedure.title.by_language,
    "short": lambda edition, _: words_of(edition).short.by_language,
    "documents": lambda edition, codes: document_titles(edition.procedure, codes.split()),
    "field": lambda edition, code: field_of(edition, code).by_language,
    "ground": lambda edition, code: ground_title(edition.procedure, code),
    "stop": lambda edition, code: stop_title(edition.procedure, code),
    "unit": lambda edition, code: edition.act.units[code].by_language,
    "what": lambda edition, code: what_title(edition.procedure, code),
    "status": lambda _, code: names("statuses")[code].model_dump(),
    "outcome": lambda _, code: names("outcomes")[code].model_dump(),
    "contradictions": lambda edition, _: [_contradiction(c) for c in edition.procedure.contradictions],
}
"""What each kind of mark says, in three languages."""
