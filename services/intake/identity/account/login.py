"""Login: exchange a password, and a second factor if one is needed, for a short-lived access token and a refresh token.

Only this service holds the key that signs tokens. The API calls the refresh token `renewal`.
"""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial
from uuid import UUID

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from fastapi import Request

from services.intake.identity.account import accounts, credentials, known_devices, sessions
from services.intake.identity.account.attempt_limiter import (
    LoginAttempt,
    limit_failed_attempts,
    remember_login_ip_address,
)
from services.intake.identity.account.commands import LogIn, RefreshAccessToken
from services.intake.identity.account.devices import LoginDevice, parse_user_agent
from services.intake.identity.account.domain import Account
from services.intake.identity.account.office_features import list_office_features
from services.intake.identity.account.refusals import LoginFailed, LoginSessionNoLongerValid
from services.intake.identity.account.schemas import SessionTokensResponse
from services.intake.identity.account.strong_login import codes, tickets
from services.intake.identity.account.strong_login.handlers import load_second_factor, use_second_factor_code
from services.intake.identity.account.strong_login.password_rule import is_password_weak
from services.intake.identity.account.strong_login.refusals import (
    SecondFactorNeeded,
    SecondFactorNeedsOperatorCode,
    SecondFactorNotSetUp,
)
from services.intake.identity.account.strong_login.requirement import is_strong_login_required, may_enrol_by_password
from services.intake.identity.account.strong_login.tickets import TicketPurpose
from shared.identity.digests import compute_iin_or_bin_digest
from shared.identity.passwords import verify_password
from shared.identity.roles import Role
from shared.identity.tokens import ACCESS_TOKEN_LIFETIME, issue_token
from shared.kernel.commands.unit_of_work import EventActor, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.security_log import LoginWay, SecurityEntryKind, write_security_entry


@dataclass(frozen=True)
class Authenticator:
    """Logs users in and issues tokens. Holds the signing key and the installation's secret."""

    key: Ed25519PrivateKey
    secret: bytes
    token_lifetime: timedelta = ACCESS_TOKEN_LIFETIME

    async def log_in(self, node: ServiceNode, command: LogIn, device: LoginDevice) -> SessionTokensResponse:
        """Verify the password and any second factor, and start a session.

        Raise LoginFailed, TooManyRequests, SecondFactorNeeded, SecondFactorNotSetUp, SecondFactorNeedsOperatorCode or
        SecondFactorWrong. An unknown IIN or BIN gives the same error, after the same time, as a wrong password.
        """
        work = await node.begin_unit_of_work()
        account = await accounts.find_account_by_iin_or_bin(work, self.secret, command.number)
        known_device = known_devices.find_account_entry_in_device_token(self.secret, account, command.device)
        holder = compute_iin_or_bin_digest(self.secret, command.number)
        attempt = LoginAttempt(LoginWay.PASSWORD, holder, account.account if account else None, known_device)
        async with limit_failed_attempts(work.store.pool, self.secret, attempt):
            password_hash = await credentials.fetch_password_hash(
                work.store.pool, account.credential if account else None
            )
            if not await verify_password(password_hash, command.password) or account is None or account.erased:
                raise LoginFailed
        way = LoginWay.PASSWORD
        is_weak = is_password_weak(account, command.password)
        if await is_second_factor_needed(node, work, account):
            factor = await load_second_factor(work, account.account)
            issue_ticket = partial(tickets.issue_login_ticket, self.secret, is_password_weak=is_weak)
            if not factor.is_enrolled:
                if not await may_enrol_by_password(node, account):
                    raise SecondFactorNeedsOperatorCode
                raise SecondFactorNotSetUp().attach_ticket(issue_ticket(TicketPurpose.ENROL, account, factor))
            if not command.code:
                raise SecondFactorNeeded().attach_ticket(issue_ticket(TicketPurpose.ENTER_CODE, account, factor))
            way = await self.verify_second_factor(node, account, command.code, known_device)
        session = await self.start_session(work, account, device, way, command.device)
        session.password_is_weak = is_weak
        return session

    async def verify_second_factor(
        self, node: ServiceNode, account: Account, code: str, known_device: str | None
    ) -> LoginWay:
        """Use up a TOTP code or a recovery code, and return which it was. Raise SecondFactorWrong or TooManyRequests."""
        way = LoginWay.TOTP if codes.is_totp_code(code) else LoginWay.RECOVERY_CODE
        attempt = LoginAttempt(way, account.holder, account.account, known_device)
        async with limit_failed_attempts(node.store.pool, self.secret, attempt):
            await node.execute_command(
                partial(use_second_factor_code, account=account.account, code=code),
                build_event_author_for_account_holder(account),
            )
        return way

    async def start_session(
        self, work: UnitOfWork, account: Account, device: LoginDevice, way: LoginWay, device_token: str | None = None
    ) -> SessionTokensResponse:
        """Start a session for a user who is already authenticated as the account's holder, and record the login."""
        pool = work.store.pool
        session = await sessions.create_session(pool, account, device, way)
        await remember_login_ip_address(pool, self.secret, account.account)
        await write_security_entry(
            pool, SecurityEntryKind.LOGIN, actor=account.account, subject=account.account, way=way, session=session
        )
        tokens = await self._issue_tokens(work, account, session, 0)
        if way is not LoginWay.CERTIFICATE:  # a login by certificate is never blocked, so it needs no device token
            tokens.device = known_devices.add_account_to_device_token(self.secret, account, device_token)
        return tokens

    async def refresh_access_token(self, node: ServiceNode, command: RefreshAccessToken) -> SessionTokensResponse:
        """Return an access token with the account's current roles, and the next refresh token.

        Raise LoginSessionNoLongerValid if the session has ended. A session that was opened by password alone ends here
        if that is no longer enough, for example because its holder was given a role.
        """
        work = await node.begin_unit_of_work()
        pool = work.store.pool
        session, renewal_count = sessions.parse_refresh_token(self.key, command.renewal)
        account = await accounts.load_account_by_current_or_former_id(
            work, await sessions.fetch_account_id_of_session(pool, session)
        )
        if (
            account.official_roles
            and await sessions.is_session_opened_by_password_alone(pool, session)
            and await is_second_factor_needed(node, work, account)
        ):
            await sessions.revoke_sessions(pool, account.account, None, LoginWay.PASSWORD)
            raise LoginSessionNoLongerValid
        await sessions.renew_session(pool, account, session, renewal_count)
        return await self._issue_tokens(work, account, session, renewal_count + 1)

    async def _issue_tokens(
        self, work: UnitOfWork, account: Account, session: UUID, renewal_count: int
    ) -> SessionTokensResponse:
        expires_at = datetime.now(UTC) + self.token_lifetime
        token = issue_token(
            self.key,
            account=account.account,
            grants=account.access_token_grants,
            language=account.language,
            lifetime=self.token_lifetime,
            session=session,
            account_version=account.version,
            holder=account.holder,
            counter_scope=account.counter_scope,
            features=await list_office_features(work.store, account.access_token_grants),
        )
        renewal = sessions.sign_refresh_token(self.key, session, renewal_count)
        return SessionTokensResponse(token=token, expires_at=expires_at, account=account.account, renewal=renewal)


async def is_second_factor_needed(node: ServiceNode, work: UnitOfWork, account: Account) -> bool:
    """Return True if the holder is an official who has set up a second factor, or must have one."""
    return bool(account.official_roles) and (
        is_strong_login_required(node, account) or (await load_second_factor(work, account.account)).is_enrolled
    )


def build_event_author_for_account_holder(account: Account) -> EventActor:
    """Return the account's holder as the author of events, for requests that have no access token yet."""
    return EventActor(account.account, next(iter(account.official_roles), Role.APPLICANT))


def get_login_device(request: Request) -> LoginDevice:
    return parse_user_agent(request.headers.get("user-agent", ""))


def get_authenticator(request: Request) -> Authenticator:
    authenticator: Authenticator = request.app.state.authenticator
    return authenticator


def get_installation_secret(request: Request) -> bytes:
    """Return the installation's secret, which is used for keyed digests and one-time codes."""
    return get_authenticator(request).secret
