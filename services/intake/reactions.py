"""Intake's reactions to events from other services."""

from shared.case.loading import load_case
from shared.case.withdrawal import answer_withdrawal_requests, get_withdrawal_trigger_event_names
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.reactions import Reaction


async def when_a_case_comes_back_then_answer_withdrawal(work: UnitOfWork, row: EventRow) -> None:
    """Answer any open withdrawal request that was made while another service had custody of the case."""
    await answer_withdrawal_requests(work, await load_case(work, row.subject or ""))


REACTIONS_BY_EVENT_NAME: dict[str, Reaction] = dict.fromkeys(
    get_withdrawal_trigger_event_names("intake"), when_a_case_comes_back_then_answer_withdrawal
)
