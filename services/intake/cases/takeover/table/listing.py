"""Lists one page of a table's rows, each with its sums and the text that was not read."""

from collections.abc import Mapping
from math import ceil
from typing import NamedTuple, get_args

from services.intake.cases.takeover.left_out import LeftOutParts, LeftOutRow
from services.intake.cases.takeover.table.checking import RowOutcome, UploadedTable, iter_answered_texts
from services.intake.cases.takeover.table.matching import ReadRow
from services.intake.cases.takeover.table.questions import QUOTED_TOPICS, add_sums, list_options
from services.intake.cases.takeover.table.schemas import PreviewedRow, RowFilter, UnreadText

ROWS_PER_PAGE = 200
Titles = Mapping[str, Mapping[str, str]]


class RowPage(NamedTuple):
    rows: list[PreviewedRow]
    row_counts: dict[str, int]
    page: int
    pages: int


def list_rows(table: UploadedTable, outcomes: list[RowOutcome], titles: Titles, show: RowFilter, page: int) -> RowPage:
    """A page beyond the end gives the last one, because answers shorten the list."""
    shown = [index for index, outcome in enumerate(outcomes) if _is_shown(outcome, show)]
    pages = max(1, ceil(len(shown) / ROWS_PER_PAGE))
    page = min(page, pages)
    indexes = shown[(page - 1) * ROWS_PER_PAGE : page * ROWS_PER_PAGE]
    counts = {name: sum(_is_shown(outcome, name) for outcome in outcomes) for name in get_args(RowFilter)}
    return RowPage([_describe_row(table, index, outcomes[index], titles) for index in indexes], counts, page, pages)


def collect_left_out(table: UploadedTable, outcomes: list[RowOutcome]) -> LeftOutParts:
    left_out = LeftOutParts(sheets=[sheet.name for sheet in table.found.sheets if sheet.skip])
    for stored, outcome in zip(table.found.rows, outcomes, strict=True):
        if outcome.state == "left-out":
            read = ReadRow.model_validate_json(stored)
            row = {
                **{name: read.fields.get(name, "") for name in ("sheet", "row", "name")},
                "text": read.quote,
                "paid": add_sums([outcome.paid]),
                "due": add_sums([outcome.due]),
                "answers": [one for one in iter_answered_texts(table.found, read) if one.answer],
            }
            left_out.rows.append(LeftOutRow.model_validate(row))
    return left_out


def _is_shown(outcome: RowOutcome, show: RowFilter) -> bool:
    if show == "due":
        return bool(outcome.due) and outcome.state in ("new", "question")
    return show in ("all", outcome.state)


def _describe_row(table: UploadedTable, index: int, outcome: RowOutcome, titles: Titles) -> PreviewedRow:
    read = ReadRow.model_validate_json(table.found.rows[index])
    fields = read.fields
    notes = [(table.found.questions[note.question], note) for note in read.notes]
    is_undecided = outcome.state == "question" and any(
        one.topic in ("payment", "conflict") and not note.answer for one, note in notes
    )
    subject = ("benefit", "benefit") if "benefit" in fields else ("service", "procedure")
    named = (
        titles[name].get(str(fields.get(key))) for name, key in (subject, ("step", "step"), ("settlement", "unit"))
    )
    options = list_options(is_one_time=read.is_one_time)
    has_paid = outcome.paid or fields.get("paid_through")  # Another problem may still hide the sum.
    if read.effect == "paid-only" or (outcome.state == "problem" and has_paid and fields["kind"] != "spending"):
        options.insert(-1, "paid-only")
    return PreviewedRow.model_validate(
        {
            **{name: fields.get(name, "") for name in ("sheet", "row", "kind", "name", "number")},
            "id": read.lasting_id if outcome.state == "problem" else read.id,
            "titles": list(filter(None, named)),
            "state": outcome.state,
            "paid": None if is_undecided else add_sums([outcome.paid]),
            "due": None if is_undecided else add_sums([outcome.due]),
            "paid_through": fields.get("paid_through"),
            "unread": [
                UnreadText(topic=one.topic, heading=one.heading, text=note.text if one.topic in QUOTED_TOPICS else "")
                for one, note in notes
                if one.topic not in ("titles", "spending")
            ],
            "answer": table.matching.answers.get(read.id),
            "effect": read.effect,
            "options": options,
        }
    )
