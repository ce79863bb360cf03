"""Shows the service's fee in the application forms, and asks the payment gateway whether the applicant has paid it."""

from collections.abc import Iterable
from dataclasses import replace

from shared.case.answers import create_case_calculator
from shared.case.case import Case
from shared.case.money.fee import find_fee_status
from shared.case.money.figures import load_entered_reference_amounts
from shared.contracts.questions import FEE_QUESTION, QuestionAsked
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.calculator import Calculator
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.procedure.stated_amounts import find_amount_in_tenge
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.offer import CandidateCommand

APPLICATION_FILING_COMMAND_NAMES = ("register", "file-application")


async def _load_figures_for_fee(work: UnitOfWork, edition: RegulationEdition) -> OperatorEnteredReferenceAmounts:
    fee = edition.procedure.fee
    return await load_entered_reference_amounts(work, edition.act.code) if fee and not fee.tenge else {}


async def add_fee_to_filing_forms(
    work: UnitOfWork, edition: RegulationEdition, offers: Iterable[CandidateCommand]
) -> list[CandidateCommand]:
    """Return the commands, with today's fee added to the summary of those that file an application."""
    if edition.procedure.fee is None:
        return list(offers)
    today, entered = edition.provider_calendar.to_local_date(work.now), await _load_figures_for_fee(work, edition)
    fee = find_amount_in_tenge(Calculator(edition, {}, today, entered=entered), edition.procedure.fee)
    return [
        replace(offer, summary_values={**offer.summary_values, "fee": f"{fee:.2f}"})
        if fee and offer.name in APPLICATION_FILING_COMMAND_NAMES
        else offer
        for offer in offers
    ]


def build_warning_if_fee_payment_unconfirmed(case: Case, language: Language) -> dict[str, str]:
    """Return the warning for the admission form if the fee is not confirmed as paid, or else an empty dict."""
    status = find_fee_status(case)
    if status is None or status.state == "paid":
        return {}
    return {"fee_state": get_display_name_for_code("answers", f"fee-{status.state}-check", language)}


async def build_event_asking_if_fee_is_paid(work: UnitOfWork, case: Case) -> QuestionAsked:
    """Build the event that asks the payment gateway whether the applicant has paid the fee.

    The amount is the fee that applied on the day when the application was received, or None if its figure is unknown.
    """
    day = case.calendar.to_local_date(case.registered.moments["receipt"])
    entered = await _load_figures_for_fee(work, case.edition)
    fee = find_amount_in_tenge(create_case_calculator(case, day, entered), case.procedure.fee)
    amount = None if fee is None else f"{fee:.2f}"
    return QuestionAsked(happened_at=work.now, question=FEE_QUESTION, amount=amount)


async def ask_payment_gateway_if_fee_is_paid(work: UnitOfWork, case: Case) -> None:
    """Ask the payment gateway whether a new application's fee is paid. The system is recorded as the event's author.

    The question is recorded even if no gateway is connected yet, because a gateway that is added later also receives
    earlier events. Nobody is asked about a fee whose formula gives zero.
    """
    if case.procedure.fee and (question := await build_event_asking_if_fee_is_paid(work, case)).amount != "0.00":
        filer, work.actor = work.actor, replace(SYSTEM_ACTOR, provider=case.registered.provider)
        work.record_integration_event(case.subject, question)
        work.actor = filer
