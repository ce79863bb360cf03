"""Shows the service's fee in the application forms, and asks the payment gateway whether the applicant has paid it."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime

from shared.case.case import Case
from shared.case.money.fee import find_fee_status
from shared.case.money.figures import load_entered_reference_amounts
from shared.contracts.questions import FEE_QUESTION, QuestionAsked
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.offer import CandidateCommand

APPLICATION_FILING_COMMAND_NAMES = ("register", "file-application")


async def load_fee_in_tenge(work: UnitOfWork, edition: RegulationEdition, at: datetime) -> str | None:
    """Return the service's fee in tenge at the time `at`.

    Return None if the procedure has no fee, or if the fee depends on a monthly calculation index (MCI) that the
    operator has not entered for that year.
    """
    if (fee := edition.procedure.fee) is None:
        return None
    entered = await load_entered_reference_amounts(work, edition.act.code) if fee.mci else {}
    tenge = fee.find_fee_in_tenge(edition.provider_calendar.to_local_date(at), entered)
    return f"{tenge:.2f}" if tenge else None


async def add_fee_to_filing_forms(
    work: UnitOfWork, edition: RegulationEdition, offers: Iterable[CandidateCommand]
) -> list[CandidateCommand]:
    """Return the commands, with today's fee added to the summary of those that file an application."""
    fee = await load_fee_in_tenge(work, edition, work.now)
    return [
        replace(offer, summary_values={**offer.summary_values, "fee": fee})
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

    The amount is the fee that applied on the day when the application was received.
    """
    amount = await load_fee_in_tenge(work, case.edition, case.registered.moments["receipt"])
    return QuestionAsked(happened_at=work.now, question=FEE_QUESTION, amount=amount)


async def ask_payment_gateway_if_fee_is_paid(work: UnitOfWork, case: Case) -> None:
    """Ask the payment gateway whether a new application's fee is paid. The system is recorded as the event's author.

    The question is recorded even if no gateway is connected yet, because a gateway that is added later also receives
    earlier events.
    """
    if case.procedure.fee:
        filer, work.actor = work.actor, replace(SYSTEM_ACTOR, provider=case.registered.provider)
        work.record_integration_event(case.subject, await build_event_asking_if_fee_is_paid(work, case))
        work.actor = filer
