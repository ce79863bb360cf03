"""Tests that an impossible example case is rejected before it runs, with the error's location and how to fix it."""

from collections.abc import Callable
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml

from reglament.examples.checks import find_example_case_errors
from reglament.examples.format import ExampleCase
from shared.procedure.act import LegalActValidityPeriod
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_procedure_file
from shared.procedure.format import Procedure

Change = Callable[[dict[str, Any]], object]
IDEAS = "new-business-ideas"


@cache
def load_ideas_procedure(act: str) -> Procedure:
    return load_procedure_file(BUILT_IN_LEGAL_ACTS_DIR / act / f"{IDEAS}.yaml").edition.procedure


def faults_after_change(act: str, name: str, change: Change) -> list[tuple[str, str]]:
    """Apply a change to a copy of an example case and return the location and message of each fault."""
    case_data = yaml.safe_load((BUILT_IN_LEGAL_ACTS_DIR / act / "cases" / IDEAS / f"{name}.yaml").read_text())
    change(case_data)
    case_faults = find_example_case_errors(ExampleCase.model_validate(case_data), load_ideas_procedure(act))
    return [(".".join(map(str, fault.loc)), fault.message) for fault in case_faults]


IMPOSSIBLE_CHANGES: list[tuple[str, Change, str, str]] = [
    (
        "an outcome that no case has",
        lambda c: c["expect"].update(outcome="granted"),
        "expect.outcome",
        "this case cannot have the outcome granted; write refused or contract",
    ),
    (
        "an action left out",
        lambda c: c["expect"]["actions"].pop(1),
        "expect.actions",
        "check is missing, although the script completes it",
    ),
    (
        "an action that nobody does",
        lambda c: c["acts"].pop(8),
        "expect.actions.6.code",
        "notice can't be complete: no scripted action does notify",
    ),
    (
        "a step left out",
        lambda c: c["acts"].pop(1),
        "acts.1.do",
        "convene waits for check.admitted, but no earlier action does check",
    ),
    (
        "more votes than members",
        lambda c: c["acts"][4].update(in_favour=40),
        "acts.4.in_favour",
        "4 members can vote: the demo body has 5, with 1 absent",
    ),
    (
        "more votes than are present",
        lambda c: c["acts"][4].update(in_favour=4),
        "acts.4.in_favour",
        "4 members can vote: the demo body has 5, with 1 absent",
    ),
    (
        "more absent than members",
        lambda c: c["acts"][3].update(absent=6),
        "acts.3.absent",
        "the demo body has 5 members",
    ),
    (
        "a sitting in the past",
        lambda c: c["acts"][2].update(sitting="2019-11-20 10:00"),
        "acts.2.sitting",
        "the sitting must be later than 2019-11-27 11:00",
    ),
    (
        "time that goes back",
        lambda c: c["acts"][2].update(at="2019-11-26 11:00"),
        "acts.2.at",
        "2019-11-26 11:00 is before 2019-11-26 15:00, the time of the previous action",
    ),
    (
        "a receipt after its registration",
        lambda c: c["acts"][0].update(receipt="2019-11-25 10:30"),
        "acts.0.receipt",
        "2019-11-25 10:30 is later than 2019-11-25 10:10, when it is entered",
    ),
    (
        "a refused check and a sitting all the same",
        lambda c: c["acts"][1].update(outcome="refused", ground="incomplete-package"),
        "acts.2.do",
        "convene waits for check.admitted, but its outcome is refused",
    ),
]


class TestImpossibleGrantedCase:
    @pytest.mark.parametrize(
        ("case_name", "change", "location", "message"), IMPOSSIBLE_CHANGES, ids=[g[0] for g in IMPOSSIBLE_CHANGES]
    )
    def test_impossible_example_case_is_reported_with_its_location(
        self, case_name: str, change: Change, location: str, message: str
    ) -> None:
        assert (location, message) in faults_after_change("karaganda-2019", "granted", change)


class TestExampleCaseWithCall:
    def test_case_filed_before_the_call_opens_is_reported_with_the_call_dates(self) -> None:
        ((location, message),) = faults_after_change(
            "shymkent-2019", "refused", lambda c: c["acts"][0].update(receipt="2019-11-04 08:50")
        )
        assert location == "acts.0.receipt"
        assert message.startswith(
            "applications are accepted only during a call: 2019-11-04 09:00:00 – 2019-11-15 18:00:00,"
        )


class TestAWithdrawnCase:
    def test_withdrawn_case_cannot_expect_a_contract(self) -> None:
        case_faults = faults_after_change(
            "karaganda-2019", "withdrawn", lambda c: c["expect"].update(outcome="contract")
        )
        assert case_faults == [("expect.outcome", "this case cannot have the outcome contract; write withdrawn")]


def test_case_that_starts_before_the_act_is_in_force_is_reported() -> None:
    case_data = yaml.safe_load((BUILT_IN_LEGAL_ACTS_DIR / "karaganda-2019/cases" / IDEAS / "refused.yaml").read_text())
    later = LegalActValidityPeriod(since=date(2020, 1, 1), until=date(2021, 1, 1))
    [fault] = find_example_case_errors(
        ExampleCase.model_validate(case_data), load_ideas_procedure("karaganda-2019"), later
    )
    assert fault.message == "the act isn't in force on 2019-11-25; it applies from 2020-01-01 until 2021-01-01"


def test_skipped_step_does_not_need_to_be_performed() -> None:
    """The fire service found faults, so the fee is skipped.

    In this variant the head's decision follows the fee directly.
    """
    act = Path(__file__).parents[3] / "reglament/mysal-2023"
    text = (act / "guest-house.yaml").read_text().replace("after: [inspection]", "after: [fee]")
    refused = yaml.safe_load((act / "cases/guest-house/refused.yaml").read_text())
    assert (
        find_example_case_errors(ExampleCase.model_validate(refused), Procedure.model_validate(yaml.safe_load(text)))
        == []
    )
