"""A rule that is assumed has no paragraph. No text shows a gap, or Python's None, in its place."""

import re
from typing import Any

from reglament.client.timeline import format_paragraph_note
from reglament.law.lint.formatting import format_lint_report
from reglament.law.procedures.formatting import format_procedure
from services.intake.regulations.lint.report import lint_procedure
from shared.case.money.benefit_texts import describe_benefit
from shared.contracts.commission import Giving
from tests.intake.regulations.lint.acts import built_in_procedures, with_changes

GAP_PATTERN = re.compile(r"\(\)|None|, *$| in –")


def assume_everything(data: dict[str, Any]) -> None:
    benefits = data.get("gives", {}).get("what", ())
    for rule in (*data["actions"], *data["ends"], *benefits, *filter(None, [data.get("total")])):
        rule |= {"paragraph": None, "assumed": True}


def test_lint_and_show_print_no_gaps() -> None:
    texts = [with_changes(text, assume_everything) for text in built_in_procedures().values()]
    lines = [
        line
        for text in texts
        for line in (*format_lint_report(lint_procedure(text)), *format_procedure(text.edition, "en"))
    ]
    assert [line for line in lines if GAP_PATTERN.search(line)] == []
    assert any("in an assumption" in line for line in lines)


def test_calculation_of_an_assumed_benefit_ends_without_a_comma() -> None:
    procedure = with_changes(built_in_procedures()["sozak-2015/hardship"], assume_everything).procedure
    benefit = Giving.model_construct(what="cattle", count="100", figure="1982.00", sum="198200.00", payments=1)
    calculation = describe_benefit(procedure, benefit)["reckoning"]
    assert [text for text in calculation.values() if GAP_PATTERN.search(text)] == []


def test_timeline_cites_only_a_paragraph_that_exists() -> None:
    assert [format_paragraph_note({"paragraph": paragraph}) for paragraph in ("§5", None)] == [" (§5)", ""]
