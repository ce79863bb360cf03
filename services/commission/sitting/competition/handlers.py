"""Command handlers for a competition. Members give points, and the secretary closes the ranking of the whole call."""

from collections.abc import Collection, Container, Iterable, Iterator
from datetime import datetime
from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX, SITTING_PARTICIPANT_ROLES
from services.commission.benefits.grant_budget.budget import release_money_if_no_longer_granted
from services.commission.duties import require_not_barred_from_deciding_case
from services.commission.sitting.access import (
    load_cases,
    load_sitting_as_participant,
    load_sitting_as_secretary,
    require_still_voting_member,
)
from services.commission.sitting.competition.commands import (
    AddPrescribedPoints,
    CloseRanking,
    CorrectPoints,
    GivePoints,
    RecordPaperPoints,
)
from services.commission.sitting.competition.contest import (
    CompetitionEntry,
    Contest,
    load_competition_ranked_at_sitting,
)
from services.commission.sitting.competition.ranking import CompetitorResult
from services.commission.sitting.conclusions import get_latest_expert_conclusion_digest
from services.commission.sitting.conflicts import find_conflicts_of_interest, recuse_members_with_conflict_of_interest
from services.commission.sitting.decisions import check_decisions_and_apply_their_effects
from services.commission.sitting.grounds import does_commission_make_final_decision
from services.commission.sitting.model import competition_refusals as refusals
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.refusals import (
    AbstentionNotAllowed,
    NoAgendaItemDecided,
    ProtocolAlreadyApproved,
    SittingDidNotTakePlace,
)
from services.commission.sitting.model.state import AgendaItem
from services.commission.sitting.withdrawal import take_case_off_agenda
from shared.case.answers import create_case_calculator
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.people.imported_household import IncomeMissesMembers, find_outdated_income_step
from shared.case.withdrawal import answer_withdrawal_requests
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculation import check_grounds
from shared.refusal import Refused, raise_combined_request_errors
from shared.texts.languages import Language, choose_official_language
from shared.texts.texts import get_display_name_for_code, load_display_names
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext
from shared.web.language import RequestLanguage

router = CommandRouter(prefix=COMMISSION_API_PREFIX, tags=["competitions"])


@router.command(
    "/sittings/{sitting}/items/{application}/points",
    "Score an application, as a member",
    roles=SITTING_PARTICIPANT_ROLES,
)
async def give_points(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: GivePoints
) -> str:
    sitting = await load_sitting_as_participant(
        work, sitting_id, acting, *SITTING_PARTICIPANT_ROLES, only=[application]
    )
    sitting.give_points(application, acting.account, command.points)
    await require_not_barred_from_deciding_case(work, await load_case(work, application), acting.account)
    await require_still_voting_member(work, sitting, acting.account)
    work.save_aggregate(sitting)
    return str(sitting_id)


@router.command(
    "/sittings/{sitting}/points",
    "Record the members' points from paper, all or none",
    roles=[Role.SECRETARY],
    description="Record the points from commission members' paper score sheets.\n\nEach invalid entry of `rows` is "
    "listed in `errors`, with a pointer such as `/rows/3/points/plan`.",
)
async def record_paper_points(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: RecordPaperPoints
) -> str:
    """Record the points from the members' paper score sheets.

    Every sheet is checked before any error is raised, so that the secretary learns of all mistakes at once.
    """
    applications = {sheet.application for sheet in command.rows}
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting, applications)
    errors = []
    for index, sheet in enumerate(command.rows):
        try:
            sitting.record_points_from_paper(sheet.application, sheet.member, sheet.points)
        except Refused as refused:
            errors.append(refused.attach_to_field(f"/rows/{index}{refused.field}"))
    raise_combined_request_errors(errors)
    work.save_aggregate(sitting)
    return str(sitting_id)


@router.command(
    "/sittings/{sitting}/corrections/{application}/points", "Correct a member's points", roles=[Role.SECRETARY]
)
async def correct_points(
    work: UnitOfWork,
    acting: ActorContext,
    sitting_id: UUID,
    application: UUID,
    command: CorrectPoints,
    issuer: DocumentIssuer,
) -> str:
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    sitting.correct_points(application, command.member, command.points, command.reason, work.now)
    await recalculate_ranking_and_save_sitting(work, issuer, sitting)
    return str(sitting_id)


@router.command(
    "/sittings/{sitting}/items/{application}/added-points",
    "Add the points that the rules prescribe",
    roles=[Role.SECRETARY],
)
async def add_prescribed_points(
    work: UnitOfWork,
    acting: ActorContext,
    sitting_id: UUID,
    application: UUID,
    command: AddPrescribedPoints,
    issuer: DocumentIssuer,
) -> str:
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    sitting.add_points(application, command.points, sitting.as_personal_data(application, command.reason), work.now)
    await recalculate_ranking_and_save_sitting(work, issuer, sitting)
    return str(sitting_id)


@router.command(
    "/sittings/{sitting}/ranking",
    "Close the ranking, and decide every application of the call",
    roles=[Role.SECRETARY],
    description="Rank a competition's applications by points, and grant or refuse each application on the agenda.\n\nAn"
    " error names only the first reason why the ranking cannot be closed. `GET /ranking` lists all as "
    "`obstacles`.",
)
async def close_ranking(
    work: UnitOfWork,
    acting: ActorContext,
    sitting_id: UUID,
    command: CloseRanking,
    language: RequestLanguage,
    issuer: DocumentIssuer,
) -> str:
    """Rank the call's applications by points, and grant or refuse each item on the sitting's agenda.

    The command can be repeated until the protocol is final, for example after the call's money limit has changed.
    """
    at = command.resolve_action_time(work)
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    if await _answer_withdrawals_of_lost_results(work, sitting) and not sitting.active_agenda_items:
        return str(sitting_id)
    contest, items = await load_competition_ranked_at_sitting(work, sitting), sitting.active_agenda_items
    if sitting.end_reason:
        raise SittingDidNotTakePlace
    if sitting.protocol and sitting.protocol.is_final:  # successors may have replaced its items in the contest
        raise ProtocolAlreadyApproved
    if not items:
        raise NoAgendaItemDecided
    cases = [contest.entries[item.application].case for item in items if not item.vote_count]
    recuse_members_with_conflict_of_interest(sitting, await find_conflicts_of_interest(work, sitting, cases), language)
    raise_combined_request_errors(find_obstacles_to_closing_ranking(contest, sitting, at, command.silent))
    note = get_display_name_for_code("sitting-record", "note", choose_official_language(language))
    for case in cases:
        case.require_case_not_ended()
        conclusion = get_latest_expert_conclusion_digest(case)
        sitting.discuss_agenda_item(case.application, sitting.as_personal_data(case.application, note), at, conclusion)
        for kind in ("sit", "decide"):
            case.validate_step_completion_time(at, work.now, case.get_current_step(kind).code)
    await _rank_agenda_items_and_save(work, issuer, contest, sitting, items, at)
    return str(sitting_id)


async def _answer_withdrawals_of_lost_results(work: UnitOfWork, sitting: Sitting) -> bool:
    """Answer the withdrawals of ranked cases that have lost their result, and return whether there are such cases.

    An earlier release left these requests unanswered. Restoring the result first would make them too late.
    """
    ranked = await load_cases(work, [item.application for item in sitting.active_agenda_items if item.vote_count])
    undecided = [case for case in ranked if case.standing_vote is None]
    for case in undecided:
        await answer_withdrawal_requests(work, case, take_case_off_agenda)
        if case.progress.ended:
            await release_money_if_no_longer_granted(work, case)
    return bool(undecided)


async def recalculate_ranking_and_save_sitting(work: UnitOfWork, issuer: DocumentIssuer, sitting: Sitting) -> None:
    """Save a sitting after an exclusion, or a correction of the members' points or attendance.

    If the sitting has already ranked the competing applications, calculate the whole competition's ranking again.
    """
    ranked = [item for item in sitting.active_agenda_items if item.vote_count]
    is_corrected = bool(sitting.pending_events)
    work.save_aggregate(sitting)  # first, because a corrected roll call undoes the decision in every case
    if not (ranked and is_corrected):
        return
    contest = await load_competition_ranked_at_sitting(work, sitting)
    raise_combined_request_errors(_find_items_lacking_points_or_quorum(contest, sitting, ranked, silent=()))
    await _rank_agenda_items_and_save(work, issuer, contest, sitting, ranked, work.now)


def find_obstacles_to_closing_ranking(
    contest: Contest, sitting: Sitting, at: datetime, silent: Collection[UUID]
) -> Iterator[Refused]:
    """Yield every reason why the ranking cannot be closed at this time. The roll must have been called."""
    if at < contest.current.closes and not all(item.kept for item in sitting.active_agenda_items):
        yield refusals.CallStillOpen(closes=contest.current.closes)
    if missing := contest.list_applications_missing_from_agenda(sitting):
        yield refusals.ApplicationsMissing(
            admitted=[entry.case.registered.number for entry in missing if entry.is_admitted],
            coming=[entry.case.registered.number for entry in missing if not entry.is_admitted],
        )
    unranked = (contest.entries[item.application] for item in sitting.active_agenda_items if not item.vote_count)
    if any(find_outdated_income_step(entry.case) for entry in unranked):
        yield IncomeMissesMembers()
    if silent and not sitting.terms.rules.abstention:
        yield AbstentionNotAllowed().attach_to_field("/silent")
    yield from _find_items_lacking_points_or_quorum(contest, sitting, sitting.active_agenda_items, silent)


async def find_results_against_answers(
    work: UnitOfWork, sitting: Sitting, cases: Iterable[Case], winners: Container[UUID], at: datetime
) -> list[Refused]:
    """Return an error for each winner against whom a ground holds, and for each exclusion whose ground is false."""
    errors: list[Refused] = []
    calculated = [case for case in cases if case.procedure.is_calculated]
    figures = await load_entered_reference_amounts(work, calculated[0].edition.act.code) if calculated else {}
    for case in calculated:
        item, number = sitting.items[case.application], case.registered.number
        results = check_grounds(create_case_calculator(case, sitting.to_local_date(at), figures))
        if item.is_excluded and results.get(item.ground or "") is False:
            errors.append(refusals.ExclusionRefuted(number=number))
        grounds = [ground.title for ground in case.procedure.refusal_grounds if results.get(ground.code)]
        is_bound = does_commission_make_final_decision(case) and not case.registered.held
        if grounds and is_bound and case.application in winners:
            errors.append(refusals.WinnerIsIneligible(grounds=grounds, number=number))
    return errors


def _find_items_lacking_points_or_quorum(
    contest: Contest, sitting: Sitting, items: Collection[AgendaItem], silent: Collection[UUID]
) -> Iterator[Refused]:
    unscored, without_quorum = [], []
    for item in items:
        number = contest.entries[item.application].case.registered.number
        awaited = [member for member in sitting.list_members_yet_to_give_points(item) if member not in silent]
        if not sitting.has_quorum_for_agenda_item(item, len(sitting.get_counted_points_by_member(item)) + len(awaited)):
            without_quorum.append(number)
        elif awaited:
            unscored.append(number)
    if without_quorum:
        yield refusals.ItemsWithoutQuorum(numbers=without_quorum)
    if unscored:
        yield refusals.PointsMissing(numbers=unscored)


async def _rank_agenda_items_and_save(
    work: UnitOfWork, issuer: DocumentIssuer, contest: Contest, sitting: Sitting, items: list[AgendaItem], at: datetime
) -> None:
    """Rank these agenda items and record each result that is new, or that its case has lost. Then update budgets and
    announce refusals, as after a vote.
    """
    placings = contest.rank_agenda_items(sitting, items)
    changed = []
    for application, placing in placings.items():
        entry = contest.entries[application]
        if _record_ranking_result_of_item(sitting, entry, placing, at):
            changed.append(application)
        elif entry.case.standing_vote is None:
            sitting.repeat_decision(application)
            changed.append(application)
    for item in (item for item in items if item.is_excluded):
        if contest.entries[item.application].case.standing_vote is None:
            sitting.refuse_excluded_item(item, item.decided_at or at)
        changed.append(item.application)
    cases = [contest.entries[application].case for application in changed]
    winners = [application for application in changed if not sitting.items[application].ground]
    raise_combined_request_errors(await find_results_against_answers(work, sitting, cases, winners, at))
    work.save_aggregate(sitting)
    await check_decisions_and_apply_their_effects(work, issuer, sitting, changed, at)


def _record_ranking_result_of_item(
    sitting: Sitting, entry: CompetitionEntry, placing: CompetitorResult, at: datetime
) -> bool:
    """Record one agenda item's ranking result, with reasons in the applicant's language. Return False if nothing changed."""
    case, item = entry.case, sitting.items[entry.case.application]
    ground, new_sum = entry.get_refusal_ground(placing), entry.find_sum_to_grant_if_changed(item, placing)
    standing, language = placing.standing, case.registered.applicant.language
    values = {
        "points": _localize_decimal_separator(standing.score.rounded, language),
        "place": placing.place,
        "threshold": _localize_decimal_separator(f"{sitting.competition.at_least.normalize():f}", language),
        "among": sitting.competition.among,
    }
    texts = load_display_names("ranking-reasons")
    reasons = " ".join(texts[code].render(language, values) for code in ("result", ground or "won"))
    if item.sum_reason and not (ground or new_sum):
        reasons += f" {get_display_name_for_code('sitting-record', 'lowered', language)} {item.sum_reason.text}"
    return sitting.decide_by_ranking(
        case.application, standing, ground, sitting.as_personal_data(case.application, reasons), at, new_sum
    )


def _localize_decimal_separator(number: str, language: Language) -> str:
    return number if language == "en" else number.replace(".", ",")
