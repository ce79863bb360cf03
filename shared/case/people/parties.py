"""Finds out whether an official is a party to a case, and therefore must take no official step in it.

The parties are the applicant, the members of the household, every current or former representative, and the people on
the case's list of benefit recipients. A person who was struck from the list remains a party.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from uuid import UUID

from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.officials import load_iins_of_officials
from shared.case.people.representation import list_representatives
from shared.case.projections import ProjectionContext
from shared.case.refusals import OfficialIsPartyToCase
from shared.contracts.intake import ApplicationAdmitted, RepresentativeNamed
from shared.contracts.people import PeopleProposed, part_of
from shared.contracts.recalculations import BenefitRecalculated, ReductionIntended
from shared.identity.digests import compute_iin_or_bin_digest
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.read_scope import fetch_once_per_scope
from shared.kernel.subscriptions.subscription import EventDependencyMissing

PARTY_EVENT_TYPES = (RepresentativeNamed, BenefitRecalculated, ReductionIntended, ApplicationAdmitted, PeopleProposed)
"""The event types that an excerpt of a case needs to tell who its parties are."""
RECIPIENT_LISTS_NAMING_PERSON_SQL = (
    "select distinct split_part(subject, ':', 1) as application from events where type = 'PeopleListed'"
    " and jsonb_path_query_array(data::jsonb, '$.people[*].person') @> to_jsonb($1::text)"
)
COUNT_BATCHES_OF_RECIPIENTS_SQL = (
    "select count(*) from events where subject = any($1::text[]) and type = 'PeopleListed'"
)
SUCCESSORS_SQL = """with recursive chain(subject) as (
  select unnest($1::text[])
  union select (select data::jsonb ->> 'successor' from events
    where events.subject = chain.subject and type = 'DecisionCancelled' limit 1) from chain
) select subject from chain where subject <> all($1::text[])"""


@dataclass(frozen=True, slots=True)
class CallerIdentity:
    """The logged-in user, with the secret needed to check whether an IIN (identification number) is theirs.

    It uses the digest in their access token, not a query.
    """

    caller: Caller
    secret: bytes = field(repr=False)

    def has_iin(self, number: str) -> bool:
        return compute_iin_or_bin_digest(self.secret, number) == self.caller.holder


def get_applicant_and_representative_accounts(case: Case) -> set[UUID]:
    """Return the account ids of the case's applicant and representatives.

    A representative is included only if they already had an account when they were appointed.
    """
    return {case.registered.applicant.account, *(r.account for r in list_representatives(case) if r and r.account)}


def _get_iins_of_parties_without_linked_account(case: Case) -> set[str]:
    """Return the IINs of the parties whose accounts the case does not name, such as the members of the household."""
    numbers = {member.number.text for member in case.household}
    if case.procedure.is_calculated:
        changes = (e.body for e in case.events.values() if isinstance(e.body, BenefitRecalculated | ReductionIntended))
        numbers |= {member.number.text for change in changes for member in change.household or ()}
    numbers |= {r.number.text for r in list_representatives(case) if r and not r.account}
    return {number for number in numbers if number}


def list_ids_of_parties(case: Case, context: ProjectionContext) -> list[str]:
    """Return what a read model stores to hide a case from its parties. The case's id stands for its list of recipients.

    The projection needs `find_successors_that_inherit_parties`.
    """
    predecessors = context.list_predecessors(case) if case.procedure.is_calculated else []
    return sorted(_get_linked_ids(case).union(*map(_get_iins_of_parties_without_linked_account, [*predecessors, case])))


async def load_ids_of_parties(work: UnitOfWork, case: Case) -> list[str]:
    """Return the same as `list_ids_of_parties`, for a read model that is no projection."""
    return sorted(_get_linked_ids(case) | await load_iins_of_parties(work, case))


def _get_linked_ids(case: Case) -> set[str]:
    return {case.subject, *map(str, get_applicant_and_representative_accounts(case))}


async def find_successors_that_inherit_parties(store: EventStore, events: Sequence[EventRow]) -> set[str]:
    """A recalculation can arrive after the successor's events, or be made after the successor has ended."""
    changed = [
        event.subject for event in events if event.type in (BenefitRecalculated.name(), ReductionIntended.name())
    ]
    return {row["subject"] for row in await store.pool.fetch(SUCCESSORS_SQL, changed)} if changed else set()


async def load_ids_that_make_official_a_party(work: UnitOfWork, account: UUID) -> list[str]:
    """Return the ids by which `list_ids_of_parties` may name this official."""
    numbers = await load_iins_of_officials(work, [account])
    return [str(account), *numbers.values(), *await find_cases_listing_person_as_recipient(work.store, account)]


async def load_iins_of_parties(work: UnitOfWork, case: Case) -> set[str]:
    """A successor's registration lacks the people whom a recalculation had added to its predecessors."""
    numbers = _get_iins_of_parties_without_linked_account(case)
    for predecessor in case.registered.predecessors if case.procedure.is_calculated else ():
        numbers |= _get_iins_of_parties_without_linked_account(await load_case(work, predecessor.application))
    return numbers


async def is_caller_party_to_case(work: UnitOfWork, identity: CallerIdentity, case: Case) -> bool:
    """Return whether the caller is personally involved in the case, for example as the applicant or a household member.

    Only a list of recipients and a calculated successor cost queries.
    """
    account = identity.caller.account
    return (
        account in get_applicant_and_representative_accounts(case)
        or any(map(identity.has_iin, await load_iins_of_parties(work, case)))
        or bool(await _select_accounts_on_recipient_list(work, case, [account]))
    )


async def require_caller_not_party_to_case(work: UnitOfWork, identity: CallerIdentity, case: Case) -> None:
    """Raise OfficialIsPartyToCase if the caller is personally involved in the case, for example as the applicant."""
    if await is_caller_party_to_case(work, identity, case):
        raise OfficialIsPartyToCase


async def select_officials_who_are_parties(work: UnitOfWork, case: Case, officials: Collection[UUID]) -> set[UUID]:
    """Return the officials who are personally involved in the case, such as the applicant or a household member."""
    parties = get_applicant_and_representative_accounts(case).intersection(
        officials
    ) | await _select_accounts_on_recipient_list(work, case, officials)
    if party_numbers := await load_iins_of_parties(work, case):
        numbers = await load_iins_of_officials(work, officials)
        parties |= {account for account, number in numbers.items() if number in party_numbers}
    return parties


async def find_cases_listing_person_as_recipient(store: EventStore, account: UUID) -> set[str]:
    """Return the ids of the applications whose list of benefit recipients names this person."""
    rows = await fetch_once_per_scope(store, RECIPIENT_LISTS_NAMING_PERSON_SQL, str(account))
    return {row["application"] for row in rows}


async def _select_accounts_on_recipient_list(work: UnitOfWork, case: Case, accounts: Collection[UUID]) -> set[UUID]:
    if case.procedure.people is None:
        return set()
    await _require_whole_recipient_list_received(work, case)
    return {
        account
        for account in accounts
        if case.subject in await find_cases_listing_person_as_recipient(work.store, account)
    }


async def _require_whole_recipient_list_received(work: UnitOfWork, case: Case) -> None:
    """Raise EventDependencyMissing until this service has received every batch of the case's list of benefit recipients.

    The admission can arrive before the batches, and a missing batch may be the one that names the official.
    """
    if case.get_latest_event(ApplicationAdmitted) is None:
        return
    if (listed := case.get_latest_event(PeopleProposed)) is None:
        raise EventDependencyMissing(case.subject)
    batches = [part_of(case.application, part) for part in range(1, listed.parts + 1)]
    if await work.store.pool.fetchval(COUNT_BATCHES_OF_RECIPIENTS_SQL, batches) < listed.parts:
        raise EventDependencyMissing(case.subject)
