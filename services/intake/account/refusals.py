"""Why an account can't be opened, used or erased."""

from shared.refusal import NotFound, Refused, Unauthenticated


class LoginFailed(Unauthenticated):
    """Number and password don't belong together; which of them is wrong isn't told."""


class ChallengeOver(Unauthenticated):
    """The text that a log-in signs is good once, for two minutes; or it isn't ours."""


class SessionOver(Unauthenticated):
    """The renewal gives no token any more: the session was ended, it took too long, or the renewal was used before."""


class OldPasswordWrong(Refused):
    """Who changes a password has to know the old one."""

    status = 422
    field = "/old"


class PasswordTooShort(Refused, ValueError):
    """A ValueError too, so that the field says it."""

    status = 422
    param_names = ("characters",)


class ProviderMissing(Refused):
    """Who holds this role acts for a provider, and none is named."""

    status = 422
    field = "/provider"
    param_names = ("role",)


class BodyMissing(Refused):
    """Who holds this role speaks for a body that is evaluated, and none is named; a reporter's names an organisation too."""

    status = 422
    field = "/body"
    param_names = ("role",)


class AccountThere(Refused):
    """There is an account with this number, and only a new one was to be opened."""


class CodeNotAccepted(Refused):
    """Application, IIN or BIN, and one-time code don't belong together; which of them is wrong isn't told."""

    status = 422


class PasswordCodeNotAccepted(Refused):
    """IIN or BIN and code don't belong together, or the code was used or is too old; which of them isn't told."""

    status = 422


class OperatorThere(Refused):
    """The installation has had an operator: its code is good no more."""


class InstallationCodeNotAccepted(Refused):
    """It isn't the code that was printed when this installation was started."""

    status = 422
    field = "/code"


class NoAccountYet(Refused):
    """Nobody has an account with this IIN or BIN."""

    status = 422
    field = "/number"


class IdentityNotSeen(Refused):
    """Who can't show who they are gets no code for an account."""

    status = 422
    field = "/identity_seen"


class NotAtTheCounter(Refused):
    """Somebody who holds an office gets codes from the operator alone."""


class NoNewcomer(Refused):
    """Who has a case here gets a code in that case, where they are told of it."""

    status = 422
    field = "/number"


class AccountInUse(Refused):
    """Its holder has a password, or came by certificate."""

    status = 422
    field = "/number"


class UnknownAccount(NotFound):
    """There is no account with this id."""


class AccountErased(Refused):
    """The person was erased; nothing can be done with the account any more."""


class AlreadyClaimed(Refused):
    """The cabinet account is open already; a forgotten password is mended by the operator."""


class CasesOpen(Refused):
    """The person has applications that haven't ended."""

    param_names = ("numbers",)


class GrantRuns(Refused):
    """In these cases something is still to be paid to the person, or back by them, or their right still holds."""

    param_names = ("numbers",)


class RetentionRuns(Refused):
    """The person's cases have to be kept for some time after the last one ended."""

    param_names = ("until",)


class StillInOffice(Refused):
    """The person holds a role other than that of an applicant, and goes on acting under this account."""

    param_names = ("roles",)


class NotAnExecutor(Refused):
    """Who is to be named executor doesn't hold that role for this provider."""

    status = 422
    field = "/executor"
