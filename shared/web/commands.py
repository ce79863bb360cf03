"""Building blocks of commands: field types, base models for request bodies, and the acting caller."""

from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from typing import Annotated
from uuid import UUID

from pydantic import (
    AwareDatetime,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    StringConstraints,
    ValidationInfo,
    ValidatorFunctionWrapHandler,
    WrapValidator,
)
from pydantic_core import PydanticKnownError

from shared.case.case import Case
from shared.case.people.assignees import resolve_executor_replaced_by_deputy
from shared.case.people.parties import CallerIdentity
from shared.case.refusals import StatedTimeInFuture
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.aggregate import Aggregate
from shared.kernel.commands.unit_of_work import EventActor, UnitOfWork
from shared.procedure.format import ProcedureStep
from shared.texts.amounts import (
    InvalidAmount,
    Unit,
    WrongUnit,
    build_field_error,
    parse_count,
    read_quantity,
    validate_tenge,
    with_unit,
)
from shared.texts.pasted import join_text_into_one_line, normalize_pasted_text
from shared.web.etag import ETagVersions, require_expected_version

STORABLE_TEXT_PATTERN = r"^[^\x00]*$"
"""Matches any text that PostgreSQL can store, which means any text without NUL."""
FilterText = Annotated[str, Field(max_length=200, pattern=STORABLE_TEXT_PATTERN)]
NORMALIZE_PASTED_TEXT = BeforeValidator(lambda value: normalize_pasted_text(value) if isinstance(value, str) else value)
"""A validator that drops invisible characters and replaces unusual digits, spaces and dashes with plain ones."""
JOIN_INTO_LINE = BeforeValidator(lambda value: join_text_into_one_line(value) if isinstance(value, str) else value)
"""A validator that joins a text into one line and drops invisible characters, before the text's length is checked."""
PlausibleDatetime = Annotated[
    AwareDatetime,
    Field(ge=datetime(2000, 1, 1, tzinfo=UTC), lt=datetime(2099, 1, 1, tzinfo=UTC)),
    NORMALIZE_PASTED_TEXT,
]
"""A date and time that a caller sends in a command, on the clock used for legal deadlines.

It needs a UTC offset and a year for which deadlines can be calculated.
"""
EARLIEST_ACCEPTED_DATE = date(2000, 1, 1)
PlausibleDate = Annotated[date, Field(ge=EARLIEST_ACCEPTED_DATE, lt=date(2099, 1, 1)), NORMALIZE_PASTED_TEXT]
"""A date from 2000 to 2098. Any other date is treated as a typing error."""
InputDate = Annotated[date, NORMALIZE_PASTED_TEXT]
"""A date in a command whose own rules limit its range."""
NonEmptyInputText = Annotated[
    str, StringConstraints(strip_whitespace=True, min_length=1, max_length=8000, pattern=STORABLE_TEXT_PATTERN)
]
ShortInputLine = Annotated[str, StringConstraints(max_length=200, pattern=STORABLE_TEXT_PATTERN), JOIN_INTO_LINE]
"""A reference or a remark from another agency's program. It may be empty."""
NonEmptyInputLine = Annotated[
    str, StringConstraints(min_length=1, max_length=200, pattern=STORABLE_TEXT_PATTERN), JOIN_INTO_LINE
]
Sha256HexDigest = Annotated[
    str, Field(pattern="^[0-9a-f]{64}$", description="SHA-256 (hex) of the text that is signed")
]


Signature = Annotated[
    str,
    Field(
        max_length=100_000,
        pattern=r"^[\w+/=\s-]+$",
        description="A detached CMS signature, as NCALayer returns it or in base64",
        json_schema_extra={"format": "signature"},
    ),
]
"""The user's electronic signature over the text that must be signed for this command."""


STORED_INPUT_VALIDATION_CONTEXT = object()
"""The validation context of a draft or a queued command, which an earlier release may have accepted under looser rules."""


def _parse_amount_unless_already_stored(value: object, info: ValidationInfo) -> object:
    return value if info.context is STORED_INPUT_VALIDATION_CONTEXT else validate_tenge(value)


PARSE_TENGE = BeforeValidator(_parse_amount_unless_already_stored)
"""The validator of every amount of money in a request."""


def _parse_quantity(value: object, validate: ValidatorFunctionWrapHandler, info: ValidationInfo) -> object:
    if info.context is STORED_INPUT_VALIDATION_CONTEXT:
        return validate(value)
    try:
        quantity = read_quantity(value, is_sum=True)
    except InvalidAmount as error:
        raise build_field_error(error) from None
    return with_unit(validate(quantity), quantity.unit)


PARSE_QUANTITY = WrapValidator(_parse_quantity)
"""The validator of an amount whose unit depends on the procedure. The handler must check it with `fits_unit`."""


def build_count_validator(unit: Unit) -> BeforeValidator:
    """Let a whole number be written with its unit."""

    def parse(value: object) -> object:
        try:
            return parse_count(value, unit) if isinstance(value, str) else value
        except WrongUnit as error:
            raise build_field_error(error) from None
        except InvalidAmount:
            raise PydanticKnownError("int_parsing") from None

    return BeforeValidator(parse)


class Command(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


class BackdatableCommand(Command):
    """A command that may be dated in the past, to record an action that was first done on paper."""

    at: PlausibleDatetime | None = Field(
        None, description="When it legally happened. Defaults to now; must not be in the future"
    )

    def resolve_action_time(self, work: UnitOfWork) -> datetime:
        """Return the time given in the command, or else the current time on the clock used for legal deadlines.

        Raises StatedTimeInFuture if the given time has not come yet.
        """
        if self.at is not None and self.at > work.now:
            now = work.now.astimezone(self.at.tzinfo)  # The user compares the two times, so both have one offset.
            raise StatedTimeInFuture(stated=self.at.isoformat(), now=now.isoformat(timespec="seconds"))
        return self.at or work.now


@dataclass(frozen=True, slots=True)
class ActorContext:
    """The user who sent a command, and the resource versions that the user expects (If-Match), if any.

    `secret` is the installation's secret, which is needed to recognise the user's IIN.
    """

    caller: Caller
    expected_versions: ETagVersions | None = None
    secret: bytes = field(default=b"", repr=False)

    @property
    def identity(self) -> CallerIdentity:
        return CallerIdentity(self.caller, self.secret)

    @property
    def account(self) -> UUID:
        return self.caller.account

    def require_current_version(self, aggregate: Aggregate) -> None:
        """Raise StaleResourceVersion if the aggregate has changed since the caller read it."""
        require_expected_version(self.expected_versions, aggregate.version)

    async def set_event_actor_for_procedure_step(
        self, work: UnitOfWork, case: Case, step: ProcedureStep, at: datetime
    ) -> None:
        """Record the caller as the author of the next events, in the role that this procedure step requires.

        Each case is assigned to one official, its executor. If the caller is the deputy of an absent executor, the
        events also name that executor. Raises CaseAssignedToAnotherExecutor if the caller may not act for the executor.

        The executor is not checked for a step that belongs to a different government office.
        """
        is_other_office = case.get_step_office(step) != case.registered.provider
        absent_executor = (
            None
            if is_other_office
            else await resolve_executor_replaced_by_deputy(work, self.account, case, step.role, at)
        )
        self.set_actor_role(work, step.role, provider=case.get_step_office(step), on_behalf=absent_executor)

    def set_actor_role(self, work: UnitOfWork, *roles: Role, provider: str, on_behalf: UUID | None = None) -> None:
        """Make the caller the recorded actor of the next events.

        The recorded role is the first of `roles` that the caller has at this service provider (government office).
        """
        held_role = next((role for role in roles if self.caller.has_role(role, provider=provider)), work.actor.role)
        work.actor = EventActor(self.account, held_role, provider, on_behalf, self.caller.via)
