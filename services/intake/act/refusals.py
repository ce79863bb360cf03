"""Why an act can't be published, or a call for applications announced."""

from shared.refusal import Refused


class NoArchive(Refused):
    """The file is no ZIP archive."""

    status = 422
    field = "/file"


class LockedArchive(Refused):
    """The archive asks for a password."""

    status = 422
    field = "/file"


class BrokenArchive(Refused):
    """The archive can't be unpacked: cut off on its way, or packed in a way of its own."""

    status = 422
    field = "/file"


class ArchiveTooLarge(Refused):
    """Unpacked it would have more files, or more bytes, than any act."""

    status = 422
    field = "/file"
    param_names = ("files", "megabytes")


class NoActInArchive(Refused):
    """The `file` that says which act it is isn't in it; `found`: what there is."""

    status = 422
    field = "/file"
    param_names = ("file", "found")


class SeveralActs(Refused):
    """Each act comes in an archive of its own; `found`: where there is one."""

    status = 422
    field = "/file"
    param_names = ("found",)


class ActTakesTooMuch(Refused):
    """Reading it takes more memory or time than any act: something in it has no end."""

    status = 422
    field = "/file"


class WrongAct(Refused):
    """Its files can't be read, or don't fit each other: the problem lists what is wrong, with file and line."""

    status = 422
    param_names = ("problems",)


class InFile(Refused):
    """One of its files is wrong as a whole."""

    status = 422
    param_names = ("file", "what")


class AtLine(Refused):
    """At this place of its files something is wrong, or still to be decided."""

    status = 422
    param_names = ("file", "line", "what")


class ActOfTheProduct(Refused):
    """An act of this code comes along with the program."""

    status = 422
    field = "/file"
    param_names = ("file", "line", "act")


class PrefixTaken(Refused):
    """Another provider's numbers begin so, and two applications would have the same."""

    status = 422
    field = "/file"
    param_names = ("file", "line", "prefix", "provider")


class OfficeTaken(Refused):
    """Another provider's act has an office with this code, whose officials would see and decide the cases of both."""

    status = 422
    field = "/file"
    param_names = ("file", "line", "office", "provider")


class LettersTaken(Refused):
    """The same, where one writes no files but fills in a form."""

    status = 422
    field = "/prefix"
    param_names = ("provider",)


class UnknownZone(Refused, ValueError):
    """The database of time zones has none of this name. A ValueError too, so that the field says it."""

    status = 422


class ActThere(Refused):
    """There is an act with this code already."""

    status = 422
    field = "/code"


class ProviderThere(Refused):
    """Acts whose codes differ by the year alone have one provider, whose officials would see the cases of both."""

    status = 422
    field = "/code"
    param_names = ("provider", "prefix")


class RegisteredBeforeAdopted(Refused, ValueError):
    """One of the two days is a slip."""

    status = 422


class InForceBeforeAdopted(Refused, ValueError):
    """One of the two days is a slip."""

    status = 422


class WrongUnit(Refused, ValueError):
    """A line names no settlement, several, or one that was named before."""

    status = 422
    param_names = ("line",)


class TakesApplicationsAlways(Refused):
    """The procedure has no calls: applications are taken on any day."""


class ClosesBeforeItOpens(Refused):
    """The call would end before it began."""

    status = 422
    field = "/closes"


class CallOver(Refused):
    """The call would be over already."""

    status = 422
    field = "/closes"
    param_names = ("now",)


class UnknownCall(Refused):
    """The call that is to be moved was never announced."""

    status = 422
    field = "/instead"


class CallsOverlap(Refused):
    """Another call is open then."""

    status = 422
    field = "/opens"
    param_names = ("opens", "closes")
