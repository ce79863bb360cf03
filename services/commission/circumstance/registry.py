"""A registry's table: who died, or left, and on which day."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import cache, partial
from pathlib import Path

import yaml

from services.commission.circumstance.refusals import OfAnotherGround, TooLongAgo
from services.commission.entitlement.payer import Payer
from services.commission.entitlement.refusals import NotArisenYet
from shared.procedure.basics import Data, Names
from shared.tables import cells, people
from shared.tables import check as tables
from shared.tables.columns import Column, Table, plain
from shared.tables.rows import Row
from shared.tables.template import template
from shared.texts.languages import Language
from shared.web.commands import FIRST_DAY

_NAME = Names(kk="Мәліметтер", ru="Сведения", en="Registry")


class Entry(Data):
    iin: str
    since: date


class _Said(Data):
    day: Column
    for_good: tuple[str, ...]
    passing: tuple[str, ...]


@cache
def _said() -> _Said:
    return _Said.model_validate(yaml.safe_load(Path(__file__).with_name("columns.yaml").read_text("utf-8")))


@cache
def the_table() -> Table:
    of_people, said = people.the_table(), _said()
    since = said.day.model_copy(update={"also": said.day.also + said.for_good + said.passing})
    iin, *others = of_people.columns
    unread = {"reads": "", "required": False, "offered": False, "hint": others[-1].hint}
    columns = (iin, since, *(column.model_copy(update=unread) for column in others))
    return replace(of_people, columns=columns, readers={"iin": people.iin, "day": cells.day})


def against(payer: Payer, ground: str) -> tuple[str, ...]:
    """Headings of a table that is of another ground; none where the provider's acts don't tell the two kinds apart."""
    if not payer.for_good:
        return ()
    return _said().passing if ground in payer.for_good else _said().for_good


def check(
    file: Path, today: date, unfit: Sequence[str], into: Path, progress: tables.Progress = tables.silent
) -> tables.CheckedTable:
    """`unfit`: as `against` says."""
    return tables.check(file, the_table(), partial(_entry_in, today, [*map(plain, unfit)]), into, progress)


def _entry_in(today: date, unfit: Sequence[str], row: Row) -> Entry | None:
    """Raises OfAnotherGround."""
    heading = plain(row.found.above(row.address("since")) or "")
    if any(wording in heading for wording in unfit):
        raise OfAnotherGround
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
