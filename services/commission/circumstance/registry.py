"""A registry's table: who died, or left, and on which day."""

from dataclasses import replace
from datetime import date
from functools import cache, partial
from pathlib import Path

import yaml

from services.commission.circumstance.refusals import TooLongAgo
from services.commission.entitlement.refusals import NotArisenYet
from shared.procedure.basics import Data, Names
from shared.tables import cells, people
from shared.tables import check as tables
from shared.tables.columns import Column, Table
from shared.tables.rows import Row
from shared.tables.template import template
from shared.texts.languages import Language
from shared.web.commands import FIRST_DAY

_NAME = Names(kk="Мәліметтер", ru="Сведения", en="Registry")


class Entry(Data):
    iin: str
    since: date


@cache
def the_table() -> Table:
    of_people = people.the_table()
    [since] = map(Column.model_validate, yaml.safe_load(Path(__file__).with_name("columns.yaml").read_text("utf-8")))
    iin, *others = of_people.columns
    unread = {"reads": "", "required": False, "offered": False, "hint": others[-1].hint}
    columns = (iin, since, *(column.model_copy(update=unread) for column in others))
    return replace(of_people, columns=columns, readers={"iin": people.iin, "day": cells.day})


def check(file: Path, today: date, into: Path, progress: tables.Progress = tables.silent) -> tables.CheckedTable:
    return tables.check(file, the_table(), partial(_entry_in, today), into, progress)


def _entry_in(today: date, row: Row) -> Entry | None:
    if not people.is_meant(row):
        return None
    said = row.values([column for column in the_table().columns if column.reads])
    if (since := said.get("since", today)) > today:
        row.refuse("since", NotArisenYet())
    elif since < FIRST_DAY:
        row.refuse("since", TooLongAgo())
    return None if row.wrong else Entry(**said)


@cache
def empty(language: Language) -> bytes:
    return template(the_table(), _NAME, language, {})
