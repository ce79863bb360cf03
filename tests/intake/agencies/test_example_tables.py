"""How the example connectors reconcile several rows about one subject."""

import runpy
from pathlib import Path
from typing import Any

import pytest

from tests.intake.intake_client import IIN
from tests.support.examples import EXAMPLES_FOLDER


@pytest.fixture(autouse=True)
def examples_on_path(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(EXAMPLES_FOLDER)


def call(connector: str, function: str, file: Path, lines: list[str], *arguments: object) -> Any:
    file.with_suffix(".csv").write_text("\n".join(lines))
    return runpy.run_path(str(EXAMPLES_FOLDER / f"{connector}.py"))[function](file.with_suffix(".csv"), *arguments)


@pytest.mark.parametrize(
    ("records", "answer"),
    [
        (["yes,2019-03-01", "no,2021-07-09", "yes,2020-01-01"], "no"),
        (["yes,", "no,"], "no"),
        (["yes,2019-03-01", "no,"], "unknown"),
    ],
)
def test_latest_record_counts(tmp_path: Path, records: list[str], answer: str) -> None:
    lines = ["number,question,answer,as_of", *(f"{IIN},alive,{record}" for record in records)]
    assert call("register", "look_up", tmp_path / "records", lines, IIN, "alive")["answer"] == answer


def test_fee_may_be_paid_in_parts_that_each_count_once(tmp_path: Path) -> None:
    lines = ["reference,number,amount", f"A,{IIN},3000", f"A,{IIN},3000.00", f"B,{IIN},2 000"]
    answers = [
        call("payment_gateway", "check_payment", tmp_path / "payments", lines, case, IIN, fee)
        for case, fee in (("dear", "6000"), ("first", "5000"), ("first", "5000"), ("second", "2000"))
    ]
    assert [answer.get("reference", answer["answer"]) for answer in answers] == ["no", "A, B", "A, B", "no"]


def test_outcomes_of_a_line_are_reported_in_the_order_of_their_days(tmp_path: Path) -> None:
    order = "/api/commission/v1/orders/pay-lists/office/1"
    rows = (
        "1,returned,2021-02-05",
        "2,returned,2021-02-03",
        "1,paid,2021-02-03",
        "2,paid,2021-02-03",
        "1,paid,2021-02-04",
    )
    plan = call(
        "treasury", "plan_reports", tmp_path / "bank", ["order,line,outcome,on", *(f"{order},{r}" for r in rows)]
    )
    assert [[(line["line"], line["outcome"]) for line in report] for report in plan[order]] == [
        [(1, "paid"), (2, "paid")],
        [(2, "returned"), (1, "returned")],
    ]
