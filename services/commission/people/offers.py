"""What can be done with a list once it is approved."""

from services.commission.people import api
from services.commission.people.handlers import STEP, to_be_paid
from shared.case.case import Case
from shared.case.standing import in_kind
from shared.contracts.people import ListPaid
from shared.kernel.work import UnitOfWork
from shared.web.offers.offer import Offer


async def of_people(work: UnitOfWork, case: Case) -> list[Offer]:
    about = {"application": case.application}
    if any(opened.step.kind == STEP for opened in case.progress.open):
        due = await to_be_paid(work, case)
        return [
            Offer("pay-list", api.pay, about, kind=STEP, says={"recipients": due[0], "total": due[1]} if due else {})
        ]
    if case.newest(ListPaid) and not in_kind(case):
        return [Offer("record-share-sent-back", api.send_back, about)]
    return []
