"""The account aggregate. Each IIN or BIN has one account, opened by the first application or by the operator.

The stream is named by a keyed digest of the number, so the number is only ever stored encrypted. The account id is also
the person id, whose key encrypts all their personal data. An applicant who files again after an erasure becomes a new
person.
"""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.intake.account.refusals import (
    AccountErased,
    AccountInUse,
    AlreadyClaimed,
    NoNewcomer,
    NotAnExecutor,
    NotAtTheCounter,
    StillInOffice,
)
from shared.contracts.personal import Personal
from shared.identity.roles import Grant, Role
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.texts.languages import Language

APPLICANT_GRANT = Grant(role=Role.APPLICANT)


class PasswordCode(NamedTuple):
    """A one-time code with which an account's holder sets a password.

    The text that the user types is derived from `id` and the installation's secret. `application` is set if the code
    was issued at the counter and printed on that application's receipt. `first` is true if it was issued at the counter
    to a person who has not applied yet.
    """

    id: UUID
    until: datetime
    application: UUID | None = None
    first: bool = False


class Account(Aggregate):
    """A user's account: their identity, their roles and the applications they have filed."""

    class Opened(Aggregate.Created):
        holder: str
        account: UUID
        number: Personal

    class Reopened(Aggregate.Event):
        account: UUID
        number: Personal

    class Named(Aggregate.Event):
        name: Personal
        language: Language

    class ContactSet(Aggregate.Event):
        email: Personal
        language: Language

    class PasswordSet(Aggregate.Event):
        credential: UUID

    class PasswordCodeIssued(Aggregate.Event):
        code: UUID
        until: datetime
        application: UUID | None = None
        first: bool = False

    class Granted(Aggregate.Event):
        grant: Grant

    class Revoked(Aggregate.Event):
        grant: Grant

    class Applied(Aggregate.Event):
        application: UUID

    class Listed(Aggregate.Event):
        """The person appears in the given part of a list of people that an organisation proposed."""

        application: UUID
        part: int

    class BecameRepresentative(Aggregate.Event):
        application: UUID

    class Claimed(Aggregate.Event):
        """The holder opened their cabinet.

        `application` is the application whose code they used, or None if they used a certificate or a newcomer's code.
        """

        application: UUID | None = None

    class Erased(Aggregate.Event):
        pass

    @staticmethod
    def create_id(holder: str) -> str:
        """Return the stream id. `holder` is the keyed digest of the IIN or BIN."""
        return f"account:{holder}"

    @event(Opened)
    def __init__(self, holder: str, account: UUID, number: Personal) -> None:
        self.holder = holder
        self._reset_state(account, number)

    def _reset_state(self, account: UUID, number: Personal) -> None:
        self.account, self.number = account, number
        self.name: Personal | None = None
        self.language: Language = "kk"
        self.email: Personal | None = None
        self.contact_language: Language | None = None
        self.grants: tuple[Grant, ...] = ()
        self.applications: tuple[UUID, ...] = ()
        self.represented_applications: tuple[UUID, ...] = ()
        self.list_part_by_application: dict[UUID, int] = {}
        self.credential: UUID | None = None
        self.password_code: PasswordCode | None = None
        self.claimed = self.erased = False

    @property
    def token_grants(self) -> tuple[Grant, ...]:
        """The grants to put in this account's access token.

        They include the applicant role once the cabinet is opened or the person is on a list of people.
        """
        return (*self.grants, APPLICANT_GRANT) if self.claimed or self.list_part_by_application else self.grants

    @property
    def offices(self) -> tuple[Role, ...]:
        """The official roles that the account holds, that is, all roles except applicant."""
        return tuple(grant.role for grant in self.grants if grant.role != Role.APPLICANT)

    @property
    def cases(self) -> tuple[UUID, ...]:
        return *self.list_part_by_application, *self.applications, *self.represented_applications

    # -- rules

    def reopen(self, account: UUID, number: Personal) -> None:
        """Reopen an erased account with a new person id. Do nothing if the account is not erased."""
        if self.erased:
            self._reopened(account, number)

    def set_name(self, name: Personal, language: Language) -> None:
        self._require_not_erased()
        if self.name is None or (self.name.text, self.language) != (name.text, language):
            self._named(name, language)

    def set_contact(self, email: Personal, language: Language) -> None:
        """Set the holder's email address and preferred language. Raise AccountErased if the account is erased."""
        self._require_not_erased()
        if self.email is None or (self.email.text, self.contact_language) != (email.text, language):
            self._contact_set(email, language)

    def set_password(self, credential: UUID) -> None:
        """Record the id of the new password hash, which is stored separately.

        Raise AccountErased if the account is erased.
        """
        self._require_not_erased()
        self._password_set(credential)

    def issue_password_code(self, code: UUID, until: datetime, application: UUID | None = None) -> None:
        """Issue a one-time code that replaces any earlier code and expires when a password is set.

        Raise AccountErased, or NotAtTheCounter if a clerk issues it to an official.
        """
        self._require_not_erased()
        if application and self.offices:
            raise NotAtTheCounter
        self._password_code_issued(code, until, application, first=False)

    def issue_newcomer_code(self, code: UUID, until: datetime) -> None:
        """Issue a one-time code to a new applicant. Raise NotAtTheCounter, NoNewcomer or AccountInUse otherwise.

        The holder is not notified of this code, so the account must have nothing to reveal. It must have no case and no
        earlier login, which could have left a draft.
        """
        if self.offices:
            raise NotAtTheCounter
        if self.cases:
            raise NoNewcomer
        if self.claimed or self.credential:
            raise AccountInUse
        self._password_code_issued(code, until, None, first=True)

    def accepts_code(self, code: PasswordCode, now: datetime) -> bool:
        """Return whether the one-time code is still valid for this account.

        A code from a clerk becomes invalid when the holder gets an official role. A newcomer's code also becomes
        invalid when the holder has a case or has logged in by certificate.
        """
        invalidated = (code.application and self.offices) or (
            code.first and (self.offices or self.cases or self.claimed)
        )
        return now <= code.until and not invalidated

    def grant(self, grant: Grant) -> None:
        self._require_not_erased()
        if grant not in self.grants:
            self._granted(grant)

    def revoke(self, grant: Grant) -> None:
        if grant in self.grants:
            self._revoked(grant)

    def require_executor_role(self, provider: str) -> None:
        """Raise NotAnExecutor unless the account holds the executor role for this provider."""
        if not any((grant.role, grant.provider) == (Role.EXECUTOR, provider) for grant in self.grants):
            raise NotAnExecutor

    def record_application(self, application: UUID) -> None:
        """Record a filed application, so that a concurrent erasure and registration cannot both commit."""
        self._require_not_erased()
        self._applied(application)

    def record_listing(self, application: UUID, part: int) -> None:
        """Record that the person is on an application's list of people.

        Raise AccountErased if the account is erased.
        """
        self._require_not_erased()
        if application not in self.list_part_by_application:
            self._listed(application, part)

    def record_representation(self, application: UUID) -> None:
        """Record that the holder represents the applicant in a case. No case data is stored with this account.

        Raise AccountErased if the account is erased.
        """
        self._require_not_erased()
        if application not in self.represented_applications:
            self._became_representative(application)

    def claim(self, application: UUID) -> None:
        """Record that the applicant opened the cabinet with a one-time code.

        Raise AlreadyClaimed if it is already open.
        """
        self._require_not_erased()
        if self.claimed:
            raise AlreadyClaimed
        self._claimed(application)

    def confirm_identity(self) -> None:
        """Open the cabinet without a receipt, because the holder proved their identity by certificate or at the
        counter.

        An official gets no cabinet until they file an application.
        """
        self._require_not_erased()
        if not (self.claimed or self.offices):
            self._claimed(None)

    def erase(self) -> None:
        """Mark the account as erased.

        Raise StillInOffice if it holds an official role, because decisions name the official who made them.
        """
        if self.offices:
            raise StillInOffice(roles=self.offices)
        if not self.erased:
            self._erased()

    def _require_not_erased(self) -> None:
        if self.erased:
            raise AccountErased

    # -- events

    @event(Reopened)
    def _reopened(self, account: UUID, number: Personal) -> None:
        self._reset_state(account, number)

    @event(Named)
    def _named(self, name: Personal, language: Language) -> None:
        self.name, self.language = name, language

    @event(ContactSet)
    def _contact_set(self, email: Personal, language: Language) -> None:
        self.email, self.contact_language, self.language = email, language, language

    @event(PasswordSet)
    def _password_set(self, credential: UUID) -> None:
        self.credential, self.password_code = credential, None

    @event(PasswordCodeIssued)
    def _password_code_issued(self, code: UUID, until: datetime, application: UUID | None, first: bool) -> None:
        self.password_code = PasswordCode(code, until, application, first)

    @event(Granted)
    def _granted(self, grant: Grant) -> None:
        self.grants = (*self.grants, grant)

    @event(Revoked)
    def _revoked(self, grant: Grant) -> None:
        self.grants = tuple(g for g in self.grants if g != grant)

    @event(Applied)
    def _applied(self, application: UUID) -> None:
        self.applications = (*self.applications, application)

    @event(Listed)
    def _listed(self, application: UUID, part: int) -> None:
        self.list_part_by_application[application] = part

    @event(BecameRepresentative)
    def _became_representative(self, application: UUID) -> None:
        self.represented_applications = (*self.represented_applications, application)

    @event(Claimed)
    def _claimed(self, application: UUID | None) -> None:  # noqa: ARG002 - stored only in the event
        self.claimed = True

    @event(Erased)
    def _erased(self) -> None:
        self.erased, self.claimed, self.grants = True, False, ()
        self.credential = self.password_code = None


class FirstOperator(Aggregate):
    """The record of the installation's first operator.

    Its single stream ensures that the installation code works only once, even for concurrent requests.
    """

    class Appointed(Aggregate.Created):
        account: UUID

    @staticmethod
    def create_id() -> str:
        return "first-operator:"

    @event(Appointed)
    def __init__(self, account: UUID) -> None:
        self.account = account


STORED: dict[str, type[DomainEvent]] = {
    "account.opened": Account.Opened,
    "account.opened-anew": Account.Reopened,
    "account.named": Account.Named,
    "account.contact-given": Account.ContactSet,
    "account.password-set": Account.PasswordSet,
    "account.password-code-given": Account.PasswordCodeIssued,
    "account.granted": Account.Granted,
    "account.revoked": Account.Revoked,
    "account.applied": Account.Applied,
    "account.listed": Account.Listed,
    "account.represents": Account.BecameRepresentative,
    "account.claimed": Account.Claimed,
    "account.erased": Account.Erased,
    "first-operator.made": FirstOperator.Appointed,
}
