"""Consistency checks for the scoring rules (scale and parts), beyond what the file format validates."""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import get_args

from services.scoring.sheet.scale import (
    ALLOWED_CHOICES,
    REASON_PLACEHOLDERS,
    FactKind,
    Heading,
    Part,
    Scale,
    ScoringRule,
)
from shared.procedure.checks import Fault


def validate_scale(scale: Scale, parts: Iterable[Part]) -> Iterator[Fault]:
    yield from _check_numbering("criteria", (*scale.headings, *scale.criteria), len(scale.headings))
    yield from _check_choices(scale)
    yield from _check_contradictions(scale, (*scale.criteria, *(line for part in parts for line in part.rows)))
    for name, present, required in (
        ("facts", set(scale.facts), {*get_args(FactKind), "organisation"}),
        ("reasons", set(scale.reasons), {*get_args(ScoringRule), "not-enough-data"}),
    ):
        for missing in sorted(required - present):
            yield Fault((name,), f"{missing} is missing: add it with its texts")
    for rule, reason in scale.reasons.items():
        yield from (
            Fault(("reasons", rule, lang), message) for lang, message in _find_invalid_placeholders(reason.model_dump())
        )


def validate_part(part: Part, scale: Scale) -> Iterator[Fault]:
    yield from _check_numbering("rows", part.rows, 0)
    criteria = {criterion.number: criterion for criterion in scale.criteria}
    for i, line in enumerate(part.rows):
        if line.scored_by is not None and line.scored_by not in criteria:
            yield Fault(("rows", i, "scored_by"), f"the scale has no criterion {line.scored_by}")
    total = sum(criteria[line.scored_by].max for line in part.rows if line.scored_by in criteria)
    if total != part.max:
        yield Fault(("max",), f"the rows' maximum points add up to {total}")


def _check_numbering(name: str, entries: Iterable[Heading], heading_count: int) -> Iterator[Fault]:
    """Check that each row number is unique, matches its paragraph, and has a parent (3.1 needs a 3)."""
    listed = list(entries)
    occurrences = Counter(entry.number for entry in listed)
    for i, entry in enumerate(listed):
        location = (name, i - heading_count) if i >= heading_count else ("headings", i)
        if occurrences[entry.number] > 1:
            yield Fault((*location, "number"), f"{entry.number} is used twice; give each row its own number")
        if not entry.paragraph.endswith(f"§{entry.number}"):
            yield Fault((*location, "paragraph"), f"the paragraph must end with the row's own number, §{entry.number}")
        if entry.number.partition(".")[0] not in occurrences:
            yield Fault((*location, "number"), f"{entry.number} has no heading above it")


def _check_choices(scale: Scale) -> Iterator[Fault]:
    for code in sorted(set(ALLOWED_CHOICES) - set(scale.choices_in_use)):
        yield Fault(("choices",), f"{code} is missing: the calculation needs this choice")
    for i, choice in enumerate(scale.choices):
        if choice.in_use not in ALLOWED_CHOICES.get(choice.code, ()):
            answers = (
                ", ".join(sorted(ALLOWED_CHOICES.get(choice.code, ())))
                or "none, because the calculation does not use this choice"
            )
            yield Fault(("choices", i, "in_use"), f"supported values: {answers}")


def _check_contradictions(scale: Scale, headings: Iterable[Heading]) -> Iterator[Fault]:
    """Check that the reading in use for each contradiction is the one that the criteria and rows follow."""
    followed: dict[str, set[str]] = {}
    for entry in headings:
        for code, reading in entry.follows.items():
            followed.setdefault(code, set()).add(reading)
    for i, contradiction in enumerate(scale.contradictions):
        readings = followed.pop(contradiction.code, set())
        if readings != {contradiction.in_use}:
            summary = (
                ", ".join(sorted(readings))
                or "none; list it under `follows` in each row that it affects, or make it a choice"
            )
            yield Fault(("contradictions", i, "in_use"), f"the reading that the criteria and rows follow is {summary}")
    for code in sorted(followed):
        yield Fault(("contradictions",), f"{code} is missing, but criteria or rows follow it")


def _find_invalid_placeholders(texts: dict[str, str]) -> Iterator[tuple[str, str]]:
    for language, text in texts.items():
        try:
            text.format_map(dict.fromkeys(REASON_PLACEHOLDERS, ""))
        except (KeyError, ValueError, IndexError) as error:
            yield (
                language,
                f"has an invalid placeholder ({error}); allowed placeholders: {', '.join(REASON_PLACEHOLDERS)}",
            )
