"""A benefit's two titles: the one in cases and documents, which must not disclose a diagnosis, and the public one."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import count

from services.intake.regulations.act.values.commands import BenefitValue, ProcedureValues
from services.intake.regulations.act.values.current import Values
from shared.procedure.basics import TrilingualName
from shared.procedure.format import Procedure
from shared.procedure.wording import DisplayNameWithHint
from shared.texts.languages import LANGUAGES
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.texts import load_display_names


def give_neutral_titles(benefits: Sequence[Values], known: Mapping[str, object], values: ProcedureValues) -> None:
    """Complete the YAML data of each benefit that was left without a title, unless it is new and has no name at all."""
    for benefit in benefits:
        if "title" not in benefit and (benefit["code"] in known or _has_public_title(values.gives[benefit["code"]])):
            taken = {other["title"]["ru"] for other in benefits if "title" in other}
            candidates = _iter_neutral_titles(benefit.get("paragraph"))
            benefit["title"] = next(title for title in candidates if title["ru"] not in taken)


def _has_public_title(given: BenefitValue | None) -> bool:
    return given is not None and given.public_title is not None


def _iter_neutral_titles(paragraph: str | None) -> Iterator[dict[str, str]]:
    texts = load_display_names("values")
    if paragraph:
        yield {
            language: texts["category-of"].render(
                language, {"paragraph": format_paragraph_reference(paragraph, language)}
            )
            for language in LANGUAGES
        }
    for number in count(1):
        yield {language: texts["category-number"].render(language, {"number": str(number)}) for language in LANGUAGES}


def update_public_names(
    names: Mapping[str, DisplayNameWithHint], before: Procedure, values: ProcedureValues
) -> dict[str, DisplayNameWithHint]:
    """Return the benefits' names on the public page, by code, with the requested changes."""
    updated: dict[str, DisplayNameWithHint | None] = {**names}
    for code, given in values.gives.items():
        if given is not None:
            old = before.gives.find_benefit(code) if before.gives else None
            updated[code] = _choose_public_name(names.get(code), old.title if old else None, given)
    return {code: name for code, name in updated.items() if name}


def _choose_public_name(
    name: DisplayNameWithHint | None, old_title: TrilingualName | None, given: BenefitValue
) -> DisplayNameWithHint | None:
    """A name or a hint that was written for another title is dropped, because it would hide or contradict the new one."""
    if given.public_title:
        title = TrilingualName(**given.public_title.model_dump())
        return name if name and name.title == title else DisplayNameWithHint(title=title)
    if old_title and given.title is None and "title" in given.model_fields_set:
        return name or DisplayNameWithHint(title=old_title)
    is_retitled = old_title and given.title and given.title.model_dump() != old_title.model_dump()
    return None if is_retitled or "public_title" in given.model_fields_set else name
