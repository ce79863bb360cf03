"""Checks that a procedure with a fee can refuse an unpaid application."""

from collections.abc import Iterator

from shared.procedure.checks import RegulationFault
from shared.procedure.format import Procedure
from shared.texts.sentences import translate_message


def check_service_fee_definition(procedure: Procedure) -> Iterator[RegulationFault]:
    if (fee := procedure.fee) is None:
        return
    grounds = [ground.code for ground in procedure.refusal_grounds if ground.shown_by is None]
    if fee.ground not in grounds:
        message = "{ground} must be one of the refusal_grounds that have no shown_by; available: {known}"
        yield RegulationFault(("fee", "ground"), translate_message(message, ground=fee.ground, known=grounds))
    if not any(step.kind == "check" for _, step in procedure.steps.values()):
        message = "an unpaid application is refused before it is admitted: add a step of the kind check"
        yield RegulationFault(("fee",), translate_message(message))
    if procedure.people:
        yield RegulationFault(("fee",), translate_message("a list of people has no fee: leave out fee"))
