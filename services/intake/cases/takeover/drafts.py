"""Checks one row against its procedure, and drafts the case that it becomes. Nothing is read or written here."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime, time
from decimal import Decimal
from uuid import UUID

from services.intake.cases.application.commands import PaymentInput
from services.intake.cases.application.counter import check_applicant_settlement
from services.intake.cases.application.details import check_payment_details
from services.intake.cases.application.registration import (
    StoredApplicant,
    StoredApplicationRegistration,
    StoredFormAnswers,
    StoredHouseholdMember,
)
from services.intake.cases.application.submission import (
    PAPER_CHANNEL,
    check_iin_or_bin_fits_applicant_kind,
    find_open_call_for_applications,
)
from services.intake.cases.takeover import refusals, steps
from services.intake.cases.takeover.commands import ImportedFile
from services.intake.cases.takeover.keys import KeyedRow
from services.intake.cases.takeover.rows import BenefitRow, CaseRow, GivenHelpRow, RunningCaseRow, SignedContractRow
from shared.case.money.payment_details import pays_by_contract, pays_money_to_applicant
from shared.contracts.personal import Personal
from shared.contracts.takeover import OldGrant, OldRecord, Takeover
from shared.identity.number import can_id_number_belong_to
from shared.procedure.act import RegulationEdition
from shared.procedure.calls import local_time_to_instant
from shared.procedure.display_names import get_display_names
from shared.procedure.editions import PublishedEdition
from shared.procedure.format import PROVIDER_OFFICE_CODE
from shared.refusal import Refused
from shared.web.household import check_household

DAY_FIELDS_IN_ORDER = ("received_on", "reached_on", "decided_on", "paid_on")


@dataclass(frozen=True, slots=True)
class ImportOrigin:
    """The import from which a case comes, and the head who confirmed it."""

    id: UUID
    file: ImportedFile
    by: UUID


@dataclass(frozen=True, slots=True)
class CaseDraft:
    """A row with the edition that its case follows. `grant` is None for a running case."""

    keyed: KeyedRow
    row: CaseRow
    published: PublishedEdition
    grant: OldGrant | None

    @property
    def due(self) -> Decimal:
        if self.grant is None or isinstance(self.row, RunningCaseRow):
            return Decimal(0)
        return (Decimal(self.grant.gives.total) if self.grant.gives else self.row.sum) - Decimal(self.grant.paid)

    @property
    def claimants(self) -> tuple[str, ...]:
        """The digests of those who cannot have this grant twice: the applicant or, for a family's benefit, all."""
        return self.keyed.holders if self._is_for_family else self.keyed.holders[:1]

    @property
    def family_keys(self) -> tuple[str, ...]:
        return self.keyed.family_keys if self._is_for_family else ()

    @property
    def _is_for_family(self) -> bool:
        rules, gives = self.published.edition.procedure.gives, self.grant.gives if self.grant else None
        return bool(rules and gives and rules.get_benefit(gives.what).family)

    def build_registration(self, origin: ImportOrigin, person: UUID, now: datetime) -> StoredApplicationRegistration:
        """Return the registration without its number. It is dated on the day of receipt."""
        row, edition = self.row, self.published.edition
        receipt, outcomes = get_start_of_day(self.published, get_day_of_receipt(row)), self._find_outcomes()
        office = outcomes.pop(edition.procedure.registration_step.code)
        unit = _get_settlement(row, edition) if edition.act.has_office_per_settlement(edition.procedure) else None
        is_other_office = office not in (steps.UNKNOWN_OUTCOME, PROVIDER_OFFICE_CODE)
        record = {"number": row.old_number, "is_receipt_stated": row.received_on is not None, "grant": self.grant}
        return StoredApplicationRegistration(
            happened_at=receipt,
            moments={"receipt": receipt, **self._find_close_of_call(receipt)},
            number="",
            edition=self.published.digest,
            procedure=edition.code,
            provider=edition.procedure.provider.code,
            channel=PAPER_CHANNEL,
            applicant=self._build_applicant(person),
            project=self._build_form_answers(),
            documents=(),
            received_by=edition.act.get_role_scope_for_office(office, unit) if is_other_office else None,
            unit=unit,
            household=self._build_household(person),
            takeover=self._build_takeover(origin, outcomes, now),
            old_record=OldRecord.model_validate({"file": origin.file.name, **record}),
        )

    def _find_outcomes(self) -> dict[str, str]:
        procedure = self.published.edition.procedure
        if isinstance(self.row, RunningCaseRow):
            return steps.find_outcomes_before_step(procedure, procedure.steps[self.row.step][1])
        return steps.find_outcomes_of_granted_case(procedure)

    def _build_takeover(self, origin: ImportOrigin, passed: dict[str, str], now: datetime) -> Takeover:
        row = self.row
        day, reached = (row.reached_on, row.step) if isinstance(row, RunningCaseRow) else (row.decided_on, None)
        return Takeover(
            source=origin.id,
            digest=origin.file.digest,
            row=row.row,
            by=origin.by,
            at=now,
            passed=passed,
            passed_at=get_start_of_day(self.published, day) if day else now,
            reached=reached,
        )

    def _find_close_of_call(self, receipt: datetime) -> dict[str, datetime]:
        """A signed contract may come from a call that the act no longer lists."""
        calls, zone = self.published.edition.procedure.calls, self.published.edition.act.zone
        call = calls and calls.find_open_application_period(receipt, zone)
        return {"call-close": local_time_to_instant(call.closes, zone)} if call else {}

    def _build_applicant(self, person: UUID) -> StoredApplicant:
        row, procedure = self.row, self.published.edition.procedure
        texts = {"number": row.number, "name": row.name, "phone": row.phone or "", "email": ""}
        return StoredApplicant.model_validate(
            {
                **{name: Personal(person=person, text=text) for name, text in texts.items()},
                "kind": next(kind for kind in procedure.applicants if can_id_number_belong_to(row.number, kind)),
                "account": person,
                "person": person,
                "language": row.language,
                "mark": self.keyed.marks[0] if procedure.gives or procedure.means else None,
            }
        )

    def _build_household(self, person: UUID) -> tuple[StoredHouseholdMember, ...]:
        return tuple(
            StoredHouseholdMember(
                number=Personal(person=person, text=member.number),
                name=Personal(person=person, text=member.name),
                mark=mark,
            )
            for member, mark in zip(self.row.household, self.keyed.marks[1:], strict=True)
        )

    def _build_form_answers(self) -> StoredFormAnswers:
        row, edition = self.row, self.published.edition
        amount = row.amount if isinstance(row, RunningCaseRow) else row.sum
        return StoredFormAnswers(
            title=row.title or getattr(get_display_names(edition).short, row.language),
            amount=f"{amount:.2f}" if amount and edition.procedure.asks_for_amount else None,
        )


def get_day_of_receipt(row: CaseRow) -> date:
    if isinstance(row, RunningCaseRow):
        return row.received_on
    first_month = row.first_month if isinstance(row, BenefitRow) else None
    return row.received_on or min(row.decided_on, first_month or date.max)


def get_start_of_day(published: PublishedEdition, day: date) -> datetime:
    """A table gives no hour. The day's start is never in the future, except that a call may open later that day."""
    act, calls = published.edition.act, published.edition.procedure.calls
    openings = [call.opens for call in calls.announced if call.opens.date() == day] if calls else []
    return local_time_to_instant(min(openings, default=datetime.combine(day, time.min)), act.zone)


def _get_settlement(row: CaseRow, edition: RegulationEdition) -> str | None:
    """Even a grant needs one, because the settlement's offices would work on its successor."""
    units = list(edition.act.units)
    return row.unit or (units[0] if len(units) == 1 else None)


def get_payment_input(row: CaseRow) -> PaymentInput | None:
    return PaymentInput(iban=row.iban, cash=row.cash) if row.iban or row.cash else None


def check_row_against_procedure(row: CaseRow, published: PublishedEdition, today: date) -> Iterator[Refused]:
    edition, procedure = published.edition, published.edition.procedure
    yield from _check_days(row, today)
    if not any(can_id_number_belong_to(row.number, kind) for kind in procedure.applicants):
        wrong = check_iin_or_bin_fits_applicant_kind(row.number, procedure.applicants[0], procedure)
        yield from _attach_to_field(wrong, "/number")
    yield from _attach_to_field(check_applicant_settlement(_get_settlement(row, edition), edition), "/unit")
    yield from _attach_to_field(check_household(row.household, row.number, procedure), "/household")
    yield from _attach_to_field(check_payment_details(get_payment_input(row)), "/iban")
    if isinstance(row, RunningCaseRow):
        yield from _check_running_case(row, published)
    elif not (pays_by_contract if isinstance(row, SignedContractRow) else pays_money_to_applicant)(procedure):
        yield refusals.ProcedureCannotTakeRow()
    elif isinstance(row, SignedContractRow | GivenHelpRow) and row.paid and row.paid > row.sum:
        yield refusals.RowPaidAboveSum()


def _attach_to_field(problems: Iterator[Refused], field: str) -> Iterator[Refused]:
    return (problem.attach_to_field(field) for problem in problems)


def _check_days(row: CaseRow, today: date) -> Iterator[Refused]:
    earliest = date.min
    for field in DAY_FIELDS_IN_ORDER:
        if (day := getattr(row, field, None)) is None:
            continue
        if day > today:
            yield refusals.RowDayInFuture().attach_to_field(f"/{field}")
        elif day < earliest:
            yield refusals.RowDayTooEarly(earliest=earliest).attach_to_field(f"/{field}")
        else:
            earliest = day


def _check_running_case(row: RunningCaseRow, published: PublishedEdition) -> Iterator[Refused]:
    procedure = published.edition.procedure
    if not (reachable := [step.code for step in steps.list_reachable_steps(procedure)]):
        yield refusals.ProcedureCannotTakeRow()
    elif row.step not in reachable:
        titles = dict.fromkeys(procedure.steps[code][0].title for code in reachable)
        yield refusals.StepCannotBeTakenOver(steps=list(titles))
    if procedure.asks_for_amount and row.amount is None:
        yield refusals.RowNeedsAmount()
    try:
        find_open_call_for_applications(published, get_start_of_day(published, row.received_on))
    except Refused as closed:
        yield closed.attach_to_field("/received_on")
