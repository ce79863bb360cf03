"""The legal grounds on which a case can be refused now. Some apply only after a certain outcome of an earlier step."""

from shared.case.case import Case
from shared.case.refusals import UnknownRefusalGround
from shared.case.reports import collect_reports
from shared.procedure.format import LegalGroundForRefusal
from shared.texts.languages import Language


def get_applicable_refusal_grounds(case: Case) -> list[LegalGroundForRefusal]:
    return [ground for ground in case.procedure.refusal_grounds if _is_refusal_ground_applicable(case, ground)]


def get_refusal_ground_titles(case: Case, language: Language) -> dict[str, str]:
    return {ground.code: getattr(ground.title, language) for ground in get_applicable_refusal_grounds(case)}


def require_applicable_refusal_ground(case: Case, code: str) -> None:
    """Raise UnknownRefusalGround unless this legal ground for refusal applies to the case now."""
    if code not in [ground.code for ground in get_applicable_refusal_grounds(case)]:
        raise UnknownRefusalGround


def _is_refusal_ground_applicable(case: Case, ground: LegalGroundForRefusal) -> bool:
    if ground.shown_by is None:
        return True
    done = collect_reports(case).get(ground.shown_by.step) or case.progress.get_step_completion(ground.shown_by.step)
    return done is not None and ground.shown_by.outcome in (None, done.outcome)
