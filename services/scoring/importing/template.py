"""The empty XLSX template for importing facts about organisations."""

from functools import cache

from services.scoring.table.cells import ORGANISATION_KINDS
from services.scoring.table.columns import load_table_format
from services.scoring.table.rows import get_table_spec
from shared.procedure.basics import TrilingualName
from shared.tables import template as tables
from shared.texts.languages import Language

_DROPDOWN_CHOICES_BY_CELL_READER = {"kind": ORGANISATION_KINDS, "yes_or_no": ("yes", "no")}
_SHEET_TITLE = TrilingualName(kk="Мәліметтер", ru="Сведения", en="Facts")


@cache
def build_import_template(language: Language) -> bytes:
    """Return the XLSX import template with headings in this language."""
    choices = {
        reads: [load_table_format().get_preferred_spellings(code)[language] for code in codes]
        for reads, codes in _DROPDOWN_CHOICES_BY_CELL_READER.items()
    }
    return tables.build_xlsx_template(get_table_spec(), _SHEET_TITLE, language, choices)
