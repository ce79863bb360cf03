"""What a clerk prints for a notice: its signed document or, if it has none, a letter."""

from typing import Any

from services.notification.cabinet.documents import build_letter_values
from services.notification.cabinet.messages import get_main_result_document_code
from services.notification.cabinet.next_step import describe_turn, omit_what_turn_repeats
from services.notification.cabinet.titles import join_document_titles
from services.notification.cabinet.turns import find_turn_of_notice
from services.notification.tracking.notices import Notice
from shared.case.case import Case
from shared.case.corrections import list_digests_of_removed_files
from shared.case.disputes.complaint_period import find_decision_event
from shared.case.disputes.complaints import list_complaints
from shared.case.money.demands import build_demand_paper_path
from shared.case.money.recalculations import list_signed_recalculations
from shared.contracts.commission import GrantStopped
from shared.contracts.conversation import MessagePosted
from shared.contracts.intake import ApplicationRefused
from shared.contracts.notification import ApplicantNotified
from shared.contracts.result import ResultIssued
from shared.documents.rendering import PdfDocument
from shared.procedure.display_names import get_display_names
from shared.texts.languages import LANGUAGES
from shared.texts.texts import load_display_names


def find_paper_url(case: Case, notice: Notice) -> str:
    """Return the API path of the PDF of a notice that still matters."""
    event = notice.trigger
    issuer, own = (f"/api/{service}/v1/applications/{case.subject}" for service in (event.source, "notification"))
    intake, letter = f"/api/intake/v1/applications/{case.subject}", f"{own}/notices/{notice.id}/letter"
    match notice.kind:
        case "refusal-hearing":
            return f"{issuer}/hearing/paper"
        case "revocation-hearing" | "reduction-hearing" | "demand-hearing":
            return f"{intake}/revocation/announcement/paper"
        case "demand":
            return build_demand_paper_path(case, notice.id)
        case "revocation":
            return f"{intake}/revocation/paper"
        case "reduction":
            urls = (
                f"/api/commission/v1/determinations/{case.subject}/recalculations/{ordinal}/paper"
                for ordinal, (signed, _) in enumerate(list_signed_recalculations(case), 1)
                if signed is event.body
            )
            return next(urls, letter)
        case "complaint-answer":
            urls = (
                f"{intake}/complaints/{complaint.id}/decisions/{ordinal}/paper"
                for complaint in list_complaints(case)
                for ordinal, decision in complaint.decisions_by_ordinal.items()
                if decision is event.body
            )
            return next(urls, letter)
        case "decision" if isinstance(event.body, ResultIssued):
            return f"/api/commission/v1/results/{case.subject}/papers/{get_main_result_document_code(event.body)}"
        case "decision" if isinstance(event.body, ApplicantNotified):
            decided = find_decision_event(case)
            is_signed_at_check = decided and isinstance(decided.body, ApplicationRefused)
            return f"{intake}/refusal/paper" if is_signed_at_check else f"{own}/notices/{notice.id}/paper"
    return letter


def build_letter(case: Case, notice: Notice, specimen: bool) -> PdfDocument:
    """Build the letter with the notice's message and what the applicant is to do."""
    message = _spell_out_question(case, notice)
    if turn := find_turn_of_notice(case, notice.id):
        step = {
            language: describe_turn(case, turn, language, is_undelivered=notice.delivery is None)
            for language in LANGUAGES
        }
        message = omit_what_turn_repeats(message)
        message["params"]["next_step"] = step
    values = build_letter_values(case, message, notice.trigger.at) | {"given": _list_headlines(case, notice)}
    return PdfDocument("notice", case.edition, case.calendar.to_local_date(notice.trigger.at), values, specimen)


def _list_headlines(case: Case, notice: Notice) -> list[dict[str, str]]:
    """Say what the cabinet shows around a message: the service, and the day from which a benefit is stopped."""
    lines = [get_display_names(case.edition).short.text_by_language]
    if isinstance(stopped := notice.trigger.body, GrantStopped):
        text = load_display_names("notices")["stopped-since"]
        lines.append({language: text.render(language, {"day": stopped.since}) for language in LANGUAGES})
    return lines


def _spell_out_question(case: Case, notice: Notice) -> dict[str, Any]:
    """The message about an official's or an expert's question only refers to the cabinet."""
    posted, texts = notice.trigger.body, load_display_names("notices")
    if not isinstance(posted, MessagePosted):
        return notice.message
    files = set(posted.scans) - list_digests_of_removed_files(case)
    params = {
        "document": posted.document and join_document_titles(case.procedure, [posted.document]),
        "text": posted.text.text,
        "files": files and str(len(files)),
    }
    says = {"title": texts[notice.kind].model_dump(), "text": texts["question"].model_dump()}
    return {**notice.message, "says": says, "params": {name: value for name, value in params.items() if value}}
