"""A table of people, checked as a whole before anybody in it is taken."""

import gzip
from collections import Counter
from collections.abc import Iterator
from datetime import date
from operator import itemgetter
from pathlib import Path

from services.intake.people.rows import Person, PersonRowParser
from shared.tables import check as tables
from shared.tables.check import CheckedTable, ProgressCallback, ignore_progress
from shared.tables.people import people_table

MAX_UNITS = 100
"""With more the column holds something else than a district's units."""


def check_people_table(
    file: Path, today: date, output_path: Path, progress: ProgressCallback = ignore_progress
) -> CheckedTable:
    """Check an XLSX or CSV file of people; when nothing is wrong they are kept in `into`, for `people`: unit by unit, as
    its `counts` say, so that each one's letters are printed together."""
    parser = PersonRowParser(today)
    checked = tables.check_table(file, people_table(), parser.parse_row, output_path, progress)
    if checked.problems:
        return checked
    units = Counter(person.unit for person in read_checked_people(output_path))
    if not 1 < len(units) <= MAX_UNITS:
        units.clear()
    if not (units or parser.repeated):
        return checked
    marked = (
        entry.model_copy(update={"repeated": entry.number in parser.repeated})
        for entry in read_checked_people(output_path)
    )
    lines = sorted(((entry.unit if units else "", entry.model_dump_json()) for entry in marked), key=itemgetter(0))
    with gzip.open(output_path, "wt", 1, encoding="utf-8") as output:
        output.writelines(f"{line}\n" for _, line in lines)
    return checked._replace(counts=dict(sorted(units.items())))


def find_repeated_positions(checked_path: Path) -> tuple[int, ...]:
    """The places, from 0 on, of those who stood in the file more than once."""
    return tuple(position for position, person in enumerate(read_checked_people(checked_path)) if person.repeated)


def read_checked_people(checked_path: Path) -> Iterator[Person]:
    """Those whom `check` kept, one at a time."""
    return tables.read_checked_rows(checked_path, Person)
