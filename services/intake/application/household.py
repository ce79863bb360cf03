"""Who lives with the applicant, and the mark by which the same person is known again in another application."""

from collections.abc import Iterator, Sequence
from uuid import UUID

from services.intake.application.commands import RegisterApplication, RelativeGiven
from services.intake.application.refusals import HouseholdNotAsked, NamedTwice, NotOfTheHousehold
from services.intake.application.registration import Registration, RelativeFiled
from shared.contracts.personal import Personal
from shared.identity.digests import mark_of
from shared.identity.number import warning
from shared.procedure.format import Procedure
from shared.refusal import Refused


def counted(procedure: Procedure) -> bool:
    """Whether it matters who lives with the applicant: their incomes, or what they were given."""
    return bool(procedure.means or (procedure.gives and any(what.family for what in procedure.gives.what)))


def against(relatives: Sequence[RelativeGiven], applicant: str, procedure: Procedure) -> Iterator[Refused]:
    """What isn't asked isn't kept, and no organisation lives there, nor anybody twice. `applicant`: their number."""
    if relatives and not counted(procedure):
        yield HouseholdNotAsked()
    known = {applicant}
    for place, relative in enumerate(relatives):
        if relative.number in known:
            yield NamedTwice().about(f"/household/{place}/number")
        elif warning(relative.number, "legal-entity") is None:
            yield NotOfTheHousehold().about(f"/household/{place}/number")
        known.add(relative.number)


def with_household(
    draft: Registration, secret: bytes, command: RegisterApplication, procedure: Procedure
) -> Registration:
    """Under the applicant's key: they are mentioned, and have no account."""
    if procedure.gives is None:
        return draft
    person, mark = draft.applicant.person, mark_of(secret, command.applicant.number)
    household = tuple(_filed(person, secret, one.number, one.name) for one in command.household)
    applicant = draft.applicant.model_copy(update={"mark": mark})
    return draft.model_copy(update={"applicant": applicant, "household": household})


def _filed(person: UUID, secret: bytes, number: str, name: str) -> RelativeFiled:
    said = {"number": Personal(person=person, text=number), "name": Personal(person=person, text=name)}
    return RelativeFiled(**said, mark=mark_of(secret, number))
