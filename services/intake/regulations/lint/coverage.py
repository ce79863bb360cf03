"""Cross-check the entries of a procedure's YAML data against the numbered subparagraphs of the legal text."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from pydantic import BaseModel

from services.intake.regulations.lint.finding import ProcedureLintInput


@dataclass(frozen=True, slots=True)
class SubparagraphCoverage:
    """A numbered subparagraph of the legal text, with the paths of the YAML entries that cite it."""

    procedure: str
    about: str
    paragraph: str
    entries: tuple[str, ...]


def list_subparagraph_coverage(text: ProcedureLintInput) -> list[SubparagraphCoverage]:
    """Return each numbered subparagraph of the legal text for this procedure, with the YAML entries that cite it."""
    citations = list_citations(text)
    return [
        SubparagraphCoverage(text.code, section.about, item, tuple(f for f, p in citations if p == item))
        for section in text.act.sections
        if section.procedure == text.procedure.code
        for item in (f"{section.paragraph}.{n}" for n in range(1, section.items + 1))
    ]


def find_invalid_citations(text: ProcedureLintInput) -> list[tuple[str, str]]:
    """Return the data entries that cite a paragraph which the act does not have."""
    return [(entry, paragraph) for entry, paragraph in list_citations(text) if not _paragraph_exists(text, paragraph)]


def list_citations(text: ProcedureLintInput) -> list[tuple[str, str]]:
    """Return the legal citations in a procedure's YAML data.

    Each is the path of an entry and the paragraph that it cites.
    """
    participants = text.procedure.participants
    numbered = [
        (f"participants.{participant}", f"{participants.paragraph}.{n}")
        for n, participant in enumerate(participants.listed if participants else (), 1)
        if participants
    ]
    return [*_iter_citations(text.procedure, ""), *numbered]


def _iter_citations(value: Any, name: str) -> Iterator[tuple[str, str]]:
    if isinstance(value, BaseModel):
        paragraph = getattr(value, "paragraph", None)
        if paragraph:
            yield name, paragraph
        for key in type(value).model_fields:
            yield from _iter_citations(getattr(value, key), f"{name}.{key}".strip("."))
    elif isinstance(value, tuple):
        for n, item in enumerate(value):
            yield from _iter_citations(item, f"{name}.{getattr(item, 'code', n)}")


def _paragraph_exists(text: ProcedureLintInput, paragraph: str) -> bool:
    part, _, number = paragraph.rpartition(" §")
    top_number, _, item = number.strip("§)").partition(".")
    last = text.act.paragraphs.get(part or text.act.unnamed_part, 0)
    item_counts = {s.paragraph: s.items for s in text.act.sections if s.procedure == text.procedure.code}
    section = paragraph.partition(".")[0]
    item_exists = not item or section not in item_counts or int(item.split(".")[0]) <= item_counts[section]
    return int(top_number.split("-")[0]) <= last and item_exists
