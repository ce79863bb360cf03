"""Tests that the demo applicant can answer any question in a region's application form."""

import pytest
from jsonschema import Draft202012Validator

from reglament.examples.checks import find_example_case_errors
from reglament.examples.form_answers import build_demo_application_form_answers, find_valid_sample_value_for_field
from reglament.examples.loading import load_example_case
from shared.procedure.editions import load_all_editions

TENGE_SCHEMA = {"type": "string", "pattern": r"^[1-9][0-9]{0,11}(\.[0-9]{2})?$"}


@pytest.mark.parametrize(
    "schema",
    [
        TENGE_SCHEMA,
        {"type": "string", "format": "date"},
        {"type": "string", "pattern": "^[0-9]{6}$"},
        {"type": "string", "pattern": r"^\d{2}\.\d{2}\.\d{4}$"},
        {"type": "string", "minLength": 80},
        {"type": "string", "maxLength": 2},
        {"type": "string", "enum": ["сүт", "ет"]},
        {"type": "string", "pattern": "^[A-Z]{3}-[0-9]$", "examples": ["ABC-7"]},
    ],
    ids=lambda schema: schema.get("pattern") or "-".join(map(str, schema)),
)
def test_demo_applicant_finds_a_valid_answer_for_each_question_type(schema):
    assert Draft202012Validator(schema).is_valid(find_valid_sample_value_for_field("own_money", schema))


def test_demo_applicant_can_fill_every_built_in_form():
    for published in load_all_editions().values():
        form = published.edition.procedure.form.project
        assert Draft202012Validator(form).is_valid(build_demo_application_form_answers(form))


def test_lint_names_the_question_that_needs_an_example():
    published, example_case = load_example_case("karaganda-2019/new-business-ideas", "granted")
    procedure = published.edition.procedure
    schema = procedure.form.project["properties"] | {"plot": {"type": "string", "pattern": "^[A-Z]{3}-[0-9]$"}}
    project = procedure.form.project | {"properties": schema, "required": ["title", "amount", "plot"]}
    other = procedure.model_copy(update={"form": procedure.form.model_copy(update={"project": project})})
    [fault] = find_example_case_errors(example_case, other)
    assert "has no answer to plot" in fault.message
