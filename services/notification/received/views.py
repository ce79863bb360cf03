"""The read model of the money that people are given: a row for each on a list, and for each applicant."""

from uuid import UUID

from shared.case.standing import shares
from shared.case.views import Context, prepare
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.money import ShareChanged
from shared.contracts.people import PeopleGranted, PeopleListed
from shared.kernel.follow import Waiting
from shared.kernel.log import Log, Row
from shared.kernel.views import Folded, View

TABLE = """
create table {table}(
  subject text not null, person uuid not null, application uuid not null, day date not null,
  gives json, -- by a list; of an application its case tells
  share json, -- where it went another way than the list
  primary key (subject, person)
);
create index on {table}(person, day desc);
"""
OF = "select application, day, gives, share from views.received where person = $1 order by day desc limit 100"


def concerns(row: Row) -> bool:
    return row.type in (PeopleGranted.name(), ShareChanged.name(), ApplicationDetermined.name())


def fold(subject: str, rows: list[Row], context: Context) -> Folded:
    if not any(row.type == ApplicationDetermined.name() for row in rows):
        return _listed(subject, rows, context)
    case = context.case("notification", subject, rows)
    said = case.newest(ApplicationDetermined)
    if case.procedure.people or not (said and said.gives and said.gives.payments and context.keys.of(case.person)):
        return []
    day = case.calendar.day_of(said.happened_at)
    return [{"subject": subject, "person": case.person, "application": subject, "day": day}]


def _listed(subject: str, rows: list[Row], context: Context) -> Folded:
    """Who was erased isn't there any more; whose keys there are is known by the list alone. Raises Waiting while that hasn't
    come."""
    if not any(row.type == PeopleListed.name() for row in rows):
        raise Waiting(subject)
    said = [PeopleGranted.model_validate_json(row.data) for row in rows if row.type == PeopleGranted.name()]
    own = {person: share.model_dump(mode="json") for person, share in shares(rows).items()}
    return [
        {
            "subject": subject,
            "person": person,
            "application": part.application,
            "day": part.day,
            "gives": part.gives.model_dump(mode="json"),
            "share": own.get(person),
        }
        for part in said
        for person in part.granted
        if context.keys.of(person)
    ]


RECEIVED = View("received", TABLE, concerns, prepare, fold, person="person", fold_version=2)


async def received(log: Log, person: UUID) -> list[Row]:
    return await log.pool.fetch(OF, person)
