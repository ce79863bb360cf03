"""Tests of command forms, from the JSON Schema to the request body."""

from types import SimpleNamespace

import pytest

from services.portal.api_client import ApiError
from services.portal.attachments import upload_chosen_files
from services.portal.forms import (
    FormField,
    attach_errors_to_fields,
    build_form_fields,
    build_request_body,
    get_form_field_kind,
    restore_submitted_values,
)

SCHEMA = {
    "type": "object",
    "required": ["starts_at", "project"],
    "properties": {
        "digest": {"const": "sha256:abc"},
        "project": {
            "title": "Проект",
            "required": ["title", "amount"],
            "properties": {
                "title": {"type": "string", "title": "Название"},
                "amount": {"type": "string", "format": "money", "title": "Сумма"},
                "jobs": {"type": "integer", "title": "Рабочие места"},
            },
        },
        "starts_at": {"type": "string", "format": "date-time", "title": "Начало"},
        "representative": {
            "title": "Представитель",
            "required": ["name"],
            "properties": {
                "name": {"type": "string", "title": "Имя"},
                "consent": {"type": "boolean", "title": "Согласен"},
                "number": {"type": "string", "format": "digits", "title": "ЖСН"},
            },
        },
        "documents": {
            "title": "Документы",
            "type": "array",
            "format": "documents",
            "upload": "/api/x",
            "oneOf": [{"const": "plan", "title": "План"}, {"const": "identity", "title": "Удостоверение"}],
        },
    },
}


class FakeScan:
    filename = "plan.pdf"
    content_type = "application/pdf"

    async def read(self):
        return b"%PDF-1.4"


async def no_options(_):
    return []


async def body_for(**submitted):
    fields = await build_form_fields(SCHEMA, no_options)
    values = {
        name.replace("__", "."): value if isinstance(value, list) else [value] for name, value in submitted.items()
    }
    return build_request_body(SCHEMA, fields, values, "Asia/Almaty")


async def test_required_fields_come_first_and_constants_are_hidden():
    fields = await build_form_fields(SCHEMA, no_options)
    assert [f.name for f in fields] == ["starts_at", "project", "representative", "documents"]


async def test_typed_time_is_read_in_the_acts_time_zone():
    assert (await body_for(starts_at="2019-12-12T15:00"))["starts_at"] == "2019-12-12T09:00:00+00:00"


async def test_two_digit_year_is_still_converted_to_utc():
    """In that year, Almaty's UTC offset is its local mean time, +5:07:48."""
    assert (await body_for(starts_at="0019-12-12T15:00"))["starts_at"] == "0019-12-12T09:52:12+00:00"


async def test_amount_is_left_for_the_api_to_parse():
    assert (await body_for(project__amount=" 3 000,50 тг. "))["project"]["amount"] == "3 000,50 тг."


def test_date_field_with_options_is_a_choice():
    months = [{"const": "2015-11-01", "title": "11.2015"}]
    assert [get_form_field_kind({"type": "string", "format": "date", **more}) for more in ({"oneOf": months}, {})] == [
        "choice",
        "day",
    ]


async def test_id_number_accepts_spaces_between_digits():
    assert (await body_for(representative__number="900101 300017"))["representative"]["number"] == "900101300017"


@pytest.mark.parametrize("submitted", ["десять", "--5", "2,5", "9" * 5000])
async def test_malformed_integer_is_passed_to_the_api_unchanged(submitted):
    assert (await body_for(project__jobs=submitted))["project"]["jobs"] == submitted


async def test_choice_is_sent_with_its_schema_type():
    schema = {
        "properties": {
            "year": {"type": "integer", "default": 2022, "oneOf": [{"const": 2022, "title": "2022"}]},
            "fact": {"type": "object", "oneOf": [{"const": {"amount": "1.00"}, "title": "1"}]},
        }
    }
    year, fact_field = await build_form_fields(schema, no_options)
    assert year.value == year.options[0]["const"] == "2022"
    submitted = {"year": ["2022"], "fact": [fact_field.options[0]["const"]]}
    assert build_request_body(schema, [year, fact_field], submitted, None) == {
        "year": 2022,
        "fact": {"amount": "1.00"},
    }
    too_deep = "[" * 5000 + "]" * 5000
    assert build_request_body(schema, [fact_field], {"fact": [too_deep]}, None) == {"fact": too_deep}


async def test_empty_optional_group_is_omitted():
    assert "representative" not in await body_for(starts_at="2019-12-12T15:00", representative__name=" ")


async def test_document_is_sent_as_a_scan_or_a_sheet_count():
    body = await body_for(**{"documents.plan.kept": "d1:plan.pdf", "documents.identity.sheets": "2"})
    assert body["documents"] == [
        {"code": "plan", "digest": "d1", "more_digests": []},
        {"code": "identity", "sheets": 2},
    ]


async def test_submitted_values_are_restored_in_the_form():
    fields = await build_form_fields(SCHEMA, no_options)
    restore_submitted_values(fields, {"project.title": ["Наубайхана"], "documents.identity.sheets": ["2"]})
    value_by_name = {f.name: f.value for top in fields for f in top.self_and_nested_fields}
    assert value_by_name["project.title"] == "Наубайхана"
    assert value_by_name["documents"] == {"identity.sheets": "2"}


async def test_error_is_attached_to_its_field_and_listed_in_the_summary():
    fields = await build_form_fields(SCHEMA, no_options)
    summary = attach_errors_to_fields(
        fields, {"errors": [{"pointer": "/project/amount", "what": "Напишите сумму цифрами"}]}
    )
    assert summary == [("project.amount", "Сумма: Напишите сумму цифрами.")]
    assert {f.name for top in fields for f in top.self_and_nested_fields if f.wrong} == {"project.amount"}


@pytest.mark.parametrize(
    ("details", "expected_summary"),
    [
        ({"title": "Формат файла не распознан"}, [("documents", "Документы: План: Формат файла не распознан.")]),
        (
            {
                "title": "Не всё заполнено верно",
                "errors": [{"pointer": "/number", "what": "Контрольная цифра неверна"}],
            },
            [("applicant.number", "ИИН: Контрольная цифра неверна.")],
        ),
    ],
)
async def test_rejected_scan_error_names_the_document_or_the_applicants_number(details, expected_summary):
    async def reject_upload(*_, **__):
        raise ApiError(422, details)

    number = {"title": "Кто подаёт", "properties": {"number": {"type": "string", "title": "ИИН"}}}
    schema = {"properties": {"applicant": number, "documents": SCHEMA["properties"]["documents"]}}
    fields = await build_form_fields(schema, no_options)
    with pytest.raises(ApiError) as problem:
        await upload_chosen_files(
            SimpleNamespace(api=SimpleNamespace(send_command=reject_upload)),
            fields,
            {"documents.plan.scan": [FakeScan()]},
        )
    assert attach_errors_to_fields(fields, problem.value.details) == expected_summary


async def test_fields_with_the_same_title_are_prefixed_with_their_group():
    names = {"type": "object", "properties": {"kk": {"type": "string", "title": "На казахском"}}}
    schema = {"properties": {"name": names | {"title": "Отдел"}, "akimat": names | {"title": "Акимат"}}}
    api_problem = {"errors": [{"pointer": "/akimat/kk", "what": "Пусто"}]}
    assert attach_errors_to_fields(await build_form_fields(schema, no_options), api_problem) == [
        ("akimat.kk", "Акимат. На казахском: Пусто.")
    ]


def test_bullet_pasted_from_word_is_sent_as_a_standard_sign():
    schema = {"properties": {"reasons": {"type": "string"}}}
    fields = [FormField("reasons", "lines", "Reasons", None, True, schema["properties"]["reasons"])]
    assert build_request_body(schema, fields, {"reasons": ["\uf0b7 ≤ 10 %"]}, None) == {"reasons": "• ≤ 10 %"}


async def test_documents_and_then_the_required_confirmation_follow_what_is_typed():
    properties = {
        "consent": {"type": "boolean"},
        "documents": {"type": "array", "format": "documents"},
        "address": {"type": "string"},
    }
    fields = await build_form_fields({"properties": properties, "required": [*properties]}, None)
    assert [field.name for field in fields] == ["address", "documents", "consent"]


async def test_spaces_reach_the_api_as_an_empty_text_where_only_the_form_requires_a_field():
    lines = {"type": "string", "title": "Мүшелер", "maxLength": 8000, "send_blank": True}
    schema = {"required": ["members"], "properties": {"members": lines, "note": lines}}
    fields = await build_form_fields(schema, no_options)
    assert build_request_body(schema, fields, {"members": [" \r\n"], "note": [" "]}, None) == {"members": ""}


@pytest.mark.parametrize(
    ("schema", "index", "target"), [({}, 1, "household"), ({"part_of": "project.household"}, 2, "household.2.number")]
)
def test_error_in_a_list_of_people_names_the_person(schema, index, target):
    people = FormField("household", "people", "Family", None, False, schema, value={"0.name": "Asan", "2.name": "Dana"})
    problem = {"errors": [{"pointer": f"/household/{index}/number", "what": "The IIN is wrong"}]}
    assert attach_errors_to_fields([people], problem) == [(target, "Family: Dana. The IIN is wrong.")]


def test_error_in_a_typed_number_gives_the_limit():
    age = FormField("age", "text", "Age", None, True, {"typed": True, "format": "decimal"})
    problem = {"errors": [{"pointer": "/age", "what": "Too large", "how": "The largest value is 120."}]}
    assert attach_errors_to_fields([age], problem) == [("age", "Age: Too large. The largest value is 120.")]
