"""Builds the command with which an office's head cancels a refusal, so that the application is decided again."""

from services.intake.disputes.successor import handlers
from shared.case.case import Case
from shared.case.successors import find_decision_cancelled_event
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.available_commands.offer import CandidateCommand


def list_commands_to_cancel_refusal(case: Case, caller: Caller) -> list[CandidateCommand]:
    ended = case.progress.ended
    if not (ended and ended.outcome == "refused" and caller.has_role(Role.HEAD)) or find_decision_cancelled_event(case):
        return []
    return [
        CandidateCommand(
            "cancel-refusal", handlers.cancel_refusal, {"application": case.subject}, preset_fields={"at": None}
        )
    ]
