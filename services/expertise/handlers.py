"""Command handlers for an expert examination. Each loads the aggregate, applies the command and saves it."""

from collections.abc import Sequence
from datetime import datetime
from typing import cast
from uuid import UUID, uuid4

from services.expertise.access import API_PREFIX
from services.expertise.commands import (
    AssignExperts,
    CorrectExpertConclusion,
    DeclareExpertConflictOfInterest,
    FileExpertConclusion,
    GiveExpertOpinion,
    KeepExpertDraft,
    ReplaceExpert,
    SubmitExpertFindings,
)
from services.expertise.conclusion import ExpertFindings, require_known_criteria
from services.expertise.conclusion_documents import (
    build_conclusion_location,
    build_signed_conclusion,
    load_institute_name,
)
from services.expertise.domain import ExpertExamination
from services.expertise.draft import DraftKind, ExpertDrafts
from services.expertise.form_values import digest_form_values, get_form_values
from services.expertise.materials import accept_files_seen
from services.expertise.opening import build_new_expert_examination
from services.expertise.projections import filter_accounts_on_deciding_commission
from services.expertise.refusals import (
    ApplicationNotUnderExamination,
    ConclusionUnchanged,
    ExpertDraftChanged,
    ExpertIsApplicantOrRepresentative,
    ExpertIsMemberOfDecidingBody,
    NoSuchExpert,
    OpinionsChanged,
)
from shared.case.case import Case
from shared.case.examination import EXAMINATION_STEP_KIND
from shared.case.loading import load_case
from shared.case.people.parties import require_caller_not_party_to_case, select_officials_who_are_parties
from shared.case.uploads import require_uploaded_files
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer, copy_without_signatures
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext, BackdatableCommand

router = CommandRouter(prefix=f"{API_PREFIX}/expertises", tags=["expertises"])


@router.command("/{application}/experts", "Assign the experts and their lead", roles=[Role.INSTITUTE_HEAD], name="name")
async def assign_experts(work: UnitOfWork, acting: ActorContext, application: UUID, command: AssignExperts) -> str:
    at, case, examination = await _check_command_and_load_examination(
        work, acting, application, Role.INSTITUTE_HEAD, command
    )
    await _require_eligible_experts(work, case, command.experts)
    examination.assign_experts(tuple(dict.fromkeys(command.experts)), command.lead, at)
    return _save_examination(work, examination)


async def declare_conflict_of_interest(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: DeclareExpertConflictOfInterest
) -> str:
    at, _, examination = await _check_command_and_load_examination(
        work, acting, application, Role.INSTITUTE_EXPERT, command
    )
    await work.load_person_keys([acting.account])
    examination.declare_conflict_of_interest(acting.account, Personal(person=acting.account, text=command.reason), at)
    return _save_examination(work, examination)


@router.command(
    "/{application}/experts/{expert}/replacement",
    "Replace an expert",
    roles=[Role.INSTITUTE_HEAD],
    name="replace",
)
async def replace_expert(
    work: UnitOfWork, acting: ActorContext, application: UUID, expert: UUID, command: ReplaceExpert
) -> str:
    at, case, examination = await _check_command_and_load_examination(
        work, acting, application, Role.INSTITUTE_HEAD, command
    )
    await require_caller_not_party_to_case(work, acting.identity, case)  # before a refusal shows who is no expert
    await _require_eligible_experts(work, case, [command.by])
    await work.load_person_keys([expert])
    examination.replace_expert(expert, command.by, Personal(person=expert, text=command.reason), at)
    return _save_examination(work, examination)


@router.command("/{application}/opinions", "Give or replace my opinion", roles=[Role.INSTITUTE_EXPERT], name="opine")
async def give_opinion(work: UnitOfWork, acting: ActorContext, application: UUID, command: GiveExpertOpinion) -> str:
    at, case, examination = await _check_command_and_load_examination(
        work, acting, application, Role.INSTITUTE_EXPERT, command
    )
    await _require_uploaded_report(work, case, examination, acting.account, command.report)
    findings = _build_expert_findings(case, examination, command, command.report)
    examination.give_opinion(acting.account, findings, at, salt=uuid4())
    await _drop_draft(work, examination, acting.account, "opinion")
    return _save_examination(work, examination)


@router.command("/{application}/draft", "Keep my private draft", roles=[Role.INSTITUTE_EXPERT], method="PUT")
async def keep_expert_draft(work: UnitOfWork, acting: ActorContext, application: UUID, command: KeepExpertDraft) -> str:
    """Keep an unfinished opinion or conclusion. It counts for nothing, and only fills in the caller's own form."""
    case, examination = await _load_examination_of_running_case(work, acting, application, Role.INSTITUTE_EXPERT)
    examination.require_may_draft(acting.account, is_conclusion=command.of == "conclusion")
    require_known_criteria(command.points, examination.scales, "/points")
    require_known_criteria(command.comments, examination.scales, "/comments")
    drafts = await find_drafts(work, examination, acting.account)
    drafts = drafts or ExpertDrafts(case.application, examination.step, acting.account)
    if command.replaces not in (None, digest_form_values(examination, drafts.drafts, acting.account, command.of)):
        raise ExpertDraftChanged
    await _require_uploaded_report(work, case, examination, acting.account, command.report)
    content = command.model_dump_json(exclude={"of", "replaces"})
    drafts.keep_draft(command.of, Personal(person=case.person, text=content), work.now)
    work.save_aggregate(drafts)
    return case.subject


@router.command(
    "/{application}/conclusion",
    "File the conclusion, as the expert who leads",
    roles=[Role.INSTITUTE_EXPERT],
    name="conclude",
)
async def file_conclusion(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: FileExpertConclusion, issuer: DocumentIssuer
) -> str:
    """File the experts' conclusion.

    This completes the examination, and the case goes to the deciding commission or council.
    """
    at, case, examination = await _check_command_and_load_examination(
        work, acting, application, Role.INSTITUTE_EXPERT, command, after_all_activity=True
    )
    if not examination.conclusions and command.version_seen not in (None, examination.version):
        raise OpinionsChanged
    institute = await load_institute_name(work, case)
    examination.file_conclusion(acting.account, _build_expert_findings(case, examination, command), at, institute)
    await _drop_draft(work, examination, acting.account, "conclusion")
    return await _sign_conclusion_and_save(work, issuer, case, examination, command.signature)


@router.command(
    "/{application}/conclusion/corrections",
    "Correct the filed conclusion by a later version with a reason",
    roles=[Role.INSTITUTE_EXPERT],
    name="correct",
)
async def correct_conclusion(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: CorrectExpertConclusion, issuer: DocumentIssuer
) -> str:
    """File a corrected expert conclusion.

    This is possible until the case ends, even if another service is now responsible for the case. An earlier decision
    still refers to the version of the conclusion that it was based on.
    """
    at, case, examination = await _check_command_and_load_examination(
        work, acting, application, Role.INSTITUTE_EXPERT, command
    )
    findings = _build_expert_findings(case, examination, command)
    examination.correct_conclusion(acting.account, findings, command.reason, at, await load_institute_name(work, case))
    if command.must_differ and not examination.pending_events:
        raise ConclusionUnchanged
    return await _sign_conclusion_and_save(work, issuer, case, examination, command.signature)


async def load_examination(work: UnitOfWork, case: Case) -> ExpertExamination:
    """Load the expert examination that belongs to the case's current `examine` step.

    An event handler normally creates the examination when the step opens. A step can also open without a new event, for
    example when an upgrade unblocks a case. The first command then creates the examination. Raises NoSuchStep or
    ApplicationNotUnderExamination.
    """
    step = case.get_current_step(EXAMINATION_STEP_KIND).code
    examination = await work.find_aggregate(ExpertExamination, ExpertExamination.create_id(case.application, step))
    if examination is None and (open_step := case.progress.get_open_step(step)):
        return build_new_expert_examination(case, open_step, work.now)
    if examination is None:
        raise ApplicationNotUnderExamination
    return examination


async def find_drafts(work: UnitOfWork, examination: ExpertExamination, expert: UUID) -> ExpertDrafts | None:
    stream = ExpertDrafts.create_id(examination.application, examination.step, expert)
    return await work.find_aggregate(ExpertDrafts, stream)


async def _drop_draft(work: UnitOfWork, examination: ExpertExamination, expert: UUID, kind: DraftKind) -> None:
    if (drafts := await find_drafts(work, examination, expert)) and kind in drafts.drafts:
        drafts.drop_draft(kind)
        work.save_aggregate(drafts)


async def _load_examination_of_running_case(
    work: UnitOfWork, acting: ActorContext, application: UUID, role: Role
) -> tuple[Case, ExpertExamination]:
    """Check that the caller holds `role` at the case's provider, and that the case has not ended."""
    case = await load_case(work, application)
    acting.caller.require_service_provider_role(role, provider=case.registered.provider)
    acting.set_actor_role(work, role, provider=case.registered.provider)
    examination = await load_examination(work, case)
    acting.require_current_version(examination)
    case.require_case_not_ended()
    return case, examination


async def _check_command_and_load_examination(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    role: Role,
    command: BackdatableCommand,
    *,
    after_all_activity: bool = False,
) -> tuple[datetime, Case, ExpertExamination]:
    """Load an expert examination and check that the caller may run a command on it.

    Return the time at which the command legally takes effect, the case and the examination.

    The command must not be backdated to before the documents arrived, or before an action that it depends on. For
    example, an opinion cannot be dated before the experts were assigned.

    Whether the procedure step is open is checked later, when the step is completed.
    """
    at = command.resolve_action_time(work)
    case, examination = await _load_examination_of_running_case(work, acting, application, role)
    case.validate_step_completion_time(at, work.now, examination.step)
    case.require_step_time_not_too_early(
        examination.get_earliest_allowed_action_time(after_all_activity=after_all_activity),
        at,
        case.get_step_action(examination.step),
    )
    return at, case, examination


async def _require_uploaded_report(
    work: UnitOfWork, case: Case, examination: ExpertExamination, expert: UUID, report: Sequence[str]
) -> None:
    """Check only the files that the expert adds. An earlier release did not announce those that it had stored."""
    own = await find_drafts(work, examination, expert) if report else None
    attached = cast(
        "list[str]", get_form_values(examination, own.drafts if own else {}, expert, "opinion").get("report", [])
    )
    await require_uploaded_files(work, case, set(report).difference(attached), "/report")


def _build_expert_findings(
    case: Case, examination: ExpertExamination, command: SubmitExpertFindings, report: Sequence[str] = ()
) -> ExpertFindings:
    return ExpertFindings(
        points=command.points,
        recommended=command.recommended,
        words=Personal(person=case.person, text=command.words),
        comments={code: Personal(person=case.person, text=text) for code, text in command.comments.items()},
        report=tuple(dict.fromkeys(report)),
        materials=accept_files_seen(case, examination, command.files_seen),
    )


async def _require_eligible_experts(work: UnitOfWork, case: Case, accounts: Sequence[UUID]) -> None:
    """Check that these accounts may act as experts on the case.

    Each account must exist (it has an encryption key). It must not belong to a party to the case or to a
    person who will vote on the case. Raises NoSuchExpert, ExpertIsApplicantOrRepresentative or ExpertIsMemberOfDecidingBody.
    """
    if await select_officials_who_are_parties(work, case, accounts):
        raise ExpertIsApplicantOrRepresentative
    if deciding := await filter_accounts_on_deciding_commission(work.store.pool, case.registered, accounts):
        raise ExpertIsMemberOfDecidingBody(experts=deciding)
    await work.load_person_keys(accounts)
    if not all(map(work.key_ring.has_key, accounts)):
        raise NoSuchExpert


async def _sign_conclusion_and_save(
    work: UnitOfWork, issuer: DocumentIssuer, case: Case, examination: ExpertExamination, signature: str | None
) -> str:
    """Save the examination. If it has a new conclusion, store the signature and the PDF too.

    The signature covers the conclusion's text, which the PDF sets out.
    """
    if examination.pending_events:
        conclusion = examination.conclusions[-1]
        text = examination.build_conclusion_json(conclusion.findings, conclusion.corrects, conclusion.reason)
        await issuer.verify_and_record_signature(work, case, signature, text)
        document = await build_signed_conclusion(work, case, examination, conclusion, issuer.specimens)
        location = build_conclusion_location(document.kind, examination, conclusion)
        await issuer.store_document(work, case.person, copy_without_signatures(document), location)
    return _save_examination(work, examination)


def _save_examination(work: UnitOfWork, examination: ExpertExamination) -> str:
    work.save_aggregate(examination)
    return str(examination.application)
