"""Errors raised when a calendar cannot be amended."""

from shared.refusal import Refused


class CalendarAmendmentEmpty(Refused):
    """The amendment moves no day and confirms no year that is still unconfirmed."""

    status = 422
    field = "/days_off"


class CalendarYearTooFar(Refused):
    """Only last year, this year and next year can be amended."""

    status = 422
    field = "/confirmed_year"
    param_names = ("year",)


class AlreadyDayOff(Refused):
    """The calendar already has this day as a day off."""

    status = 422
    field = "/days_off"
    param_names = ("day",)


class AlreadyWorkingDay(Refused):
    """The calendar already has this day as a working day."""

    status = 422
    field = "/working_days"
    param_names = ("day",)
