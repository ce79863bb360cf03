"""Read and validate a table of staff, and build its blank template."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path
from typing import Any

from services.intake.offices.staff.importing import refusals
from services.intake.offices.staff.importing.directory import OfficeDirectory, list_office_choices
from services.intake.offices.staff.importing.role_cell import IMPORTABLE_ROLES, parse_roles_cell
from services.intake.offices.staff.importing.vocabulary import load_staff_vocabulary
from services.intake.offices.staff.posts import list_required_staff_positions
from shared.identity.names import can_be_same_person, split_written_name
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import RegulationModel, TrilingualName
from shared.refusal import Refused
from shared.tables import check, people
from shared.tables.columns import TableDefinition
from shared.tables.refusals import CellTooLong, EmptyCell, TooManyRows
from shared.tables.rows import TableRowReader
from shared.tables.template import build_xlsx_template
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.printed_text import require_printable_text

MAX_STAFF_ROWS = 1000
"""The most rows in one staff spreadsheet. They are imported in one transaction, and all subscriptions wait until it ends."""
MAX_PERSON_NAME_LENGTH = 200
_SHEET_NAME = TrilingualName(kk="Қызметкерлер", ru="Сотрудники", en="Staff")


class StaffRow(RegulationModel):
    """One valid row of a staff spreadsheet.

    `name_at` and `role_at` locate its cells, for reporting errors that are found later by comparing with existing
    accounts.
    """

    iin: str
    name: str
    grants: tuple[AccountRoleGrant, ...]
    row: int
    name_at: people.NameLocation
    role_at: people.NameLocation


@cache
def _load_staff_spreadsheet_definition() -> TableDefinition:
    table, own = people.load_people_table_definition(), load_staff_vocabulary()
    shared = [c.model_copy(update={"also": c.also + own.also.get(c.code, ())}) for c in table.columns]
    person = [column for column in shared if column.code in ("iin", *people.NAME_COLUMN_CODES)]
    numbering = [column for column in shared if column.code == "position"]
    columns = (*person, *own.columns, *numbering)
    return replace(table, columns=columns, readers={**table.readers, "roles": parse_roles_cell})


@dataclass
class _StaffRowParser:
    offices: OfficeDirectory
    cell_by_name_by_iin: dict[str, dict[str, str]] = field(default_factory=dict)
    rows: int = 0

    def parse_row(self, row: TableRowReader) -> StaffRow | None:
        if not people.is_person_row(row):
            return None
        self.rows += 1
        if self.rows > MAX_STAFF_ROWS:
            raise TooManyRows(rows=MAX_STAFF_ROWS)
        values = row.read_values([column for column in _load_staff_spreadsheet_definition().columns if column.reads])
        name, grants = self._read_name(row, values), self._find_role_grants_in_row(row, values)
        if name and "iin" in values:
            cell_by_name = self.cell_by_name_by_iin.setdefault(values["iin"], {})
            if others := [
                at for known, at in cell_by_name.items() if not _can_names_belong_to_same_person(name, known)
            ]:
                row.add_error("iin", refusals.IinRepeatedWithOtherName(other=others[0]))
            else:
                cell_by_name.setdefault(name, row.get_cell_address_with_sheet("iin"))
        if row.errors:
            return None
        role_cell = row.get_cell_address("role")
        role_at = people.NameLocation(row.sheet, role_cell, row.headings.get_heading_above_cell(role_cell))
        name_at = people.NameLocation.from_row(row)
        return StaffRow(
            iin=values["iin"], name=name, grants=grants, row=row.row.number, name_at=name_at, role_at=role_at
        )

    def _read_name(self, row: TableRowReader, values: dict[str, str]) -> str:
        """Return the official's full name from a row, with the same checks as when the operator opens a single account."""
        codes = [code for code in people.NAME_COLUMN_CODES if code in values]
        name = " ".join(filter(None, map(values.get, codes)))
        for code in codes:
            if not values[code] and code != "patronymic":
                row.add_error(code, EmptyCell())
        try:
            if len(name) > MAX_PERSON_NAME_LENGTH:
                raise CellTooLong(characters=MAX_PERSON_NAME_LENGTH)
            require_printable_text(name)
        except Refused as refused:
            row.add_error(codes[0], refused)
        return name

    def _find_role_grants_in_row(self, row: TableRowReader, values: dict[str, Any]) -> tuple[AccountRoleGrant, ...]:
        if "office" in row.cells and "office" not in values:  # the cell has its own error
            return ()
        office, grants = values.get("office", ""), []
        if office and "role" not in values and not self.offices.find_offices(office):
            row.add_error("office", refusals.UnknownStaffOffice())
        has_column = any(column.code == "office" for column in row.headings.columns.values())
        for role in values.get("role", ()):
            try:
                grants.append(self.offices.find_role_grant_at_named_office(role, office))
            except Refused as refused:
                row.add_error("office" if has_column else "role", refused)
        return tuple(grants)


def _can_names_belong_to_same_person(first: str, second: str) -> bool:
    """Return whether two names can belong to one person: every word of the shorter name must match a word of the longer.

    A shared surname is not enough, because relatives often work in the same village.
    """
    fewer, more = sorted(map(split_written_name, (first, second)), key=len)
    return all(any(can_be_same_person(word, other) for other in more) for word in fewer)


def validate_staff_spreadsheet(
    file: Path, offices: OfficeDirectory, into: Path, progress: check.ProgressCallback = check.ignore_progress
) -> check.TableValidationResult:
    """Validate an uploaded table of staff, and write its rows to `into`."""
    return check.validate_table_file(
        file, _load_staff_spreadsheet_definition(), _StaffRowParser(offices).parse_row, into, progress
    )


def build_blank_staff_spreadsheet(editions: Sequence[RegulationEdition], language: Language) -> bytes:
    """Return a blank table that offers the roles and offices of these editions in drop-down lists."""
    needed = {Role.AUDITOR, *(post.role for post in list_required_staff_positions(editions))}
    roles = [get_display_name_for_code("roles", role, language) for role in Role if role in needed & IMPORTABLE_ROLES]
    lists = {"role": roles, "office": list_office_choices(editions, language)}
    return build_xlsx_template(_load_staff_spreadsheet_definition(), _SHEET_NAME, language, {}, lists)
