"""Keeps typed answers with their person or thing, if the rows have changed since the form was opened.

An input is named after its row's number, so comparing such inputs by name would give one person's answers to another.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from services.portal.form_types import SubmittedForm
from services.portal.forms import FormField, list_all_fields
from services.portal.stale_forms import ChangedInput, describe_change, find_changed_texts, merge_texts
from services.portal.typed_fields import FIRST_RELATIVES_ROW
from services.portal.visit import FormChange, PortalRequestContext
from shared.texts.pasted import remove_separators_from_pasted_number

PERSON_INPUTS = {"person.number": "person-iin", "person.name": "name"}
"""The keys of a member's IIN and name among a row's texts, with the words that name them."""


@dataclass(frozen=True)
class _Row:
    identity: str
    title: str
    texts: dict[str, str]
    cells: dict[str, FormField]


RowsByIdentity = dict[tuple[str, int], _Row]


@dataclass(frozen=True)
class MovedRows:
    """The rows of a `field` as they were shown, as they are now, and as the user sent them."""

    field: FormField
    shown: RowsByIdentity
    present: RowsByIdentity
    typed: RowsByIdentity

    def owns(self, input_name: str) -> bool:
        return any(f"{input_name}.".startswith(f"{one.name}.") for one in (self.field, self.field.people) if one)

    def merge(self, submitted: SubmittedForm) -> SubmittedForm:
        """Return the input with the present rows, then those that the user has added."""
        rows = [self._merge_row(key) for key in self.present if key in self.typed or key not in self.shown]
        rows += [row.texts for key, row in self.typed.items() if key not in self.shown | self.present]
        merged = {name: values for name, values in submitted.items() if not self.owns(name)}
        merged[self.field.name] = [str(len(rows))]
        for number, texts in enumerate(rows, 1):
            merged |= {self._name_input(number, code): [text] for code, text in texts.items()}
        return merged

    def describe(self, visit: PortalRequestContext) -> Iterator[FormChange]:
        anchor = self.field.name
        yield FormChange(anchor, self.field.title, visit.translate("stale-rows"))
        for key, row in (self.shown | self.present).items():
            if key not in self.present:
                yield FormChange(anchor, row.title, self._describe_lost_row(visit, key))
            elif key not in self.shown:
                yield FormChange(anchor, row.title, visit.translate("stale-row-added"))
            for change in self._find_changes(key):
                yield _describe_cell(visit, row, change)._replace(anchor=anchor)

    def _find_changes(self, key: tuple[str, int]) -> list[ChangedInput]:
        if key not in self.present or key not in self.typed:
            return []
        shown = self.shown[key].texts if key in self.shown else {}
        changes = find_changed_texts(shown, self.present[key].texts, self.typed[key].texts)
        return [change for change in changes if change.name in self.present[key].texts]

    def _merge_row(self, key: tuple[str, int]) -> dict[str, str]:
        return merge_texts(self.typed.get(key, self.present[key]).texts, self._find_changes(key))

    def _name_input(self, number: int, code: str) -> str:
        if self.field.people and code in PERSON_INPUTS:
            return f"{self.field.people.name}.{number - FIRST_RELATIVES_ROW}.{code.partition('.')[2]}"
        return f"{self.field.name}.{number}.{code}"

    def _describe_lost_row(self, visit: PortalRequestContext, key: tuple[str, int]) -> str:
        shown = self.shown[key]
        texts = self.typed.get(key, shown).texts
        own = [_name_value(shown, code, text) for code, text in texts.items() if text and text != shown.texts.get(code)]
        removed = visit.translate("stale-row-removed")
        return f"{removed} {visit.translate('stale-yours').format(', '.join(own))}" if own else removed


def find_moved_rows(shown: list[FormField], present: list[FormField], typed: list[FormField]) -> list[MovedRows]:
    before, now, own = (
        {field.name: field for field in list_all_fields(fields) if field.schema.get("format") == "rows"}
        for fields in (shown, present, typed)
    )
    moved = []
    for name in (name for name in now if name in before):
        versions = [fields[name] for fields in (before, now, own)]
        has_distinct_names = all(_has_distinct_names(rows.schema.get("existing_rows", ())) for rows in versions)
        rows = MovedRows(now[name], *(_read_rows(one, has_distinct_names=has_distinct_names) for one in versions))
        if list(rows.shown) != list(rows.present):
            moved.append(_separate_lookalikes(rows))
    return moved


def _separate_lookalikes(rows: MovedRows) -> MovedRows:
    """If one of several rows that look alike has come or gone, nobody knows which. So they all count as replaced."""
    before, now = (Counter(identity for identity, _ in version) for version in (rows.shown, rows.present))
    unclear = {identity for identity in before if before[identity] != now[identity]}
    present = {
        (identity, -place if identity in unclear else place): row for (identity, place), row in rows.present.items()
    }
    return replace(rows, present=present)


def _has_distinct_names(rows: Sequence[dict[str, str]]) -> bool:
    return len({row["title"] for row in rows if row.get("title")}) == len(rows)


def _read_rows(field: FormField, *, has_distinct_names: bool) -> RowsByIdentity:
    seen = Counter[str]()
    rows = {}
    for group in field.inner:
        row = _read_row(field, group, has_distinct_names=has_distinct_names)
        seen[row.identity] += 1
        rows[row.identity, seen[row.identity]] = row
    return rows


def _read_row(field: FormField, group: FormField, *, has_distinct_names: bool) -> _Row:
    """A known row is told by its name or its earlier answers, a member by their IIN, and any other by its first answer."""
    number = group.schema["number"]
    cells = {cell.name.rpartition(".")[2]: cell for cell in group.inner}
    texts = {code: str(cell.value or "") for code, cell in cells.items()}
    if known := field.schema.get("existing_rows"):
        name = known[number - 1].get("title")
        title = name if has_distinct_names else " · ".join(filter(None, (name, group.hint)))
        return _Row(title, title or group.title, texts, cells)
    if not field.people:
        first = next(iter(texts.values()), "").strip()
        return _Row(first, first or group.title, texts, cells)
    if number < FIRST_RELATIVES_ROW:
        return _Row("applicant", group.title, texts, cells)
    people = field.people.value or {}
    iin, name = (people.get(f"{number - FIRST_RELATIVES_ROW}.{part}", "") for part in ("number", "name"))
    return _Row(
        remove_separators_from_pasted_number(iin), name, texts | {"person.number": iin, "person.name": name}, cells
    )


def _describe_cell(visit: PortalRequestContext, row: _Row, change: ChangedInput) -> FormChange:
    code = change.name
    title = row.cells[code].title if code in row.cells else visit.translate(PERSON_INPUTS[code])
    return describe_change(visit, change, f"{row.title}. {title}", lambda text: _name_value(row, code, text))


def _name_value(row: _Row, code: str, text: str) -> str:
    options = row.cells[code].options if code in row.cells else []
    return next((str(option["title"]) for option in options if option["const"] == text), text)
