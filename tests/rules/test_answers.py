"""Answers are read as people write them, and refused with their path."""

from functools import partial

import pytest

from services.intake.cases.application.answer_corrections import do_members_keep_their_rows
from services.intake.cases.takeover.steps import list_reachable_steps
from shared.procedure.answers import check_answers, drop_unasked_answers
from shared.texts.amounts import find_unit_in_titles
from shared.texts.texts import load_field_error_texts
from tests.rules.acts import build_edition, create_calculator, load_template

EDITION = build_edition(
    fields="""
    - {code: age, type: integer, min: 0, max: 120, required: false}
    - {code: term, type: integer, required: false, title: {kk: Мерзім, ru: "Срок, месяцев", en: Term}}
    - {code: area, type: number, required: false}
    - {code: pay, type: tenge, required: false}
    - {code: day, type: date, required: false}
    - {code: child, type: iin, required: false}
    - {code: note, type: text, required: false}
    - {code: owns, type: yes-no, default: false}
    - {code: cows, type: rows, when: owns, max: 3, fields: [{code: tag, type: text}]}
    """,
    what="[{code: help, tenge: 1, once_for: cows.tag}]",
)


def check(written, edition=EDITION, **options):
    options.setdefault("steps", [None])
    checked = check_answers(edition.procedure, written, partial(create_calculator, edition), **options)
    assert all(any(f.error_type in text.types for text in load_field_error_texts().values()) for f in checked.faults)
    return {fault.path: fault.error_type for fault in checked.faults} or checked.answers


@pytest.mark.parametrize(
    ("code", "written", "stored"),
    [
        ("age", " 18,00", "18"),
        ("area", "1\N{NO-BREAK SPACE}200,125", "1200.125"),
        ("age", "18 шт.", "18"),
        ("term", "6 месяцев", "6"),
        ("area", "−0.5", "-0.5"),
        ("pay", "150 000,5 тг", "150000.50"),
        ("day", "5.2.2026 г.", "2026-02-05"),
        ("note", "Абай\r\nкөшесі,\x001\x1b", "Абай көшесі, 1"),
    ],
)
def test_answer_is_stored_in_one_form(code, written, stored):
    assert check({code: written, "owns": " "}) == {code: stored}


@pytest.mark.parametrize(
    ("written", "faults"),
    [
        (
            {"age": "1,000", "area": "1e3", "pay": "1.500"},
            {"age": "int_parsing", "area": "number_parsing", "pay": "thousands_marked"},
        ),
        ({"term": "1 жыл", "area": "5%", "pay": "30 МРП"}, dict.fromkeys(("term", "area", "pay"), "wrong_unit")),
        *(({"pay": pay}, {"pay": "thousands_in_words"}) for pay in ("3 млн тенге", "5 тыс.")),
        ({"age": "121", "pay": "-1"}, {"age": "less_than_equal", "pay": "greater_than_equal"}),
        ({"day": "30.02.2026", "child": "123456789012"}, {"day": "date_parsing", "child": "iin_parsing"}),
        ({"day": "0026-02-05", "owns": "perhaps"}, {"day": "date_greater_than", "owns": "bool_parsing"}),
        ({"tag": "x", "cows.0.tag": "x"}, {"tag": "extra_forbidden", "cows.0.tag": "extra_forbidden"}),
        ({"note": "Hi \ud83d"}, {"note": "string_unicode"}),
        ({"owns": "true", "cows": "1", "cows.1.tag": "\x01"}, {"cows.1.tag": "missing"}),
        ({"owns": "yes", "cows.1.tag": "x"}, {"owns": "bool_parsing"}),
        ({"owns": "true", "cows.1.tag": "KZT 01", "cows.2.tag": "КZТ 01"}, {"cows.2.tag": "repeated_in_rows"}),
        ({"cows.1.tag": "x"}, {"cows": "not_asked", "cows.1.tag": "not_asked"}),
        ({"owns": "true", "cows.2.tag": "x"}, {"cows.1.tag": "missing"}),
        ({"owns": "true", "cows.4.tag": "x"}, {"cows": "too_long"}),
        ({"owns": "true", "cows": "0", "cows.1.tag": "x"}, {"cows.1.tag": "extra_forbidden"}),
        ({"owns": "true", "cows.1.tag": "KZ 01-a", "cows.2.tag": "kz01A"}, {"cows.2.tag": "repeated_in_rows"}),
    ],
)
def test_wrong_answer_is_refused_at_its_path(written, faults):
    assert check(written) == faults


def test_form_without_rows_has_none_unless_answers_may_be_missing():
    assert check({"owns": "true"}) == {"owns": "true", "cows": "0"}
    assert check({"owns": "true"}, may_be_missing=True) == {"owns": "true"}


def test_each_step_answers_its_own_fields_for_the_whole_household():
    filed = {"household.1.born": "1990-01-01", "household.2.born": "2006-01-01", "household.2.away": "conscript"}
    template, size = load_template(), {"household": "2"}
    assert check(filed | {"conditional": "true"}, template, earlier=size) == {"conditional": "entered_elsewhere"}
    assert check(filed, template, earlier={"household": "3"}) == {"household.3.born": "missing"}
    report = partial(check, edition=template, steps=["income"], earlier=filed | size)
    assert report({"household.2.income": "5"}) == {
        "household.1.income": "missing",
        "household.2.income": "not_asked",
        "conditional": "missing",
    }


def test_answer_that_is_no_longer_asked_is_dropped():
    answers = {"owns": "false", "cows": "1", "cows.1.tag": "x"}
    assert drop_unasked_answers(answers, partial(create_calculator, EDITION)) == {"owns": "false"}


@pytest.mark.parametrize(("new", "keeps"), [("ABC", True), ("AC", True), ("BA", False), ("ACD", False), ("A", False)])
def test_corrected_household_keeps_its_rows_only_if_nobody_can_inherit_one(new, keeps):
    assert do_members_keep_their_rows(list("AB"), list(new)) is keeps


def test_running_case_cannot_be_imported_past_the_step_that_asks_for_answers():
    assert list_reachable_steps(load_template().procedure)[-1].code == "income"


@pytest.mark.parametrize(
    ("title", "unit"),
    [
        ("Доход (в месяц)", None),
        ("Расходы, в месяц", None),
        ("Срок, в месяцах", "months"),
        ("Наибольший грант в тенге", "tenge"),
        ("Наибольший грант в тыс. тенге", None),
    ],
)
def test_title_names_the_unit(title, unit):
    assert find_unit_in_titles(title) == unit
