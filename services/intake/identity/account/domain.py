"""The account aggregate. Each IIN or BIN has one account, opened by the first application or by the operator.

The account's event stream is named by a keyed digest of the IIN or BIN, so the number is never stored as plain text.
The account id is also the person id, which selects the key that encrypts the holder's personal data. If an applicant's
data is erased and they apply again, they get a new person id.
"""

from datetime import datetime
from uuid import UUID, uuid5

from eventsourcing.domain import event

from services.intake.identity.account.password_codes import (
    PASSWORD_CODE_LIFETIME,
    CounterRequest,
    IdentifiedBy,
    OneTimePasswordSetupCode,
)
from services.intake.identity.account.refusals import (
    AccountAlreadyActivated,
    AccountErased,
    AccountInUse,
    ApplicantAlreadyHasCase,
    AssigneeLacksExecutorRole,
    ClerkCannotIssueCodeToOfficial,
    CounterRequestNotOpen,
    ErasureBlockedByOfficialRole,
    SecondOfficialMustConfirm,
)
from shared.contracts.counter_scope import CounterScope
from shared.contracts.personal import Personal
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.texts.languages import Language

APPLICANT_ROLE_GRANT = AccountRoleGrant(role=Role.APPLICANT)


class Account(Aggregate):
    """A user's account: their identity, their roles and the applications they have filed."""

    class AccountOpened(Aggregate.Created):
        """An account was opened. `listed_in` holds the application and part of the list of recipients that it is for.

        Such an account needs no `AddedToRecipientList` event, which halves the events of a long list's import.
        """

        holder: str
        account: UUID
        number: Personal
        listed_in: tuple[UUID, int] | None = None

    class AccountReopened(Aggregate.Event):
        account: UUID
        number: Personal

    class AccountHolderNameSet(Aggregate.Event):
        name: Personal
        language: Language

    class ContactDetailsSet(Aggregate.Event):
        email: Personal
        language: Language
        counter_scope: CounterScope | None = None

    class PasswordSet(Aggregate.Event):
        """A password was set. `counter_scope` names the offices whose cases it opens, if it was set with a clerk's code.

        Events from before 1.0 have neither `identified_by` nor `counter_scope`. `CounterPasswordLimited` follows them.
        """

        credential: UUID
        identified_by: IdentifiedBy | None = None
        counter_scope: CounterScope | None = None

    class CounterPasswordLimited(Aggregate.Event):
        """What was entered with a clerk's code before 1.0 got its scope. `contacts` is as in `ContactsLimited`."""

        counter_scope: CounterScope | None
        contacts: tuple[CounterScope | None, ...]

    class OfficesAddedToPassword(Aggregate.Event):
        """The current password now opens the cases of more offices, because the holder entered a code from their clerk."""

        offices: tuple[str, ...]
        application: UUID | None

    class CounterPasswordVoided(Aggregate.Event):
        pass

    class PasswordCodeCancelled(Aggregate.Event):
        pass

    class CounterRequestMade(Aggregate.Event):
        request: UUID
        application: UUID
        office: str
        clerk: UUID
        until: datetime
        name: Personal | None

    class CounterRequestClosed(Aggregate.Event):
        request: UUID
        confirmed: bool

    class PasswordCodeIssued(Aggregate.Event):
        code: UUID
        until: datetime
        application: UUID | None = None
        first: bool = False
        offices: tuple[str, ...] = ()

    class RoleGranted(Aggregate.Event):
        grant: AccountRoleGrant

    class RoleRevoked(Aggregate.Event):
        grant: AccountRoleGrant

    class ApplicationFiled(Aggregate.Event):
        application: UUID

    class ApplicationDisowned(Aggregate.Event):
        """An application was annulled, because it was registered under this account's IIN or BIN by mistake."""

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
    def __init__(self, holder: str, account: UUID, number: Personal, listed_in: tuple[UUID, int] | None = None) -> None:
        self.holder = holder
        self._reset_state(account, number)
        self.list_part_by_application.update([listed_in] if listed_in else [])

    def _reset_state(self, account: UUID, number: Personal) -> None:
        self.account, self.number = account, number
        self.name: Personal | None = None
        self.language: Language = "kk"
        self.former_name: Personal | None = None
        self.email: Personal | None = None
        self.former_email: Personal | None = None
        self.email_scope: CounterScope | None = None
        self.unlimited_emails: tuple[Personal, ...] = ()
        self.contact_language: Language | None = None
        self.grants: tuple[AccountRoleGrant, ...] = ()
        self.applications: tuple[UUID, ...] = ()
        self.represented_applications: tuple[UUID, ...] = ()
        self.list_part_by_application: dict[UUID, int] = {}
        self.credential: UUID | None = None
        self.passwordless_credential = account
        self.identified_by: IdentifiedBy | None = None
        self.counter_scope: CounterScope | None = None
        self.used_receipts: tuple[UUID, ...] = ()
        self.counter_requests: dict[UUID, CounterRequest] = {}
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

    @property
    def is_in_use(self) -> bool:
        """Whether somebody can already log in, with a password or by certificate."""
        return self.claimed or self.credential is not None

    def get_visible_email(self, scope: CounterScope | None) -> Personal | None:
        """Return the holder's email address, or None if the current login must not see it.

        `scope` is set if the login's password was chosen with a clerk's code. Such a login sees only an address that
        was entered with a password for its own offices.
        """
        given_under = self.email_scope
        if scope is None or (given_under and set(given_under.offices) <= set(scope.offices)):
            return self.email
        return None

    def list_open_requests(self, now: datetime) -> list[CounterRequest]:
        """Return the clerks' requests to change this account that can still be confirmed.

        An official's account has none, because a clerk may not change it.
        """
        return [] if self.official_roles else [r for r in self.counter_requests.values() if now <= r.until]

    # -- rules

    def reopen_erased_account(self, account: UUID, number: Personal) -> None:
        """Reopen an erased account with a new person id. Do nothing if the account is not erased."""
        if self.erased:
            self._apply_account_reopened(account, number)

    def set_name(self, name: Personal, language: Language) -> None:
        self._require_not_erased()
        if self.name is None or (self.name.text, self.language) != (name.text, language):
            self._apply_holder_name_set(name, language)

    def set_contact(self, email: Personal, language: Language, scope: CounterScope | None = None) -> None:
        """Set the holder's email address and preferred language. Raise AccountErased if the account is erased.

        `scope` is set if the holder logged in with a password that was chosen with a clerk's code. It names the offices
        whose cases that password opens.
        """
        self._require_not_erased()
        if (self.email, self.contact_language, self.email_scope) != (email, language, scope):
            self._apply_contact_details_set(email, language, scope)

    def set_password(
        self, credential: UUID, identified_by: IdentifiedBy | None, scope: CounterScope | None = None
    ) -> None:
        """Record the id of the new password hash, which is stored separately, and how its holder was identified.

        Raise AccountErased if the account is erased.
        """
        self._require_not_erased()
        self._apply_password_set(credential, identified_by, scope)

    @event(CounterPasswordLimited)
    def limit_counter_password(
        self, counter_scope: CounterScope | None, contacts: tuple[CounterScope | None, ...]
    ) -> None:
        if counter_scope:
            self.identified_by, self.counter_scope = IdentifiedBy.COUNTER, counter_scope
        emails = zip(self.unlimited_emails, contacts, strict=True)
        self.unlimited_emails = tuple(email for email, scope in emails if scope is None)
        if self.email_scope is None and contacts and (scope := contacts[-1]):
            self.email_scope = scope
            if not scope.offices:
                self._restore_unlimited_email()

    def _restore_unlimited_email(self) -> None:
        self.email = self.unlimited_emails[-1] if self.unlimited_emails else None
        self.email_scope = None

    def add_offices_to_password(self, offices: tuple[str, ...], application: UUID | None) -> None:
        """Let the account's password open the cases of more offices, because their clerk has also identified the holder.

        An email address that the holder entered with this password then applies to those offices' cases too.
        """
        before = self.counter_scope
        self._apply_offices_added(offices, application)
        if before and (email := self.get_visible_email(before)):
            self.set_contact(email, self.contact_language or self.language, self.counter_scope)

    def cancel_credentials_from_counter(self) -> None:
        """Cancel any one-time code from a clerk, and any password set with such a code, because the clerk may know them."""
        if self.credential and self.identified_by is IdentifiedBy.COUNTER:
            self._apply_counter_password_voided()
        if self.password_code and self.password_code.is_issued_at_office_counter:
            self._apply_password_code_cancelled()

    def cancel_password_code(self, code: UUID) -> None:
        """Cancel a one-time password code, or a clerk's unconfirmed request for that code, without setting a password."""
        if code in self.counter_requests:
            self._apply_counter_request_closed(code, confirmed=False)
        elif self.password_code and self.password_code.id == code:
            self._apply_password_code_cancelled()

    def make_counter_request(self, request: CounterRequest) -> None:
        """Record a clerk's request to change this account. It replaces an earlier request of the same kind in the same case.

        Raise AccountErased or ClerkCannotIssueCodeToOfficial.
        """
        self._require_not_erased()
        if self.official_roles:
            raise ClerkCannotIssueCodeToOfficial
        self._apply_counter_request_made(*request)

    def confirm_counter_request(self, request: UUID, application: UUID, by: UUID, now: datetime) -> CounterRequest:
        """Apply a clerk's request to change this account, and return the request.

        Raise CounterRequestNotOpen or SecondOfficialMustConfirm.
        """
        asked = self._get_open_counter_request(request, application, now)
        if by == asked.clerk:
            raise SecondOfficialMustConfirm
        self._apply_counter_request_closed(request, confirmed=True)
        if asked.name:
            self.set_name(asked.name, self.language)
        else:
            self.issue_password_code(asked.id, now + PASSWORD_CODE_LIFETIME, application, offices=(asked.office,))
        return asked

    def decline_counter_request(self, request: UUID, application: UUID, now: datetime) -> None:
        self._apply_counter_request_closed(
            self._get_open_counter_request(request, application, now).id, confirmed=False
        )

    def _get_open_counter_request(self, request: UUID, application: UUID, now: datetime) -> CounterRequest:
        for asked in self.list_open_requests(now):
            if (asked.id, asked.application) == (request, application):
                return asked
        raise CounterRequestNotOpen

    def issue_password_code(
        self, code: UUID, until: datetime, application: UUID | None = None, offices: tuple[str, ...] = ()
    ) -> None:
        """Issue a one-time code that replaces any earlier code and expires when a password is set.

        Raise AccountErased, or ClerkCannotIssueCodeToOfficial if a clerk issues it to an official.
        """
        self._require_not_erased()
        if application and self.official_roles:
            raise ClerkCannotIssueCodeToOfficial
        self._apply_password_code_issued(code, until, application, first=False, offices=offices)

    def issue_password_code_to_new_applicant(self, code: UUID, until: datetime, offices: tuple[str, ...]) -> None:
        """Issue a one-time code for setting a password to a person who has never applied.

        There is usually no address at which the holder could be told of this code. So it is issued only for an account
        without private data.

        Raise ClerkCannotIssueCodeToOfficial if the holder is an official, or ApplicantAlreadyHasCase if the holder has
        a case. Raise AccountInUse if the holder could already log in, because the account may then contain a draft.
        """
        if self.official_roles:
            raise ClerkCannotIssueCodeToOfficial
        if self.related_application_ids:
            raise ApplicantAlreadyHasCase
        if self.is_in_use:
            raise AccountInUse
        self._apply_password_code_issued(code, until, None, first=True, offices=offices)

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
        """Grant a role to this account.

        The first official role cancels a password that was set with a clerk's code. The clerk may know that password,
        so it must never give an official's access.
        """
        self._require_not_erased()
        if grant not in self.grants:
            if grant.role != Role.APPLICANT and not self.official_roles:
                self.cancel_credentials_from_counter()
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

    def disown_application(self, application: UUID) -> None:
        """Remove an application that was registered under this account's IIN or BIN by mistake.

        The real applicant holds the receipt. So the one-time codes printed on it stop working, and so does a password
        that was set with them.
        """
        if application not in self.applications:
            return
        if application in self.used_receipts:
            self.cancel_credentials_from_counter()
        if self.password_code and self.password_code.application == application:
            self._apply_password_code_cancelled()
        self._apply_application_disowned(application)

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
        self.former_name, self.name, self.language = self.name, name, language

    @event(ContactDetailsSet)
    def _apply_contact_details_set(
        self, email: Personal, language: Language, counter_scope: CounterScope | None
    ) -> None:
        self.former_email, self.email, self.email_scope = self.email, email, counter_scope
        self.contact_language = self.language = language
        if counter_scope is None:
            self.unlimited_emails += (email,)

    @event(PasswordSet)
    def _apply_password_set(
        self, credential: UUID, identified_by: IdentifiedBy | None, counter_scope: CounterScope | None
    ) -> None:
        if identified_by is None and self._was_password_set_with_clerk_code():
            identified_by = IdentifiedBy.COUNTER
        self.credential, self.identified_by, self.counter_scope = credential, identified_by, counter_scope
        self.password_code = None
        self.counter_requests = {key: asked for key, asked in self.counter_requests.items() if asked.name}

    def _was_password_set_with_clerk_code(self) -> bool:
        """Return whether the password that is being set was chosen with a clerk's code, judging by the preceding events.

        This is needed for `PasswordSet` events of earlier releases, which do not record it.
        """
        follows_code = self.password_code is not None and self.password_code.is_issued_at_office_counter
        follows_receipt = self.credential is None and bool(self.used_receipts)
        return (follows_code or follows_receipt) and not self.official_roles

    @event(OfficesAddedToPassword)
    def _apply_offices_added(self, offices: tuple[str, ...], application: UUID | None) -> None:
        if scope := self.counter_scope:
            self.counter_scope = scope.model_copy(update={"offices": tuple(dict.fromkeys((*scope.offices, *offices)))})
        self.used_receipts += (application,) if application else ()
        if self.password_code and self.password_code.is_issued_at_office_counter:
            self.password_code = None  # no second official confirmed it, and the password is now shared

    @event(CounterPasswordVoided)
    def _apply_counter_password_voided(self) -> None:
        self.passwordless_credential = uuid5(self.passwordless_credential, "voided")  # old sessions stay invalid
        self.credential = self.identified_by = self.counter_scope = None
        self._restore_unlimited_email()

    @event(PasswordCodeCancelled)
    def _apply_password_code_cancelled(self) -> None:
        self.password_code = None

    @event(CounterRequestMade)
    def _apply_counter_request_made(
        self, request: UUID, application: UUID, office: str, clerk: UUID, until: datetime, name: Personal | None
    ) -> None:
        self.counter_requests = {
            key: asked
            for key, asked in self.counter_requests.items()
            if (asked.application, asked.name is None) != (application, name is None)
        } | {request: CounterRequest(request, application, office, clerk, until, name)}

    @event(CounterRequestClosed)
    def _apply_counter_request_closed(self, request: UUID, confirmed: bool) -> None:  # noqa: ARG002 - stored only in the event
        del self.counter_requests[request]

    @event(PasswordCodeIssued)
    def _apply_password_code_issued(
        self, code: UUID, until: datetime, application: UUID | None, first: bool, offices: tuple[str, ...]
    ) -> None:
        self.password_code = OneTimePasswordSetupCode(code, until, application, first, offices)

    @event(RoleGranted)
    def _apply_role_granted(self, grant: AccountRoleGrant) -> None:
        self.grants = (*self.grants, grant)

    @event(RoleRevoked)
    def _apply_role_revoked(self, grant: AccountRoleGrant) -> None:
        self.grants = tuple(g for g in self.grants if g != grant)

    @event(ApplicationFiled)
    def _apply_application_filed(self, application: UUID) -> None:
        self.applications = (*self.applications, application)

    @event(ApplicationDisowned)
    def _apply_application_disowned(self, application: UUID) -> None:
        self.applications = tuple(other for other in self.applications if other != application)
        self.counter_requests = {key: r for key, r in self.counter_requests.items() if r.application != application}
        if not (self.related_application_ids or self.official_roles or self.identified_by):
            self.name, self.claimed = None, False  # the name and the activation came from the removed application

    @event(AddedToRecipientList)
    def _apply_added_to_recipient_list(self, application: UUID, part: int) -> None:
        self.list_part_by_application[application] = part

    @event(BecameRepresentative)
    def _apply_became_representative(self, application: UUID) -> None:
        self.represented_applications = (*self.represented_applications, application)

    @event(AccountActivatedByHolder)
    def _apply_account_activated(self, application: UUID | None) -> None:
        self.claimed = True
        self.used_receipts += (application,) if application else ()

    @event(AccountHolderDataErased)
    def _apply_holder_data_erased(self) -> None:
        self.erased, self.claimed, self.grants = True, False, ()
        self.credential = self.password_code = self.identified_by = self.counter_scope = None
        self.counter_requests = {}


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
    "account.password-code-cancelled": Account.PasswordCodeCancelled,
    "account.password-limited": Account.CounterPasswordLimited,
    "account.password-offices-added": Account.OfficesAddedToPassword,
    "account.password-voided": Account.CounterPasswordVoided,
    "account.counter-asked": Account.CounterRequestMade,
    "account.counter-answered": Account.CounterRequestClosed,
    "account.granted": Account.RoleGranted,
    "account.revoked": Account.RoleRevoked,
    "account.applied": Account.ApplicationFiled,
    "account.disowned": Account.ApplicationDisowned,
    "account.listed": Account.AddedToRecipientList,
    "account.represents": Account.BecameRepresentative,
    "account.claimed": Account.AccountActivatedByHolder,
    "account.erased": Account.AccountHolderDataErased,
    "first-operator.made": FirstOperatorAppointment.FirstOperatorAppointed,
}
