"""Errors for the points and the ranking of a competition."""

from shared.refusal import Refused


class NotACompetition(Refused, code="not-a-competition"):
    """Points cannot be given or ranked at this sitting, because it decides applications by vote."""


class DecidedByPoints(Refused):
    """This sitting ranks applications by points, so members cannot vote and the secretary cannot choose a refusal ground."""


class CallsDiffer(Refused):
    """These applications belong to different calls, but one sitting can rank the applications of only one call."""


class PointsDoNotMatchCriteria(Refused):
    """A member's points cannot be recorded, because they omit one of the competition's criteria or name an unknown one."""

    status = 422
    field = "/points"
    param_names = ("criteria",)


class PointsOutOfRange(Refused):
    """Points for an application cannot be recorded, because they are below 0 or above the competition's maximum."""

    status = 422
    field = "/points"
    param_names = ("most",)


class PointsAlreadyGiven(Refused):
    """Different points are already recorded for this member. To replace them, send a correction with a reason."""

    field = "/points"


class PointsAreKept(Refused):
    """The application cannot be scored again, because it keeps the points from its earlier, cancelled decision.

    `number` is the number of the earlier case.
    """

    param_names = ("number",)


class CallStillOpen(Refused):
    """The ranking cannot be closed, because the call still accepts applications."""

    is_temporary = True
    param_names = ("closes",)


class ApplicationsMissing(Refused):
    """The ranking cannot be closed, because some applications of the call are not on the sitting's agenda.

    `admitted` lists those that are ready for a sitting, and `coming` lists those that are still being checked.
    """

    is_temporary = True
    param_names = ("admitted", "coming")


class PointsMissing(Refused):
    """The ranking cannot be closed, because a member has not yet scored the applications with these `numbers`."""

    is_temporary = True
    param_names = ("numbers",)


class ItemsWithoutQuorum(Refused):
    """The ranking cannot be closed, because too few members score the applications with these `numbers` to form a quorum."""

    param_names = ("numbers",)


class ExcludedFromCompetition(Refused):
    """The application cannot be scored, because the body has excluded it from the competition."""


class NotAGroundForExclusion(Refused, code="not-a-ground-for-exclusion"):
    """The application cannot be excluded on this ground, because only the ranking can show it."""

    status = 422
    field = "/ground"


class WinnerIsIneligible(Refused, code="ground-applies"):
    """The application `number` cannot win, because the answers make these `grounds` of refusal hold. Exclude it."""

    is_temporary = True
    param_names = ("grounds", "number")

    @classmethod
    def text_key(cls) -> str:
        return "winner-is-ineligible"


class ExclusionRefuted(Refused):
    """The application `number` is excluded on a ground that its present answers make false. Reinstate it."""

    is_temporary = True
    param_names = ("number",)
