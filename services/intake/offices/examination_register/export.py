"""The columns of the institute's register in a workbook."""

from collections.abc import Sequence

from services.intake.offices.examination_register.schemas import ExaminationRow, build_examination_row_responses
from services.intake.offices.register.export import RegisterLayout, RowCells
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

COLUMN_WIDTHS = {
    "applicant": 32,
    "number": 18,
    "about": 36,
    "service": 30,
    "examination-received": 14,
    "due": 13,
    "step": 28,
    "lead": 24,
    "experts": 36,
    "answered": 36,
    "examination-ended": 14,
}


async def _build_cells(work: UnitOfWork, _: Caller, rows: Sequence[EventRow], language: Language) -> list[RowCells]:
    return [_build_row_cells(row, language) for row in await build_examination_row_responses(work, rows, language)]


def _build_row_cells(row: ExaminationRow, language: Language) -> RowCells:
    status = row.state if row.recommended is None else "recommended" if row.recommended else "not-recommended"
    return (
        row.applicant or "",
        row.number,
        row.about or "",
        row.service,
        row.received_at.date(),
        row.due.date() if row.due else "",
        get_display_name_for_code("register", status, language),
        next((expert.name for expert in row.experts if expert.is_lead), ""),
        "; ".join(expert.name for expert in row.experts),
        "; ".join(expert.name for expert in row.experts if expert.answer == "given"),
        row.ended_on or "",
    )


EXAMINATION_REGISTER_LAYOUT = RegisterLayout("examinations", COLUMN_WIDTHS, _build_cells)
