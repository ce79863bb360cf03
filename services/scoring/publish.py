"""Map the scoring service's domain events to integration events: SheetSent and EvaluationApproved."""

from collections.abc import Iterable
from typing import Any

from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.figures import SignedEvaluationSheet
from services.scoring.evaluation.objections import load_objection_rules
from shared.contracts.common import PublicFact
from shared.contracts.scoring import CriterionScored, EvaluationApproved, Ground, Named, SheetSent
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def publish(event: DomainEvent, aggregate: Any, _: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    """Yield the integration event for a domain event that is being saved, with the key of the entity that it is about.

    Most domain events have no integration event.
    """
    if isinstance(event, Evaluation.SheetSentForObjections):
        yield str(aggregate.evaluation), build_sheet_sent_event(event, aggregate)
    if isinstance(event, Evaluation.EvaluationSheetApproved):
        yield str(aggregate.evaluation), build_evaluation_approved_event(event, aggregate)


def build_sheet_sent_event(event: Evaluation.SheetSentForObjections, evaluation: Evaluation) -> SheetSent:
    sheet = evaluation.signed_sheet
    grounds = load_objection_rules().grounds.items()
    return SheetSent(
        **_build_common_fields(sheet, evaluation),
        happened_at=event.at,
        digest=sheet.digest,
        due=event.due,
        sending=evaluation.sendings,
        grounds=tuple(Ground(code=code, title=Named(**title.model_dump())) for code, title in grounds),
    )


def build_evaluation_approved_event(
    event: Evaluation.EvaluationSheetApproved, evaluation: Evaluation
) -> EvaluationApproved:
    sheet, figures = evaluation.signed_sheet, evaluation.signed_sheet.figures
    return EvaluationApproved(
        **_build_common_fields(sheet, evaluation),
        happened_at=event.at,
        organisations=figures.organisations,
        rows=tuple(CriterionScored.model_validate(row.model_dump(exclude={"named"})) for row in figures.rows),
        total=figures.total,
        max=figures.max,
        facts=figures.facts,
        digest=event.digest,
        corrects=sheet.corrects,
        reason=sheet.reason,
    )


def _build_common_fields(sheet: SignedEvaluationSheet, evaluation: Evaluation) -> dict[str, Any]:
    """Return the fields that SheetSent and EvaluationApproved share.

    They are the version number, state body, year, evaluation sheet part and edition of the scoring rules.
    """
    return {
        "number": sheet.number,
        "body": evaluation.body,
        "bin": sheet.body,
        "body_name": Named(**sheet.name.model_dump()),
        "period": sheet.period,
        "part": sheet.part,
        "edition": sheet.edition,
    }
