"""Recuses commission members who have a conflict of interest, and checks that the sitting can finish without them.

A member who is a party to a case is recused from that case, and neither signs nor approves the sitting's protocol.
A member who registered or checked a case is recused too. That member signs but does not approve.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from uuid import UUID

from services.commission.body.access import load_deciding_body
from services.commission.body.domain import DecidingBodyMembership
from services.commission.body.size import require_minimum_member_count
from services.commission.duties import find_accounts_barred_from_deciding, predates_separate_duties
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.refusals import NobodyMayPreside, SecretaryIsParty
from services.commission.sitting.model.state import ProtocolExclusions
from shared.case.case import Case
from shared.case.people.parties import load_iins_of_parties, select_officials_who_are_parties
from shared.case.people.representation import list_representatives
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language, choose_official_language
from shared.texts.texts import load_display_names


@dataclass(frozen=True, slots=True)
class CaseConflictsOfInterest:
    """The participants of a sitting who may not decide a case because of a conflict of interest.

    `parties` are personally involved, for example as the applicant. `checkers` registered or checked the case.
    """

    case: Case
    parties: set[UUID]
    checkers: set[UUID]


async def find_conflicts_of_interest(
    work: UnitOfWork, sitting: Sitting, cases: Iterable[Case], composition: DecidingBodyMembership | None = None
) -> list[CaseConflictsOfInterest]:
    """Return the sitting's conflicts of interest, with one entry for each case that has any.

    `composition` defaults to the commission's membership at the roll call. A member without an account is recognised by
    their IIN, if one was given.
    """
    composition = composition or sitting.roll_call.composition
    all_numbers = (await load_deciding_body(work, sitting.body)).get_iins_of_members_without_account()
    numbers = {member: number for member, number in all_numbers.items() if member in composition.members}
    participants = {*composition.members, *filter(None, [composition.secretary])}
    conflicts = [
        CaseConflictsOfInterest(
            case,
            await select_officials_who_are_parties(work, case, participants)
            | await _find_members_who_are_parties_by_iin(work, case, numbers),
            await find_accounts_barred_from_deciding(work, case, composition.members, numbers),
        )
        for case in cases
    ]
    return [conflict for conflict in conflicts if conflict.parties or conflict.checkers]


async def _find_members_who_are_parties_by_iin(work: UnitOfWork, case: Case, numbers: dict[UUID, str]) -> set[UUID]:
    party_numbers = await load_iins_of_parties(work, case) | {case.registered.applicant.number.text}
    party_numbers |= {person.number.text for person in list_representatives(case) if person}
    return {member for member, number in numbers.items() if number in party_numbers}


def get_people_barred_from_signing_protocol(conflicts: list[CaseConflictsOfInterest]) -> ProtocolExclusions:
    """Return the participants who may not sign or approve the sitting's protocol because of a conflict of interest.

    A conflict in one case is enough, because the protocol covers all cases on the agenda.
    """
    parties = frozenset(account for conflict in conflicts for account in conflict.parties)
    return ProtocolExclusions(parties, parties.union(*(conflict.checkers for conflict in conflicts)))


async def check_commission_may_decide_cases(
    work: UnitOfWork, sitting: Sitting, composition: DecidingBodyMembership, cases: list[Case]
) -> list[CaseConflictsOfInterest]:
    """Check that these members can decide the cases at this sitting, and return their conflicts.

    Raises BodyTooSmall, SecretaryIsParty or NobodyMayPreside.
    """
    for case in cases:
        is_too_small = len(composition.members) < case.procedure.deciding_body.minimum_size_rule.members
        if is_too_small and not await predates_separate_duties(work, case):
            require_minimum_member_count(composition, [case.procedure])
    conflicts = await find_conflicts_of_interest(work, sitting, cases, composition)
    _require_secretary_signer_and_approver(sitting, composition, conflicts)
    return conflicts


def _require_secretary_signer_and_approver(
    sitting: Sitting, composition: DecidingBodyMembership, conflicts: list[CaseConflictsOfInterest]
) -> None:
    """Check that conflicts of interest leave the sitting with a secretary, a signer and an approver for its protocol.

    Raises SecretaryIsParty or NobodyMayPreside.
    """
    for conflict in conflicts:
        if composition.secretary in conflict.parties:
            raise SecretaryIsParty(number=conflict.case.registered.number)
    if not conflicts:
        return
    excluded = get_people_barred_from_signing_protocol(conflicts)
    chairs = set(filter(None, (composition.chair, composition.deputy)))
    lacks_approver = sitting.terms.approved and chairs and chairs <= excluded.from_approving
    if lacks_approver or excluded.from_signing.issuperset(composition.members):
        raise NobodyMayPreside(numbers=[conflict.case.registered.number for conflict in conflicts])


def recuse_members_with_conflict_of_interest(
    sitting: Sitting, conflicts: list[CaseConflictsOfInterest], language: Language
) -> None:
    """Recuse each member from the agenda items in which they have a conflict of interest."""
    language = choose_official_language(language)  # The reason is printed in the protocol.
    for conflict in conflicts:
        application = conflict.case.application
        for member in sitting.roll_call.composition.members:
            if member in conflict.parties or member in conflict.checkers:
                reason = load_display_names("recusals")["party" if member in conflict.parties else "checker"]
                sitting.bar_member(
                    application, member, sitting.as_personal_data(application, getattr(reason, language))
                )
