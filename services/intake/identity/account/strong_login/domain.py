"""The second factor of an official's login: a TOTP secret (RFC 6238) and single-use recovery codes."""

from uuid import UUID

from eventsourcing.domain import event

from services.intake.identity.account.strong_login.refusals import NoSecondFactor, SecondFactorWrong
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class SecondFactor(Aggregate):
    """An account's second factor.

    Each accepted code is an event, so two requests with the same code get a version conflict and only one succeeds.

    - `secret`: the TOTP secret in base 32. It is encrypted under the holder's key, so an erasure destroys it.
    - `last_step`: the latest 30-second time step whose code was accepted.
    - `recovery_digests`: the digests of the unused recovery codes.
    """

    is_cached = True

    class SecondFactorCreated(Aggregate.Created):
        account: UUID

    class SecondFactorEnrolled(Aggregate.Event):
        secret: Personal
        step: int
        recovery_digests: tuple[str, ...]

    class TotpCodeAccepted(Aggregate.Event):
        step: int

    class RecoveryCodeAccepted(Aggregate.Event):
        digest: str

    class RecoveryCodesReplaced(Aggregate.Event):
        recovery_digests: tuple[str, ...]

    class SecondFactorRemoved(Aggregate.Event):
        pass

    @staticmethod
    def create_id(account: UUID) -> str:
        return f"second-factor:{account}"

    @event(SecondFactorCreated)
    def __init__(self, account: UUID) -> None:
        self.account = account
        self.secret: Personal | None = None
        self.last_step = 0
        self.recovery_digests: tuple[str, ...] = ()

    @property
    def is_enrolled(self) -> bool:
        return self.secret is not None

    # -- rules

    def enrol(self, secret: Personal, step: int | None, recovery_digests: tuple[str, ...]) -> None:
        """Set a new secret and new recovery codes.

        `step` is the time step of the code with which the holder confirmed the secret. Raise SecondFactorWrong if it is
        None, because the code then matches no step.
        """
        if step is None:
            raise SecondFactorWrong
        self._apply_enrolled(secret, step, recovery_digests)

    def use_totp_code(self, step: int | None) -> None:
        """Accept the TOTP code of this time step. Afterwards, it and the codes of all earlier steps are refused.

        Raise SecondFactorWrong if the code is already refused, or if `step` is None because the code matched no step.
        """
        if step is None or step <= self.last_step:
            raise SecondFactorWrong
        self._apply_totp_code_accepted(step)

    def use_recovery_code(self, digest: str) -> None:
        if digest not in self.recovery_digests:
            raise SecondFactorWrong
        self._apply_recovery_code_accepted(digest)

    def replace_recovery_codes(self, recovery_digests: tuple[str, ...]) -> None:
        self._require_enrolled()
        self._apply_recovery_codes_replaced(recovery_digests)

    def remove(self) -> None:
        self._require_enrolled()
        self._apply_removed()

    def _require_enrolled(self) -> None:
        if not self.is_enrolled:
            raise NoSecondFactor

    # -- events

    @event(SecondFactorEnrolled)
    def _apply_enrolled(self, secret: Personal, step: int, recovery_digests: tuple[str, ...]) -> None:
        self.secret, self.last_step, self.recovery_digests = secret, step, recovery_digests

    @event(TotpCodeAccepted)
    def _apply_totp_code_accepted(self, step: int) -> None:
        self.last_step = step

    @event(RecoveryCodeAccepted)
    def _apply_recovery_code_accepted(self, digest: str) -> None:
        self.recovery_digests = tuple(unused for unused in self.recovery_digests if unused != digest)

    @event(RecoveryCodesReplaced)
    def _apply_recovery_codes_replaced(self, recovery_digests: tuple[str, ...]) -> None:
        self.recovery_digests = recovery_digests

    @event(SecondFactorRemoved)
    def _apply_removed(self) -> None:
        self.secret, self.recovery_digests = None, ()


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "second-factor.created": SecondFactor.SecondFactorCreated,
    "second-factor.enrolled": SecondFactor.SecondFactorEnrolled,
    "second-factor.totp-code-accepted": SecondFactor.TotpCodeAccepted,
    "second-factor.recovery-code-accepted": SecondFactor.RecoveryCodeAccepted,
    "second-factor.recovery-codes-replaced": SecondFactor.RecoveryCodesReplaced,
    "second-factor.removed": SecondFactor.SecondFactorRemoved,
}
