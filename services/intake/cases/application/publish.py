"""Translate an application's domain events into integration events."""

from collections.abc import Iterable

from services.intake.cases.application.domain import Application
from services.intake.cases.application.registration import StoredApplicationRegistration, StoredFiledDocument
from shared.case.case import Case, encode_deadline_reasons
from shared.case.deadlines.total_deadline import calculate_overall_case_deadline
from shared.case.loading import get_loaded_case
from shared.contracts.common import PublicFact
from shared.contracts.conversation import DocumentRemoved
from shared.contracts.intake import (
    AnyRegistered,
    ApplicationAdmitted,
    ApplicationRefused,
    ApplicationRegistered,
    CorrectionsAsked,
    Document,
    ExecutorAssigned,
    MaterialsSent,
    PackageCorrected,
    PapersBrought,
    RegistrationCorrected,
    Representative,
    RepresentativeNamed,
    WithdrawalRequested,
)
from shared.contracts.personal import known_codes
from shared.contracts.successors import DecisionCancelled
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.format import PROVIDER_OFFICE_CODE


def application_event_to_integration_events(
    event: DomainEvent, application: Application, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    """The application's case must already be loaded in the unit of work."""
    subject = str(application.application)
    return ((subject, published) for published in _translate(event, application, get_loaded_case(work, subject)))


def _translate(event: DomainEvent, application: Application, case: Case) -> Iterable[PublicFact]:
    match event:
        case Application.ApplicationCreated():
            yield build_application_registered_event(event.registration, case)
        case Application.RegistrationFieldCorrected():
            yield RegistrationCorrected(
                happened_at=event.at, field=event.field, was=event.was, now=event.now, reason=event.reason
            )
        case Application.CorrectionsRequested():
            yield CorrectionsAsked(
                happened_at=event.at,
                rests_on=case.handover_dependency_ids,
                until=event.until,
                documents=event.documents,
                reasons=event.reasons,
            )
        case Application.CorrectedDocumentsSubmitted():
            yield build_documents_corrected_event(event, case)
        case Application.FollowUpDocumentsRecorded():
            step = case.build_step_completion_data(event.step, outcome=event.outcome, at=event.at)
            yield PapersBrought(
                happened_at=event.at, step=step, documents=convert_documents_for_integration_event(event.documents)
            )
        case Application.ApplicantRepresentativeSet():
            yield build_representative_named_event(event)
        case Application.ExecutorAppointed():
            yield build_executor_assigned_event(event, case)
        case Application.AdmittedAfterDocumentCheck():
            step = case.build_step_completion_data(event.step, outcome="admitted", at=event.at)
            yield ApplicationAdmitted(happened_at=event.at, step=step, people=event.people, answers=event.answers)
        case Application.RefusedAfterDocumentCheck():
            yield build_application_refused_event(event, case)
        case Application.DocumentsSentToInstitute():
            digests = event.digests if event.digests is not None else application.digests
            step = case.build_step_completion_data(event.step, at=event.at, pins=digests)
            yield MaterialsSent(happened_at=event.at, step=step, digests=digests, scans=event.scans)
        case _:
            yield from _translate_event_that_completes_no_step(event)


def _translate_event_that_completes_no_step(event: DomainEvent) -> Iterable[PublicFact]:
    match event:
        case Application.RefusedForUnpaidFee():
            yield ApplicationRefused(
                happened_at=event.at,
                ends="refused",
                ground=event.ground,
                reasons=event.reasons,
                explains_complaint=event.explains_complaint,
            )
        case Application.ApplicantAskedToWithdraw():
            yield WithdrawalRequested(happened_at=event.at, asked_through=event.through)
        case Application.AnnulmentRequested(at=at, reason=reason):
            yield WithdrawalRequested(happened_at=at, asked_through="chancellery", mistake=True, reason=reason)
        case Application.DecisionCancelled(successor=successor, number=number, complaint=complaint, reason=reason):
            yield DecisionCancelled(
                happened_at=event.at,
                successor=successor,
                number=number,
                complaint=complaint,
                reason=reason,
                is_call_limited=event.is_call_limited,
            )
        case Application.WrongScanRemoved():
            yield DocumentRemoved(happened_at=event.at, digest=event.digest, reason=event.reason)


def convert_documents_for_integration_event(filed: Iterable[StoredFiledDocument]) -> tuple[Document, ...]:
    return tuple(Document.model_validate(d, from_attributes=True) for d in filed)


def build_documents_corrected_event(event: Application.CorrectedDocumentsSubmitted, case: Case) -> PackageCorrected:
    return PackageCorrected(
        happened_at=event.at,
        rests_on=case.handover_dependency_ids,
        stopped_by=event.request,
        documents=convert_documents_for_integration_event(event.documents),
        handed_in_through=event.through,
    )


def build_application_refused_event(event: Application.RefusedAfterDocumentCheck, case: Case) -> ApplicationRefused:
    step, codes = (
        case.build_step_completion_data(event.step, outcome="refused", at=event.at),
        known_codes({"refusal": event.code}),
    )
    return ApplicationRefused(
        happened_at=event.at,
        step=step,
        ground=event.ground,
        reasons=event.reasons,
        codes=codes,
        answers=event.answers,
        field_answers=event.field_answers,
        calculation=event.calculation,
        explains_complaint=event.explains_complaint,
    )


def build_representative_named_event(event: Application.ApplicantRepresentativeSet) -> RepresentativeNamed:
    representative = event.representative
    return RepresentativeNamed(
        happened_at=event.at,
        representative=Representative.model_validate(representative, from_attributes=True) if representative else None,
        documents=tuple(Document.model_validate(d, from_attributes=True) for d in event.documents),
    )


def build_application_registered_event(registration: StoredApplicationRegistration, case: Case) -> AnyRegistered:
    """Build the registration's integration event, with the completed step and the deadline of the whole service."""
    total = calculate_overall_case_deadline(case, registration.moments)
    step = case.get_current_step("register")
    taken_by = (registration.received_by or PROVIDER_OFFICE_CODE).partition("/")[0]
    completed_step = case.build_step_completion_data(
        step.code, outcome=taken_by if taken_by in step.outcomes else "done", at=registration.happened_at
    )
    if registration.takeover:  # Nobody knows whether it was registered on time.
        completed_step = completed_step.model_copy(update={"since": None, "due": None, "because": ()})
    return registration_to_integration_event(registration).model_copy(
        update={
            "step": completed_step,
            "total_due": total and total.at,
            "total_because": encode_deadline_reasons(total) if total else (),
            "periods_from_real_day": True,
            "receipt_form": 3,
        }
    )


def registration_to_integration_event(registration: StoredApplicationRegistration) -> AnyRegistered:
    """Convert a registration to its integration event.

    The event's first schema version is used whenever the data fits it, because more consumers understand that version.
    """
    fits_original_schema = registration.applicant.kind != "citizen" and registration.project.amount is not None
    return (ApplicationRegistered if fits_original_schema else AnyRegistered).model_validate(
        registration, from_attributes=True
    )


def build_executor_assigned_event(event: Application.ExecutorAppointed, case: Case) -> ExecutorAssigned:
    """Build the `ExecutorAssigned` integration event, which says which official now handles the case.

    For the first assignment, the event also marks the procedure's assignment step as completed. A reassignment
    completes no step, nor does an assignment under a procedure without that step.
    """
    step = next((opened.step.code for opened in case.progress.open_steps if opened.step.kind == "assign"), None)
    completed_step = case.build_step_completion_data(step, at=event.at) if step else None
    return ExecutorAssigned(happened_at=event.at, step=completed_step, executor=event.executor)
