"""Errors raised when an account cannot be opened, used or erased."""

from shared.refusal import Forbidden, NotFound, Refused, Unauthenticated


class LoginFailed(Unauthenticated):
    """The login is refused, because the IIN or BIN and the password do not match. The response does not reveal which is wrong."""


class LoginChallengeNoLongerValid(Unauthenticated, code="challenge-over"):
    """The login challenge was already used, is older than five minutes, or was not issued by this installation."""


class LoginSessionNoLongerValid(Unauthenticated, code="session-over"):
    """The refresh token is no longer valid: the session was ended or has expired, or the token was already used."""


class OldPasswordWrong(Refused):
    """The password cannot be changed, because the current password in the request is wrong."""

    status = 422
    field = "/old"


class PasswordTooShort(Refused, ValueError):
    """The password is too short. This is also a ValueError, so that validation reports it on the field."""

    status = 422
    param_names = ("characters",)


class RoleRequiresServiceProvider(Refused, code="provider-missing"):
    """This role must be granted for a specific service provider (government office), but the request names no
    provider.
    """

    status = 422
    field = "/provider"
    param_names = ("role",)


class RoleCannotBeLimited(Refused):
    """This role applies to the whole installation, so it cannot be granted for one provider or state body."""

    status = 422
    param_names = ("role",)


class RoleRequiresStateBody(Refused, code="body-missing"):
    """This role must be granted for a specific evaluated state body, but the request names no state body.

    For the reporter role, the request must also name an organisation.
    """

    status = 422
    field = "/body"
    param_names = ("role",)


class AccountAlreadyExists(Refused, code="account-there"):
    """The request asked for a new account, but this IIN or BIN already has one."""


class InvalidAccountActivationCode(Refused, code="code-not-accepted"):
    """The account cannot be activated, because the application number, the IIN or BIN and the one-time code do not match.

    The response does not reveal which is wrong.
    """

    status = 422


class PasswordCodeNotAccepted(Refused):
    """The password cannot be set, because the one-time code is wrong for this IIN or BIN, used or expired.

    The response does not reveal which.
    """

    status = 422


class CodeNotConfirmed(Refused):
    """The clerk's one-time code cannot replace the account's password yet, because no second official has confirmed it."""


class CounterRequestNotOpen(Refused):
    """A clerk's request to change an account cannot be confirmed or declined: it is unknown, decided, replaced or expired."""


class SecondOfficialMustConfirm(Forbidden):
    """The clerk who asked to change an account cannot also confirm that request."""


class FirstOperatorAlreadyExists(Refused, code="operator-there"):
    """The setup code for creating the first operator (system administrator) is no longer valid, because one was already
    created.
    """


class InstallationCodeNotAccepted(Refused):
    """The first operator cannot be created, because the setup code differs from the one printed when the installation started."""

    status = 422
    field = "/code"


class NoAccountForIinOrBin(Refused, code="no-account-yet"):
    """No account exists for this IIN or BIN."""

    status = 422
    field = "/number"


class IdentityNotCheckedByClerk(Refused, code="identity-not-seen"):
    """The clerk has not confirmed checking the person's identity, so no one-time password code can be issued."""

    status = 422
    field = "/identity_seen"


class ClerkCannotIssueCodeToOfficial(Refused, code="not-at-the-counter"):
    """A counter clerk cannot issue a one-time password code to an official.

    Only the operator (system administrator) can.
    """


class ApplicantAlreadyHasCase(Refused, code="no-newcomer"):
    """A code for new applicants cannot be issued, because this person already has a case.

    The clerk must issue the password code from that case, so that the person is notified of it.
    """

    status = 422
    field = "/number"


class AccountInUse(Refused):
    """A code for new applicants cannot be issued, because the account's holder has a password or has logged in by certificate."""

    status = 422
    field = "/number"


class UnknownAccount(NotFound):
    """There is no account with this id."""


class AccountErased(Refused):
    """The holder's personal data was erased, so the account can no longer be used."""


class AccountAlreadyActivated(Refused, code="already-claimed"):
    """The applicant's cabinet (personal account page) is already activated.

    A counter or the operator gives a code for a forgotten password.
    """


class ErasureBlockedByOpenCases(Refused, code="cases-open"):
    """The person's data cannot be erased, because some of their applications are still being processed."""

    param_names = ("numbers",)


class ErasureBlockedByOpenComplaints(Refused):
    """The person's data cannot be erased, because the complaints listed in `numbers` have not been answered yet."""

    param_names = ("numbers",)


class ErasureBlockedByActiveBenefit(Refused, code="grant-runs"):
    """The person's data cannot be erased, because a benefit is still active in the listed cases.

    A payment or repayment is outstanding, or a granted right is still valid.
    """

    param_names = ("numbers",)


class RetentionPeriodNotEnded(Refused, code="retention-runs"):
    """The person cannot be erased until the retention period after their last case has ended."""

    param_names = ("until",)


class ErasureBlockedByOfficialRole(Refused, code="still-in-office"):
    """The person cannot be erased because they still hold an official role under this account."""

    param_names = ("roles",)


class AssigneeLacksExecutorRole(Refused, code="not-an-executor"):
    """The person to be assigned does not hold the executor (case handler) role at this service provider (government
    office).
    """

    status = 422
    field = "/executor"


class NameDiffersInForm(Refused, code="name-not-confirmed"):
    """The form cannot be accepted, because a name in it has no word in common with the name already stored for that IIN."""

    status = 422
    field = "/applicant/name"


class RoleOnlyForAgencies(Refused):
    """This role cannot be granted to an account, because it exists only in the access tokens of outside agencies."""

    status = 422
    field = "/role"


class OperatorMayNotSetPassword(Forbidden):
    """Only the server's token may set another person's password. An operator issues a one-time code instead."""

    field = "/password"


class AccountOfCitizen(Forbidden):
    """An operator issues codes and sets e-mail addresses only for officials who have no case of their own."""


class FreshLoginNeeded(Refused):
    """The change needs the account's password, or a login within the last 15 minutes."""

    status = 422
