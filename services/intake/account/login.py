"""Login: exchange an IIN or BIN and a password for a short-lived access token and a refresh token.

Only this service holds the key that signs tokens. The API calls the refresh token `renewal`.
"""

from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from uuid import UUID

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from fastapi import Request

from services.intake.account import accounts, credentials, sessions
from services.intake.account.attempt_limiter import FailedAttemptRateLimiter
from services.intake.account.commands import LogIn, RefreshAccessToken
from services.intake.account.devices import LoginDevice
from services.intake.account.domain import Account
from services.intake.account.refusals import LoginFailed
from services.intake.account.schemas import SessionTokensResponse
from shared.identity.digests import compute_iin_or_bin_digest
from shared.identity.passwords import verify_password
from shared.identity.tokens import ACCESS_TOKEN_LIFETIME, issue_token
from shared.kernel.commands.unit_of_work import UnitOfWork


@dataclass(frozen=True)
class Authenticator:
    """Logs users in and issues tokens.

    Holds the signing key, the installation's secret and the failed-attempt limiter.
    """

    key: Ed25519PrivateKey
    secret: bytes
    token_lifetime: timedelta = ACCESS_TOKEN_LIFETIME
    attempts: FailedAttemptRateLimiter = field(default_factory=FailedAttemptRateLimiter)

    async def log_in(self, work: UnitOfWork, command: LogIn, device: LoginDevice) -> SessionTokensResponse:
        """Verify the password and start a session, or raise LoginFailed.

        An unknown IIN or BIN gives the same error, after the same time, as a wrong password.
        """
        attempt_key = compute_iin_or_bin_digest(self.secret, command.number)
        self.attempts.start_attempt(attempt_key)
        account = await accounts.find_account_by_iin_or_bin(work, self.secret, command.number)
        password_hash = await credentials.fetch_password_hash(work.store.pool, account.credential) if account else None
        if not await verify_password(password_hash, command.password) or account is None or account.erased:
            raise LoginFailed
        self.attempts.record_success(attempt_key)
        return await self.start_session(work, account, device)

    async def start_session(self, work: UnitOfWork, account: Account, device: LoginDevice) -> SessionTokensResponse:
        """Start a session for a user who is already authenticated as the account's holder."""
        return self._issue_tokens(account, await sessions.create_session(work.store.pool, account, device), 0)

    async def refresh_access_token(self, work: UnitOfWork, command: RefreshAccessToken) -> SessionTokensResponse:
        """Return an access token with the account's current roles, and the next refresh token.

        Raise LoginSessionNoLongerValid if the session has ended.
        """
        session, renewal_count = sessions.parse_refresh_token(self.key, command.renewal)
        account = await accounts.load_account_by_current_or_former_id(
            work, await sessions.fetch_account_id(work.store.pool, session)
        )
        await sessions.renew_session(work.store.pool, account, session, renewal_count)
        return self._issue_tokens(account, session, renewal_count + 1)

    def _issue_tokens(self, account: Account, session: UUID, renewal_count: int) -> SessionTokensResponse:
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
        )
        renewal = sessions.sign_refresh_token(self.key, session, renewal_count)
        return SessionTokensResponse(token=token, expires_at=expires_at, account=account.account, renewal=renewal)


def get_authenticator(request: Request) -> Authenticator:
    authenticator: Authenticator = request.app.state.authenticator
    return authenticator


def get_installation_secret(request: Request) -> bytes:
    """Return the installation's secret, which is used for keyed digests and one-time codes."""
    return get_authenticator(request).secret
