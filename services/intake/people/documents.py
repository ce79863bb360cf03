"""Printed letters to the people on one page of a list, one sheet each, because a list has no email addresses."""

from services.intake.people.domain import ListEntry
from shared.case.benefit_texts import describe_benefit
from shared.case.case import Case
from shared.case.officials import UNKNOWN_NAME
from shared.contracts.people import PeopleGranted
from shared.documents.published import ActDocumentSettings
from shared.documents.rendering import PdfDocument
from shared.documents.requisites import find_requisites
from shared.documents.spelling import spell_date
from shared.documents.values import bilingual, format_case_date
from shared.identity.roles import Role
from shared.procedure.display_names import get_display_names, participant_title


def build_letters(
    case: Case, act_templates: ActDocumentSettings, people: list[ListEntry], granted: PeopleGranted, specimen: bool
) -> PdfDocument:
    """Build one document with a letter to each of these people.

    Its pages go to different people, so it has no verification code that would reveal all of them.
    """
    at, provider = granted.happened_at, find_requisites(case.edition, "provider", act_templates.requisites)
    values = {
        "number": granted.number,
        "day": format_case_date(case, at),
        "from": provider.address,
        "service": bilingual(get_display_names(case.edition).service),
        "for_day": {"kk": spell_date(granted.day, "kk"), "ru": spell_date(granted.day, "ru")},
        "gives": describe_benefit(case.procedure, granted.gives),
        "people": [
            {"name": person.name.text or UNKNOWN_NAME, "address": person.address and person.address.text}
            for person in people
        ],
        "signers": [{"name": provider.signatory, "role": bilingual(participant_title(case.edition, Role.HEAD))}],
        "link": None,
    }
    return PdfDocument("letters", case.edition, case.calendar.local_date(at), values, specimen)
