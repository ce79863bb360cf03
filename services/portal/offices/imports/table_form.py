"""The preview's form. The portal stores nothing, so the form carries the file and the user's matching."""

import base64
import json
from typing import NamedTuple

from pydantic import BaseModel, TypeAdapter, ValidationError
from starlette.datastructures import FormData, UploadFile

from services.portal.api_types import MatchedSheet, TableProblem
from services.portal.form_signing import ForgedForm

MEANING_PREFIX = "column:"
_CHOICE_NAME = TypeAdapter(tuple[str, str, str, str])


class SheetMatching(BaseModel):
    skip: bool = False
    columns: dict[str, str] = {}
    defaults: dict[str, str] = {}


class Matching(BaseModel):
    sheets: dict[str, SheetMatching] = {}
    values: dict[str, dict[str, str]] = {}
    answers: dict[str, str] = {}
    reopened: list[str] = []
    ignore_missing: bool = True

    def choose(self, part: str, group: str, key: str, code: str) -> None:
        """The question about an unread column can also be answered with a meaning. Its key then ends with the column."""
        if part == "answers":
            question, _, column = key.partition(" ")
            self.answers.pop(question, None)
            if code.startswith(MEANING_PREFIX):
                self.choose("columns", group, column, code.removeprefix(MEANING_PREFIX))
            elif code:
                self.answers[question] = code
            return
        if part == "values":
            self.values.setdefault(group, {})[key] = code
            return
        sheet = self.sheets.setdefault(group, SheetMatching())
        if part == "skip":
            sheet.skip = bool(code)
        else:
            (sheet.columns if part == "columns" else sheet.defaults)[key] = code


class SentTable(NamedTuple):
    """`replaced` is the file that the answers were given for, if a corrected one came with them."""

    name: str
    content: bytes
    matching: str
    replaced: bytes = b""

    @property
    def encoded(self) -> str:
        return base64.b64encode(self.content).decode()


def build_choice_name(part: str, group: str, key: str, shown: str) -> str:
    """A list's name holds what it showed, so that only the user's changes enter the matching."""
    return "choice." + base64.urlsafe_b64encode(json.dumps([part, group, key, shown]).encode()).decode()


def get_column_key(sheet: MatchedSheet, letter: str) -> str:
    """Prefer the heading, which still names the column after another was inserted. It is empty for an unlisted column."""
    headings = {column["letter"]: column["heading"] for column in sheet["columns"]}
    if letter not in headings:
        return ""
    is_unique = headings[letter] and list(headings.values()).count(headings[letter]) == 1
    return headings[letter] if is_unique else letter


async def read_sent_table(form: FormData) -> SentTable:
    """A newly chosen file replaces the carried one, and keeps the matching."""
    try:
        matching = Matching.model_validate_json(str(form.get("matching", "{}")))
        for name, code in form.items():
            if name.startswith("choice."):
                part, group, key, shown = _CHOICE_NAME.validate_json(base64.urlsafe_b64decode(name.partition(".")[2]))
                if code != shown:
                    matching.choose(part, group, key, str(code))
        content = base64.b64decode(str(form.get("checked", "")), validate=True)
    except ValidationError, ValueError:
        raise ForgedForm from None
    if isinstance(upload := form.get("file"), UploadFile) and upload.filename:
        return SentTable(upload.filename, await upload.read(), matching.model_dump_json(), content)
    return SentTable(str(form.get("name") or "table"), content, matching.model_dump_json())


class ProblemGroup(NamedTuple):
    """One problem of a column with all its rows, such as `3, 7–9`. `details` has the rows of each distinct detail."""

    first: TableProblem
    rows: str
    details: dict[str, str]


def group_problems(problems: list[TableProblem]) -> list[ProblemGroup]:
    """Leave out those that the page asks as questions."""
    groups: dict[tuple[object, ...], list[TableProblem]] = {}
    for one in (one for one in problems if not one.get("is_question")):
        groups.setdefault((one["sheet"], one["column"], one["heading"], one["title"]), []).append(one)
    return [_build_group(alike) for alike in groups.values()]


def _build_group(alike: list[TableProblem]) -> ProblemGroup:
    by_detail: dict[str, list[TableProblem]] = {}
    for one in alike:
        by_detail.setdefault(one["detail"] or "", []).append(one)
    return ProblemGroup(alike[0], _name_rows(alike), {detail: _name_rows(own) for detail, own in by_detail.items()})


def _name_rows(problems: list[TableProblem]) -> str:
    runs: list[list[int]] = []
    for row in filter(None, (one["row"] for one in problems)):
        if runs and row - runs[-1][-1] in (0, 1):
            runs[-1][-1] = row
        else:
            runs.append([row, row])
    return ", ".join(f"{first}–{last}" if first < last else str(first) for first, last in runs)
