"""The scoring service's only reaction: an e-mail about a sheet starts the time to object."""

from uuid import UUID

from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.handlers import calculate_objection_deadline
from shared.contracts.scoring import SheetMailed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow


async def when_a_sheet_is_mailed_then_record_its_delivery(work: UnitOfWork, row: EventRow) -> None:
    """Ignore an e-mail about an earlier sending, because the sheet may have changed since."""
    mailed = work.parse_event(SheetMailed, row)
    evaluation = await work.find_aggregate(Evaluation, Evaluation.create_id(UUID(row.subject)))
    if evaluation and evaluation.awaits_delivery and evaluation.sendings == mailed.sending:
        due = await calculate_objection_deadline(work, evaluation, mailed.happened_at)
        evaluation.record_receipt("email", due, mailed.happened_at)
        work.save_aggregate(evaluation)
