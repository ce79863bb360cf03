"""The commands that are available on an entitlement after its case has ended."""

from collections.abc import Iterator
from datetime import date

from services.commission.benefits.entitlement import api
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.refusals import BenefitAlreadyStopped, ReturnAlreadyRecorded
from services.commission.benefits.stop import api as circumstances
from shared.case.case import Case
from shared.case.money.payment_status import get_titles_of_reasons_to_stop_benefit, is_granted_in_kind
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand


def offer_entitlement_commands(
    case: Case, entitlement: Entitlement, today: date, language: Language
) -> Iterator[CandidateCommand]:
    if entitlement.annulled or get_payee(case, entitlement).is_personal_data_erased:
        return
    path_params, grounds = {"entitlement": entitlement.key}, get_titles_of_reasons_to_stop_benefit(case, language)
    due = {"total": f"{entitlement.calculate_unpaid_sum_for_months(entitlement.get_months_due_for_payment(today)):.2f}"}
    if is_granted_in_kind(case):
        yield CandidateCommand("hand-over", api.record_benefit_payment, path_params, summary_values=due)
    elif entitlement.get_months_due_for_payment(date.max):
        # A valid example might be the current account, and a command that changes nothing is not offered.
        yield CandidateCommand("name-account", api.set_bank_account, path_params, example={"iban": "KZ"})
        yield CandidateCommand("record-payment", api.record_benefit_payment, path_params, summary_values=due)
        yield CandidateCommand("choose-cash", api.choose_cash_payment, path_params)
    if entitlement.paid_months and not is_granted_in_kind(case):
        yield _offer_to_record_returned_payment(case, entitlement, today)
    if grounds:
        yield CandidateCommand(
            "stop-payments" if entitlement.months else "stop-right",
            circumstances.stop_benefit_payments,
            path_params,
            choices={"ground": grounds},
            example={"since": min(entitlement.gives.first, today).isoformat()},
            example_refusals=(BenefitAlreadyStopped,),
        )
    if entitlement.stops:
        stop_choices = {"ground": {stop.ground: grounds[stop.ground] for stop in entitlement.stops}}
        yield CandidateCommand(
            "take-stop-back",
            circumstances.resume_benefit_payments,
            path_params,
            choices=stop_choices,
            explain_any_refusal=True,
        )
    yield from _offer_repayment_commands(entitlement)


def _offer_to_record_returned_payment(case: Case, entitlement: Entitlement, today: date) -> CandidateCommand:
    """Return the command that records a payment as returned by the bank.

    The form asks for the date of sending if the month alone may not identify the payment. That happens if a month was
    paid more than once, or if payments were made under a cancelled decision.
    """
    months = [payment.month for payment in entitlement.sent_payments]
    is_ambiguous = bool(case.registered.held) or any(months.count(month) > 1 for month in entitlement.paid_months)
    return CandidateCommand(
        "record-sent-back",
        api.record_payment_returned_by_bank,
        {"entitlement": entitlement.key},
        preset_fields={} if is_ambiguous else {"sent_on": None},
        choices={"month": {month.isoformat(): f"{month:%m.%Y}" for month in sorted(entitlement.paid_months)}},
        schema={"sent_on": {"type": "string", "format": "date"}} if is_ambiguous else {},
        example={"sent_on": today.isoformat()} if is_ambiguous else {},
        example_refusals=(ReturnAlreadyRecorded,),
    )


def _offer_repayment_commands(entitlement: Entitlement) -> Iterator[CandidateCommand]:
    """Yield the commands to record the repayment of an overpaid amount, and to cancel the last repayment."""
    path_params = {"entitlement": entitlement.key}
    if entitlement.overpaid_amount:
        yield CandidateCommand("record-return", api.record_repayment, path_params, example={"sum": "0.01"})
    if entitlement.repayments:
        yield CandidateCommand(
            "take-return-back",
            api.cancel_last_repayment,
            path_params,
            summary_values={"total": f"{entitlement.repayments[-1]:.2f}"},
            explain_any_refusal=True,
        )
