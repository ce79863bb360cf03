"""Letters to the people on one page of a list: a page each, since a list has no e-mail addresses."""

from services.intake.people.domain import Listed
from shared.case.case import Case
from shared.case.giving import told
from shared.case.officials import UNKNOWN
from shared.contracts.people import PeopleGranted
from shared.identity.roles import Role
from shared.papers.drawing import Paper
from shared.papers.published import ActPapers
from shared.papers.requisites import requisites_of
from shared.papers.spelled import day
from shared.papers.values import on_day, pair
from shared.procedure.words import who_is, words_of


def letters(case: Case, own: ActPapers, people: list[Listed], granted: PeopleGranted, specimen: bool) -> Paper:
    """`own`: papers of the act; `people`: whom to write to. The pages go to different people, so no code leads to all of them."""
    at, provider = granted.happened_at, requisites_of(case.edition, "provider", own.requisites)
    said = {
        "number": granted.number,
        "day": on_day(case, at),
        "from": provider.address,
        "service": pair(words_of(case.edition).service),
        "for_day": {"kk": day(granted.day, "kk"), "ru": day(granted.day, "ru")},
        "gives": told(case.procedure, granted.gives),
        "people": [{"name": one.name.text or UNKNOWN, "address": one.address and one.address.text} for one in people],
        "signers": [{"name": provider.signatory, "role": pair(who_is(case.edition, Role.HEAD))}],
        "link": None,
    }
    return Paper("letters", case.edition, case.calendar.day_of(at), said, specimen)
