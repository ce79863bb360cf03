"""The read model of the households that applications name. A member has no account that could list them."""

from collections.abc import Sequence
from uuid import UUID

from services.intake.cases.projection_context import load_register_projection_context
from shared.case.case import Case
from shared.case.money.recalculations import list_recalculations
from shared.case.projections import ProjectionContext
from shared.contracts.intake import AnyRegistered, RegistrationCorrected
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.topics import BY_TYPE
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """create table {table}(
  subject text not null, person uuid not null, mark text not null, primary key (subject, mark)
);
create index on {table}(mark);
create index on {table}(person)"""
APPLICATIONS_BY_MEMBER_SQL = "select subject from views.households where mark = any($1::text[]) order by subject"


def may_change_household(row: EventRow) -> bool:
    return issubclass(
        BY_TYPE[row.source_service, row.type].fact, AnyRegistered | RegistrationCorrected | BenefitRecalculated
    )


def list_all_members(case: Case) -> list[str]:
    """Return the pseudonyms of the members that the application or any recalculation names."""
    households = (case.household, *(change.household or () for change in list_recalculations(case)))
    return sorted({member.mark for household in households for member in household if member.mark})


def build_household_rows(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case = context.get_case("intake", subject, rows)
    marks = [] if case.is_erased else list_all_members(case)
    return [{"subject": subject, "person": case.person, "mark": mark} for mark in marks]


HOUSEHOLDS_PROJECTION = Projection(
    "households",
    CREATE_TABLE_SQL,
    may_change_household,
    load_register_projection_context,
    build_household_rows,
    person_column="person",
    fold_version=2,
)


async def query_applications_by_member(store: EventStore, marks: Sequence[str]) -> list[UUID]:
    """Return the applications, at any provider, whose household has a person with one of these pseudonyms."""
    return [UUID(row["subject"]) for row in await store.pool.fetch(APPLICATIONS_BY_MEMBER_SQL, marks)]
