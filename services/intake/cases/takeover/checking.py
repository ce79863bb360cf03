"""Checks rows against their procedures, each other and all that is stored. Nothing is written here."""

from collections import Counter, defaultdict
from collections.abc import AsyncIterator, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from uuid import UUID

from services.intake.cases.application.publish import registration_to_integration_event
from services.intake.cases.application.registering import build_provisional_case
from services.intake.cases.takeover import grants, refusals, sums
from services.intake.cases.takeover.claims import Claim, find_claim
from services.intake.cases.takeover.domain import RowKey, Spending, split_into_batches
from services.intake.cases.takeover.drafts import CaseDraft, ImportOrigin, check_row_against_procedure
from services.intake.cases.takeover.editions import ProviderEditions
from services.intake.cases.takeover.keys import SPENT_SUFFIX, KeyedRow
from services.intake.cases.takeover.projections import query_applications_by_member
from services.intake.cases.takeover.rows import CaseRow, RunningCaseRow, SignedContractRow, SpendingRow
from services.intake.identity.account.domain import Account
from shared.case.annulment import is_annulled
from shared.case.loading import load_case
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.successors import find_grant_replaced_event
from shared.contracts.takeover import OldGrant
from shared.identity.names import can_be_same_person
from shared.identity.number import compute_check_digit, is_bin
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.runtime.priority import LONG_PATIENCE_SECONDS, give_way, set_patience
from shared.procedure.calculator import Calculator
from shared.procedure.editions import PublishedEdition
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.procedure.stated_amounts import find_amount_in_tenge
from shared.refusal import Refused
from shared.texts.pasted_numbers import find_unbroken_iins

UNASSIGNED_ID = UUID(int=0)
HAS_SPENDINGS_SQL = "select exists(select from events where stream > 'spending:' and stream < 'spending;')"


@dataclass
class CheckedRow:
    """A problem blocks the import, and a warning does not. `is_repeated` says that the row was imported earlier.

    `known_accounts` are those whose name or cases the check read. A route writes them to the access log.
    """

    keyed: KeyedRow
    published: PublishedEdition | None = None
    draft: CaseDraft | None = None
    problems: list[Refused] = field(default_factory=list)
    warnings: list[Refused] = field(default_factory=list)
    is_repeated: bool = False
    known_accounts: set[UUID] = field(default_factory=set)

    @property
    def is_new(self) -> bool:
        return not (self.problems or self.is_repeated)

    @property
    def paid(self) -> Decimal:
        if isinstance(row := self.keyed.row, SpendingRow):
            return row.sum
        return Decimal(self.draft.grant.paid if self.draft and self.draft.grant else 0)

    @property
    def due(self) -> Decimal:
        return self.draft.due if self.draft else Decimal(0)


@dataclass
class RowChecker:
    """Checks the rows of one file. `importer` is the digest of the IIN of the head who imports it, if that is known.

    `is_table` says that the meaning of the sums was read from a heading, and so may be mistaken.
    """

    work: UnitOfWork
    editions: ProviderEditions
    origin: ImportOrigin
    importer: str | None = None
    is_table: bool = False
    _has_spendings: bool = False
    _entered_amounts: dict[str, OperatorEnteredReferenceAmounts] = field(default_factory=dict)
    _rows_by_key: dict[str, int] = field(default_factory=dict)
    _claims_by_holder: defaultdict[str, list[tuple[int, Claim]]] = field(default_factory=lambda: defaultdict(list))
    _distinct_claims: dict[Claim, Claim] = field(default_factory=dict)
    _repeated_records: set[UUID] = field(default_factory=set)
    _places_by_day_key: Counter[str] = field(default_factory=Counter)

    async def check_file(self, rows: Iterable[KeyedRow]) -> AsyncIterator[CheckedRow]:
        """Each batch reads in a unit of work of its own, because one keeps all that it has loaded."""
        for batch in split_into_batches(rows):
            for checked in await replace(self, work=self.work.begin_rehearsal()).check_batch(batch):
                yield checked

    async def check_batch(self, batch: Sequence[KeyedRow]) -> list[CheckedRow]:
        has_queued_spending = any(row.stream.startswith("spending:") for row in self.work.pending_rows)
        self._has_spendings = has_queued_spending or await self.work.store.pool.fetchval(HAS_SPENDINGS_SQL)
        await self._prefetch(batch)
        set_patience(LONG_PATIENCE_SECONDS)
        checked = []
        for keyed in batch:
            await give_way(len(batch))
            checked.append(await self._check_row(keyed))
        return checked

    async def _prefetch(self, batch: Sequence[KeyedRow]) -> None:
        accounts = [Account.create_id(keyed.holders[0]) for keyed in batch if keyed.holders]
        keys = [key for keyed in batch for key in keyed.keys]
        keys += (key for keyed in batch if self._has_spendings for key in keyed.keys_as_spending)
        await self.work.prefetch_events((), [*accounts, *map(RowKey.create_id, keys)])
        known = [await self.work.find_aggregate(Account, stream) for stream in accounts]
        await self.work.prefetch_events(str(one) for account in known if account for one in account.applications)

    async def _compare_with_paid_only_rows(self, checked: CheckedRow) -> None:
        """Find out whether another import has what a person's row has paid, as a spending or as a case.

        The import's own records do not count, because a spending may stand for a second row with the same key.
        """
        keyed = checked.keyed
        is_spending = isinstance(keyed.row, SpendingRow)
        for key in (keyed.family_keys if is_spending else keyed.keys_as_spending)[:1]:
            if await self._has_other_spending([key]) or (is_spending and await self._has_other_case(key)):
                checked.problems.append(refusals.RowImportedAsSpending())
                return
        if not keyed.is_resemblance_known and await self._has_other_spending(keyed.loose_keys):
            findings = checked.warnings if self.origin.id == UNASSIGNED_ID else checked.problems
            findings.append(refusals.RowResemblesSpending())
            checked.keyed = keyed.model_copy(update={"is_resemblance_known": True})

    async def _has_other_case(self, key_as_spending: str) -> bool:
        taken = await self._find_live_key(key_as_spending.removesuffix(SPENT_SUFFIX), "benefit")
        takeover = (await load_case(self.work, taken.record)).registered.takeover if taken else None
        return takeover is not None and takeover.source != self.origin.id

    async def _has_other_spending(self, keys: Iterable[str]) -> bool:
        for key in keys if self._has_spendings else ():
            if taken := await self._find_live_key(key, "spending"):
                spending = await self.work.load_aggregate(Spending, Spending.create_id(taken.record))
                if spending.spent.source != self.origin.id:
                    return True
        return False

    async def _check_row(self, keyed: KeyedRow) -> CheckedRow:
        row, checked = keyed.row, CheckedRow(keyed)
        if (published := await self.editions.find_edition(self.work, row)) is None:
            return CheckedRow(keyed, problems=[refusals.ProcedureCannotTakeRow()])
        checked.published, today = published, published.edition.act.get_local_date(self.work.now)
        if isinstance(row, SpendingRow):
            checked.problems += _check_spending(row, published, today)
            checked.warnings += sums.check_sum_is_usual(row.sum)
        else:
            checked.problems += check_row_against_procedure(row, published, today)
            await self._draft_case(checked, row, published, today)
        await self._check_keys(checked)
        if not checked.is_repeated:
            await self._compare_with_paid_only_rows(checked)
        if keyed.day_key and checked.is_new:
            await self._place_among_equal_spendings(checked)
        if checked.draft and checked.is_new:
            await self._check_person(checked, checked.draft)
        return checked

    async def _draft_case(self, checked: CheckedRow, row: CaseRow, published: PublishedEdition, today: date) -> None:
        try:
            grant = await self._build_grant(checked, row, published, today)
        except Refused as problem:
            checked.problems.append(problem if problem.field else problem.attach_to_field("/decided_on"))
        else:
            checked.draft = None if checked.problems else CaseDraft(checked.keyed, row, published, grant)

    async def _build_grant(
        self, checked: CheckedRow, row: CaseRow, published: PublishedEdition, today: date
    ) -> OldGrant | None:
        if isinstance(row, SignedContractRow):
            await self._check_sum_of_contract(checked, row, published)
            return grants.build_contract_grant(row)
        if isinstance(row, RunningCaseRow) and row.amount:
            checked.warnings += (one.attach_to_field("/amount") for one in sums.check_sum_is_usual(row.amount))
        gives = published.edition.procedure.gives
        if isinstance(row, RunningCaseRow) or gives is None:
            return None
        entered = await self._load_entered_amounts(published)
        most = grants.calculate_most_by_act(row, gives, entered)
        definition = gives.get_benefit(row.benefit)
        if definition.amount is None:
            checked.warnings += sums.compare_sum_with_act(row.sum, Decimal(most.sum), may_be_less=definition.up_to)
        if definition.amount is not None or (definition.up_to and row.sum < Decimal(most.sum)):
            checked.warnings += sums.check_sum_is_usual(row.sum)
        if definition.has_schedule:
            grant = grants.build_stated_grant(row, most, published.edition, entered, today)
        else:
            grant = grants.build_benefit_grant(row, most, today)
        if self.is_table and definition.amount is None:
            sums.require_sum_of_one_payment(grant, Decimal(most.sum))
        elif self.is_table and grant.gives and grant.gives.payments > 1:
            checked.warnings.append(refusals.SumIsOfOnePayment())
        if (months := grants.count_unpaid_past_months(grant, today)) > grants.USUAL_UNPAID_PAST_MONTHS:
            checked.warnings.append(refusals.RowHasArrears(months=months))
        return grant

    async def _check_sum_of_contract(
        self, checked: CheckedRow, row: SignedContractRow, published: PublishedEdition
    ) -> None:
        if ceiling := published.edition.procedure.asks:
            day, entered = row.received_on or row.decided_on, await self._load_entered_amounts(published)
            # An old contract needs no index to be paid.
            if most := find_amount_in_tenge(Calculator(published.edition, {}, day, entered=entered), ceiling):
                checked.warnings += sums.compare_sum_with_act(row.sum, most, may_be_less=True)
        checked.warnings += sums.check_sum_is_usual(row.sum)

    async def _load_entered_amounts(self, published: PublishedEdition) -> OperatorEnteredReferenceAmounts:
        if (act := published.edition.act.code) not in self._entered_amounts:
            self._entered_amounts[act] = await load_entered_reference_amounts(self.work, act)
        return self._entered_amounts[act]

    async def _check_keys(self, checked: CheckedRow) -> None:
        keyed = checked.keyed
        for key in keyed.keys:
            pointer = _get_field_of_key(keyed, key)
            if key in self._rows_by_key:
                checked.problems.append(refusals.RowRepeatsRow(row=self._rows_by_key[key]).attach_to_field(pointer))
                return
            self._rows_by_key[key] = keyed.row.row
            if (taken := await self._find_live_key(key, keyed.row.kind)) is None:
                continue
            if taken.content != keyed.content:
                checked.problems.append((await self._describe_difference(keyed, taken)).attach_to_field(pointer))
                return
            checked.is_repeated = True
            self._repeated_records.add(taken.record)

    async def _find_live_key(self, key: str, kind: str) -> RowKey | None:
        taken = await self.work.find_aggregate(RowKey, RowKey.create_id(key))
        return None if taken is None or await _is_record_reversed(self.work, taken.record, kind) else taken

    async def _describe_difference(self, keyed: KeyedRow, taken: RowKey) -> Refused:
        if isinstance(keyed.row, SpendingRow):
            return refusals.SpendingMayBeImported()
        return refusals.RowDiffersFromImported(number=(await load_case(self.work, taken.record)).registered.number)

    async def _place_among_equal_spendings(self, checked: CheckedRow) -> None:
        """The spendings of one day and sum are numbered. A new one follows them, if the rows above repeat them all."""
        keyed = checked.keyed
        while True:
            key = f"{keyed.day_key}:{self._places_by_day_key[keyed.day_key]}"
            taken = await self.work.find_aggregate(RowKey, RowKey.create_id(key))
            if taken and taken.record not in self._repeated_records and await self._find_live_key(key, "spending"):
                checked.problems.append(refusals.SpendingMayBeImported())
                return
            self._places_by_day_key[keyed.day_key] += 1
            if taken is None:
                checked.keyed = keyed.model_copy(update={"keys": (*keyed.keys, key), "day_key": ""})
                return

    async def _check_person(self, checked: CheckedRow, draft: CaseDraft) -> None:
        row, account = draft.row, await self._find_account(checked, draft.keyed.holders[0])
        if self.importer in draft.keyed.holders:
            checked.problems.append(refusals.RowIsOwnClaim())
        await self._compare_with_other_claims(checked, draft)
        if account and account.official_roles:
            checked.warnings.append(refusals.RowNamesOfficial())
        if account and account.name and not can_be_same_person(account.name.text or "", row.name):
            checked.warnings.append(refusals.RowNameDiffers())
        if draft.due and not (row.iban or row.cash):
            checked.warnings.append(refusals.RowHasNoAccount())
        procedure = draft.published.edition.procedure
        has_income_test = procedure.means and isinstance(row, RunningCaseRow)
        if not row.household and (procedure.form.household_rows or has_income_test):
            checked.warnings.append(refusals.RowHasNoHousehold())

    async def _find_account(self, checked: CheckedRow, holder: str) -> Account | None:
        account = await self.work.find_aggregate(Account, Account.create_id(holder))
        if account is None or account.erased:
            return None
        checked.known_accounts.add(account.account)
        return account

    async def _compare_with_other_claims(self, checked: CheckedRow, draft: CaseDraft) -> None:
        registered = registration_to_integration_event(
            draft.build_registration(self.origin, UNASSIGNED_ID, self.work.now)
        )
        claim = find_claim(build_provisional_case(self.work, UNASSIGNED_ID, registered, draft.published))
        assert claim
        claim = self._distinct_claims.setdefault(claim, claim)  # Most rows of a long file can share one object.
        rows = [earlier for holder in draft.claimants for earlier in self._claims_by_holder[holder]]
        cases = await self._load_stored_claims(checked, draft)
        if row := next((row for row, other in rows if claim.repeats(other)), None):
            checked.problems.append(refusals.RowRepeatsRow(row=row))
        elif number := next((number for number, other in cases if claim.repeats(other)), None):
            checked.problems.append(refusals.RowRepeatsCase(number=number))
        elif any(claim.may_repeat_contract(other) for _, other in (*rows, *cases)):
            checked.problems.append(refusals.ContractMayBeRepeated())
        elif any(claim.resembles(other) for _, other in (*rows, *cases)):
            checked.warnings.append(refusals.RowResemblesAnother())
        for holder in draft.claimants:
            self._claims_by_holder[holder].append((draft.row.row, claim))

    async def _load_stored_claims(self, checked: CheckedRow, draft: CaseDraft) -> list[tuple[str, Claim]]:
        """Return the claimants' own cases, and those in whose household they are, with their numbers."""
        applications: list[UUID] = []
        for holder in draft.claimants:
            account = await self._find_account(checked, holder)
            applications += account.applications if account else ()
        for key in draft.family_keys:
            taken = await self.work.find_aggregate(RowKey, RowKey.create_id(key))
            applications += [taken.record] if taken else []
        if draft.family_keys:
            applications += await query_applications_by_member(self.work.store, draft.keyed.marks)
        cases = [await load_case(self.work, application) for application in applications]
        for case in cases:  # A successor may keep paying for a member whom only the cancelled case names.
            if replaced := find_grant_replaced_event(case):
                cases.append(await load_case(self.work, replaced.successor))
        claims = []
        for case in (one for one in cases if one.registered.provider == self.editions.provider):
            earlier = [await load_case(self.work, one.application) for one in case.registered.predecessors]
            if claim := find_claim(case, draft.keyed.marks, list(filter(find_grant_replaced_event, earlier))):
                claims.append((case.registered.number, claim))
        return claims


def _get_field_of_key(keyed: KeyedRow, key: str) -> str:
    if isinstance(keyed.row, SpendingRow):
        return "/sum"
    return "/old_number" if keyed.row.old_number and key == keyed.keys[-1] else "/number"


def _check_spending(row: SpendingRow, published: PublishedEdition, today: date) -> Iterator[Refused]:
    procedure = published.edition.procedure
    if not (procedure.gives or procedure.awards_sum):
        yield refusals.ProcedureCannotTakeRow()
    elif row.benefit and not (procedure.gives and procedure.gives.find_benefit(row.benefit)):
        yield refusals.BenefitCannotBeTakenOver()
    if _contains_iin(row.reference):
        yield refusals.SpendingNamesPerson()
    if row.spent_on > today:
        yield refusals.RowDayInFuture().attach_to_field("/spent_on")


def _contains_iin(text: str) -> bool:
    numbers = find_unbroken_iins(text)
    return any(compute_check_digit(one[:11]) == int(one[11]) and not is_bin(one) for one in numbers)


async def _is_record_reversed(work: UnitOfWork, record: UUID, kind: str) -> bool:
    """A case counts as reversed only once the service that has custody has annulled it."""
    if kind == "spending":
        return (await work.load_aggregate(Spending, Spending.create_id(record))).spent.is_reversed
    return is_annulled(await load_case(work, record))
