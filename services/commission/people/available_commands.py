"""The commands that are available on an approved list of people."""

from services.commission.people import api
from services.commission.people.handlers import PAYMENT_STEP_KIND, calculate_recipient_list_payment
from shared.case.case import Case
from shared.case.payment_status import is_granted_in_kind
from shared.contracts.people import ListPaid
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.available_commands.offer import CandidateCommand


async def offer_recipient_list_commands(work: UnitOfWork, case: Case) -> list[CandidateCommand]:
    path_params = {"application": case.application}
    if any(open_step.step.kind == PAYMENT_STEP_KIND for open_step in case.progress.open_steps):
        due = await calculate_recipient_list_payment(work, case)
        return [
            CandidateCommand(
                "pay-list",
                api.pay_recipient_list,
                path_params,
                step_kind=PAYMENT_STEP_KIND,
                summary_values={"recipients": due[0], "total": due[1]} if due else {},
            )
        ]
    if case.get_latest_event(ListPaid) and not is_granted_in_kind(case):
        return [CandidateCommand("record-share-sent-back", api.record_payment_returned_by_bank, path_params)]
    return []
