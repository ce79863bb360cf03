"""The lint warning about a one-time sum that no stop claims back. It never makes the lint fail."""

from collections.abc import Iterator

from services.intake.regulations.lint.finding import ProcedureLintInput
from shared.procedure.checks import RegulationFault
from shared.procedure.general_law import list_grounds_open_to_claim
from shared.texts.sentences import translate_message


def find_stops_that_claim_nothing(text: ProcedureLintInput) -> Iterator[RegulationFault]:
    gives = text.procedure.gives
    if gives and any(not (one.every or one.valid) for one in gives.what) and list_grounds_open_to_claim(gives.stops):
        message = translate_message(
            "no ground for a stop claims a paid one-time sum back; set claims_paid_sum to true or false on each"
        )
        yield RegulationFault(("gives", "stops"), message)
