"""Enforces a benefit's `once_for`: no value of its column, such as an ear tag, is paid for twice, whoever applies.

Each value has the stream of a `BenefitRecipient`, named by a digest under the provider's key. It lists the applications
that were ever granted for the value. Whether one of them still holds it follows from its entitlement.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import NamedTuple

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.paid_for import list_paid_periods
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.recipient import BenefitRecipient
from services.commission.benefits.entitlement.refusals import ValueAlreadyPaidFor
from services.commission.benefits.entitlement.schedule import describe_answer_in_all_languages
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.recalculations import list_calculations_in_force
from shared.case.successors import get_ids_of_case_and_predecessors
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.answers import list_column_answers
from shared.procedure.benefits import BenefitDefinition


class ValueClaim(NamedTuple):
    """A value that the case is paid for, at the answer's `path`. A one-time benefit has no `months`."""

    case: Case
    value: str
    path: str
    months: set[date]


async def claim_values(
    work: UnitOfWork, case: Case, entitlement: Entitlement, answers: Mapping[str, str] | None = None
) -> None:
    """Record the values that the entitlement pays for, so that a concurrent grant conflicts. Raises ValueAlreadyPaidFor.

    `answers` are those of a decision that is not stored yet.
    """
    definition = get_benefit_definition(case.procedure, entitlement.gives)
    claims = await _list_claims(work, case, entitlement, answers)
    values = {claim.value for claim in claims}
    others: dict[str, list[ValueClaim]] = {}
    for other in await find_claims_of_other_cases(work, case, definition, values):
        others.setdefault(other.value, []).append(other)
    for own in claims:
        for other in others.get(own.value, ()):
            if definition.every is None or own.months & other.months:
                answer = describe_answer_in_all_languages(case.procedure, own.path)
                raise ValueAlreadyPaidFor(
                    number=other.case.registered.number, answer=answer, paragraph=definition.paragraph
                )
    for stream in await _load_value_streams(work, case, values):
        stream.add_entitlement(case.application)
        work.save_aggregate(stream)


async def find_claims_of_other_cases(
    work: UnitOfWork, case: Case, definition: BenefitDefinition, values: set[str]
) -> list[ValueClaim]:
    applications = {one for stream in await _load_value_streams(work, case, values) for one in stream.applications}
    claims = []
    for application in sorted(applications - get_ids_of_case_and_predecessors(case)):
        other, entitlement = await load_entitlement_with_case(work, application)
        if entitlement.gives.what == definition.code:
            claims += [claim for claim in await _list_claims(work, other, entitlement) if claim.value in values]
    return claims


def select_months_paid_for_all(values: set[str], claims: Iterable[ValueClaim]) -> set[date]:
    """Return the months that a renewal leaves out. Skipping one in which only some values are paid would lose the others."""
    months_by_value = {value: set[date]() for value in values}
    for claim in claims:
        months_by_value[claim.value] |= claim.months
    return set.intersection(*months_by_value.values()) if values else set()


async def _list_claims(
    work: UnitOfWork, case: Case, entitlement: Entitlement, pending: Mapping[str, str] | None = None
) -> list[ValueClaim]:
    column = get_benefit_definition(case.procedure, entitlement.gives).once_for
    is_void = entitlement.revocation_stop or not entitlement.cost_to_budget
    if column is None or entitlement.annulled or entitlement.replaced_by or (is_void and not entitlement.gives.every):
        return []
    claims = []
    for source, since, months in await list_paid_periods(work, case, entitlement):
        stored = list_calculations_in_force(source).get(since)
        answers = pending if pending and source is case else stored.answers if stored else {}
        claims += [
            ValueClaim(case, value, path, months) for path, value in list_column_answers(column, answers).items()
        ]
    return claims


async def _load_value_streams(work: UnitOfWork, case: Case, values: set[str]) -> list[BenefitRecipient]:
    provider = case.registered.provider
    await work.load_person_keys([key_id := derive_provider_encryption_key_id(provider)])
    marks = [work.key_ring.compute_digest(key_id, f"once-for:{case.procedure.code}:{one}").hex for one in values]
    return list((await load_benefit_recipients(work, provider, sorted(marks))).values())
