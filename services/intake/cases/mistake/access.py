"""Who may undo a data-entry error in a case."""

from services.intake.cases.application.queries_api import is_counter_clerk
from services.intake.cases.conversation.access import authorize_involved_official
from shared.case.case import Case
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor

ROLES_THAT_UNDO_DATA_ENTRY_ERRORS = (Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD)


def authorize_official_to_undo_mistake(work: UnitOfWork, caller: Caller, case: Case) -> None:
    """Check that the caller may undo a data-entry error in the case, and set them as the event's actor.

    The caller must be a clerk at the counter that registered the case, or an official of the case's provider.
    """
    if is_counter_clerk(caller, case):
        authorize_involved_official(work, caller, case, [case.get_current_step("register").role])
    else:
        work.actor = build_event_actor(caller, *ROLES_THAT_UNDO_DATA_ENTRY_ERRORS, provider=case.registered.provider)
