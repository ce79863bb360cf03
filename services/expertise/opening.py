"""Builds a new expert examination when a case reaches an `examine` step."""

from datetime import datetime

from services.expertise.conclusion import CriterionPointRange
from services.expertise.domain import ExpertExamination
from shared.case.case import Case
from shared.case.corrections import get_current_application_documents
from shared.case.progress import OpenStep
from shared.contracts.intake import MaterialsSent


def build_new_expert_examination(case: Case, open_step: OpenStep, now: datetime) -> ExpertExamination:
    """Return a new, unsaved expert examination for this step of the case."""
    at = max((e.at for e in open_step.dependencies), default=now)
    return ExpertExamination(
        case.application,
        open_step.step.code,
        get_examined_document_hashes(case),
        get_criterion_point_ranges(case),
        at,
    )


def get_examined_document_hashes(case: Case) -> tuple[str, ...]:
    """Return the digests of the documents that the experts must examine.

    These are the materials sent for examination. If none were sent separately, they are the documents submitted with
    the application.
    """
    sent = case.get_latest_event(MaterialsSent)
    if sent:
        return sent.digests
    return tuple(digest for d in get_current_application_documents(case) for digest in d.digests)


def get_criterion_point_ranges(case: Case) -> tuple[CriterionPointRange, ...]:
    expertise = case.procedure.expertise
    return tuple(CriterionPointRange(criterion=c.code, most=c.most) for c in (expertise.criteria if expertise else ()))
