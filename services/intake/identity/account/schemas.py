"""Response schemas for accounts and sessions."""

from collections.abc import Iterable
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.identity.account.domain import Account
from shared.contracts.counter_scope import CounterScope
from shared.contracts.intake import AccountChangeKind
from shared.contracts.schema_names import published_as
from shared.identity.roles import AccountRoleGrant
from shared.pagination import Page
from shared.texts.languages import Language
from shared.web.disclosures import DisclosureItem


@published_as("AccountShown")
class AccountResponse(BaseModel):
    """A user's account.

    - `number`: the IIN or BIN. It is returned only to the account's holder.
    - `name`: the holder's name, or null if the account was erased or never had a name.
    - `email`: the address for notifications.
    - `claimed`: true once the applicant has activated their cabinet (personal account page).
    """

    account: UUID
    number: str | None = Field(None, description="IIN or BIN", examples=["900101300017"])
    name: str | None
    language: Language
    email: str | None
    grants: tuple[AccountRoleGrant, ...]
    has_password: bool = Field(description="If false, the user can log in only by certificate")
    claimed: bool
    erased: bool


@published_as("Session")
class SessionTokensResponse(BaseModel):
    """A login response: an access token for the Authorization header, and a refresh token.

    `expires_at` follows the real system clock, not the clock used for legal deadlines.
    """

    token: str = Field(examples=["eyJhbGciOiJFZERTQSJ9…"])
    expires_at: AwareDatetime
    account: UUID
    renewal: str = Field(
        description="Refresh token; keep it secret. Exchange it once at `/sessions/renewals`",
        examples=["0f8fad5b-d9cb-469f-a165-70867728950e.0.pYvN3…"],
    )
    device: str | None = Field(
        None, description="Send it with the next login, so that the failed attempts of others do not block this device"
    )
    password_is_weak: bool = Field(
        False, description="The login's password would be refused as a new one. Ask the user to change it"
    )


@published_as("ChallengeShown")
class LoginChallengeResponse(BaseModel):
    """The challenge text that a user signs to log in by certificate."""

    text: str = Field(description="Valid once, for 5 minutes", examples=['{"at":"2026-03-02T09:00:00Z","log-in":"…"}'])


class CertificationAuthorityResponse(BaseModel):
    """Says whether the installation trusts only production certification authorities.

    A client needs this before it asks NCALayer, the desktop signing application, to sign.
    """

    production: bool = Field(
        description="Whether only the production authorities are trusted. If not, pass `chain: []` to NCALayer."
    )


@published_as("SessionShown")
class LoginSessionListItem(BaseModel):
    """One of the user's login sessions.

    Its times follow the real system clock, not the clock used for legal deadlines.
    """

    id: UUID
    since: AwareDatetime = Field(description="When the user logged in")
    used: AwareDatetime = Field(description="When the session last issued a token")
    device: str = Field(description="Device and browser, in the caller's language", examples=["Android phone, Chrome"])
    current: bool = Field(description="Whether this request belongs to the session")


@published_as("InstallationShown")
class InstallationStatusResponse(BaseModel):
    """The setup status of this installation: whether it has an operator (system administrator) and any officials
    yet.
    """

    operated: bool = Field(description="An operator was created, so the installation code is no longer valid")
    staffed: bool = Field(description="An official role has been granted")


@published_as("PasswordCodeShown")
class PasswordSetupCodeResponse(BaseModel):
    """A one-time code for setting a password. Give it only to the account's holder."""

    code: str = Field(examples=["7K3QD-M0XRT-9AB"])
    days: int = Field(description="Days of validity; a newer code cancels it", examples=[7])


@published_as("Option")
class AccountSelectOption(BaseModel):
    """An account as an option in a selection list, in JSON Schema form (`const` and `title`)."""

    const: str = Field(description="The account", examples=["0f8fad5b-d9cb-469f-a165-70867728950e"])
    title: str = Field(examples=["Ерлан Сағатов"])


class CounterRequestListItem(BaseModel):
    """A clerk's request to change an account's password or name, which the caller can confirm or decline.

    The change needs confirmation because the account is also used outside the clerk's office.
    """

    id: UUID
    change: Literal["password", "name"]
    application: UUID
    number: str = Field(description="The application's number", examples=["KRG/2019/000001"])
    clerk: str | None = Field(description="The name of the clerk who asked")
    until: AwareDatetime = Field(description="When the request lapses")


class AccountNoticeListItem(BaseModel):
    """A notice that a one-time code was issued for the caller's account, or that its password, name or email changed."""

    change: AccountChangeKind
    text: str
    at: AwareDatetime
    official: str | None = Field(description="The name of the official who did it, if an official did")
    office: str | None = Field(description="The title of the office that is responsible, if any")


class AccountSecurityResponse(BaseModel):
    """The security status of the caller's account: any limit on the cases that they can open, and recent notices."""

    limited_to: list[str] | None = Field(
        description="If the password came from a counter: the titles of the offices whose cases it opens"
    )
    by_certificate: bool = Field(
        description="Whether this is a recent login by certificate, which may set a password without the old one"
    )
    by_password: bool = Field(False, description="Whether this login was made with the password alone")
    notices: list[AccountNoticeListItem] = Field(description="Newest first")


def build_account_response(
    account: Account, *, is_own: bool = False, scope: CounterScope | None = None
) -> AccountResponse:
    email = account.get_visible_email(scope)
    return AccountResponse(
        account=account.account,
        number=account.number.text if is_own else None,
        name=account.name.text if account.name else None,
        language=account.language,
        email=email.text if email else None,
        grants=account.access_token_grants,
        has_password=account.credential is not None,
        claimed=account.claimed,
        erased=account.erased,
    )


def build_account_select_options(accounts: Iterable[Account]) -> list[AccountSelectOption]:
    """Return the accounts that have a name as selection options, sorted by name."""
    named = [(a.name.text, a) for a in accounts if a.name and a.name.text]
    return [
        AccountSelectOption(const=str(a.account), title=name) for name, a in sorted(named, key=lambda pair: pair[0])
    ]


class DisclosuresPage(Page[DisclosureItem]):
    """One page of the intake service's log of who read the caller's personal data.

    It links to the same log in the other services.
    """

    elsewhere: list[str] = Field(description="The same list in each other service that holds cases")
