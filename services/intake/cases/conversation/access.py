"""Check who may write messages and notes in a case, and set the author and role that are recorded in the events."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from services.intake.cases.conversation.refusals import NoConversationWithExpert
from shared.case.case import Case
from shared.case.conversation import find_last_message_with_expert
from shared.case.examination import is_examination_under_way, summarize_examination
from shared.case.people.representation import (
    can_act_for_applicant,
    iter_offices_that_may_read_case,
    require_can_act_for_applicant,
)
from shared.case.refusals import UnknownApplication
from shared.contracts.conversation import MessagePosted, MessageSender
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor


def authorize_message_sender(work: UnitOfWork, caller: Caller, case: Case, roles: Collection[Role]) -> MessageSender:
    """Check that the caller may send messages in the case, and return the sender's side: `applicant` or `office`.

    Also set the caller as the author of the command's events. An official needs one of `roles`. Raise
    UnknownApplication if an applicant writes in another person's case.
    """
    if can_act_for_applicant(case, caller, work.now):
        applicant = case.registered.applicant.account
        on_behalf = None if caller.account == applicant else applicant
        work.actor = replace(build_event_actor(caller, Role.APPLICANT), on_behalf=on_behalf)
        return "applicant"
    if not any(map(caller.has_role, roles)):
        require_can_act_for_applicant(case, caller, work.now)
    authorize_involved_official(work, caller, case, roles)
    return "office"


def is_message_with_expert(caller: Caller, case: Case, stated: bool | None, now: datetime) -> bool:
    """Return whether a message is an expert's question or the answer to one, also if its sender has not said so."""
    if stated is not None:
        return stated
    if not can_act_for_applicant(case, caller, now):
        return caller.has_role(Role.INSTITUTE_EXPERT) and not any(map(caller.has_role, OFFICIAL_ROLES))
    last = case.get_latest_event(MessagePosted)
    return last is not None and last.with_expert and last.sender == "office" and is_examination_under_way(case)


def authorize_message_with_expert(work: UnitOfWork, caller: Caller, case: Case) -> MessageSender:
    """Check that one of the case's experts asks, or that the applicant answers. Raise NoConversationWithExpert."""
    sender = authorize_message_sender(work, caller, case, [Role.INSTITUTE_EXPERT])
    summary = summarize_examination(case)
    if sender == "office" and (summary is None or caller.account not in {*summary.experts} - {*summary.recused}):
        raise UnknownApplication
    if not (is_examination_under_way(case) and (sender == "office" or find_last_message_with_expert(case))):
        raise NoConversationWithExpert
    return sender


def authorize_involved_official(
    work: UnitOfWork, caller: Caller, case: Case, roles: Collection[Role] = OFFICIAL_ROLES
) -> None:
    """Check that the caller works for the provider or another office involved in the case, and set them as the actor."""
    held_at = {grant.provider for grant in caller.grants if grant.role in roles}
    office = next(
        (office for office in iter_offices_that_may_read_case(case) if office in held_at), case.registered.provider
    )
    work.actor = build_event_actor(caller, *roles, provider=office)
