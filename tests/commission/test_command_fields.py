"""Input that looks valid but would put a wrong quantity or empty reasons into a decision."""

import pytest
from pydantic import TypeAdapter, ValidationError

from services.commission.benefits.entitlement.calculation import validate_benefit_proposal
from services.commission.benefits.entitlement.commands import (
    BenefitQuantity,
    CancelLastRepayment,
    CancelPaymentReturn,
    CancelWriteOff,
)
from services.intake.disputes.complaint.commands import SatisfyComplaint
from shared.procedure.amounts import UnitDoesNotFit
from shared.procedure.editions import load_all_editions
from shared.web.commands import Command
from shared.web.printed_text import PrintedText


def propose_help_in_mci(written: str) -> str:
    gives = load_all_editions()["sozak-2015/hardship"].edition.procedure.gives
    assert gives
    return validate_benefit_proposal(gives, "hardship", TypeAdapter(BenefitQuantity).validate_python(written)).count


@pytest.mark.parametrize("written", ["100 тг", "₸100", "100\N{NO-BREAK SPACE}теңге", "20%"])
def test_quantity_in_another_unit_than_the_benefits_is_refused(written: str) -> None:
    with pytest.raises(UnitDoesNotFit):
        propose_help_in_mci(written)


@pytest.mark.parametrize("written", ["21,9", "21,9 МРП", "21.90АЕК"])
def test_quantity_may_have_a_decimal_comma_and_the_benefits_unit(written: str) -> None:
    assert propose_help_in_mci(written) == "21.9"


def test_reasons_of_invisible_characters_are_refused_as_empty() -> None:
    with pytest.raises(ValidationError, match="string_too_short"):
        TypeAdapter(PrintedText).validate_python("\N{ZERO WIDTH SPACE} \N{WORD JOINER}")


@pytest.mark.parametrize("reasons", ["\N{ZERO WIDTH SPACE}", "Дұрыс \N{ROCKET}"])
def test_answer_to_a_complaint_needs_reasons_that_can_be_printed(reasons: str) -> None:
    with pytest.raises(ValidationError):
        SatisfyComplaint(reasons=reasons)


@pytest.mark.parametrize(
    ("command", "field"),
    [(CancelPaymentReturn, "payment"), (CancelLastRepayment, "repayment"), (CancelWriteOff, "write_off")],
)
def test_entry_number_may_be_a_string_but_not_a_boolean(command: type[Command], field: str) -> None:
    assert getattr(command.model_validate({field: "1", "reason": "Қате."}), field) == 1
    with pytest.raises(ValidationError, match="int_type"):
        command.model_validate({field: True, "reason": "Қате."})
