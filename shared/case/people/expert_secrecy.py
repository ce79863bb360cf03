"""Keeps a case's experts from its parties, whatever roles the parties hold.

An expert's account id is as secret as the name, because officials can look it up.
"""

import re
from collections.abc import Iterable

from shared.case.case import Case
from shared.case.examination import EXAMINATION_STEP_KIND
from shared.case.loading import load_case, load_registrations, load_regulation_editions
from shared.case.people.parties import CallerIdentity, is_caller_party_to_case
from shared.case.people.read_access import CasePart, can_read_case_part, load_access_scope
from shared.contracts.conversation import FileUploaded, MessagePosted
from shared.contracts.expertise import ExpertAnswered, ExpertiseConcluded, ExpertiseCorrected, ExpertsNamed
from shared.identity.server_token import SERVER_TOKEN_ACCOUNT
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, EventDependencyMissing
from shared.telemetry.log import log_failure

EVENT_TYPES_THAT_MAY_NAME_EXPERT = frozenset(
    event.name()
    for event in (ExpertsNamed, ExpertAnswered, ExpertiseConcluded, ExpertiseCorrected, MessagePosted, FileUploaded)
)
"""In their data or as their author. An upload names no case, but shares its trace with the expert's opinion."""
DRAFT_STREAM_PATTERN = re.compile("^(expert-drafts:.*:)[0-9a-f-]{36}")


def hide_expert_in_stream_name(stream: str) -> str:
    return DRAFT_STREAM_PATTERN.sub(r"\1*", stream)


async def can_know_experts(work: UnitOfWork, identity: CallerIdentity, case: Case, part: CasePart) -> bool:
    """Return whether the caller may read this part, which shows who the experts are."""
    if case.get_steps_of_kind(EXAMINATION_STEP_KIND) and await is_caller_party_to_case(work, identity, case):
        return False
    scope = await load_access_scope(work.store, case, identity.caller, part)
    return can_read_case_part(identity.caller, part, scope)


async def select_own_cases_with_experts(
    work: UnitOfWork, identity: CallerIdentity, subjects: Iterable[str | None], naming_experts: Iterable[str] = ()
) -> set[str]:
    """Return the subjects that are the caller's own cases under a procedure with an examination.

    The caller must not learn who acted in these cases or read them. The server's token is nobody's, so it loads no case
    and can still inspect a damaged one.

    `naming_experts` are those of the subjects whose data may name an expert. They are also returned if this service
    lacks their registration or edition, because it then cannot tell who the parties are.
    """
    if identity.caller.account == SERVER_TOKEN_ACCOUNT:
        return set()
    registrations = await load_registrations(work.store, {subject for subject in subjects if subject})
    editions = await load_regulation_editions(work.store, {one.edition for one in registrations.values()})
    with_examination = {
        digest
        for digest, published in editions.items()
        if any(step.kind == EXAMINATION_STEP_KIND for _, step in published.edition.procedure.steps.values())
    }
    examined = [subject for subject, one in registrations.items() if one.edition in with_examination]
    await work.prefetch_events(examined)
    known = {subject for subject, one in registrations.items() if one.edition in editions}
    return (set(naming_experts) - known) | {one for one in examined if await _may_be_party(work, identity, one)}


async def _may_be_party(work: UnitOfWork, identity: CallerIdentity, subject: str) -> bool:
    """A case that cannot be read is withheld, so that it does not fail a page that lists others too."""
    try:
        return await is_caller_party_to_case(work, identity, await load_case(work, subject))
    except TRANSIENT_ERRORS:
        raise
    except EventDependencyMissing:
        return True
    except Exception as error:
        log_failure("case-withheld", error, service=work.service.name, subject=subject)
        return True
