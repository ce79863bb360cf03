"""Keeps what was granted to a person who is being erased, as monthly sums without a case.

The sums have no settlement, executor or day, because each of those would point to the erased case's row.
"""

from collections import defaultdict
from decimal import Decimal
from uuid import UUID, uuid5

from services.intake.identity.account.accounts import load_account_by_current_or_former_id
from services.intake.offices.register.projections import REGISTER_PROJECTION
from shared.contracts.kept_sums import GrantedSumsKept, KeptSum
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.projection import Projector, ReadModelRows


async def keep_granted_sums(work: UnitOfWork, account: UUID) -> str:
    """Record the sums of the person's rows in the register, once for each provider. Call it before the key is deleted."""
    for provider, rows in (await _compute_rows_with_sums(work, account)).items():
        subject = str(uuid5(account, provider))
        if not await work.load_events(subject):
            await work.load_person_keys([derive_provider_encryption_key_id(provider)])
            kept = GrantedSumsKept(happened_at=work.now, provider=provider, person=account, sums=_add_up_by_month(rows))
            work.record_integration_event(subject, kept)
    return str(account)


async def _compute_rows_with_sums(work: UnitOfWork, account: UUID) -> dict[str, ReadModelRows]:
    """Return the person's rows by provider. They are computed from the events, because the read model may lag."""
    applications = (await load_account_by_current_or_former_id(work, account)).applications
    source = await Projector(REGISTER_PROJECTION, work.store, work.vault).load_projection_input(map(str, applications))
    rows_by_provider = defaultdict[str, ReadModelRows](list)
    for subject, events in source.events_by_subject.items():
        for row in REGISTER_PROJECTION.fold(subject, events, source.context):
            if row["person"] == account and row["sum"]:
                rows_by_provider[row["provider"]].append(row)
    return rows_by_provider


def _add_up_by_month(rows: ReadModelRows) -> tuple[KeptSum, ...]:
    sums = defaultdict[KeptSum, Decimal](Decimal)
    for row in rows:
        group = KeptSum(
            procedure=row["procedure"],
            edition=row["edition"],
            received_in=row["received_on"].replace(day=1),
            ended_in=row["ended_on"].replace(day=1),
            is_revoked=row["revoked_on"] is not None,
            sum="",
        )
        sums[group] += Decimal(row["sum"])
    return tuple(group.model_copy(update={"sum": f"{total:.2f}"}) for group, total in sums.items())
