"""Handles one person's payment (share) within an approved list of benefit recipients.

Nearly all people are paid together with the list, and nothing is stored for them individually. A separate `Entitlement`
is stored only if a person's payment is stopped, is returned by the bank, waits for an account or is raised afterwards.
"""

from collections.abc import Sequence

from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.handlers import get_yearly_budget_stream_id
from services.commission.benefits.entitlement.recipient import ReasonToStopBenefits, RecipientListMembership
from services.commission.benefits.entitlement.stop_rules import is_chain_stopped_by, is_paid_sum_claimed_by
from services.commission.benefits.entitlement.updates import stop_chain
from services.commission.benefits.entitlement.values import RecipientListPersonEntry
from services.commission.benefits.recipient_list.domain import RecipientListPayment
from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.commission import Giving
from shared.contracts.people import ListedPerson, PeopleListed, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork

CHANGED_SHARES_SQL = """select distinct data::json ->> 'person' as person, data::json ->> 'entitlement' as key
  from events where subject = any($1::text[]) and type = 'ShareChanged'"""


async def load_listed_person_entitlement(
    work: UnitOfWork, membership: RecipientListMembership, mark: str
) -> tuple[Case, Entitlement]:
    """Return the case and the `Entitlement` of one person on a list of benefit recipients.

    If no entitlement is stored, build an unsaved one from the list.
    """
    case, rows = (
        await load_case(work, membership.application),
        await work.load_events(part_of(membership.application, membership.part)),
    )
    listed = work.parse_event(PeopleListed, next(row for row in rows if row.type == PeopleListed.name()))
    person = next(listed_person for listed_person in listed.people if listed_person.mark == mark)
    return case, await find_or_build_listed_person_entitlement(work, case, membership.part, person)


async def find_or_build_listed_person_entitlement(
    work: UnitOfWork, case: Case, part: int, person: ListedPerson
) -> Entitlement:
    payment = await load_recipient_list_payment(work, case)
    share = RecipientListPersonEntry(
        part=part,
        of=person,
        paid_at=None if payment.is_held(person) else payment.paid_at,
        cash=payment.pays_cash,
    )
    gives = get_benefit_of_one_person(payment.get_benefit(case))
    stored = await work.find_aggregate(Entitlement, Entitlement.create_id(case.application, share))
    return stored or Entitlement(case.application, gives, work.now, get_budget_of_list(case), share)


def get_benefit_of_one_person(gives: Giving) -> Giving:
    return gives.model_copy(update={"people": None, "total": gives.sum, "payments": 1})


def get_budget_of_list(case: Case) -> str | None:
    return get_yearly_budget_stream_id(case, case.calendar.to_local_date(case.registered.moments["day"]).year)


async def stop_benefit_for_recorded_reasons(
    work: UnitOfWork, case: Case, entitlement: Entitlement, circumstances: Sequence[ReasonToStopBenefits]
) -> bool:
    """Stop a benefit's chain for each circumstance (such as death) that applies to it, and return whether any did.

    If the person is on a list of recipients that is not paid yet, also exclude them from its payment.
    """
    chain = await load_chain(work, case, entitlement)
    claims = {one: is_paid_sum_claimed_by(chain, one) for one in circumstances}
    applicable = [one for one in circumstances if is_chain_stopped_by(chain, one, claims_paid_sum=claims[one])]
    if entitlement.share and applicable:
        payment = await load_recipient_list_payment(work, case)
        if payment.paid_at is None:
            payment.exclude_person_from_payment(entitlement.share.of.person)
            work.save_aggregate(payment)
    for circumstance in applicable:
        await stop_chain(work, chain, circumstance, claims_paid_sum=claims[circumstance])
    return bool(applicable)


async def load_recipient_list_payment(work: UnitOfWork, case: Case) -> RecipientListPayment:
    return await work.find_aggregate(
        RecipientListPayment, RecipientListPayment.create_id(case.application)
    ) or RecipientListPayment(case.application)
