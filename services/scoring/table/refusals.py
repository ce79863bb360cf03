"""Errors specific to the import table of facts. Errors common to all tables are in shared.tables."""

from shared.tables.refusals import Unimportable


class NoHeadings(Unimportable):
    """The file, or one of its visible non-empty sheets, has no heading row with a BIN column near the top."""


class NothingToImport(Unimportable):
    """The table has headings but no data rows."""


class NoMeasure(Unimportable):
    """An indicator's planned or reached value is not a number with at most six decimal places."""


class UnknownWord(Unimportable):
    """The cell does not hold one of the expected words."""

    param_names = ("expected",)


class UnclearSource(Unimportable):
    """A source must be written as document, register or audit, then a colon and its reference."""


class NoSource(Unimportable):
    """A reported fact names no source, such as a document.

    Its own source cell and the row's default source cell are empty.
    """


class NotInParts(Unimportable):
    """A list item does not have the colon-separated parts that the column requires."""


class OutsidePeriod(Unimportable):
    """A date must be within the reporting year but is not."""

    param_names = ("period",)


class AfterItsDate(Unimportable):
    """A date inside a reported fact, such as a payment date, is later than the "as of" date of the report."""

    param_names = ("date",)


class ReportedTwice(Unimportable):
    """An earlier row already reports the same fact for the same organisation."""

    param_names = ("earlier",)


class DescribedOtherwise(Unimportable):
    """An earlier row has the same business id (BIN) but a different organisation name, kind or region."""

    param_names = ("earlier",)
