"""The response schema of a benefit that a person receives, through a beneficiary list or their own application."""

from datetime import date, datetime
from decimal import Decimal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.notification.cabinet.payment_details import PaymentDestinationResponse, PaymentDetailsResponse
from services.notification.received.payment_details import PaymentFields, build_payment_fields_for_applicant
from shared.case.case import Case
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.case.money.benefit_texts import calculate_max_benefit_payment, describe_benefit, get_benefit_definition
from shared.case.money.list_benefits import get_benefit_of_listed_person
from shared.case.money.payment_details import PaymentHoldReason
from shared.case.money.payment_status import (
    ZERO_TENGE,
    calculate_payment_status,
    describe_debt,
    get_granted_sum_by_month,
    get_titles_of_reasons_to_stop_benefit,
    list_uncancelled_returns,
)
from shared.case.successors import find_grant_replaced_event
from shared.case.takeover import find_time_of_old_payment
from shared.contracts.commission import ApplicationDetermined, Giving, PaymentMade
from shared.contracts.money import PaymentWithheld, ShareChanged, Standing
from shared.contracts.people import ListPaid
from shared.contracts.schema_names import published_as
from shared.kernel.store.event_store import EventRow
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language


@published_as("Received")
class ReceivedBenefitResponse(BaseModel):
    """A benefit that the caller receives, through their own application or through a list of benefit recipients.

    - `application`: set if the caller applied for the benefit.
    - `day`: set if the caller is on a list; the day for which the benefit is given.
    - `goods`: the goods provided instead of the money.
    - `months`: the period of a recurring payment.
    - `limit`: why the amount is not higher.
    - `paid_at`: when the last payment was sent; null if there was none or the bank returned it.
    - `paid_on`: the day on which the treasury paid that payment; null until it reports so.
    - `paid_to`: where the last payment was sent.
    - `payment`: how the caller is paid from now on.
    - `held`: why money that is due cannot be sent.
    - `sent_back`: true if the bank returned the payment.
    - `next`: the first unpaid month.
    - `stopped`: why payments stopped.
    - `since`: a day in the month from which payments stopped.
    - `overpaid`: the amount in tenge that was paid in excess.
    - `returned`: the part of that amount that has been repaid.
    - `owed`: the part that is still to be repaid.
    """

    application: UUID | None
    replaced_by: str | None = Field(None, description="The number of the case whose benefit has replaced this one")
    number: str = Field(description="The number of the application or of the list", examples=["SZK/2016/000004"])
    provider: str
    what: str = Field(examples=["Участники и инвалиды Великой Отечественной войны"])
    sum: str = Field(examples=["212 100 тенге"])
    reckoning: str | None = Field(examples=["100 МРП × 2 121 тенге, подпункт 9) пункта 9"])
    most: str | None = Field(description="The legal maximum in tenge, if the decision sets the amount")
    months: str | None
    limit: str
    goods: str | None
    day: date | None
    paid_at: AwareDatetime | None
    paid_on: date | None
    paid_to: PaymentDestinationResponse | None
    payment: PaymentDetailsResponse | None
    held: PaymentHoldReason | None
    sent_back: bool
    next: date | None
    remainder: str | None = Field(None, description="What is still due of a one-time sum that was partly sent")
    arrears: str | None = Field(None, description="What is still due for months that were paid: a raise or a refund")
    stopped: str | None
    since: date | None
    overpaid: str
    withheld: str = Field("0.00", description="The part of `overpaid` that was withheld from later payments")
    written_off: str = Field("0.00", description="The part of `overpaid` that the office no longer claims")
    returned: str
    owed: str
    disputed: bool = Field(False, description="The debt is not claimed, because the stop is under complaint")


def build_benefit_response_for_listed_recipient(
    case: Case, row: EventRow, payment: PaymentFields, language: Language
) -> ReceivedBenefitResponse:
    share = ShareChanged.model_validate_json(row["share"]) if row["share"] else None
    gives = get_benefit_of_listed_person(case, Giving.model_validate_json(row["gives"]), share)
    paid = case.get_latest_event(ListPaid)
    paid_at = paid.happened_at if paid and not payment.held else None
    status = Standing(due=() if paid_at else (gives.first,), owed=ZERO_TENGE)
    is_returned = False
    if share:
        status, paid_at, is_returned = share.standing, share.paid_at, share.sent_back
    return _build_received_benefit_response(
        case,
        gives,
        status,
        payment,
        language,
        paid_at=paid_at,
        sent_back=is_returned and bool(status.due),
        day=row["day"],
    )


def build_benefit_response_for_applicant(case: Case, gives: Giving, language: Language) -> ReceivedBenefitResponse:
    status, paid, returns = (
        calculate_payment_status(case, gives),
        case.get_latest_event(PaymentMade),
        list_uncancelled_returns(case),
    )
    is_due_again = bool(returns) and returns[-1].month in status.due
    paid_at = None if is_due_again else paid.happened_at if paid else find_time_of_old_payment(case)
    replacement = find_grant_replaced_event(case)
    return _build_received_benefit_response(
        case,
        gives,
        status,
        build_payment_fields_for_applicant(case),
        language,
        paid_at=paid_at,
        sent_back=is_due_again,
        application=case.application,
        replaced_by=replacement.number if replacement else None,
        disputed=is_overpayment_debt_disputed(case),
    )


def _sum_arrears(case: Case, gives: Giving, status: Standing) -> str | None:
    """A month that was paid in an earlier case has no event here, but then its due sum differs from the granted one."""
    bodies = (event.body for event in case.events.values())
    paid = {month for body in bodies if isinstance(body, PaymentMade | PaymentWithheld) for month in body.months}
    granted = get_granted_sum_by_month(gives)
    sums = [
        due
        for month, due in zip(status.due, map(Decimal, status.sums), strict=False)
        if not gives.every or month in paid or due != granted.get(month)
    ]
    return f"{sum(sums):.2f}" if sums else None


def _build_received_benefit_response(
    case: Case,
    gives: Giving,
    status: Standing,
    payment: PaymentFields,
    language: Language,
    *,
    paid_at: datetime | None,
    sent_back: bool,
    day: date | None = None,
    application: UUID | None = None,
    replaced_by: str | None = None,
    disputed: bool = False,
) -> ReceivedBenefitResponse:
    texts, determined = describe_benefit(case.procedure, gives), case.get_latest_event(ApplicationDetermined)
    benefit = get_benefit_definition(case.procedure, gives)
    # A sum that was taken over may lack the index, and a schedule has a limit for each month.
    has_known_limit = (gives.figure or not benefit.mci) and gives.schedule is None
    is_money_due = bool(status.due) and not (determined and determined.in_kind)
    return ReceivedBenefitResponse(
        application=application,
        replaced_by=replaced_by,
        number=case.registered.number,
        provider=getattr(get_display_names(case.edition).provider, language),
        what=texts["what"][language],
        sum=texts["sum"][language],
        reckoning=texts["reckoning"][language] if "reckoning" in texts else None,
        most=calculate_max_benefit_payment(benefit, gives) if benefit.up_to and has_known_limit else None,
        months=texts["months"][language] if "months" in texts else None,
        limit=texts["limit"][language],
        goods=determined.in_kind.text if determined and determined.in_kind else None,
        day=day,
        paid_at=paid_at and paid_at.astimezone(case.calendar.zone),
        paid_on=payment.paid_on if paid_at else None,
        paid_to=payment.paid_to,
        payment=payment.payment,
        held=payment.held if is_money_due else None,
        sent_back=sent_back,
        next=min(status.due, default=None),
        remainder=status.sums[0] if paid_at and status.sums and not gives.every else None,
        arrears=_sum_arrears(case, gives, status) if paid_at else None,
        stopped=status.ground and get_titles_of_reasons_to_stop_benefit(case, language)[status.ground],
        since=status.since,
        disputed=disputed,
        **describe_debt(status),
    )
