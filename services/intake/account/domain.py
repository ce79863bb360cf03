"""An account: one for each IIN or BIN, opened by the first filing or by the operator.

Its stream is named by the keyed digest of the number, so the number itself is only ever written sealed. Its id is the
id of the person, under whose key everything about them is sealed. Who files again after an erasure is a new person.
"""

from datetime import datetime
from uuid import UUID

from eventsourcing.domain import event

from services.intake.account.first_operator import FirstOperator
from services.intake.account.password_code import PasswordCode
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


class Account(Aggregate):
    """Who somebody is here, what they may do, and what they have filed."""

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
        """Somebody is on a list that an organisation proposed, in that part of it."""

        application: UUID
        part: int

    class BecameRepresentative(Aggregate.Event):
        application: UUID

    class Claimed(Aggregate.Event):
        """With the code of an application; or without any, by certificate or by a first code."""

        application: UUID | None = None

    class Erased(Aggregate.Event):
        pass

    @staticmethod
    def create_id(holder: str) -> str:
        """`holder`: the keyed digest of the IIN or BIN."""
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
        """What a token of this account says: the roles granted, and the cabinet once it was opened, or for who is on a list."""
        return (*self.grants, APPLICANT_GRANT) if self.claimed or self.list_part_by_application else self.grants

    @property
    def offices(self) -> tuple[Role, ...]:
        """The roles held beside that of an applicant."""
        return tuple(grant.role for grant in self.grants if grant.role != Role.APPLICANT)

    @property
    def cases(self) -> tuple[UUID, ...]:
        return *self.list_part_by_application, *self.applications, *self.represented_applications

    # -- rules

    def reopen(self, account: UUID, number: Personal) -> None:
        """After an erasure the holder of the number is a new person."""
        if self.erased:
            self._reopened(account, number)

    def set_name(self, name: Personal, language: Language) -> None:
        self._require_not_erased()
        if self.name is None or (self.name.text, self.language) != (name.text, language):
            self._named(name, language)

    def set_contact(self, email: Personal, language: Language) -> None:
        """Where the holder is written to, and in which language, which is theirs from then on. Raises AccountErased."""
        self._require_not_erased()
        if self.email is None or (self.email.text, self.contact_language) != (email.text, language):
            self._contact_set(email, language)

    def set_password(self, credential: UUID) -> None:
        """The hash itself is kept apart, under this id. Raises AccountErased."""
        self._require_not_erased()
        self._password_set(credential)

    def issue_password_code(self, code: UUID, until: datetime, application: UUID | None = None) -> None:
        """It takes the place of an earlier one, and ends with the next password. Raises AccountErased, NotAtTheCounter."""
        self._require_not_erased()
        if application and self.offices:
            raise NotAtTheCounter
        self._password_code_issued(code, until, application, first=False)

    def issue_newcomer_code(self, code: UUID, until: datetime) -> None:
        """Nobody is told of it, so it is for an account with nothing to show: no case, and nobody who ever came in and may
        have left a draft. Raises NotAtTheCounter, NoNewcomer, AccountInUse."""
        if self.offices:
            raise NotAtTheCounter
        if self.cases:
            raise NoNewcomer
        if self.claimed or self.credential:
            raise AccountInUse
        self._password_code_issued(code, until, None, first=True)

    def accepts_code(self, code: PasswordCode, now: datetime) -> bool:
        """Whether it still opens the account: no clerk's code does that of somebody who was given an office since, and no
        first one that of somebody who has a case by now, or has come by certificate."""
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
        """Raises NotAnExecutor."""
        if not any((grant.role, grant.provider) == (Role.EXECUTOR, provider) for grant in self.grants):
            raise NotAnExecutor

    def record_application(self, application: UUID) -> None:
        """Remember what was filed, so that an erasure and a registration at once can't both happen."""
        self._require_not_erased()
        self._applied(application)

    def record_listing(self, application: UUID, part: int) -> None:
        """Raises AccountErased."""
        self._require_not_erased()
        if application not in self.list_part_by_application:
            self._listed(application, part)

    def record_representation(self, application: UUID) -> None:
        """Act for somebody else in a case: nothing of it is kept with this account. Raises AccountErased."""
        self._require_not_erased()
        if application not in self.represented_applications:
            self._became_representative(application)

    def claim(self, application: UUID) -> None:
        """The applicant opened the cabinet with a one-time code. Raises AlreadyClaimed."""
        self._require_not_erased()
        if self.claimed:
            raise AlreadyClaimed
        self._claimed(application)

    def confirm_identity(self) -> None:
        """The number's holder has shown who they are, by a certificate or at the counter, so the cabinet opens without a
        receipt. An official's account is for the office until they file something."""
        self._require_not_erased()
        if not (self.claimed or self.offices):
            self._claimed(None)

    def erase(self) -> None:
        """Raises StillInOffice: decisions name the official who took them."""
        if self.offices:
            raise StillInOffice(roles=self.offices)
        if not self.erased:
            self._erased()

    def _require_not_erased(self) -> None:
        if self.erased:
            raise AccountErased

    # -- facts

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
    def _claimed(self, application: UUID | None) -> None:  # noqa: ARG002 - remembered by the fact alone
        self.claimed = True

    @event(Erased)
    def _erased(self) -> None:
        self.erased, self.claimed, self.grants = True, False, ()
        self.credential = self.password_code = None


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
