"""Builds the registration of the new case that replaces a case whose decision is cancelled. Nothing is written here."""

from datetime import datetime

from services.intake.cases.application.project import build_stored_form_answers
from services.intake.cases.application.registration import (
    StoredApplicant,
    StoredApplicationRegistration,
    StoredFiledDocument,
    StoredRepresentative,
)
from services.intake.cases.application.schemas import get_corrected_form_answers, get_corrected_registration_fields
from shared.case.case import FIRST_APPLIED_AT_KEY, IMPORTED_AT_KEY, Case
from shared.case.deadlines.timeline import list_filed_application_documents
from shared.case.money.held_grant import find_grant_already_awarded_to_applicant
from shared.case.people.representation import get_representative, get_representative_name
from shared.case.successors import FIRST_DECISION_TIME_KEY, find_last_decision
from shared.contracts.personal import Personal
from shared.contracts.successors import Predecessor


def build_successor_registration(
    case: Case, number: str, at: datetime, *, after_complaint: bool, is_call_limited: bool = False
) -> StoredApplicationRegistration:
    """Return the registration for the case that replaces `case`: a copy with all corrections, received at the time `at`."""
    registered = case.registered
    inherited = registered.model_dump(
        include={"edition", "procedure", "provider", "channel", "received_by", "unit", "what", "skipped_steps"}
    )
    return StoredApplicationRegistration.model_validate(
        {
            **inherited,
            "happened_at": at,
            "moments": _build_time_limit_start_times(case, at),
            "number": number,
            "applicant": _copy_applicant(case),
            "representative": _copy_representative(case),
            "project": build_stored_form_answers(get_corrected_form_answers(case)),
            "documents": [StoredFiledDocument.model_validate(d) for d in list_filed_application_documents(case)],
            "household": case.household,
            "anew_of": case.application,
            "predecessors": (
                *registered.predecessors,
                Predecessor(application=case.application, number=registered.number),
            ),
            "after_complaint": after_complaint,
            "held": find_grant_already_awarded_to_applicant(case, is_call_limited=is_call_limited),
        }
    )


def _build_time_limit_start_times(case: Case, at: datetime) -> dict[str, datetime]:
    """Return the times from which the new case's time limits run.

    The time limits restart at the cancellation (`at`). The times of the original application and of the first decision
    are kept.
    """
    earlier, decision = case.registered.moments, find_last_decision(case)
    first = {FIRST_APPLIED_AT_KEY: case.applied_at, FIRST_DECISION_TIME_KEY: decision.at if decision else at}
    if case.imported_at:
        first[IMPORTED_AT_KEY] = case.imported_at
    return first | earlier | {name: at for name in ("receipt", "call-close") if name in earlier}


def _copy_applicant(case: Case) -> StoredApplicant:
    fields = get_corrected_registration_fields(case)
    contacts = {
        name: Personal(person=case.person, text=fields[f"applicant.{name}"]) for name in ("name", "phone", "email")
    }
    applicant = StoredApplicant.model_validate(case.registered.applicant)
    return applicant.model_copy(update={**contacts, "language": fields["applicant.language"]})


def _copy_representative(case: Case) -> StoredRepresentative | None:
    """Return the current representative, unless their data has been erased since."""
    representative = get_representative(case)
    if representative is None or representative.number.text is None:
        return None
    name = Personal(person=representative.name.person, text=get_representative_name(case, representative))
    return StoredRepresentative.model_validate(representative).model_copy(update={"name": name})
