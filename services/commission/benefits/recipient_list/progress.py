"""Reports the progress of granting a benefit to an approved list of people, which happens one batch at a time."""

from pydantic import BaseModel, Field

from shared.case.case import Case
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.people import PeopleGranted, PeopleProposed, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork

SELECT_LAST_GRANTED_BATCH_SQL = """select data from events where subject = (
  select batch from unnest($1::text[]) with ordinality as batches(batch, part)
  where exists(select from events where subject = batch and type = 'PeopleGranted') order by part desc limit 1
) and type = 'PeopleGranted'"""


class GrantingProgressResponse(BaseModel):
    """The progress of granting a benefit to a list of people. Both numbers are 0 until the list is approved."""

    is_under_way: bool
    people: int = Field(description="The people on the approved list")
    granted: int = Field(
        description="The people granted so far. Those who have the benefit from another list are left out"
    )


async def load_recipient_list_granting_progress(work: UnitOfWork, case: Case) -> GrantingProgressResponse:
    listed, determined = case.get_latest_event(PeopleProposed), case.get_latest_event(ApplicationDetermined)
    if not (listed and determined and determined.gives and determined.gives.people):
        return GrantingProgressResponse(is_under_way=False, people=0, granted=0)
    batches = [part_of(case.application, part) for part in range(1, listed.parts + 1)]
    data = await work.store.pool.fetchval(SELECT_LAST_GRANTED_BATCH_SQL, batches)
    last = PeopleGranted.model_validate_json(data) if data else None
    return GrantingProgressResponse(
        is_under_way=last is None or last.part < listed.parts,
        people=determined.gives.people,
        granted=last.so_far if last else 0,
    )
