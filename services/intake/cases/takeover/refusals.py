"""Errors of an import, and the problems and warnings of its rows. A row's `field` points into that row."""

from typing import ClassVar

from shared.refusal import Refused


class ImportHasOpenQuestions(Refused):
    """Nothing was imported, because the table's preview has `questions` open questions or guesses."""

    status = 422
    field = "/matching"
    param_names = ("questions",)


class ImportHasWrongRows(Refused):
    """Nothing was imported, because the rows have `problems` problems. A check lists them."""

    status = 422
    field = "/rows"
    param_names = ("problems",)


class NothingNewToImport(Refused):
    """Every row was imported earlier."""


class ImportNotAwaitingApproval(Refused):
    """The import was already approved or rejected, or needed no second official."""


class ImportNeedsAnotherOfficial(Refused):
    """The second official can be neither the head who confirmed the import nor a person whom its rows name."""


class ReversalAlreadyProposed(Refused):
    """The reversal of this row already waits for a second official."""


class ReversalNotAwaitingApproval(Refused):
    """Nobody has asked to reverse this row, or the request was already approved or rejected."""


class ReversalNeedsAnotherOfficial(Refused):
    """The head who asked to reverse a row cannot approve that."""


class CaseWasNotTakenOver(Refused):
    """The case was registered in Reglament, so there is no import to reverse."""


class TakeoverAlreadyActedOn(Refused):
    """The row cannot be reversed, because somebody acted on its case at `at`."""

    param_names = ("at",)


class ProcedureCannotTakeRow(Refused):
    """The provider has no such procedure, or the procedure does not give what this kind of row states."""

    status = 422
    field = "/procedure"


class StepCannotBeTakenOver(Refused):
    """A case cannot go on at this step, because it needs a sitting or a document that Reglament does not have."""

    status = 422
    field = "/step"
    param_names = ("steps",)


class CalculatedBenefitCannotBeTakenOver(Refused):
    """The benefit is paid once for each of some values, such as ear tags, which a row does not have."""

    status = 422
    field = "/benefit"


class BenefitCannotBeTakenOver(Refused):
    """The procedure has no benefit in money with this code."""

    status = 422
    field = "/benefit"


class RecurringBenefitNeedsMonths(Refused):
    """The benefit is paid repeatedly, so its row must say which months were paid."""

    status = 422
    field = "/benefit"


class RowDayInFuture(Refused):
    """The day has not come yet."""

    status = 422
    field = "/decided_on"


class RowDayTooEarly(Refused):
    """The day is before `earliest`, another day of the row that must precede it."""

    status = 422
    field = "/decided_on"
    param_names = ("earliest",)


class RowMonthTooLate(Refused):
    """The month is after `last`, the last month that the benefit can have."""

    status = 422
    field = "/paid_through"
    param_names: ClassVar[tuple[str, ...]] = ("last",)


class RowPeriodTooLong(RowMonthTooLate, code="row-month-too-late"):
    """The row has months after `last`, the last month that the benefit can have. They come to `sum`."""

    param_names = ("last", "sum")

    @classmethod
    def text_key(cls) -> str:
        return "row-period-too-long"


class RowNeedsAmount(Refused):
    """The procedure's applications ask for a sum, and the row has none."""

    status = 422
    field = "/amount"


class RowPaidAboveSum(Refused):
    """More was paid than the sum of the contract or the help."""

    status = 422
    field = "/paid"


class SpendingNamesPerson(Refused):
    """The reference of a spending holds an IIN, which no erasure would reach."""

    status = 422
    field = "/reference"


class RowIsOwnClaim(Refused):
    """The row names the head who imports it, as the applicant or in the household."""

    status = 422
    field = "/number"


class RowRepeatsRow(Refused):
    """The row `row` of the same file has the same old number, or states the same case, help or spending."""

    status = 422
    field = "/number"
    param_names = ("row",)


class RowDiffersFromImported(Refused):
    """The same case or old number was imported as the case `number`, with other values."""

    status = 422
    field = "/number"
    param_names = ("number",)


class RowRepeatsCase(Refused):
    """The case `number` already holds this application, or grants this benefit for the same year or months."""

    status = 422
    field = "/number"
    param_names = ("number",)


class SpendingMayBeImported(Refused):
    """A spending with this day and sum was imported with another reference or benefit, and no row above states it."""

    status = 422
    field = "/sum"


class ContractMayBeRepeated(Refused):
    """The applicant has another contract of this procedure, and no number tells the two apart."""

    status = 422
    field = "/decision_number"


class RowSumDiffersFromAct(Refused):
    """A warning: the act gives `sum` tenge for this benefit or contract, or at most that much."""

    status = 422
    field = "/sum"
    param_names = ("sum",)


class RowSumFarAboveAct(Refused):
    """The sum is at least ten times the act's `sum` tenge, as after a lost decimal comma."""

    status = 422
    field = "/sum"
    param_names = ("sum",)


class SumMayBeTotal(Refused):
    """In a table, the sum of one payment equals several of the act's payments of `sum` tenge."""

    status = 422
    field = "/sum"
    param_names = ("sum",)


class SumIsOfOnePayment(Refused):
    """A warning: a table's sum may be that of all months, and the act has only a formula to compare it with."""

    status = 422
    field = "/sum"


class RowSumUnusual(Refused):
    """A warning: a sum that the act does not fix is below `least` or above `most` tenge."""

    status = 422
    field = "/sum"
    param_names = ("least", "most")


class RowHasArrears(Refused):
    """A warning: `months` past payments are unpaid, and will be due at once."""

    status = 422
    field = "/paid_through"
    param_names = ("months",)


class RowResemblesAnother(Refused):
    """A warning: the person has another application or contract of this procedure, in the file or stored."""

    status = 422
    field = "/number"


class RowHasNoAccount(Refused):
    """A warning: money is still to be paid, but the row has neither an account nor cash."""

    status = 422
    field = "/iban"


class RowNamesOfficial(Refused):
    """A warning: the row's person is an official. The review of payments counts such rows."""

    status = 422
    field = "/number"


class RowNameDiffers(Refused):
    """A warning: this IIN or BIN is known under a wholly different name."""

    status = 422
    field = "/name"


class RowNeedsLastMonth(Refused):
    """The act's last month depends on answers that a row does not have, so the row must state it."""

    status = 422
    field = "/last_month"


class RowHasNoHousehold(Refused):
    """A warning: the row lists no family, so the family is unknown until an official enters it."""

    status = 422
    field = "/household"


class RowImportedAsSpending(Refused):
    """What the row has paid was imported earlier as a spending, and would count twice."""

    status = 422
    field = "/sum"


class RowResemblesSpending(Refused):
    """A row that differs only in its IIN, its benefit or its day was imported as a spending."""

    status = 422
    field = "/sum"
