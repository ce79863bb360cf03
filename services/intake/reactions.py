"""The intake service's event handlers (reactions)."""

from services.intake.agencies.disclosure.reactions import (
    when_a_person_is_erased_then_tell_agencies,
    when_an_order_is_read_then_log_the_reading,
    when_names_are_disclosed_then_tell_of_earlier_erasures,
)
from services.intake.cases.mistake.annulment import remove_case_from_account_if_annulled
from services.intake.cases.mistake.removal import when_scan_is_removed_then_delete_unused_file
from services.intake.cases.takeover.batches import when_import_changes_then_take_over_next_batch
from services.intake.disputes.successor.handlers import cancel_decision_if_complaint_succeeded
from services.intake.identity.account.sheet_recipients import when_a_sheet_is_sent_then_name_its_recipients
from shared.case.loading import load_case
from shared.case.withdrawal import answer_withdrawal_requests, get_events_that_trigger_withdrawal_check
from shared.contracts.complaints import ComplaintDecided
from shared.contracts.conversation import DocumentRemoved
from shared.contracts.disclosures import NamesDisclosed, PaymentOrderRead
from shared.contracts.intake import ApplicantErased
from shared.contracts.scoring import SheetSent
from shared.contracts.takeover import ImportChanged
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.reactions import Reaction


async def when_a_case_comes_back_then_answer_withdrawal(work: UnitOfWork, row: EventRow) -> None:
    """Answer any pending request to withdraw the application, now that the case has returned to the intake service.

    The request was made while another service was responsible for the case. Two more tasks are done here. An annulled
    case is removed from the wrong person's account. If the case has ended after a successful complaint, a new case is
    registered to decide the application again.
    """
    case = await load_case(work, row.subject or "")
    await answer_withdrawal_requests(work, case)
    await remove_case_from_account_if_annulled(work, case)
    await cancel_decision_if_complaint_succeeded(work, case)


async def when_a_complaint_is_decided_then_finish_cancellation(work: UnitOfWork, row: EventRow) -> None:
    """Register the new case that a successful complaint requires, if the old case ended while the complaint was being decided."""
    await cancel_decision_if_complaint_succeeded(work, await load_case(work, row.subject or ""))


REACTIONS_BY_EVENT_NAME: dict[str, Reaction] = {
    **dict.fromkeys(get_events_that_trigger_withdrawal_check("intake"), when_a_case_comes_back_then_answer_withdrawal),
    ComplaintDecided.name(): when_a_complaint_is_decided_then_finish_cancellation,
    ApplicantErased.name(): when_a_person_is_erased_then_tell_agencies,
    NamesDisclosed.name(): when_names_are_disclosed_then_tell_of_earlier_erasures,
    PaymentOrderRead.name(): when_an_order_is_read_then_log_the_reading,
    DocumentRemoved.name(): when_scan_is_removed_then_delete_unused_file,
    ImportChanged.name(): when_import_changes_then_take_over_next_batch,
    SheetSent.name(): when_a_sheet_is_sent_then_name_its_recipients,
}
