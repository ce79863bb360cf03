"""The docket: a row for each case, with what people call it, what is open in it here, and whose signature it lacks.

What waits for a sitting is found by it, and for whom a sitting or a contract waits.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from pydantic_core import from_json

from services.commission.body.terms import SittingTerms, terms_of
from shared.calendar.calendar import releases
from shared.case.assigned import executor_of
from shared.case.case import Case
from shared.case.giving import to_choose, unit_of
from shared.case.progress import OpenStep
from shared.case.read_case import build
from shared.case.views import Context, about_a_case, prepare
from shared.contracts.canonical import canonical
from shared.contracts.commission import ApplicationScheduled
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.log import Log, Row
from shared.kernel.views import Folded, View
from shared.procedure.kinds import APPLICANT, KINDS, PARTY_ROLES

SERVICE = "commission"
CONVENE, SIGN_CONTRACT = "convene", "sign-contract"
TABLE = """create table {table}(
  subject text primary key, person uuid not null, applicant uuid not null, provider text not null,
  terms text not null, -- those with the same can stand on one agenda
  holder uuid, -- whom the head named, where that one convenes
  sitting uuid, open text[] not null, parties text[] not null, due timestamptz, shown json not null
);
create index on {table}(provider, due) where open <> '{{}}';
create index on {table}(applicant) where parties <> '{{}}';
create index on {table}(person)"""
MOST = 200
NAMED = "select * from views.docket where subject = any($1::text[])"
ALIKE = (
    "select * from views.docket where provider = $1 and terms = $2 and open @> array['convene']"
    " order by due nulls last, subject limit $3"
)
AT_SITTINGS = (
    "select * from views.docket where provider = any($1::text[]) and sitting is not null"
    " and open && array['sit', 'decide', 'draw-protocol', 'sign-protocol', 'approve-protocol']"
    " order by due nulls last, subject"
)
UNSIGNED = (
    "select party, docket.* from views.docket, unnest($1::text[], $2::text[]) held(party, of)"
    " where open @> array['sign-contract'] and party = any(parties) and provider = of"
    " union all select 'applicant', docket.* from views.docket where applicant = $3 and parties @> array['applicant']"
    " order by due nulls last, subject limit $4"
)


@dataclass(frozen=True, slots=True)
class DocketEntry:
    """A case of the docket. `shown`: what it is called, and under `steps` what is open in it here, by kind."""

    application: UUID
    holder: UUID | None
    sitting: UUID | None
    shown: dict[str, Any]


def fold(subject: str, rows: list[Row], context: Context) -> Folded:
    case = build(SERVICE, subject, rows, context.keys, context.editions)
    if not case.steps_of_kind(CONVENE):
        return []
    here = [o for o in case.progress.open if KINDS[o.step.kind].service == SERVICE]
    steps = {o.step.kind: _step(case, o) for o in here}
    return [
        {
            "subject": subject,
            "person": case.person,
            "applicant": case.registered.applicant.account,
            "provider": case.registered.provider,
            "terms": terms_text(case.procedure.sitting_body.kind, terms_of(case)),
            "holder": executor_of(case) if case.step_of_kind(CONVENE).role == Role.EXECUTOR else None,
            "sitting": sitting_with(case),
            "open": list(steps),
            "parties": [party for o in here if o.step.kind == SIGN_CONTRACT for party in o.missing],
            "due": min((limit.at for o in here if (limit := case.deadline(o))), default=None),
            "shown": _shown(case) | {"steps": steps},
        }
    ]


def _shown(case: Case) -> dict[str, Any]:
    """As those who decide on it call it, corrections included."""
    project, corrected, gives = case.registered.project, case.corrected, case.procedure.gives
    return {
        "number": case.registered.number,
        "about": corrected.get("project.title") or project.title,
        "amount": None if gives else case.amount,
        "gives": {
            w.code: {"title": w.title.by_language, "unit": unit_of(w), "choice": to_choose(w), "place": place}
            for place, w in enumerate(gives.what if gives else ())
        },
        "procedure": {"code": case.registered.procedure, "title": case.procedure.title.by_language},
        "body": case.procedure.sitting_body.title.by_language,
    }


def _step(case: Case, opened: OpenStep) -> dict[str, Any]:
    limit = case.deadline(opened)
    return {
        "step": opened.step.code,
        "action": opened.action.code,
        "title": opened.action.title.by_language,
        "paragraph": opened.action.paragraph,
        "since": case.local(opened.since) if opened.since and limit else None,
        "due": case.local(limit.at) if limit else None,
    }


def sitting_with(case: Case) -> UUID | None:
    """On whose agenda it stands, or stood when it was decided."""
    scheduled = case.newest(ApplicationScheduled)
    if scheduled is None:
        return None
    return scheduled.sitting if case.progress.completion(case.step_of_kind(CONVENE).code) else None


def terms_text(body: str, terms: SittingTerms) -> str:
    """The same for all that can stand on one agenda."""
    return canonical({"body": body, **terms.model_dump(mode="json")})


DOCKET = View("docket", TABLE, about_a_case, prepare, fold, person="person", fold_version=5, made_with=releases)


async def named(log: Log, applications: Iterable[UUID]) -> dict[UUID, DocketEntry]:
    """These, as far as they have come."""
    rows = await log.pool.fetch(NAMED, [str(a) for a in applications])
    return {e.application: e for e in map(_entry, rows)}


async def alike(log: Log, provider: str, terms: str) -> list[DocketEntry]:
    """What waits for a sitting and can stand on one agenda, the most urgent first."""
    return [_entry(row) for row in await log.pool.fetch(ALIKE, provider, terms, MOST)]


async def at_sittings(log: Log, providers: Iterable[str]) -> list[DocketEntry]:
    """What stands on an agenda, up to the approved protocol."""
    return [_entry(row) for row in await log.pool.fetch(AT_SITTINGS, list(providers))]


async def unsigned(log: Log, caller: Caller) -> list[tuple[str, DocketEntry]]:
    """Contracts that lack the caller's signature, each with the party for whom they sign, the most urgent first."""
    held = {
        (p, g.provider) for g in caller.grants for p, role in PARTY_ROLES.items() if g.role == role and p != APPLICANT
    }
    parties, providers = [party for party, _ in held], [provider for _, provider in held]
    rows = await log.pool.fetch(UNSIGNED, parties, providers, caller.account, MOST)
    return [(row["party"], _entry(row)) for row in rows]


def _entry(row: Row) -> DocketEntry:
    return DocketEntry(UUID(row["subject"]), row["holder"], row["sitting"], from_json(row["shown"]))
