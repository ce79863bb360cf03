"""Errors raised when an act cannot be published or a call for applications cannot be announced."""

from shared.refusal import Refused


class NoArchive(Refused):
    """The file is not a ZIP archive."""

    status = 422
    field = "/file"


class LockedArchive(Refused):
    """The archive is protected by a password."""

    status = 422
    field = "/file"


class BrokenArchive(Refused):
    """The archive cannot be unpacked. It is truncated or uses an unsupported compression method."""

    status = 422
    field = "/file"


class ArchiveTooLarge(Refused):
    """The unpacked archive would have too many files or too many bytes."""

    status = 422
    field = "/file"
    param_names = ("files", "megabytes")


class NoActInArchive(Refused):
    """The archive lacks `file`, which identifies the act. `found` lists files that it does contain."""

    status = 422
    field = "/file"
    param_names = ("file", "found")


class SeveralActs(Refused):
    """The archive contains more than one act. `found` lists their folders."""

    status = 422
    field = "/file"
    param_names = ("found",)


class ActTakesTooMuch(Refused):
    """Parsing the act exceeded the memory or time limit, probably because something in it never terminates."""

    status = 422
    field = "/file"


class WrongAct(Refused):
    """The act's files are invalid or inconsistent. The response lists each error with its file and line."""

    status = 422
    param_names = ("problems",)


class InFile(Refused):
    """An error or open question that concerns a whole file of the act."""

    status = 422
    param_names = ("file", "what")


class AtLine(Refused):
    """An error or open question at a given line of one of the act's files."""

    status = 422
    param_names = ("file", "line", "what")


class ActOfTheProduct(Refused):
    """A built-in act already has this code."""

    status = 422
    field = "/file"
    param_names = ("file", "line", "act")


class PrefixTaken(Refused):
    """Another provider uses this prefix for application numbers, so two applications could get the same number."""

    status = 422
    field = "/file"
    param_names = ("file", "line", "prefix", "provider")


class OfficeTaken(Refused):
    """Another provider's act has an office with this code, whose officials would see and decide the cases of both."""

    status = 422
    field = "/file"
    param_names = ("file", "line", "office", "provider")


class LettersTaken(Refused):
    """Another provider uses this number prefix. This is the form of PrefixTaken for an act created from a web form."""

    status = 422
    field = "/prefix"
    param_names = ("provider",)


class UnknownZone(Refused, ValueError):
    """There is no time zone with this name. This is also a ValueError, so that validation reports it on the field."""

    status = 422


class ActThere(Refused):
    """There is an act with this code already."""

    status = 422
    field = "/code"


class ProviderThere(Refused):
    """The act's code implies an existing provider that has a different number prefix.

    Acts whose codes differ only by year share one provider, whose officials would see the cases of both.
    """

    status = 422
    field = "/code"
    param_names = ("provider", "prefix")


class RegisteredBeforeAdopted(Refused, ValueError):
    """The act's registration date is before its adoption date."""

    status = 422


class InForceBeforeAdopted(Refused, ValueError):
    """The act's first day in force is before its adoption date."""

    status = 422


class WrongUnit(Refused, ValueError):
    """A line of the settlement list names no settlement, several settlements, or a duplicate."""

    status = 422
    param_names = ("line",)


class TakesApplicationsAlways(Refused):
    """The procedure has no calls: applications are taken on any day."""


class ClosesBeforeItOpens(Refused):
    """The call would end before it began."""

    status = 422
    field = "/closes"


class CallOver(Refused):
    """The call's closing time is in the past."""

    status = 422
    field = "/closes"
    param_names = ("now",)


class UnknownCall(Refused):
    """The call that is to be moved was never announced."""

    status = 422
    field = "/instead"


class CallsOverlap(Refused):
    """The call overlaps another call for applications."""

    status = 422
    field = "/opens"
    param_names = ("opens", "closes")
