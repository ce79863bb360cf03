"""A department's own criteria, pass mark, quorum and figures, and the lint of its ranking's time limit."""

import json
from datetime import date, datetime
from pathlib import Path
from typing import Any

import pytest
from pydantic import ValidationError

from services.intake.regulations.act.commands import CopyLegalActForRegion
from services.intake.regulations.act.regional_copy import write_regional_copy_of_act
from services.intake.regulations.act.values.changes import apply_requested_values_to_procedure
from services.intake.regulations.act.values.commands import FirstCallValue, ProcedureValues, QuorumValue
from services.intake.regulations.act.values.current import dump_editable_settings
from services.intake.regulations.act.values.files import write_regional_values_into_copied_act
from services.intake.regulations.act.values.first_call import build_first_call
from services.intake.regulations.act.values.refusals import SettlementsRequired
from services.intake.regulations.lint.ranking import find_early_ranking_limit
from shared.identity.roles import Role
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_all_editions, load_editions_from_act_folder
from shared.procedure.format import Procedure
from shared.refusal import Refused
from tests.intake.intake_client import IntakeClient
from tests.intake.regulations.publishing import REGION_DETAILS

TEMPLATE = "example-grants-2026/innovation"
TITLE = {"kk": "Туризм", "ru": "Туризм", "en": "Tourism"}


def load_data(code: str = TEMPLATE) -> dict[str, Any]:
    return json.loads(load_all_editions()[code].text)["procedure"]


def write_copy(code: str, folder: Path, **fields: Any) -> str:
    """Return the text of all the copy's files."""
    act, procedure = code.split("/")
    command = CopyLegalActForRegion(**REGION_DETAILS | fields)
    write_regional_copy_of_act(BUILT_IN_LEGAL_ACTS_DIR / act, procedure, command, folder)
    write_regional_values_into_copied_act(folder, procedure, command)
    return "".join(path.read_text() for path in folder.rglob("*.yaml"))


@pytest.mark.parametrize(
    ("values", "code", "field"),
    [
        ({"scores": {"need": None, "plan": None}}, "last-criterion-removed", "scores"),
        ({"scores": {"need": None, "plan": {"most": 9}}}, "pass-mark-out-of-reach", "pass_mark"),
        ({"expertise": {"own": {"most": 5}}}, "value-needs-title", "expertise/own/title"),
        ({"expertise": {"own": {"title": TITLE}}}, "criterion-needs-points", "expertise/own/most"),
        ({"expertise": {"mistyped": None}}, "value-not-in-procedure", "expertise/mistyped"),
        ({"rules": {"least_own_percent": {"value": 200}}}, "value-contradicts-procedure", "rules/least_own_percent"),
        ({"rules": {"report_months": {"value": "1,5"}}}, "value-contradicts-procedure", "rules/report_months"),
        ({"rules": {"ceiling": {"value": "1000 МРП"}}}, "unit-does-not-fit", "rules/ceiling/value"),
        ({"rules": {"report_months": {"value": "1 год"}}}, "unit-does-not-fit", "rules/report_months/value"),
    ],
)
def test_value_that_would_block_the_competition_is_refused(values: dict[str, Any], code: str, field: str) -> None:
    with pytest.raises(Refused) as refused:
        apply_requested_values_to_procedure(load_data(), ProcedureValues(**values))
    assert (refused.value.code(), refused.value.field) == (code, f"/values/{field}")


def test_value_may_be_written_with_its_own_unit() -> None:
    rules = {"ceiling": "3 000 000 тенге", "least_own_percent": "25%", "report_months": "2 ай"}
    values = {
        "rules": {code: {"value": value} for code, value in rules.items()},
        "scores": {"need": {"most": "20 баллов"}},
        "pass_mark": {"value": "12,5 балла"},
        "quorum": {"comparison": "at_least", "share": "75 %"},
    }
    procedure = apply_requested_values_to_procedure(load_data(), ProcedureValues(**values))
    stored = dump_editable_settings(procedure, {})
    assert [stored["rules"][code]["value"] for code in rules] == ["3000000", "25", "2"]
    assert stored["scores"]["need"]["most"] == 20
    assert (stored["pass_mark"]["value"], stored["quorum"]["share"]) == ("12.5", "3/4")


@pytest.mark.parametrize(
    "values",
    [
        {"pass_mark": {"value": "12 МРП"}},
        {"asks": {"mci": "300 тг"}},
        {"asks": {"tenge": "300 АЕК"}},
        {"means": {"percent": "2 МРП"}},
    ],
)
def test_value_in_another_unit_is_refused(values: dict[str, Any]) -> None:
    with pytest.raises(ValidationError, match="wrong_unit"):
        ProcedureValues(**values)


def test_call_cannot_close_on_a_day_without_a_time() -> None:
    with pytest.raises(ValidationError) as invalid:
        FirstCallValue(opens="2031-02-03", closes="2031-02-21")
    [error] = invalid.value.errors()
    assert (error["loc"], error["ctx"]["error"].code()) == (("closes",), "call-needs-closing-hour")


@pytest.mark.parametrize(
    ("comparison", "share"),
    [("at_least", "0,5 МРП"), ("at_least", "5"), ("at_least", "0"), ("more_than", "1"), ("more_than", "2/3")],
)
def test_impossible_quorum_is_refused(comparison: str, share: str) -> None:
    with pytest.raises(ValidationError):
        QuorumValue(comparison=comparison, share=share)


@pytest.mark.parametrize(
    "change",
    [{"tenge": None}, {"opens": "2026-01-31T09:00"}, {"closes": "2026-02-09T18:00"}, {"opens": "2026-04-01T09:00"}],
)
def test_first_call_must_be_able_to_take_place(change: dict[str, str | None]) -> None:
    call = FirstCallValue(**{"opens": "2026-02-02T09:00", "closes": "2026-03-02T18:00", "tenge": "100"} | change)
    now = datetime.fromisoformat("2026-02-10T10:00+05:00")
    with pytest.raises(Refused) as refused:
        build_first_call(load_all_editions()[TEMPLATE].edition, call, date(2026, 2, 1), now, "/values")
    assert refused.value.field == "/values/first_call"


@pytest.mark.parametrize(("code", "old"), [(TEMPLATE, "нновац"), ("karaganda-2019/innovation-projects", "инкубир")])
def test_copy_keeps_nothing_of_the_old_title(code: str, old: str, tmp_path: Path) -> None:
    assert old not in write_copy(code, tmp_path, values={"title": {"name": TITLE}})


def test_copy_needs_settlements_only_if_a_procedure_uses_them(tmp_path: Path) -> None:
    write_copy("example-2026/competition", tmp_path, only_own_units=True)
    assert [published.edition.act.units for published in load_editions_from_act_folder(tmp_path)] == [{}]
    with pytest.raises(SettlementsRequired):
        write_copy("example-2026/competition", tmp_path, only_own_units=True, also=["hardship"])


@pytest.mark.parametrize(
    ("change", "before"),
    [
        ({"from": {"first": "examine"}}, "close"),
        ({"from": {"first": "convene"}}, None),
        ({"term": {"working_days": 16}}, "steps"),  # The check, the sending and the expertise have 5 + 2 + 10.
        ({"term": {"working_days": 17}}, None),
    ],
)
def test_lint_reports_a_ranking_that_is_due_before_it_can_close(change: dict[str, Any], before: str | None) -> None:
    data = load_data()
    next(action for action in data["actions"] if action["code"] == "sitting").update(change)
    early = find_early_ranking_limit(Procedure.model_validate(data))
    assert (early and early.before) == before


async def test_copy_gets_no_notes_on_steps_that_its_form_cannot_change(counter: IntakeClient) -> None:
    copy = REGION_DETAILS | {"values": {"compared": True}}
    await counter.post("/procedures/karaganda-2019/innovation-projects/takeover", copy, Role.OPERATOR, provider=None)
    acts = (await counter.get("/acts", Role.OPERATOR, provider=None)).json()
    [note] = next(act for act in acts if act["code"] == copy["code"])["undecided"]
    assert "89" in note["what"]  # The total differs from the sum of the time limits, which the form can change.
