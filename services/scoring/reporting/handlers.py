"""Command handlers for reporting facts, either for one organisation from a form or for a batch from a file."""

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import Path
from pydantic import AfterValidator

from services.scoring.access import API_PREFIX, ROLES_THAT_REPORT_ORGANISATION_DATA, find_role_grant_for_reporting
from services.scoring.aggregates import load_evaluation, load_organisation
from services.scoring.edition.adopted import load_scoring_rules_edition
from services.scoring.evaluation.commands import CommandWithReason
from services.scoring.evaluation.domain import Evaluation, ImportedFileSummary
from services.scoring.organisation.domain import ManagedOrganisation
from services.scoring.organisation.refusals import (
    OnlyEvaluatorMayAssumeValues,
    ReportedDataDoesNotMatchYear,
    ScopeNotInEdition,
    WrongOrganisationKind,
)
from services.scoring.organisation.reported_facts import ReportingParty
from services.scoring.reporting.commands import (
    ReportOrganisationData,
    ReportOrganisationDataAsTableRow,
    SetFinalReportedValue,
)
from services.scoring.sheet import facts as sheet
from services.scoring.sheet.compute import merge_organisations_by_business_id
from services.scoring.sheet.fact_validation import find_reported_fact_period_error
from services.scoring.sheet.facts import ReportedFact
from services.scoring.sheet.scope import does_fact_exclude_organisation
from services.scoring.table.form_row import parse_organisation_form
from shared.identity.number import TWELVE_DIGITS_PATTERN, Bin, parse_bin
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import EventActor, UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext
from shared.web.etag import require_expected_version

ORGANISATION_PATH = "/organisations/{bin}"
BusinessIdPathParam = Annotated[
    str,
    AfterValidator(parse_bin),
    Path(json_schema_extra={"pattern": TWELVE_DIGITS_PATTERN}, examples=["990140000384"]),
]
router = CommandRouter(prefix=API_PREFIX + "/evaluations/{evaluation}", tags=["organisations"])


@router.command(
    ORGANISATION_PATH,
    "Report facts of an organisation; they replace your side's earlier report from the same source",
    roles=ROLES_THAT_REPORT_ORGANISATION_DATA,
    name="report",
)
async def report_organisation_data(
    work: UnitOfWork, acting: ActorContext, evaluation: UUID, bin: BusinessIdPathParam, command: ReportOrganisationData
) -> str:
    """Record an organisation's details and facts, and return its BIN."""
    aggregate = await _load_evaluation_for_reporting(work, acting, evaluation, bin)
    reported = sheet.OrganisationWithReportedData(
        bin=Bin(bin), name=command.name, kind=command.kind, region=command.region, facts=command.facts
    )
    return await _report_single_organisation(work, acting, aggregate, reported)


async def report_organisation_data_as_table_row(
    work: UnitOfWork, acting: ActorContext, evaluation: UUID, command: ReportOrganisationDataAsTableRow
) -> str:
    """Record an organisation from values in the import table's format, and return its BIN. Raises TableHasInvalidRows."""
    aggregate = await _load_evaluation_for_reporting(work, acting, evaluation, command.bin)
    source = f"{command.source.kind}: {command.source.reference}"
    identity = {"bin": command.bin, "name": command.name, "kind": aggregate.kind, "region": command.region}
    report = {"date": command.date.isoformat(), "reporter": "-", "source": source}
    return await _report_single_organisation(
        work, acting, aggregate, parse_organisation_form({**identity, **report, **command.cells}, aggregate.period)
    )


async def _report_single_organisation(
    work: UnitOfWork, acting: ActorContext, evaluation: Evaluation, reported: sheet.OrganisationWithReportedData
) -> str:
    existing = await work.find_aggregate(
        ManagedOrganisation, ManagedOrganisation.create_id(evaluation.evaluation, reported.bin)
    )
    require_expected_version(acting.expected_versions, existing.version if existing else 0)
    return _save_if_changed(
        work, acting, evaluation, await _record_reported_organisation_data(work, acting, evaluation, reported)
    )


@router.command(
    f"{ORGANISATION_PATH}/settlements",
    "Settle a missing or contradictory fact, overruling all reports of it",
    roles=[Role.EVALUATOR],
    name="settle",
)
async def set_final_value_of_reported_fact(
    work: UnitOfWork, acting: ActorContext, evaluation: UUID, bin: BusinessIdPathParam, command: SetFinalReportedValue
) -> str:
    """Set the final value of a fact. It overrides all reported values, which resolves any conflict between them."""
    aggregate, organisation = await _load_existing_organisation(work, acting, evaluation, bin)
    await _require_fact_may_be_reported(work, get_reporting_party(work.actor), aggregate, bin, command.fact)
    organisation.set_final_value_of_reported_fact(
        _with_caller_as_reporter(acting, command.fact), command.reason, work.now
    )
    return _save_if_changed(work, acting, aggregate, organisation)


@router.command(
    f"{ORGANISATION_PATH}/exclusion",
    "Exclude an organisation that the body does not manage",
    roles=[Role.EVALUATOR],
    name="leave_out",
)
async def exclude_organisation(
    work: UnitOfWork, acting: ActorContext, evaluation: UUID, bin: BusinessIdPathParam, command: CommandWithReason
) -> str:
    aggregate, organisation = await _load_existing_organisation(work, acting, evaluation, bin)
    organisation.exclude_from_evaluation(command.reason, work.now)
    return _save_if_changed(work, acting, aggregate, organisation)


@router.command(
    f"{ORGANISATION_PATH}/inclusion",
    "Include an excluded organisation again",
    roles=[Role.EVALUATOR],
    name="count_again",
)
async def reinclude_organisation(
    work: UnitOfWork, acting: ActorContext, evaluation: UUID, bin: BusinessIdPathParam, command: CommandWithReason
) -> str:
    aggregate, organisation = await _load_existing_organisation(work, acting, evaluation, bin)
    organisation.reinclude_in_evaluation(command.reason, work.now)
    return _save_if_changed(work, acting, aggregate, organisation)


async def import_batch(
    work: UnitOfWork,
    acting: ActorContext,
    evaluation: UUID,
    file: str,
    rows: int,
    batch: Sequence[sheet.OrganisationWithReportedData],
) -> str:
    """Import one batch of organisations from a file. `rows` is the number of rows in the whole file.

    Return the business ids (BINs) of the organisations with new data, separated by spaces. A file that was already
    fully imported changes nothing.
    """
    streams = [ManagedOrganisation.create_id(evaluation, o.bin) for o in batch]
    await work.prefetch_events([], [Evaluation.create_id(evaluation), *streams])
    aggregate = await _load_evaluation_for_reporting(work, acting, evaluation, *[o.bin for o in batch])
    if (get_reporting_party(work.actor), file) in aggregate.imported_files:
        return ""
    aggregate.require_no_other_import_running(file)
    updated = [
        await _record_reported_organisation_data(work, acting, aggregate, reported)
        for reported in merge_organisations_by_business_id(batch)
    ]
    new = [organisation for organisation in updated if organisation.pending_events]
    if new:
        aggregate.begin_import(file, rows, work.now)
    for organisation in new:
        _save_if_changed(work, acting, aggregate, organisation)
    work.require_aggregate_unchanged_at_commit(aggregate)
    work.actor = resolve_reporting_actor(acting, aggregate)
    work.save_aggregate(aggregate)
    return " ".join(organisation.bin for organisation in new)


async def complete_import(work: UnitOfWork, acting: ActorContext, evaluation: UUID, taken: ImportedFileSummary) -> str:
    """Record that a file of facts was fully imported, and return the import's summary as JSON.

    If the same sender imported the file before, return the summary of that earlier import.
    """
    aggregate = await _load_evaluation_for_reporting(work, acting, evaluation)
    first = aggregate.complete_import(taken, get_reporting_party(work.actor), work.now)
    work.save_aggregate(aggregate)
    return first.model_dump_json()


async def _load_evaluation_for_reporting(
    work: UnitOfWork, acting: ActorContext, evaluation: UUID, *bins: str
) -> Evaluation:
    """Load an evaluation, checking that it is open and that the caller may report these organisations."""
    aggregate = await load_evaluation(work, evaluation)
    for bin in bins:
        find_role_grant_for_reporting(acting.caller, aggregate.body, bin)
    aggregate.require_open_for_reporting()
    work.actor = resolve_reporting_actor(acting, aggregate)
    return aggregate


async def _load_existing_organisation(
    work: UnitOfWork, acting: ActorContext, evaluation: UUID, bin: str
) -> tuple[Evaluation, ManagedOrganisation]:
    """Load an open evaluation and an organisation already reported in it. Raises UnknownOrganisation or Stale."""
    aggregate = await _load_evaluation_for_reporting(work, acting, evaluation, bin)
    organisation = await load_organisation(work, evaluation, bin)
    acting.require_current_version(organisation)
    return aggregate, organisation


async def _record_reported_organisation_data(
    work: UnitOfWork, acting: ActorContext, evaluation: Evaluation, reported: sheet.OrganisationWithReportedData
) -> ManagedOrganisation:
    by = get_reporting_party(resolve_reporting_actor(acting, evaluation, reported.bin))
    for fact in reported.facts:
        await _require_fact_may_be_reported(work, by, evaluation, reported.bin, fact)
    stream = ManagedOrganisation.create_id(evaluation.evaluation, reported.bin)
    organisation = await work.find_aggregate(ManagedOrganisation, stream) or _add_organisation_to_evaluation(
        evaluation, reported, work.now
    )
    organisation.update_details(reported.name, reported.kind, reported.region, work.now)
    organisation.record_reported_facts(
        [_with_caller_as_reporter(acting, fact) for fact in reported.facts], by, work.now
    )
    return organisation


def _require_matching_organisation_kind(reported: sheet.OrganisationWithReportedData, evaluation: Evaluation) -> None:
    """Raise WrongOrganisationKind unless the organisation is of the kind that the evaluation covers."""
    if reported.kind != evaluation.kind:
        raise WrongOrganisationKind(organisation=reported.bin, kind=evaluation.kind)


def _add_organisation_to_evaluation(
    evaluation: Evaluation, reported: sheet.OrganisationWithReportedData, at: datetime
) -> ManagedOrganisation:
    _require_matching_organisation_kind(reported, evaluation)
    e = evaluation
    return ManagedOrganisation(
        e.evaluation, e.part, e.period, e.edition, reported.bin, reported.name, reported.kind, reported.region, at
    )


def require_reported_fact_in_period(evaluation: Evaluation, bin: str, fact: ReportedFact) -> None:
    """Raise ReportedDataDoesNotMatchYear unless the fact belongs to the evaluation's period."""
    if find_reported_fact_period_error(fact, evaluation.period):
        raise ReportedDataDoesNotMatchYear(organisation=bin, fact=fact.fact, period=evaluation.period)


async def _require_fact_may_be_reported(
    work: UnitOfWork, by: ReportingParty, evaluation: Evaluation, bin: str, fact: ReportedFact
) -> None:
    """Check that this fact about an organisation may be reported in this evaluation, and by this side.

    Raises ReportedDataDoesNotMatchYear if it belongs to another year. Raises OnlyEvaluatorMayAssumeValues if it is an
    assumed value and does not come from the evaluating authority. Raises ScopeNotInEdition if it would exclude the
    organisation, but the evaluation's edition would ignore it.
    """
    require_reported_fact_in_period(evaluation, bin, fact)
    if fact.assumed and by != "authority":
        raise OnlyEvaluatorMayAssumeValues(organisation=bin, fact=fact.fact)
    if does_fact_exclude_organisation(fact) and not await can_rules_leave_organisations_out(work, evaluation):
        raise ScopeNotInEdition(organisation=bin)


async def can_rules_leave_organisations_out(work: UnitOfWork, evaluation: Evaluation) -> bool:
    """Return whether the evaluation's scoring rules leave some organisations out, such as those that were closed or sold."""
    return (await load_scoring_rules_edition(work, evaluation.edition)).evaluation.scale.scope is not None


def get_reporting_party(actor: EventActor) -> ReportingParty:
    """Return which side reports a fact: the evaluating authority or the evaluated state body."""
    return "authority" if actor.role is Role.EVALUATOR else "evaluated"


def resolve_reporting_actor(acting: ActorContext, evaluation: Evaluation, bin: str | None = None) -> EventActor:
    """Return the caller as an actor in the role that lets them report for this evaluation or organisation."""
    grant = find_role_grant_for_reporting(acting.caller, evaluation.body, bin)
    return EventActor(acting.account, grant.role, grant.provider)


def _with_caller_as_reporter(acting: ActorContext, fact: ReportedFact) -> ReportedFact:
    """Return the fact with the caller's account id as reporter, so that no name from a form or file is stored."""
    return fact.model_copy(update={"reporter": str(acting.account)})


def _save_if_changed(
    work: UnitOfWork, acting: ActorContext, evaluation: Evaluation, organisation: ManagedOrganisation
) -> str:
    if organisation.pending_events:
        work.require_aggregate_unchanged_at_commit(evaluation)
        work.actor = resolve_reporting_actor(acting, evaluation, organisation.bin)
        work.save_aggregate(organisation)
    return organisation.bin
