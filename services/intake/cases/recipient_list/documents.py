"""Build printable letters to benefit recipients, one sheet per person, for one page of the list of recipients.

The letters are printed because the list has no email addresses.
"""

from services.intake.cases.recipient_list.domain import RecipientListEntry
from services.intake.cases.recipient_list.queries import RecipientListState
from shared.case.case import Case
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.list_benefits import get_benefit_of_listed_person
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER
from shared.contracts.people import ListRecalculated
from shared.documents.published import LegalActDocumentSettings
from shared.documents.rendering import PdfDocument
from shared.documents.requisites import find_party_official_details
from shared.documents.spelling import format_date_with_month_name
from shared.documents.values import format_date_in_case_time_zone, to_bilingual_text
from shared.identity.roles import Role
from shared.procedure.display_names import get_display_names, get_participant_title


def build_recipient_letters(
    case: Case,
    act_templates: LegalActDocumentSettings,
    people: list[RecipientListEntry],
    state: RecipientListState,
    specimen: bool,
) -> PdfDocument:
    """Build one document with a letter to each of these people.

    Its pages go to different people, so it has no verification code that would reveal all of them.
    """
    granted = state.granted[1]
    latest = case.get_latest_event(ListRecalculated) or granted
    at = latest.happened_at
    provider = find_party_official_details(case.edition, "provider", act_templates.requisites)
    values = {
        "number": granted.number,
        "day": format_date_in_case_time_zone(case, at),
        "from": provider.address,
        "service": to_bilingual_text(get_display_names(case.edition).service),
        "for_day": {
            "kk": format_date_with_month_name(granted.day, "kk"),
            "ru": format_date_with_month_name(granted.day, "ru"),
        },
        "gives": describe_benefit(case.procedure, latest.gives),
        "people": [
            {
                "name": person.name.text or UNKNOWN_NAME_PLACEHOLDER,
                "address": person.address and person.address.text,
                "gives": describe_benefit(
                    case.procedure, get_benefit_of_listed_person(case, granted.gives, state.shares.get(person.person))
                ),
            }
            for person in people
        ],
        "signers": [
            {"name": provider.signatory, "role": to_bilingual_text(get_participant_title(case.edition, Role.HEAD))}
        ],
        "link": None,
    }
    return PdfDocument("letters", case.edition, case.calendar.to_local_date(at), values, specimen)
