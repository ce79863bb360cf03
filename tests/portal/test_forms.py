"""A command's form, from its schema to what is sent."""

import pytest

from services.portal.forms import body_of, fields_of, keep, kind_of, mark
from services.portal.interface import Problem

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


class Scan:
    filename, size = "plan.pdf", 8


async def no_options(_):
    return []


async def upload(scan, to):
    return f"digest of {scan.size} bytes"


async def sent(**typed):
    fields = await fields_of(SCHEMA, no_options)
    given = {name.replace("__", "."): value if isinstance(value, list) else [value] for name, value in typed.items()}
    return await body_of(SCHEMA, fields, given, "Asia/Almaty", upload)


async def test_what_has_to_be_answered_comes_first_and_what_is_given_isnt_asked():
    fields = await fields_of(SCHEMA, no_options)
    assert [f.name for f in fields] == ["starts_at", "project", "representative", "documents"]


async def test_the_clock_on_the_wall_is_the_acts():
    assert (await sent(starts_at="2019-12-12T15:00"))["starts_at"] == "2019-12-12T09:00:00+00:00"


async def test_a_year_typed_with_two_digits_is_still_an_instant():
    """Almaty was 5:07:48 ahead then."""
    assert (await sent(starts_at="0019-12-12T15:00"))["starts_at"] == "0019-12-12T09:52:12+00:00"


@pytest.mark.parametrize(
    "typed", ["3 000 000,50", "3000000.50", " 3\u00a0000\u00a0000,50 ", "3 000 000,50 тг.", "3000000,50 ₸"]
)
async def test_a_sum_is_taken_as_people_write_it(typed):
    assert (await sent(project__amount=typed))["project"]["amount"] == "3000000.50"


def test_a_day_among_those_there_are_is_chosen_and_not_typed():
    months = [{"const": "2015-11-01", "title": "11.2015"}]
    assert [kind_of({"type": "string", "format": "date", **more}) for more in ({"oneOf": months}, {})] == [
        "choice",
        "day",
    ]


async def test_a_number_is_taken_with_the_blanks_that_papers_have():
    assert (await sent(representative__number="900101 300017"))["representative"]["number"] == "900101300017"


@pytest.mark.parametrize("typed", ["--5", "2,5", "9" * 5000])
async def test_what_is_no_number_is_left_to_the_interface_to_refuse(typed):
    assert (await sent(project__jobs=typed))["project"]["jobs"] == typed


async def test_a_choice_is_sent_as_the_schema_has_it():
    schema = {
        "properties": {
            "year": {"type": "integer", "default": 2022, "oneOf": [{"const": 2022, "title": "2022"}]},
            "fact": {"type": "object", "oneOf": [{"const": {"amount": "1.00"}, "title": "1"}]},
        }
    }
    year, fact = await fields_of(schema, no_options)
    assert year.value == year.options[0]["const"] == "2022"
    typed = {"year": ["2022"], "fact": [fact.options[0]["const"]]}
    assert await body_of(schema, [year, fact], typed, None, upload) == {"year": 2022, "fact": {"amount": "1.00"}}


async def test_a_group_in_which_nothing_was_typed_is_left_out():
    assert "representative" not in await sent(starts_at="2019-12-12T15:00", representative__name=" ")


async def test_a_document_is_a_scan_or_sheets_of_paper():
    body = await sent(**{"documents.plan.scan": Scan(), "documents.identity.sheets": "2"})
    assert body["documents"] == [{"code": "plan", "digest": "digest of 8 bytes"}, {"code": "identity", "sheets": 2}]


async def test_what_is_no_number_is_sent_as_it_was_typed_for_the_interface_to_say_so():
    assert (await sent(project__jobs="десять"))["project"]["jobs"] == "десять"


async def test_what_was_typed_stands_in_the_form_again():
    fields = await fields_of(SCHEMA, no_options)
    keep(fields, {"project.title": ["Наубайхана"], "documents.identity.sheets": ["2"]})
    every = {f.name: f.value for top in fields for f in top.every}
    assert every["project.title"] == "Наубайхана"
    assert every["documents"] == {"identity.sheets": "2"}


async def test_an_error_stands_beside_its_field_and_in_the_summary():
    fields = await fields_of(SCHEMA, no_options)
    summary = mark(fields, {"errors": [{"pointer": "/project/amount", "what": "Напишите сумму цифрами"}]})
    assert summary == [("project.amount", "Сумма: Напишите сумму цифрами.")]
    assert {f.name for top in fields for f in top.every if f.wrong} == {"project.amount"}


@pytest.mark.parametrize(
    ("told", "marked"),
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
async def test_a_scan_that_isnt_taken_says_which_one_or_whose_number_is_wrong(told, marked):
    async def refused(scan, to):
        raise Problem(422, told)

    number = {"title": "Кто подаёт", "properties": {"number": {"type": "string", "title": "ИИН"}}}
    schema = {"properties": {"applicant": number, "documents": SCHEMA["properties"]["documents"]}}
    fields = await fields_of(schema, no_options)
    with pytest.raises(Problem) as problem:
        await body_of(schema, fields, {"documents.plan.scan": [Scan()]}, None, refused)
    assert mark(fields, problem.value.told) == marked


async def test_fields_that_are_called_alike_are_told_apart_by_their_groups():
    names = {"type": "object", "properties": {"kk": {"type": "string", "title": "На казахском"}}}
    schema = {"properties": {"name": names | {"title": "Отдел"}, "akimat": names | {"title": "Акимат"}}}
    wrong = {"errors": [{"pointer": "/akimat/kk", "what": "Пусто"}]}
    assert mark(await fields_of(schema, no_options), wrong) == [("akimat.kk", "Акимат. На казахском: Пусто.")]
