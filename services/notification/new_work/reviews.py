"""The read model of the open reviews of benefits, for the e-mail about new tasks. Commission lists them for the pages."""

from collections.abc import Sequence
from datetime import datetime

from shared.contracts.recalculations import BenefitReviewChanged
from shared.identity.roles import AccountRoleGrant
from shared.kernel.projections.projection import Projection, ReadModelRows, load_empty_projection_context
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, office text not null, role text not null, due timestamptz not null, came timestamptz not null
);
create index on {table}(office, role, came)"""
SELECT_NEW_DEADLINES_SQL = """select due from views.open_reviews
  where (office, role) in (select * from unnest($1::text[], $2::text[])) and came > $3 and came <= $4"""


def is_review_event(row: EventRow) -> bool:
    return row.type == BenefitReviewChanged.name()


def build_open_review_rows(subject: str, rows: list[EventRow], _context: None) -> ReadModelRows:
    row = max(rows, key=lambda row: row.version)
    review = BenefitReviewChanged.model_validate_json(row.data)
    if review.due is None:
        return []
    return [{"subject": subject, "office": review.office, "role": review.role, "due": review.due, "came": row.at}]


OPEN_REVIEWS_PROJECTION = Projection(
    "open_reviews", CREATE_TABLE_SQL, is_review_event, load_empty_projection_context, build_open_review_rows
)


async def fetch_deadlines_of_new_reviews(
    store: EventStore, grants: Sequence[AccountRoleGrant], since: datetime, until: datetime
) -> list[datetime]:
    """Return one deadline for each open review that came to these roles between the two system times."""
    offices = [grant.provider for grant in grants]
    roles = [grant.role for grant in grants]
    return [row["due"] for row in await store.pool.fetch(SELECT_NEW_DEADLINES_SQL, offices, roles, since, until)]
