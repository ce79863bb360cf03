"""Input that looks valid but would put a wrong quantity or empty reasons into a decision."""

from decimal import Decimal

import pytest
from pydantic import TypeAdapter, ValidationError

from services.commission.benefits.entitlement.commands import (
    BenefitQuantity,
    CancelLastRepayment,
    CancelPaymentReturn,
    CancelWriteOff,
)
from services.intake.disputes.complaint.commands import SatisfyComplaint
from shared.web.commands import Command
from shared.web.printed_text import PrintedText


@pytest.mark.parametrize("written", ["100 тг", "₸100", "100\N{NO-BREAK SPACE}теңге"])
def test_quantity_with_a_currency_is_refused(written: str) -> None:
    with pytest.raises(ValidationError, match="currency_in_quantity"):
        TypeAdapter(BenefitQuantity).validate_python(written)


def test_quantity_may_have_a_decimal_comma() -> None:
    assert TypeAdapter(BenefitQuantity).validate_python("21,9") == Decimal("21.9")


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
