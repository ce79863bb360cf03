"""Takes a withdrawn application off the agenda of its sitting."""

from services.commission.sitting.access import load_sitting
from shared.case.case import Case
from shared.contracts.commission import ApplicationScheduled
from shared.kernel.commands.unit_of_work import UnitOfWork


async def take_case_off_agenda(work: UnitOfWork, case: Case) -> None:
    """Take an undecided case off its agenda. If its vote was closed after the case was loaded, the commit conflicts."""
    scheduled = case.get_latest_event(ApplicationScheduled)
    if scheduled is None or any(done.step.kind == "decide" for done in case.progress.done):
        return
    sitting = await load_sitting(work, scheduled.sitting)
    item = sitting.items.get(case.application)
    if item is None or item.removal_reason or item.is_sent_back:
        return
    sitting.withdraw_agenda_item(case.application, work.now)
    work.save_aggregate(sitting)
