"""The blank XLSX template for a list of people."""

from functools import cache

from shared.procedure.basics import TrilingualName
from shared.tables import template as tables
from shared.tables.people import load_people_table_definition
from shared.texts.languages import Language

_SHEET_NAME = TrilingualName(kk="Тізім", ru="Список", en="List")


@cache
def build_recipient_xlsx_template(language: Language) -> bytes:
    """Return the XLSX template with headings in this language."""
    return tables.build_xlsx_template(load_people_table_definition(), _SHEET_NAME, language, {})
