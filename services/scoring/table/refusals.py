"""Why a table of facts can't be imported, beside what may be wrong with any table."""

from shared.tables.refusals import Unimportable


class NoHeadings(Unimportable):
    """A visible sheet with something in it, or the file, has no row of headings with the BIN among them near its top."""


class NothingToImport(Unimportable):
    """There are headings and nothing below them."""


class NoMeasure(Unimportable):
    """What was planned or reached isn't a number with at most six digits after the point."""


class UnknownWord(Unimportable):
    """The cell takes one of a few words."""

    param_names = ("expected",)


class UnclearSource(Unimportable):
    """A source is a document, register or audit, and after a colon its number or place there."""


class NoSource(Unimportable):
    """A fact has no source: neither its own column nor the row's names one."""


class NotInParts(Unimportable):
    """An item of a list doesn't have the parts, separated by colons, that the heading asks for."""


class OutsidePeriod(Unimportable):
    """A day that has to lie in the reporting year doesn't."""

    param_names = ("period",)


class AfterItsDate(Unimportable):
    """A day lies after the date of the facts, which nobody could know then."""

    param_names = ("date",)


class ReportedTwice(Unimportable):
    """The same fact of the same organisation stands in an earlier row too."""

    param_names = ("earlier",)


class DescribedOtherwise(Unimportable):
    """An earlier row gives the organisation of this BIN another name, kind or region."""

    param_names = ("earlier",)
