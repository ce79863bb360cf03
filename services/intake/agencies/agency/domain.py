"""The agency aggregate. An agency is an outside organisation whose software connects to Reglament.

It may read events, answer questions about applicants, make payments or act for applicants.
"""

from datetime import datetime, timedelta
from uuid import UUID, uuid5

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.intake.agencies.agency import refusals
from shared.identity.agencies import AgencyIdentity, AgencyRight, RegisterQuestion
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

FORMER_SECRETS_LIFETIME = timedelta(days=1)
"""How long an agency's old secrets stay valid after a renewal, so that it can switch to the new ones without an outage."""
NEW_SECRETS_READABLE_PERIOD = timedelta(minutes=5)
"""How long a retried request can still get an agency's newly issued secrets, in case the first response was lost."""
PORTAL_ID_TOKEN_SETTING_NAMES = ("issuer", "audience", "keys")
OPTIONAL_PORTAL_SETTING_NAMES = ("iin_claim", "other_clients")
_ACCOUNT_ID_NAMESPACE = UUID("0b9f6d0c-5a41-4d7e-8f0b-3c2a7e1d9a64")

JsonWebKeySet = dict[str, list[dict[str, str]]]
"""A JSON Web Key Set (RFC 7517) with public keys only."""


class AgencySettings(BaseModel):
    """An outside agency's permissions and connection settings, as the operator entered them.

    - `ground`: the law or agreement under which it receives data. Applicants see it next to the title.
    - `hook`: the URL to which its events are posted.
    - `kafka`: whether its events are also written to its own Kafka topic.
    - `issuer`, `audience`, `keys`: how the ID tokens of a portal's users are verified.
    - `iin_claim`: the claim of those tokens that holds the user's IIN, unless it is `iin`.
    - `other_clients`: the client ids, such as a mobile app's, that those tokens may name in `azp` beside the audience.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    title: str
    ground: str
    procedures: tuple[str, ...] = ()
    rights: tuple[AgencyRight, ...] = ()
    questions: tuple[RegisterQuestion, ...] = ()
    hook: str | None = None
    kafka: bool = False
    issuer: str | None = None
    audience: str | None = None
    keys: JsonWebKeySet | None = None
    iin_claim: str | None = None
    other_clients: tuple[str, ...] | None = None


class Agency(Aggregate):
    """An outside organisation, such as a treasury, whose program connects to Reglament.

    The agency's secrets are derived from its name and from `generation`, a counter that each renewal increases. So the
    name of an ended agency is never reused: the old secrets would work again.

    All times are system time, because a demo's simulated legal clock jumps by years.
    """

    change_signal = "agencies"

    class Added(Aggregate.Created):
        name: str
        settings: AgencySettings
        at: datetime

    class Changed(Aggregate.Event):
        settings: AgencySettings

    class SecretsRenewed(Aggregate.Event):
        at: datetime

    class HookPaused(Aggregate.Event):
        at: datetime

    class HookResumed(Aggregate.Event):
        pass

    class Ended(Aggregate.Event):
        at: datetime

    @staticmethod
    def create_id(name: str) -> str:
        return f"agency:{name}"

    @event(Added)
    def __init__(self, name: str, settings: AgencySettings, at: datetime) -> None:
        self.name, self.settings, self.added_at = name, settings, at
        self.generation = 1
        self.renewed_at: datetime | None = None
        self.hook_paused_at: datetime | None = None
        self.ended_at: datetime | None = None
        self.portal_session = uuid5(self.account, "portal")
        self.ended_portal_session: UUID | None = None

    # -- queries

    @property
    def account(self) -> UUID:
        """The agency's UUID. Tokens, events and logs use it in the same way as a user's account id."""
        return uuid5(_ACCOUNT_ID_NAMESPACE, self.name)

    @property
    def identity(self) -> AgencyIdentity:
        settings = self.settings
        return AgencyIdentity(
            name=self.name, title=settings.title, ground=settings.ground, procedures=settings.procedures
        )

    @property
    def is_ended(self) -> bool:
        return self.ended_at is not None

    @property
    def is_hook_paused(self) -> bool:
        return self.hook_paused_at is not None

    @property
    def former_secrets_expire_at(self) -> datetime | None:
        return self.renewed_at + FORMER_SECRETS_LIFETIME if self.renewed_at else None

    def has_right(self, *rights: AgencyRight) -> bool:
        """Return whether the agency has at least one of these permissions."""
        return any(right in self.settings.rights for right in rights)

    def covers_procedure(self, procedure: str) -> bool:
        return procedure in self.settings.procedures

    def list_valid_secret_generations(self, now: datetime) -> list[int]:
        """Return the generation numbers of the agency's valid secrets, newest first. Each renewal starts a new generation.

        An agency whose access was ended has no valid secrets.
        """
        if self.is_ended:
            return []
        expires_at = self.former_secrets_expire_at
        return [self.generation, self.generation - 1] if expires_at and now < expires_at else [self.generation]

    # -- rules

    def change_settings(self, settings: AgencySettings) -> None:
        """Replace the agency's settings. If its webhook is paused, changing the webhook's URL also resumes it."""
        self._require_not_ended()
        is_unlimited_portal = self.has_right(AgencyRight.PORTAL) and not self.settings.procedures
        validate_agency_settings(settings, is_unlimited_portal=is_unlimited_portal)
        if settings.hook != self.settings.hook and self.is_hook_paused:
            self._apply_hook_resumed()
        if settings != self.settings:
            self._apply_changed(settings)

    def renew_secrets(self, now: datetime) -> None:
        """Replace the agency's secrets. The previous secrets stay valid for a day, but renewing again revokes them at once."""
        self._require_not_ended()
        self._apply_secrets_renewed(now)

    def pause_hook(self, address: str, now: datetime) -> None:
        """Pause the agency's webhook because its URL `address` answered 410 Gone. Do nothing if the URL has changed since."""
        if self.settings.hook == address and not self.is_hook_paused and not self.is_ended:
            self._apply_hook_paused(now)

    def resume_hook(self) -> None:
        """Resume a paused webhook.

        The event is recorded even if nothing is paused, because any new event of the agency makes its failing
        deliveries retry at once.
        """
        self._require_not_ended()
        if self.settings.hook or self.settings.kafka:
            self._apply_hook_resumed()

    def end_access(self, now: datetime) -> None:
        if not self.is_ended:
            self._apply_ended(now)

    def require_secrets_just_issued(self, generation: int, now: datetime) -> None:
        """Raise AgencySecretsAlreadyIssued if it is too late to return the agency's secrets to the caller.

        It is too late after `NEW_SECRETS_READABLE_PERIOD`, or if newer secrets have replaced this `generation`.
        """
        if generation != self.generation or now > (self.renewed_at or self.added_at) + NEW_SECRETS_READABLE_PERIOD:
            raise refusals.AgencySecretsAlreadyIssued

    def _require_not_ended(self) -> None:
        if self.is_ended:
            raise refusals.AgencyEnded(name=self.name)

    # -- state

    @event(Changed)
    def _apply_changed(self, settings: AgencySettings) -> None:
        self._replace_session_id_of_portal_tokens()
        self.settings = settings

    @event(SecretsRenewed)
    def _apply_secrets_renewed(self, at: datetime) -> None:
        self.generation, self.renewed_at = self.generation + 1, at

    @event(HookPaused)
    def _apply_hook_paused(self, at: datetime) -> None:
        self.hook_paused_at = at

    @event(HookResumed)
    def _apply_hook_resumed(self) -> None:
        self.hook_paused_at = None

    @event(Ended)
    def _apply_ended(self, at: datetime) -> None:
        self._replace_session_id_of_portal_tokens()
        self.ended_at = at

    def _replace_session_id_of_portal_tokens(self) -> None:
        """Give the portal a new session id, so that all tokens issued to its users under the old id can be revoked.

        Otherwise those tokens would keep working after the agency was changed or ended.
        """
        self.ended_portal_session = self.portal_session if self.has_right(AgencyRight.PORTAL) else None
        self.portal_session = uuid5(self.portal_session, "next")


def validate_agency_settings(settings: AgencySettings, *, is_unlimited_portal: bool = False) -> None:
    """Check that an agency's permissions and its other settings agree.

    Most permissions need a procedure. The permission `answers` needs questions, and the permission `portal` needs an
    issuer, an audience and keys. A setting that only one permission uses is refused if the agency lacks that
    permission. A portal that an earlier release added without procedures acts in all, and may stay so.
    """
    needing_none = {AgencyRight.EVALUATIONS, AgencyRight.PORTAL} if is_unlimited_portal else {AgencyRight.EVALUATIONS}
    if not settings.procedures and not needing_none.issuperset(settings.rights):
        raise refusals.AgencyNeedsProcedure
    if (AgencyRight.ANSWERS in settings.rights) != bool(settings.questions):
        raise refusals.AnswersRightAndQuestionsGoTogether
    for name in PORTAL_ID_TOKEN_SETTING_NAMES:
        if (AgencyRight.PORTAL in settings.rights) != bool(getattr(settings, name)):
            raise refusals.PortalRightAndSettingsGoTogether().attach_to_field(f"/{name}")
    for name in OPTIONAL_PORTAL_SETTING_NAMES:
        if getattr(settings, name) and AgencyRight.PORTAL not in settings.rights:
            raise refusals.PortalRightAndSettingsGoTogether().attach_to_field(f"/{name}")


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "agency.added": Agency.Added,
    "agency.changed": Agency.Changed,
    "agency.secrets-renewed": Agency.SecretsRenewed,
    "agency.hook-paused": Agency.HookPaused,
    "agency.hook-resumed": Agency.HookResumed,
    "agency.ended": Agency.Ended,
}
