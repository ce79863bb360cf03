"""What a list is for: one of the things that the procedure gives, on its day."""

from collections.abc import Iterator
from datetime import date, datetime, time

from services.intake.application.commands import RegisterApplication
from services.intake.application.refusals import WhatMissing
from shared.calendar.calendar import Calendar
from shared.procedure.format import Procedure
from shared.procedure.gives import What
from shared.refusal import Refused


def against(command: RegisterApplication, procedure: Procedure) -> Iterator[Refused]:
    if procedure.people and what_of(command.what, procedure) is None:
        yield WhatMissing()


def what_of(code: str | None, procedure: Procedure) -> What | None:
    """None where the application is for one alone."""
    return procedure.gives.one(code) if procedure.people and procedure.gives else None


def day_of(what: What, receipt: datetime, calendar: Calendar) -> datetime:
    """When the day of that name begins, where those concerned live: this year's, for which a list may come late, unless next
    year's is nearer."""
    month, day = map(int, (what.day or "01-01").split("-"))
    received = calendar.day_of(receipt)
    on = min((date(received.year + later, month, day) for later in (0, 1)), key=lambda one: abs(one - received))
    return datetime.combine(on, time(), calendar.zone)
