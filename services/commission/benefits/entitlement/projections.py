"""The table of the benefits' reviews. `decisions.review` fills it, and pay lists warn of its open rows."""

from collections.abc import Sequence

from asyncpg import UndefinedTableError

from shared.kernel.projections.sequential import SequentialTables
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """drop table if exists views.benefit_reviews;
create table views.benefit_reviews(
  subject text primary key, provider text not null, office text not null, number text not null, kinds text[] not null,
  can_be_raised boolean not null, sources text[] not null, figures text not null, figure_entries int not null,
  last_figure_day date not null, files_digest text not null, is_being_heard boolean not null, parties text[] not null
);
create index on views.benefit_reviews(provider, number) where kinds <> '{}';
create index on views.benefit_reviews using gin(sources) with (fastupdate = off);
create index on views.benefit_reviews(figures, last_figure_day)"""
REVIEW_TABLES = SequentialTables("benefit_reviews", 10, CREATE_TABLE_SQL)
MAY_FALL_SQL = (
    "select number from views.benefit_reviews where kinds <> '{}' and provider = $1 and not can_be_raised"
    " and not kinds <@ '{refusal-outdated,refusal-not-calculated,member-covered-elsewhere,month-freed}'"
    " and ($3::text[] is null or number = any($3)) order by number desc limit $2"
)
"""The listed causes concern only money that was not granted. Any other can lower a sum, even a member who returns."""
MAX_BENEFITS_PER_WARNING = 20


async def build_warning_of_open_reviews(
    store: EventStore, provider: str, among: list[str] | None = None
) -> dict[str, tuple[str, ...]]:
    """Return a form's line with the newest benefits that a review may lower, if any. `among` limits their numbers."""
    numbers = [
        row["number"] for row in await fetch_reviews(store, MAY_FALL_SQL, provider, MAX_BENEFITS_PER_WARNING + 1, among)
    ]
    if len(numbers) > MAX_BENEFITS_PER_WARNING:
        numbers[-1] = "…"
    return {"under_review": tuple(numbers)} if numbers else {}


async def fetch_reviews(store: EventStore, query: str, *args: object) -> Sequence[EventRow]:
    """The table is missing until the subscription has started for the first time."""
    try:
        return await store.pool.fetch(query, *args)
    except UndefinedTableError:
        return []
