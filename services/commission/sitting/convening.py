"""Command handlers used before a sitting.

The executor convenes, postpones or cancels it and arranges the agenda. Members receive and open their invitations.
"""

from uuid import UUID, uuid4

from services.commission.access import AGENDA_ITEM_URL_PATH, COMMISSION_API_PREFIX, SITTING_CONVENER_ROLES, SITTING_PATH
from services.commission.body.access import load_deciding_body
from services.commission.body.domain import DecidingBody
from services.commission.body.rules import get_sitting_rules
from services.commission.sitting.access import (
    load_cases,
    load_sitting,
    load_sitting_as_convener,
    require_caller_handles_case_on_agenda,
    require_may_schedule_cases,
)
from services.commission.sitting.commands import (
    AddAgendaItem,
    CancelSitting,
    ConveneSitting,
    MoveAgendaItem,
    PostponeSitting,
)
from services.commission.sitting.competition.contest import find_score_inherited_from_earlier_case
from services.commission.sitting.conclusions import get_latest_expert_conclusion_digest
from services.commission.sitting.conflicts import (
    check_commission_may_decide_cases,
    recuse_members_with_conflict_of_interest,
)
from services.commission.sitting.model.agenda import get_common_sitting_rules, validate_sitting_date
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.refusals import CannotMoveToSameSitting
from services.commission.sitting.model.state import AgendaEntry
from shared.case.case import Case
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX, tags=["sittings"])


@router.command(
    "/sittings", "Convene a sitting over applications", roles=SITTING_CONVENER_ROLES, status_code=201, name="convene"
)
async def convene_sitting(work: UnitOfWork, acting: ActorContext, command: ConveneSitting) -> str:
    """Create a sitting with its agenda, time and place, and invite everybody who is a member on that day.

    See the Karaganda 2019 act, §5.3.
    """
    at, sitting_id, agenda = command.resolve_action_time(work), uuid4(), dict.fromkeys(command.agenda)
    await work.prefetch_events(map(str, (sitting_id, *agenda)), [DecidingBody.create_id(command.body)])
    body = await load_deciding_body(work, command.body)
    cases = await load_cases(work, agenda)
    for case in cases:
        body.require_matching_kind_and_provider(case.procedure.deciding_body.kind, case.registered.provider)
        case.require_open_step(case.get_current_step("convene").code, acting.caller, at, work.now)
    terms = get_common_sitting_rules([get_sitting_rules(case) for case in cases])
    await require_may_schedule_cases(work, acting, cases, at)
    composition = body.get_membership_on_day(terms.to_local_date(command.starts_at))
    validate_sitting_date(terms.to_local_time(command.starts_at), composition, at)
    entries = tuple([await _build_agenda_entry(work, case) for case in cases])
    sitting = Sitting(sitting_id, body.body, command.starts_at, command.place, terms, entries, composition, at)
    await check_commission_may_decide_cases(work, sitting, composition, cases)
    await work.load_stream_version_before_append(str(sitting_id))
    _save_sitting_and_deciding_body(work, sitting, body)
    return str(sitting_id)


@router.command(
    f"{SITTING_PATH}/postponement",
    "Postpone the sitting, with or without a new date",
    roles=SITTING_CONVENER_ROLES,
    name="postpone",
)
async def postpone_sitting(work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: PostponeSitting) -> str:
    sitting, body = await load_sitting_as_convener(work, sitting_id, acting)
    await require_caller_handles_case_on_agenda(work, acting, sitting)
    composition = body.get_membership_on_day(sitting.terms.to_local_date(command.starts_at or sitting.starts_at))
    sitting.postpone_sitting(command.starts_at, composition, command.reason, work.now)
    _save_sitting_and_deciding_body(work, sitting, body)
    return str(sitting_id)


@router.command(f"{SITTING_PATH}/cancellation", "Cancel the sitting", roles=SITTING_CONVENER_ROLES, name="cancel")
async def cancel_sitting(work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: CancelSitting) -> str:
    sitting, _ = await load_sitting_as_convener(work, sitting_id, acting)
    await require_caller_handles_case_on_agenda(work, acting, sitting)
    sitting.cancel_sitting(command.reason, work.now)
    work.save_aggregate(sitting)
    return str(sitting_id)


@router.command(
    f"{SITTING_PATH}/items", "Put another application on the agenda", roles=SITTING_CONVENER_ROLES, name="add_item"
)
async def add_agenda_item(work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: AddAgendaItem) -> str:
    at = command.resolve_action_time(work)
    sitting, body = await load_sitting_as_convener(work, sitting_id, acting, only=())
    case = await load_case(work, command.application)
    body.require_matching_kind_and_provider(case.procedure.deciding_body.kind, case.registered.provider)
    if case.application not in {item.application for item in sitting.active_agenda_items}:
        case.require_open_step(case.get_current_step("convene").code, acting.caller, at, work.now)
    await require_may_schedule_cases(work, acting, [case], at)
    sitting.add_agenda_item(await _build_agenda_entry(work, case), get_sitting_rules(case), at)
    await _check_commission_may_decide_case(work, sitting, body, case, acting.caller.language)
    work.save_aggregate(sitting)
    return str(sitting_id)


@router.command(
    f"{AGENDA_ITEM_URL_PATH}/removal",
    "Take an application off the agenda",
    roles=SITTING_CONVENER_ROLES,
    name="take_off",
)
async def remove_agenda_item(work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID) -> str:
    sitting, _ = await load_sitting_as_convener(work, sitting_id, acting, [application])
    await require_may_schedule_cases(work, acting, [await load_case(work, application)], work.now)
    sitting.remove_agenda_item(application, "taken-off", work.now)
    work.save_aggregate(sitting)
    return str(sitting_id)


@router.command(
    f"{AGENDA_ITEM_URL_PATH}/transfer",
    "Move an application to another sitting",
    roles=SITTING_CONVENER_ROLES,
    name="move",
)
async def move_item_to_another_sitting(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: MoveAgendaItem
) -> str:
    """Move an application to another sitting of the same commission or council.

    Steps of the case that depended on its place on the old agenda must be done again. Repeating the same move changes
    nothing.
    """
    sitting, body = await load_sitting_as_convener(work, sitting_id, acting, [application])
    target, case = await load_sitting(work, command.sitting, only=()), await load_case(work, application)
    if sitting.get_agenda_item_removal_reason(application) == "moved" and application in {
        item.application for item in target.active_agenda_items
    }:
        return str(command.sitting)
    _require_case_movable_to_other_sitting(sitting, target, case)
    target_body = await load_deciding_body(work, target.body)
    target_body.require_matching_kind_and_provider(body.kind, body.provider)
    await require_may_schedule_cases(work, acting, [case], work.now)
    sitting.remove_agenda_item(application, "moved", work.now, moved_to=command.sitting)
    target.add_agenda_item(await _build_agenda_entry(work, case), get_sitting_rules(case), work.now)
    await _check_commission_may_decide_case(work, target, target_body, case, acting.caller.language)
    work.save_aggregate(sitting)
    work.save_aggregate(target)
    return str(command.sitting)


async def _check_commission_may_decide_case(
    work: UnitOfWork, sitting: Sitting, body: DecidingBody, case: Case, language: Language
) -> None:
    composition = body.get_membership_on_day(sitting.terms.to_local_date(sitting.starts_at))
    conflicts = await check_commission_may_decide_cases(work, sitting, composition, [case])
    if sitting.roll:  # the roll call, which recuses barred members, is over
        recuse_members_with_conflict_of_interest(sitting, conflicts, language)


def _require_case_movable_to_other_sitting(sitting: Sitting, target: Sitting, case: Case) -> None:
    """Check that the case can be moved between these sittings.

    Raises ApplicationNotOnAgenda, CannotMoveToSameSitting or CaseEnded.
    """
    sitting.get_agenda_item(case.application)
    if target.sitting == sitting.sitting:
        raise CannotMoveToSameSitting
    case.require_case_not_ended()


async def mark_invitations_delivered(work: UnitOfWork, account: UUID, sittings: list[UUID]) -> str:
    """Record that the invitations shown in the member's task list were delivered, for sittings that have not begun."""
    for sitting_id in sittings:
        sitting = await work.load_aggregate(Sitting, Sitting.create_id(sitting_id))
        if sitting.is_invited(account) and not (sitting.roll or sitting.end_reason):
            sitting.mark_invitation_delivered(account)
            work.save_aggregate(sitting)
    return ""


async def mark_invitation_read(work: UnitOfWork, account: UUID, sitting_id: UUID) -> str:
    """Record that the member has opened and read the invitation to this sitting."""
    sitting = await work.load_aggregate(Sitting, Sitting.create_id(sitting_id))
    sitting.mark_invitation_read(account)
    work.save_aggregate(sitting)
    return str(sitting_id)


async def _build_agenda_entry(work: UnitOfWork, case: Case) -> AgendaEntry:
    return AgendaEntry(
        application=case.application,
        person=case.person,
        conclusion=get_latest_expert_conclusion_digest(case),
        kept=await find_score_inherited_from_earlier_case(work, case),
    )


def _save_sitting_and_deciding_body(work: UnitOfWork, sitting: Sitting, body: DecidingBody) -> None:
    body.set_sitting_date(sitting.sitting, sitting.terms.to_local_date(sitting.starts_at))
    work.save_aggregate(sitting)
    work.save_aggregate(body)
