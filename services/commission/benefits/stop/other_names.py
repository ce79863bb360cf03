"""Builds the warning that a person's IIN appears with a different name in a report of deaths or moves.

When an uploaded table reports an unknown IIN, there is no name to compare the row with. The row still stops benefits
that are granted later. The official who decides or pays the case is therefore warned, and must find out which name
belongs to the IIN.
"""

from typing import NamedTuple

from services.commission.benefits.entitlement.erasures import hide_benefit_stop_reasons_of_erased_people
from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.benefits.entitlement.recipient import BenefitRecipient
from services.commission.benefits.recipient_list.granting import get_people_removed_from_recipient_list
from shared.case.case import Case
from shared.case.money.payment_status import get_titles_of_reasons_to_stop_benefit
from shared.contracts.people import ListedPerson, PeopleProposed, part_of
from shared.identity.names import hash_name_words_for_same_person_check
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language

MAX_PEOPLE_IN_NAME_MISMATCH_WARNING = 50
RECIPIENTS_WITH_BENEFIT_STOP_REASON_SQL = """
select (person ->> 'person')::uuid as id, person::text
  from events listed, jsonb_array_elements(listed.data::jsonb -> 'people') with ordinality p(person, place)
  where listed.subject = any($1::text[]) and listed.type = 'PeopleListed'
    and exists(select from events where stream = $2 || (person ->> 'mark') and type = 'recipient.told')
  order by array_position($1, listed.subject), place"""


class _PersonInCase(NamedTuple):
    mark: str
    name: str
    number: str


async def build_iin_name_mismatch_warnings(
    work: UnitOfWork, secret: bytes, case: Case, language: Language
) -> tuple[str, ...]:
    """Return a warning for each person in the case whose IIN was reported, for example as dead, under a different name.

    A line gives the person's name and IIN, and the reported reason. Lines beyond the limit are replaced by their count.
    """
    people = (
        await _load_recipients_with_benefit_stop_reason(work, case)
        if case.procedure.people
        else _list_applicant_if_pseudonym_is_known(case)
    )
    streams = [BenefitRecipient.create_id(case.registered.provider, person.mark) for person in people]
    await work.prefetch_events((), streams)
    doubted = []
    for person, stream in zip(people, streams, strict=True):
        recipient = await work.find_aggregate(BenefitRecipient, stream)
        words = hash_name_words_for_same_person_check(secret, person.mark, person.name)
        if recipient and (reasons := recipient.list_stop_reasons_under_other_names(words)):
            doubted.append((person, recipient, reasons))
    await hide_benefit_stop_reasons_of_erased_people(work, [recipient for _, recipient, _ in doubted])
    titles = get_titles_of_reasons_to_stop_benefit(case, language)
    lines = [
        f"{person.name} ({person.number}): {titles[reason.ground]} ({reason.since:%d.%m.%Y})"
        for person, recipient, reasons in doubted
        for reason in reasons
        if reason.ground in titles and reason in recipient.circumstances
    ]
    rest = len(lines) - MAX_PEOPLE_IN_NAME_MISMATCH_WARNING
    return (*lines[:MAX_PEOPLE_IN_NAME_MISMATCH_WARNING], f"… (+{rest})") if rest > 0 else tuple(lines)


def _list_applicant_if_pseudonym_is_known(case: Case) -> list[_PersonInCase]:
    applicant = case.registered.applicant
    return (
        [_PersonInCase(applicant.mark, get_applicant_name(case), applicant.number.text or "")] if applicant.mark else []
    )


async def _load_recipients_with_benefit_stop_reason(work: UnitOfWork, case: Case) -> list[_PersonInCase]:
    """Return the people on the case's list of recipients for whom a reason to stop benefits was ever recorded.

    The query filters them before decryption, because decrypting a whole list is slow.
    """
    listed = case.get_latest_event(PeopleProposed)
    subjects = [part_of(case.application, part) for part in range(1, listed.parts + 1)] if listed else []
    prefix = BenefitRecipient.create_id(case.registered.provider, "")
    rows = await work.store.pool.fetch(RECIPIENTS_WITH_BENEFIT_STOP_REASON_SQL, subjects, prefix)
    removed = get_people_removed_from_recipient_list(case)
    keys = await work.vault.load_keys({row["id"] for row in rows} - removed)
    people = (ListedPerson.model_validate_json(row["person"], context=keys) for row in rows if row["id"] not in removed)
    return [_PersonInCase(person.mark, person.name.text or "", person.number.text or "") for person in people]
