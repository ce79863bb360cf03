"""Declares a kind of request that waits for a second official."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from services.commission.benefits.confirmation.domain import ConfirmationKind, ConfirmationRequest
from services.commission.benefits.confirmation.schemas import ConfirmationLineResponse
from shared.case.annulment import is_annulled
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.commands import STORED_INPUT_VALIDATION_CONTEXT, ActorContext, Command

QueuedCommandDetails = dict[str, object]
"""What the second official checks. The keys are the codes of the labels in the `confirm-request` form."""
PayeePage = tuple[list[ConfirmationLineResponse], int]
"""One page of a request's payees, and the number of pages."""


@dataclass(frozen=True, kw_only=True)
class Confirmable[QueuedCommandT: Command | None]:
    """All that differs between the kinds of request.

    - `command`: the model of the request's stored body, if it has one.
    - `offered_as`: the available commands that queue it. Their forms warn of the wait.
    - `require_current`: raises ConfirmationOutdated if the request no longer means what its author saw.
    - `concerns_one_case`: if false, the request is offered on the payments page, and outlasts a reversed import.
    - `step_kind`: the step of the procedure that confirming performs.
    """

    kind: ConfirmationKind
    command: type[QueuedCommandT] | None
    offered_as: tuple[str, ...]
    run: Callable[[UnitOfWork, ActorContext, ConfirmationRequest, QueuedCommandT], Awaitable[str]]
    require_current: Callable[[UnitOfWork, ConfirmationRequest, QueuedCommandT], Awaitable[None]]
    describe: Callable[[UnitOfWork, ConfirmationRequest, QueuedCommandT, Language], Awaitable[QueuedCommandDetails]]
    list_payees: Callable[[UnitOfWork, ConfirmationRequest, int, Language], Awaitable[PayeePage]] | None = None
    require_rejectable: Callable[[UnitOfWork, ConfirmationRequest], Awaitable[None]] | None = None
    concerns_one_case: bool = True
    needs_bank_reference: bool = False
    step_kind: str | None = None

    async def is_subject_gone(self, work: UnitOfWork, request: ConfirmationRequest) -> bool:
        """Return whether an erasure or the reversal of an import has left nothing to describe or run."""
        if request.command and not request.command.text:
            return True
        if not self.concerns_one_case:
            return False
        case = await load_case(work, request.application)
        return bool(case.registered.takeover) and is_annulled(case)

    def parse_command(self, request: ConfirmationRequest) -> QueuedCommandT | None:
        if not (self.command and issubclass(self.command, Command) and request.command and request.command.text):
            return None
        return self.command.model_validate_json(request.command.text, context=STORED_INPUT_VALIDATION_CONTEXT)


async def rely_on_handler(_work: UnitOfWork, _request: ConfirmationRequest, _command: object) -> None:
    """The `require_current` of a request that names its subject fully, so that running it refuses a settled one."""


async def rely_on_replacement(_work: UnitOfWork, _request: ConfirmationRequest, _command: object) -> None:
    """The `require_current` of a request that is closed by any other entry about its subject."""
