"""The commands that are available on an approved list of people."""

from services.commission.benefits.entitlement.projections import build_warning_of_open_reviews
from services.commission.benefits.recipient_list.handlers import (
    PAYMENT_STEP_KIND,
    calculate_recipient_list_payment,
    queue_list_payment,
    record_list_payment_returned_by_bank,
)
from shared.case.case import Case
from shared.case.money.list_benefits import list_recalculations_of_list
from shared.case.money.payment_status import is_granted_in_kind
from shared.contracts.people import ListPaid
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.available_commands.offer import CandidateCommand


async def offer_recipient_list_commands(work: UnitOfWork, case: Case) -> list[CandidateCommand]:
    path_params = {"application": case.application}
    if any(open_step.step.kind == PAYMENT_STEP_KIND for open_step in case.progress.open_steps):
        due = await calculate_recipient_list_payment(work, case)
        unbanked = {"without_account": len(due.unbanked)} if due and due.unbanked else {}
        returned = {"returned_accounts": len(due.returned)} if due and due.returned else {}
        people = due.people - len(due.returned) if due else 0
        totals = {"recipients": people, "total": due.calculate_total(people)} if due else {}
        warning = await build_warning_of_open_reviews(work.store, case.registered.provider, [case.registered.number])
        return [
            CandidateCommand(
                "pay-list",
                queue_list_payment,
                path_params,
                preset_fields={} if unbanked else {"unbanked": None},
                required_fields=("unbanked",) if unbanked else (),
                step_kind=PAYMENT_STEP_KIND,
                summary_values=totals | unbanked | returned | warning,
            )
        ]
    if (paid := case.get_latest_event(ListPaid)) and not is_granted_in_kind(case):
        has_second_payments = any(change.follows_payment for change in list_recalculations_of_list(case))
        preset = {} if has_second_payments else {"sent_on": case.calendar.to_local_date(paid.happened_at).isoformat()}
        return [CandidateCommand("record-share-sent-back", record_list_payment_returned_by_bank, path_params, preset)]
    return []
