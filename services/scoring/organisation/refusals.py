"""Why something can't be reported of an organisation."""

from shared.refusal import Forbidden, Refused


class OtherKindOfOrganisation(Refused):
    """The part of the sheet is about organisations of one kind."""

    status = 422
    param_names = ("organisation", "kind")


class SaidTwice(Refused):
    """One report says two different things of the same from the same source."""

    status = 422
    param_names = ("organisation", "fact")


class MisplacedFact(Refused):
    """The fact is of another period than the evaluation, or says that the organisation didn't exist in this one."""

    status = 422
    param_names = ("organisation", "fact", "period")


class AssumedByOthers(Forbidden):
    """What is missing or contradictory is assumed by the evaluating authority alone."""

    param_names = ("organisation", "fact")


class LeftOutCountsNowhere(Refused):
    """The organisation was left out, so no fact of it changes anything in the sheet."""

    param_names = ("organisation",)


class ImportUnderWay(Refused):
    """This very file is being imported, since it was sent twice; the second sending hears what came of it by asking again."""

    param_names = ("file",)
    default_retry_after = 10


class WrongFile(Refused):
    """Rows of the file can't be imported; each is listed with its cell, and nothing of the file was taken."""

    status = 422
    param_names = ("problems",)


class WrongCells(Refused):
    """Something that was typed into a form as into the table can't be read; each place is listed."""

    status = 422
    field = "/cells"
