"""The commands that are available on an entitlement after its case has ended."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement import api
from services.commission.benefits.entitlement.chain import BenefitChain
from services.commission.benefits.entitlement.confirmation_values import describe_error
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import total
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payout import (
    Payout,
    describe_payouts,
)
from services.commission.benefits.entitlement.rebalancing import calculate_error_of_earlier_release, needs_correction
from services.commission.benefits.entitlement.refusals import (
    BenefitAlreadyStopped,
    RepaymentAlreadyRecorded,
    RepaymentExceedsDebt,
    ReturnAlreadyRecorded,
)
from services.commission.benefits.entitlement.stop_rules import list_codes_open_to_claim
from services.commission.benefits.entitlement.values import SentPayment
from services.commission.benefits.stop import api as circumstances
from services.commission.payments.payment.replaced_lines import ReplacedLine, confirm_arrival
from shared.case.case import Case
from shared.case.money.payment_status import get_titles_of_reasons_to_stop_benefit, is_granted_in_kind
from shared.texts.amounts import format_money
from shared.texts.commands import load_command_texts
from shared.texts.languages import Language
from shared.web.available_commands.fields import checkbox_field, text_field
from shared.web.available_commands.offer import CandidateCommand

NUMBER_CHOICE_SCHEMA = text_field(send_blank=True)
"""A form's options are texts, even if they are numbers."""


def offer_entitlement_commands(
    chain: BenefitChain, payout: Payout, lines: list[ReplacedLine], language: Language
) -> Iterator[CandidateCommand]:
    entitlement = payout.entitlement
    today = payout.until
    case = chain.case
    if entitlement.annulled or get_payee(case, entitlement).is_personal_data_erased:
        return
    path_params, grounds = {"entitlement": entitlement.key}, get_titles_of_reasons_to_stop_benefit(case, language)
    due = describe_payouts([payout])
    if payout.is_in_kind:
        yield CandidateCommand(
            "hand-over", api.record_benefit_payment, path_params, summary_values=due, omitted_fields=("total",)
        )
    elif entitlement.get_months_due_for_payment(date.max):
        # A valid example might be the current account, and a command that changes nothing is not offered.
        yield CandidateCommand("name-account", api.set_bank_account, path_params, example={"iban": "KZ"})
        yield CandidateCommand(
            "record-payment", api.record_benefit_payment, path_params, summary_values=due, omitted_fields=("total",)
        )
        yield CandidateCommand("choose-cash", api.choose_cash_payment, path_params)
    returnable = entitlement.unreturned_payments
    if returnable and not is_granted_in_kind(case):
        yield _offer_to_record_returned_payment(chain, entitlement, returnable, today)
    if lines:
        labels = _list_payment_choices(case, [part for line in lines for part in line.parts]).values()
        yield CandidateCommand(
            "confirm-arrival", confirm_arrival, path_params, summary_values={"lines": "; ".join(labels)}
        )
    yield from _offer_to_settle_returns(case, entitlement)
    yield from _offer_stop_commands(chain, entitlement, grounds, today)
    yield from _offer_to_undo_later_stops(entitlement, grounds, language)
    yield from _offer_repayment_commands(chain, entitlement)
    yield from _offer_debt_commands(chain, entitlement)


def _offer_stop_commands(
    chain: BenefitChain, entitlement: Entitlement, grounds: dict[str, str], today: date
) -> Iterator[CandidateCommand]:
    path_params = {"entitlement": entitlement.key}
    stops = chain.case.procedure.gives.stops if chain.case.procedure.gives else ()
    sparing = [grounds[stop.code] for stop in stops if stop.is_own_month_due and entitlement.gives.every]
    may_ask_claim = list_codes_open_to_claim(chain.case) and chain.has_sent_one_time_sum_by(today)
    if grounds:
        yield replace(
            CandidateCommand("stop-right", circumstances.stop_benefit_payments, path_params)
            if entitlement.gives.last
            else CandidateCommand("stop-payments", circumstances.stop_benefit_payments, path_params),
            choices={"ground": grounds},
            omitted_fields=() if may_ask_claim else ("claims_paid_sum",),
            summary_values={"own_month_due": "; ".join(sparing)} if sparing else {},
            example={"since": min(entitlement.gives.first, today).isoformat()},
            example_refusals=(BenefitAlreadyStopped,),
        )
    if entitlement.stops:
        yield CandidateCommand(
            "take-stop-back",
            circumstances.resume_benefit_payments,
            path_params,
            choices={"ground": {stop.ground: grounds[stop.ground] for stop in entitlement.stops}},
            omitted_fields=("stop",),
            explain_any_refusal=True,
        )


def _offer_to_undo_later_stops(
    entitlement: Entitlement, grounds: dict[str, str], language: Language
) -> Iterator[CandidateCommand]:
    """A ground alone means its earliest stop, so each later one gets a command that names it."""
    title = getattr(load_command_texts().commands["take-stop-back"].title, language)
    stops = {entitlement.stop_entries[stop].id: stop for stop in entitlement.ordinary_stops}
    for stop_id, stop in stops.items():
        if any(other.ground == stop.ground and other.since < stop.since for other in stops.values()):
            yield CandidateCommand(
                "take-stop-back",
                circumstances.resume_benefit_payments,
                {"entitlement": entitlement.key},
                item=f"stop-{list(entitlement.stop_entries).index(stop) + 1}",  # A derived id would put the ground into URLs.
                title=f"{title}: {grounds[stop.ground]}, {stop.arose:%d.%m.%Y}",
                preset_fields={"ground": stop.ground, "stop": str(stop_id)},
            )


def _offer_to_record_returned_payment(
    chain: BenefitChain, entitlement: Entitlement, returnable: list[SentPayment], today: date
) -> CandidateCommand:
    """Return the command that records a payment as returned by the bank.

    The form asks for the date of sending if the month alone may not identify the payment. That happens if a month was
    paid more than once, or if payments were made under a cancelled decision. If even the date does not, it lists the
    payments.
    """
    case, months = chain.case, [payment.month for payment in entitlement.sent_payments]
    needs_number = any(
        chain.is_sending_day_ambiguous(entitlement, payment, case.calendar.to_local_date(payment.at))
        for payment in returnable
    )
    is_repeated = bool(case.registered.held) or any(months.count(payment.month) > 1 for payment in returnable)
    needs_day = is_repeated and not needs_number
    schema = {"sent_on": text_field(format="date", send_blank=True)} if needs_day else {}
    numbers = {"payment": _list_payment_choices(case, returnable)} if needs_number else {}
    return CandidateCommand(
        "record-sent-back",
        api.record_payment_returned_by_bank,
        {"entitlement": entitlement.key},
        preset_fields={} if needs_day else {"sent_on": None},
        omitted_fields=() if needs_number else ("payment",),
        choices={"month": _list_month_choices(returnable), **numbers},
        schema={"payment": NUMBER_CHOICE_SCHEMA} if needs_number else schema,
        example={"sent_on": today.isoformat()} if needs_day else {},
        example_refusals=(ReturnAlreadyRecorded,),
    )


def _offer_to_settle_returns(case: Case, entitlement: Entitlement) -> Iterator[CandidateCommand]:
    """Yield the commands that cancel a mistaken return, and that confirm one which the treasury contradicts."""
    path_params, returned = {"entitlement": entitlement.key}, entitlement.returned_payments
    if returned:
        has_parts = len(returned) > len({payment.ordinal for payment in returned})
        months = {"month": _list_month_choices(returned)} if has_parts else {}
        yield CandidateCommand(
            "undo-sent-back",
            api.cancel_payment_return,
            path_params,
            omitted_fields=() if has_parts else ("month",),
            choices={"payment": _list_payment_choices(case, returned), **months},
            schema={"payment": NUMBER_CHOICE_SCHEMA},
        )
    if doubted := [payment for payment in returned if payment.ordinal in entitlement.contradicted_returns]:
        yield CandidateCommand(
            "confirm-sent-back",
            api.confirm_payment_return,
            path_params,
            choices={"payment": _list_payment_choices(case, doubted)},
            schema={"payment": NUMBER_CHOICE_SCHEMA},
        )


def _offer_repayment_commands(chain: BenefitChain, entitlement: Entitlement) -> Iterator[CandidateCommand]:
    """Yield the commands to record the repayment of an overpaid amount, and to cancel a repayment."""
    path_params, repayments = {"entitlement": entitlement.key}, entitlement.recorded_repayments
    reference = {"reference": text_field(min_length=1, max_length=200, send_blank=True)}
    if kept := chain.kept_sum:
        yield CandidateCommand(
            "record-voluntary-return",
            api.record_repayment,
            path_params,
            {"voluntary": True},
            example={"sum": "0.01", "reference": "0", "voluntary": True},
            example_refusals=(RepaymentAlreadyRecorded,),
            schema=reference,
            omitted_fields=("surplus_confirmed",),
            summary_values={"kept_sum": f"{kept:.2f}"},
        )
    if entitlement.overpaid_amount or entitlement.sent_payments or entitlement.withheld_sums:
        question = {"surplus_confirmed": checkbox_field(is_optional=True, shown_after=RepaymentExceedsDebt)}
        yield replace(
            CandidateCommand("record-return", api.record_repayment, path_params)
            if entitlement.overpaid_amount
            else CandidateCommand("record-surplus", api.record_repayment, path_params),
            example={"sum": "0.01", "reference": "0", "surplus_confirmed": True},
            example_refusals=(RepaymentAlreadyRecorded,),
            schema=reference | question,
            omitted_fields=("voluntary",),
        )
    if repayments:
        choices = {
            str(one.ordinal): _label(one.ordinal, one.on or chain.case.calendar.to_local_date(one.at), one.sum)
            for one in reversed(repayments)
        }
        is_only = len(repayments) == 1
        yield CandidateCommand(
            "take-return-back",
            api.cancel_last_repayment,
            path_params,
            preset_fields={"repayment": repayments[0].ordinal} if is_only else {},
            choices={} if is_only else {"repayment": choices},
            schema={} if is_only else {"repayment": NUMBER_CHOICE_SCHEMA},
            summary_values={"total": f"{repayments[0].sum:.2f}"} if is_only else {},
            explain_any_refusal=True,
        )


def _offer_debt_commands(chain: BenefitChain, entitlement: Entitlement) -> Iterator[CandidateCommand]:
    path_params = {"entitlement": entitlement.key}
    if owed := entitlement.overpaid_amount:
        yield CandidateCommand(
            "write-off-debt", api.write_off_debt, path_params, summary_values={"total": f"{owed:.2f}"}
        )
    if entitlement.write_offs:
        choices = {
            str(one.ordinal): _label(one.ordinal, chain.case.calendar.to_local_date(one.at), total(one.sums))
            for one in entitlement.write_offs.values()
        }
        yield CandidateCommand(
            "undo-write-off",
            api.cancel_write_off,
            path_params,
            choices={"write_off": choices},
            schema={"write_off": NUMBER_CHOICE_SCHEMA},
        )
    if needs_correction(chain.entitlements):
        error = calculate_error_of_earlier_release(chain.entitlements)
        yield CandidateCommand(
            "correct-balance", api.correct_balance, path_params, summary_values=describe_error(error)
        )


def _list_month_choices(payments: Iterable[SentPayment]) -> dict[str, str]:
    return {month.isoformat(): f"{month:%m.%Y}" for month in sorted({payment.month for payment in payments})}


def _list_payment_choices(case: Case, parts: list[SentPayment]) -> dict[str, str]:
    """Label each payment with its number, its day of sending and the sum of these parts of it."""
    return {
        str(part.ordinal): _label(
            part.ordinal,
            case.calendar.to_local_date(part.at),
            sum((other.sum for other in parts if other.ordinal == part.ordinal), Decimal(0)),
        )
        for part in parts
    }


def _label(number: int, day: date, amount: Decimal) -> str:
    """The payment to a whole list has the number 0, which is not shown."""
    label = f"{day:%d.%m.%Y} · {format_money(str(amount))}"
    return f"№ {number} · {label}" if number else label
