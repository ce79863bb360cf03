"""Builders of sittings for tests.

Asel chairs, Bolat is deputy, Chingiz, Dana and Erlan are members, Farida is secretary.
"""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from uuid import UUID

from services.commission.body.domain import DecidingBodyMembership
from services.commission.body.rules import SittingRules
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaEntry
from services.commission.sitting.model.voting import MemberVoteChoice
from shared.contracts.personal import Personal

ASEL, BOLAT, CHINGIZ, DANA, ERLAN, FARIDA = EVERYBODY = tuple(UUID(int=n) for n in range(1, 7))
MEMBERS = EVERYBODY[:5]
SITTING = UUID(int=50)
BODY = UUID(int=60)
BAKERY = UUID(int=71)
SAWMILL = UUID(int=72)
OWNER_OF = {BAKERY: UUID(int=81), SAWMILL: UUID(int=82)}

CONVENED_AT = datetime(2019, 12, 2, 5, tzinfo=UTC)
STARTS_AT = datetime(2019, 12, 10, 4, tzinfo=UTC)
HELD_AT = STARTS_AT + timedelta(minutes=20)
DECIDED_AT = STARTS_AT + timedelta(minutes=40)
DRAWN_AT = STARTS_AT + timedelta(days=1)
SIGNED_AT = DRAWN_AT + timedelta(hours=1)

FOR = MemberVoteChoice.FOR
AGAINST = MemberVoteChoice.AGAINST
ABSTAIN = MemberVoteChoice.ABSTAIN
FULL_COMPOSITION = DecidingBodyMembership(members=MEMBERS, chair=ASEL, deputy=BOLAT, secretary=FARIDA)


def build_terms(signers: str = "present", **rules: object) -> SittingRules:
    default_rules = {
        "quorum": {"more_than": "0.5"},
        "recused_count_for_quorum": True,
        "abstention": True,
        "majority": "more-for-than-against",
        "tie": "chair",
        "acting_chair": "deputy",
        "assumed": True,
    }
    return SittingRules.model_validate({"rules": default_rules | rules, "signers": signers, "zone": "Asia/Almaty"})


def build_agenda_entry(application: UUID) -> AgendaEntry:
    return AgendaEntry(application=application, person=OWNER_OF[application])


def applicant_text(application: UUID, text: str) -> Personal:
    return Personal(person=OWNER_OF[application], text=text)


def member_text(member: UUID, text: str) -> Personal:
    return Personal(person=member, text=text)


def build_convened_sitting(
    *applications: UUID, terms: SittingRules | None = None, composition: DecidingBodyMembership = FULL_COMPOSITION
) -> Sitting:
    agenda = tuple(build_agenda_entry(a) for a in applications or (BAKERY,))
    return Sitting(
        SITTING, BODY, STARTS_AT, "Karaganda, room 3", terms or build_terms(), agenda, composition, CONVENED_AT
    )


def build_begun_sitting(
    *applications: UUID, present: Iterable[UUID] = MEMBERS, terms: SittingRules | None = None
) -> Sitting:
    sitting = build_convened_sitting(*applications, terms=terms)
    sitting.take_roll_call(present, FULL_COMPOSITION, STARTS_AT)
    return sitting


def build_discussed_sitting(
    *applications: UUID, present: Iterable[UUID] = MEMBERS, terms: SittingRules | None = None
) -> Sitting:
    sitting = build_begun_sitting(*applications, present=present, terms=terms)
    for item in sitting.active_agenda_items:
        sitting.discuss_agenda_item(item.application, applicant_text(item.application, "heard"), HELD_AT)
    return sitting


def build_decided_sitting(
    *applications: UUID,
    votes: Iterable[MemberVoteChoice] = (FOR, FOR, FOR, AGAINST, ABSTAIN),
    present: tuple[UUID, ...] = MEMBERS,
    terms: SittingRules | None = None,
) -> Sitting:
    """Build a sitting with all items decided. `votes` follow the order of `present`; the default grants with 3 to 1."""
    sitting = build_discussed_sitting(*applications, present=present, terms=terms)
    for item in sitting.active_agenda_items:
        for member, choice in zip(present, votes, strict=True):
            sitting.cast_vote(item.application, member, choice)
        sitting.close_vote(item.application, applicant_text(item.application, "feasible plan"), DECIDED_AT)
    return sitting


PROTOCOL_FILE_DIGESTS = {"protocol": "aa" * 32, str(BAKERY): "bb" * 32, str(SAWMILL): "cc" * 32}


def build_drafted_sitting(
    *applications: UUID, present: tuple[UUID, ...] = MEMBERS, terms: SittingRules | None = None
) -> Sitting:
    sitting = build_decided_sitting(*applications, votes=[FOR] * len(present), present=present, terms=terms)
    sitting.draft_protocol("1/2019", PROTOCOL_FILE_DIGESTS, DRAWN_AT)
    return sitting


def build_signed_sitting(*applications: UUID) -> Sitting:
    sitting = build_drafted_sitting(*applications)
    for member in sitting.drafted_protocol.signers:
        sitting.sign_protocol(member, sitting.drafted_protocol.digest, SIGNED_AT)
    return sitting


def build_approved_sitting(*applications: UUID) -> Sitting:
    sitting = build_signed_sitting(*applications)
    sitting.approve_protocol(ASEL, sitting.drafted_protocol.digest, SIGNED_AT)
    sitting.collect_events()
    return sitting


def collect_event_names(sitting: Sitting) -> list[str]:
    """Return the class names of the events that the sitting has recorded since the last call."""
    return [type(e).__name__ for e in sitting.collect_events()]
