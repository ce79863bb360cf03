"""Loading an act reports each mistake in its fields and expressions with its place and the offending name."""

import shutil

import pytest
from pydantic import ValidationError

from shared.operator_files import parse_operator_yaml
from shared.procedure.editions import InvalidRegulation, load_procedure_file
from shared.procedure.format import Procedure
from shared.procedure.path_checks import check_all_procedure_paths
from shared.procedure.rule_checks import check_fields_and_rules
from shared.procedure.rules import CalculationRule
from tests.rules.acts import TEMPLATE_FILE, TEMPLATE_FOLDER, build_procedure_data


def find_fault(data):
    (fault,) = check_fields_and_rules(Procedure.model_validate(data))
    return ".".join(map(str, fault.loc)), fault.message


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("colur", "colur; did you mean colour?"),
        ('colour == "pink"', "colour has no option pink"),
        ('"pink" in [colour]', "colour has no option pink"),
        ('end_of(d, "week")', "end_of has no option week"),
        ("a + d", "d is a date, but here it must be: a number"),
        ("a and p", "a is a number"),
        ("a if p else d", "d is a date"),
        ("colour < colour", "colour is an option"),
        ("count(cows.price)", "price is a number"),
        ("price", "price is a column of cows"),
        ("cows", "cows has rows"),
        ("cows.price", "cows.price is a whole column"),
        ("sum(cows.weight)", "column weight"),
        ("sum(a)", "sum reads one column"),
        ("min(a)", "min takes two or more"),
        ("add_months(d)", "add_months takes these values: a date, a number"),
        ("spare", "spare may stay unanswered"),
        ("round(a)", "there is no function round"),
        ('__import__("os")', "there is no function __import__"),
        ("a ** 2", "'a ** 2' cannot be read"),
        ("a % 2", "'%' cannot be read"),
        ("1e3", "'1e3' cannot be read"),
        ("1,5", "'1,5' cannot be read"),
        ("a # note", "'#' cannot be read"),
        ("а + 1", "'а' cannot be read"),  # The letter is Cyrillic.
        ("True", "'True' cannot be read"),
        ("a in cows", "cannot be read"),
        ("(a", "cannot be read"),
        ("", "cannot be read"),
        ("9" * 101, "more than 100 digits"),
        ("a + " * 125 + "1", "longer than 500 characters"),
        ("(" * 21 + "1" + ")" * 21, "more than 20 levels"),
        ("-" * 499 + "1", "more than 20 levels"),
    ],
    ids=lambda value: value[:30],
)
def test_mistake_in_an_expression(text, said):
    rules = [{"code": "wrong", "value": text}, {"code": "reader", "value": "wrong"}]
    place, message = find_fault(build_procedure_data(rules=rules))
    assert (place, said in message) == ("rules.0.value", True), message


@pytest.mark.parametrize(
    ("parts", "place", "said"),
    [
        ({"rules": "[{code: x, value: y}, {code: y, value: x + 1}]"}, "rules.0", "x → y → x"),
        ({"fields": "[{code: x, type: yes-no, when: x}]"}, "form.fields.0.when", "x → x"),
        ({"rules": "[{code: price, value: '1'}]"}, "rules.0.code", "price is already"),
        ({"obligations": "[{code: use, until: a}]"}, "obligations.0.until", "a is a number"),
        ({"obligations": "[{code: use, until: 'add_months(paid, mci)'}]"}, "obligations.0.until", "the figure mci"),
        ({"rules": "[{code: mci, value: '1'}]"}, "rules.0.code", "mci is already"),
        ({"rules": "[{code: x, for: a, value: '1'}]"}, "rules.0.for", "no rows a"),
        ({"rules": "[{code: x, cases: [{when: p, value: '1'}, {value: d}]}]"}, "rules.0.cases.1.value", "d is a date"),
        ({"grounds": "[{code: g, when: a}]"}, "refusal_grounds.0.when", "a is a number"),
        ({"what": "[{code: h, amount: a, every: month, until: b}]"}, "gives.what.0.until", "b is a number"),
        ({"what": "[{code: h, amount: a, once_for: cows.price}]"}, "gives.what.0.once_for", "available: cows.tag"),
        (
            {"documents": "[{code: x, when: y}]", "rules": "[{code: y, value: late}]"},
            "documents.0.when",
            "late is entered",
        ),
        ({"fields": "[{code: x, type: date, entered_in: send}]"}, "form.fields.0.entered_in", "send is not a step"),
        ({"fields": "[{code: x, type: integer, max: 5, default: 6}]"}, "form.fields.0.default", "6 is not a possible"),
        ({"fields": "[{code: household, type: text}]"}, "form.fields.0.code", "of the type rows"),
        (
            {
                "fields": "[{code: x, type: yes-no, entered_in: income}, {code: y, type: date, when: x, entered_in: inspection}]"
            },
            "form.fields.1.when",
            "x is entered in the step income",
        ),
    ],
)
def test_mistake_in_a_procedure(parts, place, said):
    found_place, message = find_fault(build_procedure_data(**parts))
    assert (found_place, said in message) == (place, True), message


@pytest.mark.parametrize(
    ("parts", "said"),
    [
        ({"fields": "[{code: x, type: choice}]"}, "a choice has options"),
        ({"fields": "[{code: x, type: date, min: 1}]"}, "only numbers and rows"),
        ({"fields": "[{code: x, type: rows, max: 501, fields: [{code: y, type: date}]}]"}, "up to 500"),
        ({"fields": "[{code: x, type: rows, fields: [{code: y, type: rows}]}]"}, "cannot be nested"),
        ({"fields": "[{code: month, type: date}]"}, "its own meaning"),
        ({"rules": "[{code: x, cases: [{when: p, value: '1'}]}]"}, "every case but the last"),
        ({"rules": [{"code": f"r{n}", "value": "1"} for n in range(201)]}, "at most 200"),
        ({"what": "[{code: h, amount: a, mci: 1}]"}, "state the amount"),
        ({"what": "[{code: h, amount: a, every: month, times: 2, until: d}]"}, "either times or until"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_keys_that_do_not_fit_together(parts, said):
    with pytest.raises(ValidationError, match=said):
        Procedure.model_validate(build_procedure_data(**parts))


def put_condition_on_step(action, when):
    data = build_procedure_data()
    next(entry for entry in data["actions"] if entry["code"] == action)["steps"][-1]["when"] = when
    return data


def test_step_depends_only_on_the_applicants_answers():
    assert "late is entered in the step income" in find_fault(put_condition_on_step("akim", "late"))[1]
    assert "no case goes without determine" in find_fault(put_condition_on_step("decision", "p"))[1]


def test_lint_follows_the_path_that_skips_a_step():
    faults = check_all_procedure_paths(Procedure.model_validate(put_condition_on_step("notice", "p")))
    assert "cannot continue" in faults[0].message


def test_mistake_is_reported_with_its_file_and_line(tmp_path):
    shutil.copy(TEMPLATE_FOLDER / "act.yaml", tmp_path)
    text = TEMPLATE_FILE.read_text().replace("/ members /", "/ memberz /")
    (path := tmp_path / "wrong.yaml").write_text(text)
    with pytest.raises(InvalidRegulation) as invalid:
        load_procedure_file(path)
    line = text[: text.index("memberz")].count("\n") + 1
    assert str(invalid.value).startswith(f"{path}:{line}: rules.3.value: there is no field, rule or figure memberz")


def read_rule(value):
    text = f"{{code: x, assumed: true, title: {{kk: X, ru: X, en: X}}, value: {value}}}"
    return parse_operator_yaml(TEMPLATE_FILE, text, CalculationRule, None).value


@pytest.mark.parametrize(
    ("value", "said"),
    [
        ('"150.000"', "write 150000 or 150"),
        ("1.500", "write 1500 or 1.5"),
        ('"min(a, 150,000)"', "'150,000' is ambiguous"),
        ('"date(2026, min(a, 1,5), 1)"', "'1,5' is ambiguous"),
        ('"year_of(d) > 2026-10-10"', "write it as date"),
        ('"d > 01.01.2026"', "write it as date"),
        ("2026-12-31", "write it as date"),
    ],
)
def test_number_or_date_that_would_be_misread_is_refused_in_a_file(value, said):
    with pytest.raises(InvalidRegulation, match=said):
        read_rule(value)


@pytest.mark.parametrize(
    "value", ["2", "1.50", "1.125", "0.500", "true", '"date(year_of(d),1,1)"', '"a in [1,2]"', '"min(a1,5)"']
)
def test_plain_value_needs_no_quotes_and_a_list_no_spaces(value):
    assert read_rule(value) == value.strip('"')
