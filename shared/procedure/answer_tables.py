"""Lays out typed answers for a reader: each under its field's title, and rows as tables."""

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal

from pydantic import BaseModel, Field

from shared.procedure.explanation import format_decimal
from shared.procedure.form import ApplicationFormDefinition
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE, NUMBER_TYPES, FormColumn, FormField
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


class AnswerLine(BaseModel):
    code: str
    title: str
    value: str = Field(description="As a person reads it", examples=["10.02.2026"])


class AnswerColumn(BaseModel):
    code: str
    title: str
    is_number: bool


class AnswerRow(BaseModel):
    title: str = Field(description="The name of the household's member, or else the row's number")
    cells: list[str] = Field(description="One for each column; empty if there is no answer")


class AnswerTable(BaseModel):
    code: str
    title: str
    columns: list[AnswerColumn]
    rows: list[AnswerRow]


class LaidOutAnswers(BaseModel):
    """Answers to typed fields in the caller's language, in the order of the form."""

    lines: list[AnswerLine]
    tables: list[AnswerTable]


def lay_out_answers(
    form: ApplicationFormDefinition, answers: Mapping[str, str], names: Sequence[str], language: Language
) -> LaidOutAnswers:
    """`answers` are in their stored form, and `names` are those of the household. Only what was answered is shown."""
    lines = [
        AnswerLine(code=f.code, title=getattr(f.title, language), value=format_answer(f, answers[f.code], language))
        for f in form.fields
        if not f.fields and answers.get(f.code)
    ]
    tables = (_build_table(rows, answers, names, language) for rows in form.fields if rows.fields)
    return LaidOutAnswers(lines=lines, tables=[table for table in tables if table.columns])


def _build_table(rows: FormField, answers: Mapping[str, str], names: Sequence[str], language: Language) -> AnswerTable:
    cells = [path.split(".") for path, text in answers.items() if text and path.startswith(f"{rows.code}.")]
    codes, numbers = {code for _, _, code in cells}, range(1, max((int(row) for _, row, _ in cells), default=0) + 1)
    columns = [column for column in rows.fields if column.code in codes]
    return AnswerTable(
        code=rows.code,
        title=getattr(rows.title, language),
        columns=[
            AnswerColumn(code=c.code, title=getattr(c.title, language), is_number=c.type in NUMBER_TYPES)
            for c in columns
        ],
        rows=[
            AnswerRow(
                title=names[number - 1] if rows.code == HOUSEHOLD_ROWS_CODE and number <= len(names) else str(number),
                cells=[format_answer(c, answers.get(f"{rows.code}.{number}.{c.code}", ""), language) for c in columns],
            )
            for number in numbers
        ],
    )


def format_answer(field: FormColumn, stored: str, language: Language) -> str:
    match field.type if stored else "text":
        case "date":
            return f"{date.fromisoformat(stored):%d.%m.%Y}"
        case "yes-no":
            return get_display_name_for_code("calculation", stored, language)
        case "choice":
            return next(str(getattr(option.title, language)) for option in field.options if option.code == stored)
        case "tenge":
            return f"{format_money(stored)}\N{NO-BREAK SPACE}₸"
        case "number":
            return format_decimal(Decimal(stored), language)
    return stored
