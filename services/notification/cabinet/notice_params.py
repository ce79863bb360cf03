"""Collects the template parameters that describe a decision in a notice to the applicant."""

from typing import Any

from services.notification.cabinet.coming_money import describe_coming_benefit
from services.notification.cabinet.titles import get_refusal_ground_title
from shared.case.case import Case
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.disputes.remedies import describe_how_to_complain_in_document
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.duties import list_recipient_duties
from shared.contracts.commission import (
    ApplicationDecided,
    ApplicationDetermined,
    GrantStopped,
    ProtocolDrawn,
)
from shared.contracts.common import CaseFact
from shared.contracts.intake import (
    ApplicationRefused,
)
from shared.contracts.recalculations import BenefitRecalculated
from shared.procedure.calculation_summary import describe_figures_of_ground
from shared.texts.amounts import format_money
from shared.texts.languages import LANGUAGES
from shared.texts.standard_reasons import translate_standard_reasons
from shared.texts.texts import load_display_names


def build_decision_params(case: Case, notice: CaseFact) -> dict[str, Any]:
    """Return the template parameters for a notice about the current decisions on an application.

    They are the legal ground for refusal, the reasons, the benefit and the protocol (minutes). If the official's
    decision was corrected while the notice was being sent, the notice still describes the decision that it was based
    on.
    """
    params: dict[str, Any] = {"number": case.registered.number, "body": get_decision_maker_title(case)}
    if refused := _find_latest_effective_case_event(case, ApplicationRefused):
        params |= {"ground": get_refusal_ground_title(case.procedure, refused.ground), "reasons": refused.reasons.text}
    grounds = (case.events[ground].body for ground in notice.grounds if ground in case.events)
    if determined := next((body for body in grounds if isinstance(body, ApplicationDetermined)), None):
        params["body"] = case.procedure.provider.title.text_by_language
        ground = {"ground": get_refusal_ground_title(case.procedure, determined.ground)} if determined.ground else {}
        params |= {**ground, **({"reasons": determined.reasons.text} if determined.reasons else {})}
        params |= describe_benefit(case.procedure, determined.gives) if determined.gives else {}
        params |= {"goods": determined.in_kind.text} if determined.in_kind else {}
        params |= describe_coming_benefit(case, determined, notice.happened_at)
        params |= _build_calculation_params(case, determined)
    if drawn := _find_latest_effective_case_event(case, ProtocolDrawn):
        params["protocol"] = drawn.number
    if decided := _find_latest_effective_case_event(case, ApplicationDecided):
        # The official who decided on the protocol may have given more reasons.
        params.setdefault("reasons", decided.reasons.text)
        if decided.ground and not determined:
            params["ground"] = get_refusal_ground_title(case.procedure, decided.ground)
        params["protocol_day"] = case.format_local_time(decided.happened_at)
        if decided.points and decided.step and decided.step.outcome == "granted":  # a refusal's reasons state them
            with_comma = decided.points.replace(".", ",")
            params |= {
                "points": {"kk": with_comma, "ru": with_comma, "en": decided.points},
                "place": str(decided.place),
            }
        if decided.sum and decided.sum != case.requested_amount:
            params |= {"awarded": format_money(decided.sum), "requested": format_money(case.requested_amount)}
    if notice.step and notice.step.outcome == "refused":
        params |= _build_objection_answers_params(case)
    if standard := translate_standard_reasons(params.get("reasons")):
        params["reasons"] = standard
    return params | {"ground": None, "what": None, "sum": None} if case.is_erased else params


def _build_calculation_params(case: Case, decision: ApplicationDetermined) -> dict[str, Any]:
    """Return a grant's `duties`, or the `figures` of a refusal that rests on the calculation."""
    if decision.gives:
        duties = list_recipient_duties(case, decision.calculation)
        return {"duties": {one: " ".join(duty[one] for duty in duties) for one in LANGUAGES}} if duties else {}
    if not (decision.calculation and decision.ground):
        return {}
    figures = {
        one: describe_figures_of_ground(case.procedure, decision.calculation, decision.ground, one) for one in LANGUAGES
    }
    return {"figures": figures} if all(figures.values()) else {}


def _build_objection_answers_params(case: Case) -> dict[str, Any]:
    """Return the message parameter `answers`: the office's answers to the applicant's objections.

    It is appended to every message about a refusal, even if the regulation defines its own text for that message.
    """
    hearing, sentence = find_latest_hearing(case), load_display_names("hearing")["our-answer"]
    answers = [
        {"day": f"{case.calendar.to_local_date(objection.body.happened_at):%d.%m.%Y}", "answer": objection.answer_text}
        for objection in (hearing.objections if hearing else ())
        if objection.answer_text
    ]
    text = {language: "\n\n".join(sentence.render(language, answer) for answer in answers) for language in LANGUAGES}
    return {"answers": text} if answers else {}


def build_how_to_complain_params(case: Case, decision: GrantStopped | BenefitRecalculated) -> dict[str, Any]:
    """Return the message parameter `complaint_note`, which says how to complain about a stopped or reduced benefit.

    It is appended to the message even if the regulation defines its own text for that message.
    """
    if not decision.explains_complaint:
        return {}
    texts = describe_how_to_complain_in_document(case, decision.happened_at, decision.happened_at).values()
    return {"complaint_note": {language: " ".join(text[language] for text in texts) for language in LANGUAGES}}


def get_decision_maker_title(case: Case) -> dict[str, str]:
    """Return the title of the commission or council that decides on the application.

    If there is none, return the service provider's title.
    """
    return (case.procedure.body or case.procedure.provider).title.text_by_language


def _find_latest_effective_case_event(case: Case, kind: type[Any]) -> Any:
    """Return the body of the case's newest event of this type that is still in effect, or None."""
    matching = [
        f for f in case.progress.effective_events if isinstance(f.body, kind) and f not in case.progress.late_events
    ]
    return max(matching, key=lambda f: f.version).body if matching else None
