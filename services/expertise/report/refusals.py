"""Errors for commands that file or correct a report."""

from shared.refusal import Refused


class HouseholdMemberIncomesMissing(Refused, code="incomes-missing"):
    """A household's income cannot be calculated until an income is given for every member, even if it is zero."""

    status = 422
    field = "/incomes"
    param_names = ("members",)


class HouseholdNotEntered(Refused):
    """The applicant does not live alone, but the imported case has no family yet."""

    status = 422
    field = "/lives_alone"


class NoReportToCorrect(Refused, code="nothing-reported"):
    """There is no filed report that could be corrected."""


class ReportLockedAfterDecision(Refused, code="decided-on-it"):
    """The report can no longer be corrected because the application has been decided."""


class ReportOutcomeAlreadyAffectedLaterSteps(Refused, code="outcome-set-the-way"):
    """The report's outcome cannot be corrected, because it has already caused later steps to be opened or skipped.

    A correction never reopens a step.
    """

    status = 422
    field = "/outcome"


class InquiryClosed(Refused):
    """No more inquiry letters can be written, because the documents were recorded as complete or the case is decided."""


class TooManyInquiryLetters(Refused):
    """The case already has the maximum number of letters that ask other state bodies for information."""

    param_names = ("most",)
