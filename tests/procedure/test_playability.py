"""Lint refuses procedures that the services could not carry out, but an installation that has one still starts."""

from pathlib import Path

import pytest

from shared.procedure import playability
from shared.procedure.editions import InvalidRegulation, load_all_editions, load_editions_from_act_folder
from shared.procedure.format import Procedure
from shared.procedure.path_checks import check_all_procedure_paths
from tests.journeys.generated.procedures import SITTING, Data, build_chain, lint_procedure_data

APPROVED = (*SITTING, "approve-protocol", "notify")
DECIDED = ("determine", "notify")


def step(kind: str, *after: str, **more: object) -> Data:
    return {"kind": kind, **({"after": list(after)} if after else {}), **more}


def contract(*steps: str | Data, ends: dict[str, str] | None = None) -> Data:
    return build_chain(*steps, result="contract", ends=ends)


UNPLAYABLE_PROCEDURES = {
    "leave parts and parts_from out": build_chain(step("report", parts=["first", "second"]), *DECIDED),
    "write parts_from": contract(*SITTING[:-1], step("sign-protocol", parts_from=None), *APPROVED[-2:], "sign-contract"),
    "name each party": contract(*APPROVED, step("sign-contract", parts=["provider", "applicant", "provider"])),
    "let a step of kind sit come before it": contract("convene", *APPROVED[2:], "sign-contract"),
    "let a step of kind sign-protocol come": contract(*SITTING[:-1], *APPROVED[-2:], "sign-contract"),
    "sign-protocol.signed the case cannot continue": contract(
        *SITTING, step("approve-protocol", "sign-protocol.done"), "notify", "sign-contract"
    ),
    "could not be convened again after pass-on": contract("convene", "pass-on", *APPROVED[1:], "sign-contract"),
    "nothing is granted": contract(
        *APPROVED[:-1], "sign-contract", ends={"sign-contract": "contract"}
    ),
    "the case ends before draw-protocol": contract(
        *SITTING[:3], step("draw-protocol", "decide.granted"), *APPROVED[4:], "sign-contract",
        ends={"decide.refused": "refused", "sign-contract": "contract"},
    ),
    "a refusal needs a hearing": build_chain(*SITTING[:3], ends={"decide.refused": "refused", "decide.granted": "decision"}),
    "only one step of kind sign-contract": contract(*APPROVED, "sign-contract", step("sign-contract", code="again")),
    "assign are open at the same time": build_chain(
        "report", step("inquire", "register"), step("assign", "inquire"), step("send", "assign", "report"), *DECIDED
    ),
    "this end can never be reached": build_chain(
        *DECIDED, "pass-on", ends={"notify.refused": "refused", "notify.granted": "decision", "pass-on": "decision"}
    ),
    "although an official decided otherwise": build_chain(
        *SITTING, *DECIDED, "prepare-result", "issue", result="extract"
    ),
}  # fmt: skip


@pytest.mark.parametrize("fault", UNPLAYABLE_PROCEDURES)
def test_unplayable_procedure_is_refused_by_lint_and_still_loads(tmp_path: Path, fault: str) -> None:
    with pytest.raises(InvalidRegulation, match=fault):
        lint_procedure_data(tmp_path / "act", UNPLAYABLE_PROCEDURES[fault])
    assert load_editions_from_act_folder(tmp_path / "act")


def test_outcomes_that_nothing_depends_on_do_not_hide_a_later_path() -> None:
    """Fourteen reports have 16,384 combinations of outcomes. The fault lies in the second half of them."""
    reports = [step("report", code=f"report-{n}") for n in range(14)]
    data = build_chain("inquire", *reports, step("determine", "report-13", "inquire.complete"), "notify")
    [fault] = check_all_procedure_paths(Procedure.model_validate(data))
    assert "inquire.asked" in fault.message


def test_lint_says_so_if_there_are_too_many_paths(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(playability, "MAX_PROCEDURE_PATHS_TO_CHECK", 3)
    with pytest.raises(InvalidRegulation, match="more than 3 paths"):
        lint_procedure_data(tmp_path / "act", build_chain("inquire", step("report", only=["inquire.asked"]), *DECIDED))


def test_notice_that_waits_for_itself_is_reported(tmp_path: Path) -> None:
    with pytest.raises(InvalidRegulation, match="notify can never begin"):
        lint_procedure_data(tmp_path / "act", build_chain("determine", step("notify", "determine", "notify")))


def test_form_that_requires_an_amount_without_describing_it_asks_for_money() -> None:
    """Released editions could have such a form, and their contracts keep their sums and payment orders."""
    procedure = load_all_editions()["karaganda-2019/new-business-ideas"].edition.procedure
    form = procedure.form.model_copy(update={"project": {"type": "object", "required": ["title", "amount"]}})
    assert procedure.model_copy(update={"form": form}).asks_for_amount
