"""The preview's form. The portal stores nothing, so the form carries the file and the user's matching."""

import base64
import json
from typing import NamedTuple

from pydantic import BaseModel, TypeAdapter, ValidationError
from starlette.datastructures import FormData, UploadFile

from services.portal.api_types import TableProblem
from services.portal.form_signing import ForgedForm

_CHOICE_NAME = TypeAdapter(tuple[str, str, str, str])


class SheetMatching(BaseModel):
    skip: bool = False
    columns: dict[str, str] = {}
    defaults: dict[str, str] = {}


class Matching(BaseModel):
    sheets: dict[str, SheetMatching] = {}
    values: dict[str, dict[str, str]] = {}

    def choose(self, part: str, group: str, key: str, code: str) -> None:
        if part == "values":
            self.values.setdefault(group, {})[key] = code
            return
        sheet = self.sheets.setdefault(group, SheetMatching())
        if part == "skip":
            sheet.skip = bool(code)
        else:
            (sheet.columns if part == "columns" else sheet.defaults)[key] = code


class SentTable(NamedTuple):
    name: str
    content: bytes
    matching: str

    @property
    def encoded(self) -> str:
        return base64.b64encode(self.content).decode()


def build_choice_name(part: str, group: str, key: str, shown: str) -> str:
    """A list's name holds what it showed, so that only the user's changes enter the matching."""
    return "choice." + base64.urlsafe_b64encode(json.dumps([part, group, key, shown]).encode()).decode()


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
    except (ValidationError, ValueError):
        raise ForgedForm from None
    if isinstance(upload := form.get("file"), UploadFile) and upload.filename:
        return SentTable(upload.filename, await upload.read(), matching.model_dump_json())
    return SentTable(str(form.get("name") or "table"), content, matching.model_dump_json())


def group_problems(problems: list[TableProblem]) -> list[tuple[TableProblem, str]]:
    """Return each distinct problem of a column with its rows, such as `3, 7–9`."""
    groups: dict[tuple[object, ...], tuple[TableProblem, list[list[int]]]] = {}
    for one in problems:
        _, runs = groups.setdefault(
            (one["sheet"], one["column"], one["heading"], one["title"], one["detail"]), (one, [])
        )
        if row := one["row"]:
            if runs and row - runs[-1][-1] in (0, 1):
                runs[-1][-1] = row
            else:
                runs.append([row, row])
    return [(one, ", ".join(f"{a}–{b}" if a < b else str(a) for a, b in runs)) for one, runs in groups.values()]
