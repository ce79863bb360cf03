"""Validate a whole table of people before any of them is imported."""

import gzip
from collections import Counter
from collections.abc import Iterator
from decimal import Decimal
from operator import itemgetter
from pathlib import Path

from services.intake.cases.recipient_list.rows import ImportedPersonRow, PersonRowParser
from services.intake.cases.recipient_list.settlements import choose_settlement_spellings
from shared.tables import check as tables
from shared.tables.check import ProgressCallback, TableValidationResult, ignore_progress
from shared.tables.people import load_people_table_definition

MAX_SETTLEMENTS_PER_DISTRICT = 100
"""The most towns and villages that one district is expected to have.

A spreadsheet column with more distinct values than this is not treated as a settlement column.
"""


def validate_recipient_spreadsheet(
    file: Path,
    act_sum: Decimal | None,
    output_path: Path,
    progress: ProgressCallback = ignore_progress,
    *,
    act_mci: Decimal | None = None,
) -> TableValidationResult:
    """Validate an XLSX or CSV file of benefit recipients. If it is valid, write them to `output_path` for
    `read_validated_people`.

    They are sorted by settlement, matching the returned `counts`, so that each settlement's letters are printed
    together.
    """
    parser = PersonRowParser(act_sum, act_mci)
    checked = tables.validate_table_file(file, load_people_table_definition(), parser.parse_row, output_path, progress)
    if checked.problems:
        return checked
    counts_by_spelling = Counter(person.unit for person in _read_merged_people(output_path, parser))
    spellings = choose_settlement_spellings(counts_by_spelling)
    units = Counter(spellings[spelling] for spelling in counts_by_spelling.elements())
    if not 1 < len(units) <= MAX_SETTLEMENTS_PER_DISTRICT:
        units.clear()
    if not (units or parser.repeated):
        return checked
    marked = (
        entry.model_copy(update={"unit": spellings[entry.unit]}) for entry in _read_merged_people(output_path, parser)
    )
    lines = sorted(((entry.unit if units else "", entry.model_dump_json()) for entry in marked), key=itemgetter(0))
    with gzip.open(output_path, "wt", 1, encoding="utf-8") as output:
        output.writelines(f"{line}\n" for _, line in lines)
    return checked._replace(counts=dict(sorted(units.items())))


def _read_merged_people(checked_path: Path, parser: PersonRowParser) -> Iterator[ImportedPersonRow]:
    """Yield each person's first row, completed by their later rows."""
    for person in read_validated_people(checked_path):
        yield person.model_copy(update=parser.repeated[person.number]) if person.number in parser.repeated else person


def read_validated_people(checked_path: Path) -> Iterator[ImportedPersonRow]:
    """Yield the people that `validate_recipient_spreadsheet` wrote to this file."""
    return tables.read_validated_rows(checked_path, ImportedPersonRow)
