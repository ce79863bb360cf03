"""Find the benefit that an organisation requests for a list of recipients, and the holiday or memorial day on which it
is given.
"""

from collections.abc import Iterator
from datetime import date, datetime, time

from services.intake.cases.application.commands import RegisterApplication
from services.intake.cases.application.refusals import RequestedBenefitNotSpecified
from shared.calendar.calendar import Calendar
from shared.procedure.benefits import BenefitDefinition
from shared.procedure.format import Procedure
from shared.refusal import Refused


def check_recipient_list_specifies_benefit(command: RegisterApplication, procedure: Procedure) -> Iterator[Refused]:
    if procedure.people and find_benefit_for_recipient_list(command.what, procedure) is None:
        yield RequestedBenefitNotSpecified()


def find_benefit_for_recipient_list(code: str | None, procedure: Procedure) -> BenefitDefinition | None:
    """Return the benefit with this code, or None if the procedure does not accept lists of benefit recipients."""
    return procedure.gives.find_benefit(code) if procedure.people and procedure.gives else None


def get_commemorative_day_start(benefit: BenefitDefinition, receipt: datetime, calendar: Calendar) -> datetime:
    """Return the local midnight that starts the holiday or memorial day on which a benefit is given.

    The holiday repeats every year. This function chooses between the year in which the application was received and the
    next year, and takes the nearer date. The date may be in the past, because a list of recipients may arrive late. For
    example, a list received on 12 May for 9 May refers to the same year.
    """
    month, day = map(int, (benefit.day or "01-01").split("-"))
    received = calendar.to_local_date(receipt)
    nearest = min(
        (date(received.year + years_ahead, month, day) for years_ahead in (0, 1)),
        key=lambda candidate: abs(candidate - received),
    )
    return datetime.combine(nearest, time(), calendar.zone)
