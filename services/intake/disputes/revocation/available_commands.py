"""The commands with which the head revokes a grant."""

from services.intake.disputes.revocation import handlers
from shared.case.case import Case
from shared.case.disputes.reduction import find_open_hearing_on_grant
from shared.case.disputes.revocation import find_open_revocation_hearing, has_revocable_grant
from shared.contracts.demands import DemandIntended
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.texts.languages import Language
from shared.web.available_commands.hearing import build_schema_for_answering_objections
from shared.web.available_commands.offer import CandidateCommand


def list_revocation_commands(case: Case, caller: Caller, language: Language) -> list[CandidateCommand]:
    if not (caller.has_role(Role.HEAD) and has_revocable_grant(case)):
        return []
    path = {"application": case.application}
    drop = CandidateCommand("drop-revocation", handlers.drop_revocation, path)
    if (hearing := find_open_revocation_hearing(case)) is None:
        presets = {"told_at": None} if case.registered.channel == "portal" else {}
        announce = CandidateCommand("intend-revocation", handlers.announce_revocation, path, presets)
        return [announce, drop] if find_open_hearing_on_grant(case) else [announce]
    if isinstance(hearing.intent, DemandIntended):
        return [drop]
    revoke = CandidateCommand(
        "revoke-grant",
        handlers.revoke_grant,
        path,
        schema=build_schema_for_answering_objections(case, hearing, language, is_required=True),
        omitted_fields=() if hearing.objections else ("answers",),
        present_values={"reasons": hearing.intent.reasons.text},
    )
    return [revoke, drop]
