"""Builds the letter about a stopped benefit. A stop has no signed document, so the letter is signed on paper."""

from typing import Any
from uuid import UUID

from services.notification.cabinet.documents import build_letter_values, split_off_complaint_note
from services.notification.cabinet.messages import build_applicant_messages
from services.notification.cabinet.payment_messages import claims_money
from shared.case.case import Case
from shared.case.disputes.remedies import cite_act
from shared.case.disputes.stops import find_active_decision_to_stop_benefit
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER, load_official_name
from shared.contracts.commission import GrantStopped
from shared.documents.rendering import PdfDocument
from shared.documents.repayment import add_how_to_repay
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_display_names
from shared.texts.languages import LANGUAGES
from shared.texts.texts import load_display_names


def find_message_about_standing_stop(case: Case) -> dict[str, Any] | None:
    if case.is_erased or (stop := find_active_decision_to_stop_benefit(case)) is None:
        return None
    return next((message for message in build_applicant_messages(case) if message["id"] == str(stop.id)), None)


async def load_stop_letter(work: UnitOfWork, case: Case, message: dict[str, Any], specimen: bool) -> PdfDocument:
    name = await load_official_name(work, _get_stop(case, message).entered_by)
    letter = build_stop_letter(case, message, None if name == UNKNOWN_NAME_PLACEHOLDER else name, specimen)
    return await add_how_to_repay(work, case, letter) if claims_money(message) else letter


def build_stop_letter(case: Case, message: dict[str, Any], official: str | None, specimen: bool) -> PdfDocument:
    stop = _get_stop(case, message)
    texts = load_display_names("notices")
    since = {language: texts["stopped-since"].render(language, {"day": stop.since}) for language in LANGUAGES}
    ground = case.procedure.gives.find_benefit_stop_reason_by_code(stop.ground) if case.procedure.gives else None
    message, remedies = split_off_complaint_note(case, message)
    values = build_letter_values(case, message, stop.happened_at) | {
        "given": [get_display_names(case.edition).short.text_by_language, since],
        "legal_basis": cite_act(case, ground.paragraph if ground else None),
        "remedies": remedies or None,
        "signers": [{"name": official, "role": texts["stopped-by"].model_dump()}],
    }
    return PdfDocument("notice", case.edition, case.calendar.to_local_date(stop.happened_at), values, specimen)


def _get_stop(case: Case, message: dict[str, Any]) -> GrantStopped:
    stop = case.events[UUID(message["id"])].body
    assert isinstance(stop, GrantStopped)
    return stop
