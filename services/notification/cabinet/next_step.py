"""Says whose turn it is in a case, what to do and by when: for lists and pages, and as a sentence for letters."""

from decimal import Decimal
from typing import Any, Literal

from pydantic import AwareDatetime, BaseModel, Field

from services.notification.cabinet.placeholders import build_display_name_placeholder
from services.notification.cabinet.turns import ApplicantAction, ApplicantTurn, list_applicant_turns
from shared.calendar.reason import format_day
from shared.case.case import Case
from shared.case.money.demands import list_standing_demands
from shared.case.money.payment_details import pays_by_contract
from shared.case.money.payment_orders import find_contract_task
from shared.case.money.payment_status import calculate_payment_status
from shared.case.money.recalculations import get_current_benefit
from shared.case.obligations.grant import get_earlier_obligations
from shared.case.obligations.reviews import CLOSED_STATES, list_reviews
from shared.case.successors import get_contract_sum
from shared.procedure.display_names import format_time_limit
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.texts.texts import load_display_names

OfficeAction = Literal["decide", "answer", "countersign", "answer-complaint", "pay", "give-goods", "review-report"]
Ending = Literal["paid", "sent", "goods-given", "closed"]


class NextStepResponse(BaseModel):
    """Whose turn it is, what they are to do and by when. If it is nobody's, `action` says what became of the money."""

    turn: Literal["applicant", "office", "nobody"]
    action: ApplicantAction | OfficeAction | Ending
    title: str = Field(examples=["Sign the contract"])
    how: str | None = Field(None, description="Where and how the applicant does it")
    due: AwareDatetime | None = None


def describe_next_step(case: Case, state: dict[str, Any]) -> dict[str, Any] | None:
    """Return `NextStepResponse` data, given the rest of the case's state. It is None if nothing is left to say."""
    if turns := list_applicant_turns(case):
        action, due = turns[0].action, turns[0].due
        how = build_display_name_placeholder("next", f"{action}-how")
        return {**_describe("applicant", action, case.format_local_time(due) if due else None), "how": how}
    if signing := next((step for step in state["open"] if step["kind"] == "sign-contract"), None):
        return _describe("office", "countersign", signing["due"])
    if not case.progress.ended:
        due = state["decision_due"]
        return _describe("office", "decide" if due else "answer", due or state["total_due"])
    if complaint := state["open_complaint"]:
        return _describe("office", "answer-complaint", complaint["answer_by"])
    if state["hearing"] and state["hearing"]["state"] == "open":
        return _describe("office", "decide")
    if case.is_erased or state["is_revoked"] or (state["succession"] or {}).get("cancelled"):
        return None
    states = {review.state for review in list_reviews(case)}
    if states & {"handed-in", "breached"}:
        return _describe("office", "review-report" if "handed-in" in states else "decide")
    if state["result"]["event"] in ("ContractSigned", "ContractTakenOver") and pays_by_contract(case.procedure):
        is_paid = state["grant_payment"] and state["grant_payment"]["outcome"] == "paid"
        if is_paid and states and states <= set(CLOSED_STATES) and _is_contract_settled(case):
            return _describe("nobody", "closed")
        return _describe("nobody", "paid") if is_paid else _describe("office", "pay")
    return _describe_benefit_step(case, state["given"]) if state["given"] and not case.procedure.people else None


def _is_contract_settled(case: Case) -> bool:
    """A successor does not know what is owed under the earlier contracts."""
    demands = list_standing_demands(case)
    is_unknown = any(case.registered.predecessors or not demand.is_in_balance for demand in demands)
    return not (is_unknown or get_earlier_obligations(case).taken_back or find_contract_task(case))


def _describe_benefit_step(case: Case, given: dict[str, Any]) -> dict[str, Any] | None:
    gives = get_current_benefit(case)
    if given["stopped"] or gives is None:
        return None
    if calculate_payment_status(case, gives).due:
        return _describe("office", "give-goods" if given["goods"] else "pay", (given["pay_by"] or {}).get("due"))
    if not given["payments"] or (last := given["payments"][-1])["back"]:
        return None
    return _describe("nobody", "goods-given" if given["goods"] else "paid" if last.get("paid_on") else "sent")


def _describe(turn: str, action: str, due: str | None = None) -> dict[str, Any]:
    title = build_display_name_placeholder("next", action)
    return {"turn": turn, "action": action, "title": title, "how": None, "due": due}


def omit_what_turn_repeats(message: dict[str, Any]) -> dict[str, Any]:
    """Leave out the deadline and the place, which `describe_turn` states. An act's own sentence may say more."""
    repeated = () if "says" in message else ("due", "until", "place")
    return {**message, "params": {name: value for name, value in message["params"].items() if name not in repeated}}


def describe_turn(case: Case, turn: ApplicantTurn, language: Language, *, is_undelivered: bool = False) -> str:
    """Return the paragraph with which a letter or an e-mail tells the applicant what to do.

    A letter that `is_undelivered` may be handed over after its deadline, so it leads with the period.
    """
    texts = load_display_names("next-step")
    sentences = [texts["lead"].render(language, {"title": getattr(texts[turn.action], language).lower()})]
    if turn.due:
        local = turn.due.astimezone(case.calendar.zone)
        due = {"day": format_day(local.date(), language), "time": f"{local:%H:%M}"}
        if turn.term and is_undelivered:
            sentences.append(texts["within"].render(language, {"term": format_time_limit(turn.term), **due}))
        else:
            sentences.append(texts["due"].render(language, due))
            if case.registered.channel != "portal":
                sentences.append(getattr(texts["counted-from-delivery"], language))
    sentences.append(getattr(texts[f"{turn.action}-how"], language))
    is_paid_by_contract = turn.action == "sign-contract" and pays_by_contract(case.procedure)
    if is_paid_by_contract and Decimal(amount := get_contract_sum(case) or "0"):
        sentences.append(texts["contract-sum"].render(language, {"sum": format_money(amount)}))
    return " ".join(sentences)
