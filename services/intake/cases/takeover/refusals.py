"""Errors of an import, and the problems and warnings of its rows. A row's `field` points into that row."""

from shared.refusal import Refused


class ImportHasWrongRows(Refused):
    """Nothing was imported, because the rows have `problems` problems. A check lists them."""

    status = 422
    param_names = ("problems",)


class TooManyRowsToImport(Refused):
    """One import takes at most `most` rows."""

    status = 422
    param_names = ("most",)


class NothingNewToImport(Refused):
    """Every row was imported earlier."""


class ImportNotAwaitingApproval(Refused):
    """The import was already approved or rejected, or needed no second official."""


class ImportNeedsAnotherOfficial(Refused):
    """The second official can be neither the head who confirmed the import nor a person whom its rows name."""


class CaseWasNotTakenOver(Refused):
    """The case was registered in Reglament, so there is no import to reverse."""


class TakeoverAlreadyActedOn(Refused):
    """The row cannot be reversed, because somebody acted on its case at `at`."""

    param_names = ("at",)


class RowRefused(Refused):
    status = 422


class ProcedureCannotTakeRow(RowRefused):
    """The provider has no such procedure, or the procedure does not give what this kind of row states."""

    field = "/procedure"


class StepCannotBeTakenOver(RowRefused):
    """A case cannot go on at this step, because it needs a sitting or a document that Reglament does not have."""

    field = "/step"
    param_names = ("steps",)


class BenefitCannotBeTakenOver(RowRefused):
    """The procedure has no benefit in money with this code."""

    field = "/benefit"


class RecurringBenefitNeedsMonths(RowRefused):
    """The benefit is paid repeatedly, so its row must say which months were paid."""

    field = "/benefit"


class RowDayInFuture(RowRefused):
    """The day has not come yet."""


class RowDayTooEarly(RowRefused):
    """The day is before `earliest`, another day of the row that must precede it."""

    param_names = ("earliest",)


class RowMonthTooLate(RowRefused):
    """The month is after `last`, the last month that the benefit can have."""

    param_names = ("last",)


class RowNeedsAmount(RowRefused):
    """The procedure's applications ask for a sum, and the row has none."""

    field = "/amount"


class RowPaidAboveSum(RowRefused):
    """More was paid than the contract's sum."""

    field = "/paid"


class RowIsOwnClaim(RowRefused):
    """The row names the head who imports it, as the applicant or in the household."""

    field = "/number"


class RowRepeatsRow(RowRefused):
    """The row `row` of the same file has the same old number, or states the same case, help or spending."""

    param_names = ("row",)


class RowDiffersFromImported(RowRefused):
    """The same case or old number was imported as the case `number`, with other values."""

    param_names = ("number",)


class RowRepeatsCase(RowRefused):
    """The case `number` already holds this application, or grants this benefit for the same year or months."""

    param_names = ("number",)


class RowSumDiffersFromAct(RowRefused):
    """A warning: the act gives `sum` tenge for this benefit, or at most that much."""

    field = "/sum"
    param_names = ("sum",)


class RowHasNoAccount(RowRefused):
    """A warning: money is still to be paid, but the row has neither an account nor cash."""

    field = "/iban"


class RowNamesOfficial(RowRefused):
    """A warning: the row's person is an official. The review of payments counts such rows."""

    field = "/number"


class RowNameDiffers(RowRefused):
    """A warning: this IIN or BIN is known under a wholly different name."""

    field = "/name"
