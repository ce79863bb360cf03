"""The account aggregate. Each IIN or BIN has one account, opened by the first application or by the operator.

The account's event stream is named by a keyed digest of the IIN or BIN, so the number is never stored as plain text.
The account id is also the person id, which selects the key that encrypts the holder's personal data. If an applicant's
data is erased and they apply again, they get a new person id.
"""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.intake.account.refusals import (
    AccountAlreadyActivated,
    AccountErased,
    AccountInUse,
    ApplicantAlreadyHasCase,
    AssigneeLacksExecutorRole,
    ClerkCannotIssueCodeToOfficial,
    ErasureBlockedByOfficialRole,
)
from shared.contracts.personal import Personal
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.texts.languages import Language

APPLICANT_ROLE_GRANT = AccountRoleGrant(role=Role.APPLICANT)


class OneTimePasswordSetupCode(NamedTuple):
    """A one-time code with which an account's holder sets a password.

    - `id`: the text that the user types is derived from this id and the installation's secret.
    - `until`: when the code expires.
    - `application`: the application on whose receipt a counter clerk printed the code, if any.
    - `first`: true if a counter clerk issued the code to a person who has not applied yet.
    """

    id: UUID
    until: datetime
    application: UUID | None = None
    first: bool = False


class Account(Aggregate):
    """A user's account: their identity, their roles and the applications they have filed."""

    class AccountOpened(Aggregate.Created):
        holder: str
        account: UUID
        number: Personal

    class AccountReopened(Aggregate.Event):
        account: UUID
        number: Personal

    class AccountHolderNameSet(Aggregate.Event):
        name: Personal
        language: Language

    class ContactDetailsSet(Aggregate.Event):
        email: Personal
        language: Language

    class PasswordSet(Aggregate.Event):
        credential: UUID

    class PasswordCodeIssued(Aggregate.Event):
        code: UUID
        until: datetime
        application: UUID | None = None
        first: bool = False

    class RoleGranted(Aggregate.Event):
        grant: AccountRoleGrant

    class RoleRevoked(Aggregate.Event):
        grant: AccountRoleGrant

    class ApplicationFiled(Aggregate.Event):
        application: UUID

    class AddedToRecipientList(Aggregate.Event):
        """The person was included in a list of benefit recipients that an organisation proposed.

        Long lists are stored in numbered parts, and `part` says which one holds the person.
        """

        application: UUID
        part: int

    class BecameRepresentative(Aggregate.Event):
        application: UUID

    class AccountActivatedByHolder(Aggregate.Event):
        """The account's holder activated their cabinet (personal account page).

        `application` is the application whose one-time code they used. It is None if they used a certificate or a code
        for new applicants.
        """

        application: UUID | None = None

    class AccountHolderDataErased(Aggregate.Event):
        pass

    @staticmethod
    def create_id(holder: str) -> str:
        """Return the stream id. `holder` is the keyed digest of the IIN or BIN."""
        return f"account:{holder}"

    @event(AccountOpened)
    def __init__(self, holder: str, account: UUID, number: Personal) -> None:
        self.holder = holder
        self._reset_state(account, number)

    def _reset_state(self, account: UUID, number: Personal) -> None:
        self.account, self.number = account, number
        self.name: Personal | None = None
        self.language: Language = "kk"
        self.email: Personal | None = None
        self.contact_language: Language | None = None
        self.grants: tuple[AccountRoleGrant, ...] = ()
        self.applications: tuple[UUID, ...] = ()
        self.represented_applications: tuple[UUID, ...] = ()
        self.list_part_by_application: dict[UUID, int] = {}
        self.credential: UUID | None = None
        self.password_code: OneTimePasswordSetupCode | None = None
        self.claimed = self.erased = False

    @property
    def access_token_grants(self) -> tuple[AccountRoleGrant, ...]:
        """The role grants to put in this account's access token.

        They include the applicant role once the holder has activated their cabinet (personal account page) or is on a
        list of benefit recipients.
        """
        return (*self.grants, APPLICANT_ROLE_GRANT) if self.claimed or self.list_part_by_application else self.grants

    @property
    def official_roles(self) -> tuple[Role, ...]:
        """The official roles that the account holds, that is, all roles except applicant."""
        return tuple(grant.role for grant in self.grants if grant.role != Role.APPLICANT)

    @property
    def related_application_ids(self) -> tuple[UUID, ...]:
        return *self.list_part_by_application, *self.applications, *self.represented_applications

    # -- rules

    def reopen_erased_account(self, account: UUID, number: Personal) -> None:
        """Reopen an erased account with a new person id. Do nothing if the account is not erased."""
        if self.erased:
            self._apply_account_reopened(account, number)

    def set_name(self, name: Personal, language: Language) -> None:
        self._require_not_erased()
        if self.name is None or (self.name.text, self.language) != (name.text, language):
            self._apply_holder_name_set(name, language)

    def set_contact(self, email: Personal, language: Language) -> None:
        """Set the holder's email address and preferred language. Raise AccountErased if the account is erased."""
        self._require_not_erased()
        if self.email is None or (self.email.text, self.contact_language) != (email.text, language):
            self._apply_contact_details_set(email, language)

    def set_password(self, credential: UUID) -> None:
        """Record the id of the new password hash, which is stored separately.

        Raise AccountErased if the account is erased.
        """
        self._require_not_erased()
        self._apply_password_set(credential)

    def issue_password_code(self, code: UUID, until: datetime, application: UUID | None = None) -> None:
        """Issue a one-time code that replaces any earlier code and expires when a password is set.

        Raise AccountErased, or ClerkCannotIssueCodeToOfficial if a clerk issues it to an official.
        """
        self._require_not_erased()
        if application and self.official_roles:
            raise ClerkCannotIssueCodeToOfficial
        self._apply_password_code_issued(code, until, application, first=False)

    def issue_password_code_to_new_applicant(self, code: UUID, until: datetime) -> None:
        """Issue a one-time code for setting a password to a person who has never applied.

        The account's holder is not notified of this code and would not notice misuse. So the code is issued only for an
        account without private data.

        Raise ClerkCannotIssueCodeToOfficial if the holder is an official, or ApplicantAlreadyHasCase if the holder has
        a case. Raise AccountInUse if the holder could already log in, because the account may then contain a draft.
        """
        if self.official_roles:
            raise ClerkCannotIssueCodeToOfficial
        if self.related_application_ids:
            raise ApplicantAlreadyHasCase
        if self.claimed or self.credential:
            raise AccountInUse
        self._apply_password_code_issued(code, until, None, first=True)

    def is_password_code_valid(self, code: OneTimePasswordSetupCode, now: datetime) -> bool:
        """Return whether a one-time code for setting this account's password is still valid.

        Every code has an expiry time. A code issued by a counter clerk also becomes invalid when the holder gets an
        official role. A code issued to a person who had never applied also becomes invalid when that person gets a case
        or logs in by certificate.
        """
        invalidated = (code.application and self.official_roles) or (
            code.first and (self.official_roles or self.related_application_ids or self.claimed)
        )
        return now <= code.until and not invalidated

    def grant_role(self, grant: AccountRoleGrant) -> None:
        self._require_not_erased()
        if grant not in self.grants:
            self._apply_role_granted(grant)

    def revoke_role(self, grant: AccountRoleGrant) -> None:
        if grant in self.grants:
            self._apply_role_revoked(grant)

    def require_executor_role(self, provider: str) -> None:
        """Raise AssigneeLacksExecutorRole unless the account holds the executor (case handler) role at this service provider."""
        if not any((grant.role, grant.provider) == (Role.EXECUTOR, provider) for grant in self.grants):
            raise AssigneeLacksExecutorRole

    def record_filed_application(self, application: UUID) -> None:
        """Record on the account that its holder filed an application.

        Writing to the account's stream also guards against a concurrent erasure. The filing and the erasure get a
        version conflict, so only one of them commits.
        """
        self._require_not_erased()
        self._apply_application_filed(application)

    def record_recipient_list_entry(self, application: UUID, part: int) -> None:
        """Record that the person is on an application's list of benefit recipients.

        Raise AccountErased if the account is erased.
        """
        self._require_not_erased()
        if application not in self.list_part_by_application:
            self._apply_added_to_recipient_list(application, part)

    def record_representative_role(self, application: UUID) -> None:
        """Record that the holder represents the applicant in a case. No case data is stored with this account.

        Raise AccountErased if the account is erased.
        """
        self._require_not_erased()
        if application not in self.represented_applications:
            self._apply_became_representative(application)

    def activate_applicant_account(self, application: UUID) -> None:
        """Record that the applicant activated their cabinet (personal account page) with a one-time code.

        Raise AccountAlreadyActivated if it is already active.
        """
        self._require_not_erased()
        if self.claimed:
            raise AccountAlreadyActivated
        self._apply_account_activated(application)

    def confirm_identity(self) -> None:
        """Activate the holder's cabinet (personal account page) because their identity has been proved.

        The proof was a certificate or a visit to the counter, so the code from a receipt is not needed. Do nothing if
        the holder is an official: an official gets a cabinet only after filing an application.
        """
        self._require_not_erased()
        if not (self.claimed or self.official_roles):
            self._apply_account_activated(None)

    def mark_as_erased(self) -> None:
        """Mark the account as erased.

        Raise ErasureBlockedByOfficialRole if it holds an official role, because decisions name the official who made them.
        """
        if self.official_roles:
            raise ErasureBlockedByOfficialRole(roles=self.official_roles)
        if not self.erased:
            self._apply_holder_data_erased()

    def _require_not_erased(self) -> None:
        if self.erased:
            raise AccountErased

    # -- events

    @event(AccountReopened)
    def _apply_account_reopened(self, account: UUID, number: Personal) -> None:
        self._reset_state(account, number)

    @event(AccountHolderNameSet)
    def _apply_holder_name_set(self, name: Personal, language: Language) -> None:
        self.name, self.language = name, language

    @event(ContactDetailsSet)
    def _apply_contact_details_set(self, email: Personal, language: Language) -> None:
        self.email, self.contact_language, self.language = email, language, language

    @event(PasswordSet)
    def _apply_password_set(self, credential: UUID) -> None:
        self.credential, self.password_code = credential, None

    @event(PasswordCodeIssued)
    def _apply_password_code_issued(self, code: UUID, until: datetime, application: UUID | None, first: bool) -> None:
        self.password_code = OneTimePasswordSetupCode(code, until, application, first)

    @event(RoleGranted)
    def _apply_role_granted(self, grant: AccountRoleGrant) -> None:
        self.grants = (*self.grants, grant)

    @event(RoleRevoked)
    def _apply_role_revoked(self, grant: AccountRoleGrant) -> None:
        self.grants = tuple(g for g in self.grants if g != grant)

    @event(ApplicationFiled)
    def _apply_application_filed(self, application: UUID) -> None:
        self.applications = (*self.applications, application)

    @event(AddedToRecipientList)
    def _apply_added_to_recipient_list(self, application: UUID, part: int) -> None:
        self.list_part_by_application[application] = part

    @event(BecameRepresentative)
    def _apply_became_representative(self, application: UUID) -> None:
        self.represented_applications = (*self.represented_applications, application)

    @event(AccountActivatedByHolder)
    def _apply_account_activated(self, application: UUID | None) -> None:  # noqa: ARG002 - stored only in the event
        self.claimed = True

    @event(AccountHolderDataErased)
    def _apply_holder_data_erased(self) -> None:
        self.erased, self.claimed, self.grants = True, False, ()
        self.credential = self.password_code = None


class FirstOperatorAppointment(Aggregate):
    """The aggregate that records who became the installation's first operator (system administrator).

    It has only one event stream, so the installation's setup code works only once, even for concurrent requests.
    """

    class FirstOperatorAppointed(Aggregate.Created):
        account: UUID

    @staticmethod
    def create_id() -> str:
        return "first-operator:"

    @event(FirstOperatorAppointed)
    def __init__(self, account: UUID) -> None:
        self.account = account


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "account.opened": Account.AccountOpened,
    "account.opened-anew": Account.AccountReopened,
    "account.named": Account.AccountHolderNameSet,
    "account.contact-given": Account.ContactDetailsSet,
    "account.password-set": Account.PasswordSet,
    "account.password-code-given": Account.PasswordCodeIssued,
    "account.granted": Account.RoleGranted,
    "account.revoked": Account.RoleRevoked,
    "account.applied": Account.ApplicationFiled,
    "account.listed": Account.AddedToRecipientList,
    "account.represents": Account.BecameRepresentative,
    "account.claimed": Account.AccountActivatedByHolder,
    "account.erased": Account.AccountHolderDataErased,
    "first-operator.made": FirstOperatorAppointment.FirstOperatorAppointed,
}
