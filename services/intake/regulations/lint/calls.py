"""A lint check for calls for applications that close after working hours, or as their last day begins."""

from collections.abc import Iterator
from datetime import time

from services.intake.regulations.lint.finding import ProcedureLintInput
from shared.procedure.calls import local_time_to_instant
from shared.procedure.checks import RegulationFault
from shared.texts.sentences import translate_message


def find_application_periods_closing_late(text: ProcedureLintInput) -> Iterator[RegulationFault]:
    """Yield a lint error for each call for applications that closes after the end of a working day.

    Time limits that are counted from the close of such a call would start only on the next working day. A closing day
    without a time is reported too, because it is read as the start of that day.
    """
    calls, calendar = text.procedure.calls, text.edition.provider_calendar
    for i, call in enumerate(calls.announced if calls else ()):
        if call.closes.time() == time.min:
            message = "the call {call} closes as its last day begins, so nobody can apply on that day; add the time"
            yield RegulationFault(("calls", "announced", i, "closes"), translate_message(message, call=call.code))
        spans = calendar.get_working_intervals(call.closes.date())
        if spans and local_time_to_instant(call.closes, text.act.zone) >= spans[-1].end:
            message = "the call {call} closes after working hours, so time limits run from the next working day; close it earlier"
            yield RegulationFault(("calls", "announced", i, "closes"), translate_message(message, call=call.code))
