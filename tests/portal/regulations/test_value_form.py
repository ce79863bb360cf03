"""Tests of the conversion between a procedure's values and the inputs of the page that edits them."""

import json

import pytest

from services.intake.regulations.act.values.changes import apply_requested_values_to_procedure
from services.intake.regulations.act.values.commands import ProcedureValues
from services.intake.regulations.act.values.current import dump_editable_settings
from services.portal.regulations.region.value_form import (
    collapse_rows,
    convert_form_inputs_to_regional_values,
    convert_regional_values_to_form_inputs,
    expand_row,
)
from shared.procedure.editions import load_all_editions
from shared.texts.languages import LANGUAGES


def test_form_that_is_sent_back_untouched_changes_no_bundled_procedure() -> None:
    for published in load_all_editions().values():
        for language in LANGUAGES:
            data, inputs = (
                json.loads(published.text)["procedure"],
                convert_regional_values_to_form_inputs(
                    dump_editable_settings(published.edition.procedure, {}), language
                ),
            )
            apply_requested_values_to_procedure(data, ProcedureValues(**convert_form_inputs_to_regional_values(inputs)))
            assert data == json.loads(published.text)["procedure"]


@pytest.mark.parametrize(
    ("code", "typed", "written"),
    [
        ("sozak-2015/hardship", {"due": "yes"}, {"due": True, "assumed": True}),
        ("sozak-2015/hardship", {"paragraph": "26"}, {"due": False, "paragraph": "§26"}),
        ("social-code-2026/targeted-assistance", {"due": ""}, {"due": False, "assumed": True}),
    ],
)
def test_ground_of_a_stop_gets_the_chosen_month(code: str, typed: dict[str, str], written: dict[str, object]) -> None:
    published = load_all_editions()[code]
    inputs = convert_regional_values_to_form_inputs(dump_editable_settings(published.edition.procedure, {}), "ru")
    inputs |= {f"stops/death/{name}": text for name, text in typed.items()}
    data = json.loads(published.text)["procedure"]
    apply_requested_values_to_procedure(data, ProcedureValues(**convert_form_inputs_to_regional_values(inputs)))
    assert data["gives"]["stops"][0]["own_month"] == written


def test_folded_row_keeps_its_details_and_unfolding_keeps_what_was_typed() -> None:
    published = next(p for p in load_all_editions().values() if p.edition.procedure.code == "hardship")
    data, original = (
        json.loads(published.text)["procedure"],
        convert_regional_values_to_form_inputs(dump_editable_settings(published.edition.procedure, {}), "ru"),
    )
    apply_requested_values_to_procedure(
        data, ProcedureValues(**convert_form_inputs_to_regional_values(collapse_rows(original)))
    )
    assert data == json.loads(published.text)["procedure"]
    typed = collapse_rows(original) | {"gives/hardship/amount": "120"}
    gives = convert_form_inputs_to_regional_values(expand_row(typed, original, "gives/hardship"))["gives"]
    assert gives["hardship"] == convert_form_inputs_to_regional_values(original)["gives"]["hardship"] | {"mci": "120"}
    assert gives["low-income"] == {"mci": "15"}


def test_new_row_counts_once_it_is_started_and_one_title_serves_all_languages() -> None:
    empty = {"row": "new", "title.kk": "", "title.ru": "", "title.en": "", "amount": "", "unit": "mci"}
    rows = {"empty": empty, "coal": empty | {"title.ru": "Уголь", "amount": "7"}, "old": {"row": "old", "drop": "yes"}}
    gives = convert_form_inputs_to_regional_values(
        {f"gives/{code}/{name}": text for code, row in rows.items() for name, text in row.items()}
    )["gives"]
    assert (gives.keys(), gives["old"]) == ({"coal", "old"}, None)
    assert (gives["coal"]["mci"], gives["coal"]["public_title"]) == ("7", dict.fromkeys(LANGUAGES, "Уголь"))


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        ({"row": "new", "public_title.ru": "Диабет"}, (None, "Диабет")),
        ({"row": "new", "title.ru": "Диабет"}, (None, "Диабет")),
        ({"row": "new", "public_title.ru": "Диабет", "title.ru": "Группа Б"}, ("Группа Б", "Диабет")),
        ({"row": "old", "title.ru": "Уголь"}, ("Уголь", None)),
        ({"row": "old", "title.ru": "Диабет", "hide": "on"}, (None, "Диабет")),
    ],
)
def test_cases_get_a_new_benefits_title_only_if_both_are_given(row: dict[str, str], expected: tuple) -> None:
    inputs = {f"gives/own-1/{name}": text for name, text in ({"title.kk": "", "public_title.kk": ""} | row).items()}
    given = convert_form_inputs_to_regional_values(inputs)["gives"]["own-1"]
    assert tuple(given[name] and given[name]["ru"] for name in ("title", "public_title")) == expected
