"""A departure or a raise that waits for a second official. It has no command: closing it releases the payments."""

from services.commission.benefits.confirmation.confirmable import Confirmable, QueuedCommandDetails, rely_on_replacement
from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.confirmation.refusals import DepartureStillGrants, RaiseStillGrants
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.monthly_sums import total
from services.commission.benefits.entitlement.payee import get_personal_text_or_empty
from services.commission.benefits.entitlement.unconfirmed_raises import find_unconfirmed_raise, sum_debt_behind_raise
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.payment_details import pays_by_contract
from shared.case.money.recalculations import is_recalculation_by_official, list_recalculations
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.commission import ApplicationDetermined
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculation_summary import summarise_calculation
from shared.refusal import Refused
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.web.commands import ActorContext


async def describe_departure(work: UnitOfWork, case: Case, language: Language) -> dict[str, str]:
    """Return what the calculation advised, what is granted now, and the head's reasons. An erasure leaves nothing."""
    decision = case.get_latest_event(ApplicationDetermined)
    if not (decision and decision.departure and decision.departure.reasons.text):
        return {}
    values = {}
    if decision.calculation:
        summary = summarise_calculation(case.procedure, decision.calculation, language)
        advice = f"{format_money(summary.total)}\N{NO-BREAK SPACE}₸" if summary.payments else "; ".join(summary.causes)
        values["calculated"] = f"{summary.headline} {advice}".strip()
    if decision.gives and decision.gives.payments:
        entitlements = (await load_chain(work, case)).entitlements
        values["total"] = (entitlements[-1].gives if entitlements else decision.gives).total
    elif decision.gives:
        values["total"] = decision.gives.total
    elif case.standing_vote and case.standing_vote.sum:
        values["total"] = case.standing_vote.sum
    return values | {"departure": decision.departure.reasons.text}


async def _describe_queued_departure(
    work: UnitOfWork, request: ConfirmationRequest, _: None, language: Language
) -> QueuedCommandDetails:
    if request.state == "replaced":
        return {}
    return {**await describe_departure(work, await load_case(work, request.application), language)}


async def _describe_raise(
    work: UnitOfWork, request: ConfirmationRequest, _: None, language: Language
) -> QueuedCommandDetails:
    """Return the decision's total, what is granted now, and why it was recalculated. An erasure leaves nothing."""
    case = await load_case(work, request.application)
    decision = case.get_latest_event(ApplicationDetermined)
    if request.state != "waiting" or case.is_erased or not (decision and decision.gives):
        return {}
    newest = (await load_chain(work, case)).grants[-1]
    gives = newest[1].gives
    sums = {
        "raised_by": total(await find_unconfirmed_raise(work, *newest)),
        "debt_lowered_by": await sum_debt_behind_raise(work, *newest),
    }
    changes = filter(is_recalculation_by_official, list_recalculations(case))
    return {
        "decided_total": decision.gives.total,
        "total": gives.total,
        **{name: f"{amount:.2f}" for name, amount in sums.items() if amount},
        "new_payments": describe_benefit(case.procedure, gives)["sum"][language],
        "reason": tuple(get_personal_text_or_empty(change.reasons) for change in changes),
    }


async def _name_application(_work: UnitOfWork, _acting: ActorContext, request: ConfirmationRequest, _: None) -> str:
    return str(request.application)


async def _require_nothing_due(refusal: type[Refused], work: UnitOfWork, request: ConfirmationRequest) -> None:
    chain = await load_chain(work, await load_case(work, request.application))
    if any(entitlement.due_sum_by_month for entitlement in chain.entitlements):
        raise refusal


async def _require_departure_without_effect(work: UnitOfWork, request: ConfirmationRequest) -> None:
    """A contract or a list still grants while its case runs, and a successor keeps the sum of a cancelled decision."""
    case = await load_case(work, request.application)
    if case.procedure.people or pays_by_contract(case.procedure):
        if not case.progress.ended or find_decision_cancelled_event(case):
            raise DepartureStillGrants
    else:
        await _require_nothing_due(DepartureStillGrants, work, request)


async def _require_raise_without_effect(work: UnitOfWork, request: ConfirmationRequest) -> None:
    """A rejection would leave the raise in force, and with it a debt that one official has cancelled alone."""
    await _require_nothing_due(RaiseStillGrants, work, request)
    grants = (await load_chain(work, await load_case(work, request.application))).grants
    if grants and await sum_debt_behind_raise(work, *grants[-1]):
        raise RaiseStillGrants


DEPARTURE = Confirmable[None](
    kind="departure",
    command=None,
    offered_as=(),
    run=_name_application,
    require_current=rely_on_replacement,
    describe=_describe_queued_departure,
    require_rejectable=_require_departure_without_effect,
)
RAISE = Confirmable[None](
    kind="raise",
    command=None,
    offered_as=(),
    run=_name_application,
    require_current=rely_on_replacement,
    describe=_describe_raise,
    require_rejectable=_require_raise_without_effect,
)
