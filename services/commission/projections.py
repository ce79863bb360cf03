"""The docket: a read model with one row per case, holding its title, open commission steps and missing signatures.

It is used to find the cases that still need a sitting, and the people who still have to act at a sitting or sign a
contract.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from uuid import UUID

from pydantic_core import from_json

from services.commission.body.rules import SittingRules, get_sitting_rules
from services.commission.sitting.case_summary import build_case_details_for_commission
from shared.calendar.calendar import get_all_calendar_data_versions
from shared.case.case import Case
from shared.case.checklist import collect_checklist_answers
from shared.case.money.benefit_texts import build_benefit_dropdown_label, get_benefit_amount_unit
from shared.case.people.assignees import get_assigned_executor
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.case.people.representation import iter_offices_that_may_read_case
from shared.case.progress import OpenStep
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.case.routine_events import is_reminder_or_benefit_payment
from shared.case.successors import get_original_application_id
from shared.contracts.canonical import canonical
from shared.contracts.commission import ApplicationScheduled
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.projections.shortcut import keep_rows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.procedure.kinds import APPLICANT_PARTY_CODE, SIGNER_ROLE_BY_CONTRACT_PARTY, STEP_KINDS
from shared.texts.languages import Language

COMMISSION_SERVICE_NAME = "commission"
CONVENE_SITTING_STEP_KIND = "convene"
SIGN_CONTRACT_STEP = "sign-contract"
CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, person uuid not null, applicant uuid not null, provider text not null,
  terms text not null, -- those with the same can stand on one agenda
  holder uuid, -- whom the head named, where that one convenes
  original uuid not null, offices text[] not null, -- by which a limited password covers the case
  sitting uuid, open text[] not null, parties text[] not null, due timestamptz, shown json not null
);
create index on {table}(provider, terms, due, subject) where open @> array['convene'];
create index on {table}(provider, sitting, due) where sitting is not null
  and open && array['sit', 'decide', 'draw-protocol', 'sign-protocol', 'approve-protocol'];
create index on {table}(provider, due, subject) where open @> array['sign-contract'];
create index on {table}(applicant) where parties <> '{{}}';
create index on {table}(person)"""
"""The SQL that creates the table and indexes of the commission service's read model of cases.

PostgreSQL uses a partial index only for a query that repeats its condition literally.
"""
MAX_CASES_PER_QUERY = 200
COMMISSION_CASES_BY_APPLICATION_SQL = "select * from views.docket where subject = any((select $1::text[])::text[])"
BODY_TITLES_SQL = f"select subject, shown -> 'body' ->> $2 as title from ({COMMISSION_CASES_BY_APPLICATION_SQL}) cases"
CASES_AWAITING_SITTING_SQL = (
    "select * from views.docket where provider = $1 and terms = $2 and open @> array['convene']"
    " order by due nulls last, subject limit $3"
)
IS_ON_AGENDA_SQL = (
    "sitting is not null and open && array['sit', 'decide', 'draw-protocol', 'sign-protocol', 'approve-protocol']"
)
SITTINGS_WITH_UNAPPROVED_PROTOCOL_SQL = f"""with recursive found(provider, sitting, due) as (
  select provider, '{UUID(int=0)}'::uuid, null::timestamptz from unnest((select $1::text[])) asked(provider)
  union all
  select next.* from found, lateral (
    select provider, sitting, due from views.docket
    where provider = found.provider and sitting > found.sitting and {IS_ON_AGENDA_SQL} order by sitting, due limit 1
  ) next
) select sitting from found where sitting > '{UUID(int=0)}' order by due, sitting"""
"""Skips through an index from each sitting's most urgent case to the next sitting's, without reading the other cases."""
CASES_ON_AGENDA_SQL = f"""with chosen as materialized ({COMMISSION_CASES_BY_APPLICATION_SQL})
select * from chosen where {IS_ON_AGENDA_SQL} order by due nulls last, subject"""
UNSIGNED_CONTRACTS_SQL = (
    "select party, docket.* from views.docket, unnest((select $1::text[]), (select $2::text[])) held(party, of)"
    " where open @> array['sign-contract'] and party = any(parties) and provider = of"
    " union all select 'applicant', docket.* from views.docket where applicant = $3"
    " and parties <> '{}' and parties @> array['applicant']"
    f" order by due nulls last, subject limit {MAX_CASES_PER_QUERY}"
)


@dataclass(frozen=True)
class CommissionCaseEntry:
    """One row of the commission service's read model of cases, which is called the docket."""

    application: UUID
    executor: UUID | None
    sitting: UUID | None
    summary_json: str

    @cached_property
    def summary(self) -> dict[str, Any]:
        """The case's display data and, under `steps`, its open commission steps by kind. Parsing it is slow."""
        return dict(from_json(self.summary_json))


def project_commission_case_row(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case = context.get_case(COMMISSION_SERVICE_NAME, subject, rows)
    if not case.get_steps_of_kind(CONVENE_SITTING_STEP_KIND):
        return []
    own_steps = [o for o in case.progress.open_steps if STEP_KINDS[o.step.kind].service == COMMISSION_SERVICE_NAME]
    steps = {o.step.kind: _describe_open_step(case, o) for o in own_steps}
    return [
        {
            "subject": subject,
            "person": case.person,
            "applicant": case.registered.applicant.account,
            "provider": case.registered.provider,
            "terms": make_agenda_compatibility_key(case.procedure.deciding_body.kind, get_sitting_rules(case)),
            "holder": get_assigned_executor(case)
            if case.get_current_step(CONVENE_SITTING_STEP_KIND).role == Role.EXECUTOR
            else None,
            "original": get_original_application_id(case),
            "offices": sorted(iter_offices_that_may_read_case(case)),
            "sitting": get_scheduled_sitting_id(case),
            "open": list(steps),
            "parties": [party for o in own_steps if o.step.kind == SIGN_CONTRACT_STEP for party in o.missing_parts],
            "due": min((deadline.at for o in own_steps if (deadline := case.calculate_deadline(o))), default=None),
            "shown": build_case_summary(case) | {"steps": steps},
        }
    ]


def build_case_summary(case: Case) -> dict[str, Any]:
    """Return the summary of a case that commission members see, such as its number, title and requested sum.

    Corrections made after registration are applied.
    """
    project, corrected, gives = case.registered.project, case.corrected_fields, case.procedure.gives
    return {
        "number": case.registered.number,
        "about": corrected.get("project.title") or project.title,
        "amount": None if gives else case.requested_amount or None,
        "gives": {
            w.code: {
                "title": w.title.text_by_language,
                "unit": get_benefit_amount_unit(w),
                "every": w.every,
                "most": str(w.max_amount),
                "choice": build_benefit_dropdown_label(w),
                "place": place,
            }
            for place, w in enumerate(gives.what if gives and not case.is_erased else ())
        },
        "procedure": {"code": case.registered.procedure, "title": case.procedure.title.text_by_language},
        "body": case.procedure.deciding_body.title.text_by_language,
        "act": case.edition.act.code,
        **build_case_details_for_commission(case),
        **({"checklist": checklist} if (checklist := collect_checklist_answers(case)) else {}),
    }


def _describe_open_step(case: Case, open_step: OpenStep) -> dict[str, Any]:
    deadline = case.calculate_deadline(open_step)
    return {
        "step": open_step.step.code,
        "action": open_step.action.code,
        "title": open_step.action.title.text_by_language,
        "paragraph": open_step.action.paragraph,
        "since": case.format_local_time(open_step.since) if open_step.since and deadline else None,
        "due": case.format_local_time(deadline.at) if deadline else None,
    }


def get_scheduled_sitting_id(case: Case) -> UUID | None:
    """Return the id of the sitting that has the case on its agenda, or had it when the case was decided."""
    scheduled = case.get_latest_event(ApplicationScheduled)
    if scheduled is None:
        return None
    return (
        scheduled.sitting
        if case.progress.get_step_completion(case.get_current_step(CONVENE_SITTING_STEP_KIND).code)
        else None
    )


def make_agenda_compatibility_key(body: str, terms: SittingRules) -> str:
    """Return a key that is equal for all cases that can share one sitting's agenda.

    It consists of the kind of commission or council and the rules of its sittings.
    """
    return canonical({"body": body, **terms.model_dump(mode="json", exclude_none=True)})


COMMISSION_CASES_PROJECTION = Projection(
    "docket",
    CREATE_TABLE_SQL,
    is_case_event,
    load_projection_context,
    project_commission_case_row,
    person_column="person",
    fold_version=11,
    inputs_version=get_all_calendar_data_versions,
    ignores=is_reminder_or_benefit_payment,
    on_steady=keep_rows,
)


async def query_commission_case_entries(
    store: EventStore, applications: Iterable[UUID]
) -> dict[UUID, CommissionCaseEntry]:
    """Return these applications' rows in the read model of cases, keyed by application id.

    An application that has not reached the read model yet is left out.
    """
    rows = await store.pool.fetch(COMMISSION_CASES_BY_APPLICATION_SQL, [str(a) for a in applications])
    return {e.application: e for e in map(_parse_commission_case_entry, rows)}


async def query_readable_case_entries(
    store: EventStore, applications: Iterable[UUID], caller: Caller
) -> list[CommissionCaseEntry]:
    """Return the rows of those applications whose sittings the caller may read, except the caller's own."""
    return [
        _parse_commission_case_entry(row)
        for row in await store.pool.fetch(COMMISSION_CASES_BY_APPLICATION_SQL, [str(a) for a in applications])
        if row["applicant"] != caller.account
        and can_read_case_part(caller, CasePart.SITTINGS, CaseAccessScope(row["provider"]))
    ]


async def query_body_titles(store: EventStore, applications: Iterable[UUID], language: Language) -> dict[UUID, str]:
    """Return the title that each application's procedure gives to its commission or council."""
    rows = await store.pool.fetch(BODY_TITLES_SQL, [str(application) for application in applications], language)
    return {UUID(row["subject"]): row["title"] for row in rows}


async def query_cases_awaiting_sitting(store: EventStore, provider: str, terms: str) -> list[CommissionCaseEntry]:
    """Return the provider's cases that wait for a sitting and can share one agenda, most urgent first."""
    return [
        _parse_commission_case_entry(row)
        for row in await store.pool.fetch(CASES_AWAITING_SITTING_SQL, provider, terms, MAX_CASES_PER_QUERY)
    ]


async def query_sittings_with_unapproved_protocol(store: EventStore, providers: Iterable[str]) -> list[UUID]:
    """Return the ids of these providers' sittings whose protocol is not yet approved, most urgent first."""
    return [row["sitting"] for row in await store.pool.fetch(SITTINGS_WITH_UNAPPROVED_PROTOCOL_SQL, list(providers))]


async def query_cases_on_agenda(store: EventStore, applications: Iterable[UUID]) -> list[CommissionCaseEntry]:
    """Return those of the cases that are on an agenda and whose protocol is not yet approved, most urgent first."""
    rows = await store.pool.fetch(CASES_ON_AGENDA_SQL, [str(application) for application in applications])
    return [_parse_commission_case_entry(row) for row in rows]


async def query_unsigned_contracts(store: EventStore, caller: Caller) -> list[tuple[str, CommissionCaseEntry]]:
    """Return the contracts that lack the caller's signature, each with the party that the caller signs for, most urgent
    first. A limited password gets only the cases that it covers.
    """
    held = {
        (p, g.provider)
        for g in caller.grants
        for p, role in SIGNER_ROLE_BY_CONTRACT_PARTY.items()
        if g.role == role and p != APPLICANT_PARTY_CODE
    }
    parties, providers = [party for party, _ in held], [provider for _, provider in held]
    rows = await store.pool.fetch(UNSIGNED_CONTRACTS_SQL, parties, providers, caller.account)
    if scope := caller.counter_scope:
        rows = [row for row in rows if scope.covers_application(row["original"], row["offices"])]
    return [(row["party"], _parse_commission_case_entry(row)) for row in rows]


def _parse_commission_case_entry(row: EventRow) -> CommissionCaseEntry:
    return CommissionCaseEntry(UUID(row["subject"]), row["holder"], row["sitting"], row["shown"])
