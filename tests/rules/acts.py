"""Builds small calculating procedures on the steps of the bundled template, whose reports are `inspection` and `income`."""

from datetime import date
from functools import cache

import yaml

from shared.procedure.act import RegulationEdition
from shared.procedure.calculator import Calculator
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_procedure_file
from shared.procedure.figures import ReferenceAmount
from shared.procedure.format import Procedure
from shared.procedure.rule_checks import check_fields_and_rules

TEMPLATE_FOLDER = BUILT_IN_LEGAL_ACTS_DIR / "social-code-2026"
TEMPLATE_FILE = TEMPLATE_FOLDER / "targeted-assistance.yaml"
RECEIVED = date(2026, 2, 10)
ENTERED = {"poverty-line": {date(2026, 1, 1): ReferenceAmount(tenge="37060", source="Aktobe region")}}
FIELDS = """
- {code: a, type: number}
- {code: b, type: number}
- {code: p, type: yes-no}
- {code: q, type: yes-no}
- {code: d, type: date}
- {code: e, type: date}
- {code: note, type: text}
- {code: spare, type: number, required: false}
- {code: late, type: yes-no, entered_in: income}
- {code: colour, type: choice, options: [{code: red}, {code: green}, {code: blue}]}
- {code: cows, type: rows, fields: [{code: price, type: tenge}, {code: sold, type: yes-no}, {code: tag, type: text}]}
"""


@cache
def load_template() -> RegulationEdition:
    return load_procedure_file(TEMPLATE_FILE).edition


def add_titles(data):
    """Give everything that has a code a title, and mark it as assumed unless it is an option or cites a paragraph."""
    if isinstance(data, list):
        return [add_titles(entry) for entry in data]
    if not isinstance(data, dict):
        return data
    filled = {key: add_titles(value) for key, value in data.items()}
    if "code" in data:
        filled = {"title": dict.fromkeys(("kk", "ru", "en"), data["code"].capitalize()), **filled}
    return filled | ({"assumed": True} if "code" in data and len(data) > 1 and "paragraph" not in data else {})


def build_procedure_data(fields=FIELDS, rules="[]", grounds="[{code: other, assumed: true}]", what=None, **others):
    """The arguments are YAML texts or data."""
    given = {"fields": fields, "rules": rules, "grounds": grounds, "what": what or "[{code: help, tenge: 1}]", **others}
    parts = {key: add_titles(yaml.safe_load(part) if isinstance(part, str) else part) for key, part in given.items()}
    return load_template().procedure.model_dump(mode="json", by_alias=True, exclude_unset=True) | {
        "form": {"assumed": True, "fields": parts.pop("fields")},
        "refusal_grounds": parts.pop("grounds"),
        "gives": {"what": parts.pop("what")},
        **parts,
    }


def build_edition(**parts) -> RegulationEdition:
    procedure = Procedure.model_validate(build_procedure_data(**parts))
    assert check_fields_and_rules(procedure) == []
    return RegulationEdition(act=load_template().act, procedure=procedure)


@cache
def build_plain_edition() -> RegulationEdition:
    return build_edition()


def create_calculator(edition, answers, received=RECEIVED, decided=None) -> Calculator:
    return Calculator(edition, answers, received, decided, ENTERED)
