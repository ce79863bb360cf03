"""Integration events that track which agencies received personal data, so that they can be told to erase it."""

from uuid import UUID

from shared.contracts.common import Contract, PublicFact


class DisclosedPerson(Contract):
    """A person whose data an agency was given, and the case in which it was read.

    `person` is the person's account id. Members of a household are never named here, because that would tell who they are.
    """

    application: UUID
    person: UUID


class NamesDisclosed(PublicFact):
    """An outside agency received these people's personal data. A repeated read publishes no new event.

    The event's `subject` is `disclosure:` followed by a digest of the agency and the people.
    """

    agency: str
    people: tuple[DisclosedPerson, ...]


class PaymentOrderRead(PublicFact):
    """An outside agency read these people's entries in a payment order, through the API route `route`.

    The intake service enters it in its access log, so that a person finds every agency's readings in one list. `title`
    and `ground` are the agency's at that time. The event's `subject` is `reading:` followed by an id of its own.
    """

    account: UUID
    agency: str
    title: str
    ground: str
    route: str
    people: tuple[DisclosedPerson, ...]


class ErasurePassedOn(PublicFact):
    """An outside agency must delete its copy of an erased person's data, which it received in this case.

    The agency's feed gets `person.erased`, even if the agency has since lost the procedure or the permission. The event
    is not part of the case: its `subject` is `erasure:` followed by its own id, and it depends on no other event.
    """

    agency: str
    application: UUID
    number: str
    procedure: str
    provider: str
