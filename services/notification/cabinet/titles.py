"""Looks up the titles of a procedure's legal grounds, documents, actions and benefits, in all three languages."""

from collections.abc import Iterable

from shared.case.deadlines.limits import get_time_limit_title
from shared.case.disputes.refusal_grounds import find_refusal_ground
from shared.procedure.format import Procedure
from shared.texts.languages import LANGUAGES


def get_refusal_ground_title(procedure: Procedure, code: str) -> dict[str, str] | str:
    """Return the title of a legal ground for refusal. An unknown code is returned unchanged."""
    ground = find_refusal_ground(procedure, code)
    return ground.title.text_by_language if ground else code


def get_benefit_stop_reason_title(procedure: Procedure, code: str) -> dict[str, str]:
    return next(
        stop.title.text_by_language for stop in (procedure.gives.stops if procedure.gives else ()) if stop.code == code
    )


def join_document_titles(procedure: Procedure, codes: Iterable[str]) -> dict[str, str]:
    """Return the titles of these documents, separated by semicolons, in each language."""
    titles = {d.code: d.title.text_by_language for d in procedure.documents}
    selected = [titles.get(code, dict.fromkeys(LANGUAGES, code)) for code in codes]
    return {language: "; ".join(title[language] for title in selected) for language in LANGUAGES}


def get_action_title(procedure: Procedure, code: str) -> dict[str, str]:
    return get_time_limit_title(procedure, code).text_by_language


def get_benefit_title(procedure: Procedure, code: str) -> dict[str, str]:
    return next(
        benefit.title.text_by_language
        for benefit in (procedure.gives.what if procedure.gives else ())
        if benefit.code == code
    )
