"""Errors raised when an act cannot be published or a call for applications cannot be announced."""

from shared.refusal import Refused


class FileIsNotZipArchive(Refused, code="no-archive"):
    """The uploaded legal act cannot be read, because the file is not a ZIP archive."""

    status = 422
    field = "/file"


class ArchiveIsPasswordProtected(Refused, code="locked-archive"):
    """The uploaded legal act cannot be read, because its ZIP archive is protected by a password."""

    status = 422
    field = "/file"


class BrokenArchive(Refused):
    """The uploaded legal act's ZIP archive cannot be unpacked: it is truncated or uses an unsupported compression method."""

    status = 422
    field = "/file"


class ArchiveTooLarge(Refused):
    """The uploaded legal act is refused, because its ZIP archive would unpack to too many files or too many bytes."""

    status = 422
    field = "/file"
    param_names = ("files", "megabytes")


class LegalActFileMissingFromArchive(Refused, code="no-act-in-archive"):
    """The uploaded ZIP archive is refused, because it lacks `act.yaml`, the file that identifies the legal act.

    `file` is its name, and `found` lists files that the archive does contain.
    """

    status = 422
    field = "/file"
    param_names = ("file", "found")


class ArchiveContainsSeveralLegalActs(Refused, code="several-acts"):
    """The uploaded ZIP archive is refused, because it contains more than one legal act. `found` lists their folders."""

    status = 422
    field = "/file"
    param_names = ("found",)


class ActParsingExceededResourceLimits(Refused, code="act-takes-too-much"):
    """Parsing the act exceeded the memory or time limit, probably because something in it never terminates."""

    status = 422
    field = "/file"


class InvalidLegalActFiles(Refused, code="wrong-act"):
    """The act's files are invalid or inconsistent. The response lists each error with its file and line."""

    status = 422
    param_names = ("problems",)


class ProblemInLegalActFile(Refused, code="in-file"):
    """An error or warning about a whole file of a legal act's definition, without a line number."""

    status = 422
    param_names = ("file", "what")


class ProblemAtLegalActFileLine(Refused, code="at-line"):
    """An error or warning about one line in a file of a legal act's definition."""

    status = 422
    param_names = ("file", "line", "what")


class CodeReservedByBuiltInLegalAct(Refused, code="act-of-the-product"):
    """The uploaded legal act cannot be published, because an act that is built into the product has the same code."""

    status = 422
    field = "/file"
    param_names = ("file", "line", "act")


class ApplicationNumberPrefixTaken(Refused, code="prefix-taken"):
    """The legal act cannot be published, because another provider already uses its prefix for application numbers."""

    status = 422
    field = "/file"
    param_names = ("file", "line", "prefix", "provider")


class OfficeCodeAlreadyInUse(Refused, code="office-taken"):
    """The legal act cannot be published, because another service provider's act already uses one of its office codes.

    If the code were shared, that office's officials would see and decide the cases of both providers.
    """

    status = 422
    field = "/file"
    param_names = ("file", "line", "office", "provider")


class RequestedNumberPrefixAlreadyInUse(Refused, code="letters-taken"):
    """The act cannot be copied for the region, because another provider uses the requested prefix for application numbers.

    This error replaces ApplicationNumberPrefixTaken when the legal act is created from a web form and not from an archive.
    """

    status = 422
    field = "/prefix"
    param_names = ("provider",)


class UnknownTimeZone(Refused, ValueError, code="unknown-zone"):
    """There is no time zone with this name. This is also a ValueError, so that validation reports it on the field."""

    status = 422


class LegalActAlreadyExists(Refused, code="act-there"):
    """The act cannot be copied under this code, because a legal act with the code already exists."""

    status = 422
    field = "/code"


class ProviderExistsWithOtherNumberPrefix(Refused, code="provider-there"):
    """The new legal act would belong to an existing service provider that has a different application number prefix.

    The provider's code is the act's code without the year. For example, `example-2030` and `example-2031` have the same
    provider, so the same officials would see the cases under both acts.
    """

    status = 422
    field = "/code"
    param_names = ("provider", "prefix")


class ActRegistrationDateBeforeAdoption(Refused, ValueError, code="registered-before-adopted"):
    """The act's registration date is before its adoption date."""

    status = 422


class ActEffectiveDateBeforeAdoption(Refused, ValueError, code="in-force-before-adopted"):
    """The act's first day in force is before its adoption date."""

    status = 422


class InvalidSettlementListLine(Refused, ValueError, code="wrong-unit"):
    """A line in the list of towns and villages is invalid: it has no settlement, has several, or repeats an earlier
    one.
    """

    status = 422
    param_names = ("line",)


class ProcedureHasNoApplicationPeriods(Refused, code="takes-applications-always"):
    """A call for applications cannot be announced, because this procedure accepts applications on any day."""


class ApplicationPeriodEndsBeforeStart(Refused, code="closes-before-it-opens"):
    """The call for applications cannot be announced, because its closing time is not after its opening time."""

    status = 422
    field = "/closes"


class CallForApplicationsAlreadyClosed(Refused, code="call-over"):
    """The call for applications cannot be announced, because its closing time is in the past."""

    status = 422
    field = "/closes"
    param_names = ("now",)


class UnknownCallForApplications(Refused, code="unknown-call"):
    """The call for applications that should be rescheduled was never announced."""

    status = 422
    field = "/instead"


class CallsForApplicationsOverlap(Refused, code="calls-overlap"):
    """The call for applications cannot be announced, because its dates overlap those of another call."""

    status = 422
    field = "/opens"
    param_names = ("opens", "closes")


class ActRegistrationIncomplete(Refused):
    """The request gives the act's registration date without its registration number, or the number without the date."""

    status = 422
    field = "/registered"


class CallCodeAlreadyUsed(Refused):
    """A call for applications cannot reuse an earlier call's code (`call`): the two would share a budget and a ranking."""

    status = 422
    param_names = ("call",)


class OpenedCallKeepsItsCode(Refused):
    """A call for applications cannot get a new code after it opens, because its budget and applications use the code `call`."""

    status = 422
    param_names = ("call",)


class CallMoneyRequired(Refused):
    """The call for applications needs a budget, because in this procedure the budget decides how many applications win."""

    status = 422
    field = "/tenge"


class CallHasNoMoneyToShare(Refused):
    """The call for applications cannot have a budget, because no commission awards requested sums in this procedure."""

    status = 422
    field = "/tenge"


class LargeChangeOfFigure(Refused):
    """The figure's new value (`tenge`) is so far from the `previous` one that it may be mistyped.

    Send `change_confirmed: true` to enter it.
    """

    status = 422
    field = "/tenge"
    param_names = ("previous", "tenge")
