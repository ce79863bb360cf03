"""Problems and warnings of an office's own tables."""

from shared.refusal import Refused
from shared.tables.people import RowHiddenOrStruckThrough
from shared.tables.refusals import TableImportError


class PreviewIsOutdated(Refused):
    """The file, its matching or the stored cases differ from those of the preview, so nothing was imported."""


class SheetHasNoHeadings(TableImportError):
    """A sheet has content, but no row of headings near its top."""


class TableHasNoRecords(TableImportError):
    """The file has no row to import."""


class MatchingNamesUnknownPart(TableImportError):
    """The matching names a sheet or a column that the file does not have, or an unknown meaning of a column."""

    param_names = ("name",)


class MatchingNamesUnknownCode(TableImportError):
    """The matching names the code `code`, which is none of the provider's choices for the field `field`."""

    param_names = ("field", "code")


class MatchedTextNotFound(TableImportError):
    """A warning: the matching gives a code to the text `text`, which no cell of the column `column` has."""

    param_names = ("column", "text")


class ColumnMatchedTwice(TableImportError):
    """The column whose heading is in the cell `other` has the same meaning."""

    param_names = ("other",)


class ColumnNotMatched(TableImportError):
    """The sheet's rows need a column that it lacks, or whose heading was not recognised."""


class SumsNotInTenge(TableImportError):
    """The heading or the title says that the sums are in thousands or in monthly calculation indices."""


class SecondTableOnSheet(TableImportError):
    """Other headings stand below the first ones, so the following rows may have other columns."""


class TotalOrRecord(TableImportError):
    """The row is labelled as a total, but has a date like a record."""


class ValueNotMatched(TableImportError):
    """The cell names no kind of row, service, benefit, step or settlement, or fits several."""


class ValueNotChosen(TableImportError):
    """Neither the row nor the matching says which kind of row, service, benefit or step this is."""


class ValueContradictsKind(TableImportError):
    """The row's kind excludes this value, as with a payment in a case that is not decided."""


class CellIsNotMonth(TableImportError):
    """The cell names no month, or its year cannot be told."""


class DayAndMonthUnclear(TableImportError):
    """A date such as 03/04/2026 may begin with the day or with the month."""


class PaidMonthUnclear(TableImportError):
    """The cell does not say for certain which month was paid last."""


class PaidMonthOutsidePeriod(TableImportError):
    """The last paid month is none of the months of the row's period."""


class QuarterMayBeCount(TableImportError):
    """The number may say how many quarters or halves of a year there are, and not which one is meant."""


class PeriodEndUnclear(TableImportError):
    """The period ends before the last day of a month, so that month may or may not belong to it."""


class PaidSumDisagrees(TableImportError):
    """The row's sum and months give `sum` tenge as paid, but its cell says otherwise."""

    param_names = ("sum",)


class CellIsNotHousehold(TableImportError):
    """The cell does not give each member's name and IIN."""


class CellIsNotLanguage(TableImportError):
    """The cell names none of Kazakh, Russian and English."""


class PhoneNotKept(TableImportError):
    """A warning: the cell is not one full phone number, so the row is imported without it."""


class RowMentionsEnd(TableImportError):
    """A warning: a note, a filled column's heading or a title speaks of a refusal, a stop, a death or a move."""


class DueDespiteEnd(TableImportError):
    """Money would be paid under a row that mentions a refusal, a stop, a death or a move."""


class RecordSetAside(RowHiddenOrStruckThrough, code="row-set-aside"):
    """The row is hidden or struck through, so it is unclear whether the person should be included."""

    @classmethod
    def text_key(cls) -> str:
        return "record-set-aside"


class TextNotUnderstood(TableImportError):
    """A warning: the text `text` stands with a row about money, and nobody has said what it means."""

    param_names = ("text",)


class PaymentNotShown(TableImportError):
    """A warning: one-time help counts as paid, although its row has no day of payment."""


class SpendingIsGuess(TableImportError):
    """A warning: the sheet counts as spent money only because it names nobody."""


class ColumnIsGuess(TableImportError):
    """A warning: a column that decides about money is read as `meaning`, which its heading only resembles."""

    param_names = ("meaning",)


class RestDisagrees(TableImportError):
    """What was paid and what is unpaid do not add up to the contract's sum."""


class CellShowsHashes(TableImportError):
    """The cell holds `########`, which a spreadsheet program shows in a column that is too narrow."""


class AnswerInDoubt(TableImportError):
    """The answers about the row contradict each other or its payment, or the row has changed since its answer."""
