"""Adds names and titles to entries when they are read. The journal stores none, so an erasure removes them at once."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Any
from uuid import UUID

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import get_applicant_name, get_payee
from services.commission.benefits.entitlement.stop_rules import find_stop_ground
from services.commission.benefits.recipient_list.shares import load_recipient_list_payment
from services.commission.payments.journal.entries import ACCOUNTS_BY_KIND, WITHHOLDING_GROUND, Entry, Figure
from services.commission.payments.journal.schemas import JournalEntry
from services.commission.payments.journal.statement import get_benefit_title, load_procedures
from services.commission.payments.order.recipient_lists import LINE_SOURCE_EVENT_TYPES, load_line_source
from shared.case.case import Case
from shared.case.excerpts import PAYEE_EVENT_TYPES, load_case_excerpts
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER, load_names_of_officials
from shared.case.takeover import get_old_grant
from shared.contracts.payment_orders import ORDERS_PATH
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code, load_display_names


async def describe_entries(
    work: UnitOfWork, entries: Sequence[Entry], figure: Figure, language: Language
) -> list[JournalEntry]:
    cases = await load_case_excerpts(work, (entry.application for entry in entries if entry.application))
    procedures, listed = await load_procedures(work.store, entries), await _load_names_of_listed_people(work, entries)
    officials = await load_names_of_officials(work, {entry.author for entry in entries if entry.author})
    treasury, described = get_display_name_for_code("statement", "treasury", language), []
    for entry in entries:
        fields = _describe_origin(entry, cases, listed, language)
        if fields and entry.author:
            author = treasury if entry.is_by_treasury else officials[entry.author].name
            fields["author"] = None if author == UNKNOWN_NAME_PLACEHOLDER else author
        from_account, to_account = ACCOUNTS_BY_KIND[entry.kind]
        described.append(
            JournalEntry(
                id=entry.id,
                source=entry.source,
                month=entry.day.replace(day=1),
                kind=entry.kind,
                from_account=from_account,
                to_account=to_account,
                sum=f"{entry.sum:.2f}",
                change=f"{entry.sum * figure.signs[entry.kind]:.2f}",
                title=get_benefit_title(procedures[entry.edition], entry.benefit, language) if entry.edition else "",
                **{"day": None} | fields,
            )
        )
    return described


def _describe_origin(
    entry: Entry, cases: Mapping[UUID, Case], listed: dict[UUID, str], language: Language
) -> dict[str, Any]:
    """Return nothing for an erased person, even if the journal has not yet replaced their entries."""
    if entry.application is None:
        if entry.reference:  # a spending, whose reference begins with the imported file
            return {"day": entry.day, "reference": entry.reference, "reason": _name_opening_balance(language)}
        return {"day": entry.day} if entry.kind == "budget" else {}
    case = cases[entry.application]
    payee = listed.get(entry.key, get_applicant_name(case)) if entry.key else None
    if payee == "" and (entry.key in listed or case.data_owner.is_private):
        return {}
    stop = find_stop_ground(case, entry.ground) if entry.ground else None
    grant = get_old_grant(case)
    is_opening = grant and entry.sum > 0 and entry.day <= grant.paid_on and not entry.order_path
    cause = _name_opening_balance(language) if is_opening else None
    if entry.ground == WITHHOLDING_GROUND:
        cause = get_display_name_for_code("statement", "withholding", language)
    return {
        "day": entry.day,
        "chain": entry.chain,
        "application": entry.application,
        "number": case.registered.number,
        "payee": payee,
        "order": entry.order_path,
        "order_title": _name_order(entry.order_path, language) if entry.order_path else None,
        "payment": entry.payment,
        "reference": entry.reference,
        "reason": entry.reason or (getattr(stop.title, language) if stop else cause),
    }


def _name_opening_balance(language: Language) -> str:
    return get_display_name_for_code("statement", "opening-balance", language)


def _name_order(path: str, language: Language) -> str:
    match path.removeprefix(f"{ORDERS_PATH}/").split("/"):
        case ["pay-lists", *_, number]:
            code = "pay-list-order"
        case ["contracts", _, *repeat]:
            code, number = "contract-order", repeat[-1] if repeat else "1"
        case _:
            return get_display_name_for_code("statement", "list-order", language)
    return load_display_names("statement")[code].render(language, {"number": number})


async def _load_names_of_listed_people(work: UnitOfWork, entries: Sequence[Entry]) -> dict[UUID, str]:
    """Return the names by key. A person without an entitlement is found by their line in the list's order."""
    listed = {entry.key: entry for entry in entries if entry.key and entry.key != entry.application}
    await work.prefetch_events((), map(Entitlement.create_id, listed))
    lists = (entry.application for entry in listed.values() if entry.application)
    cases = await load_case_excerpts(work, lists, (*PAYEE_EVENT_TYPES, *LINE_SOURCE_EVENT_TYPES))
    names, lines_by_list = {}, defaultdict[UUID, list[int]](list)
    for key, entry in listed.items():
        assert entry.application
        if entitlement := await work.find_aggregate(Entitlement, Entitlement.create_id(key)):
            names[key] = get_payee(cases[entry.application], entitlement).name
        elif entry.line:
            lines_by_list[entry.application].append(entry.line)
    for application, numbers in lines_by_list.items():
        case = cases[application]
        source = await load_line_source(work, case, await load_recipient_list_payment(work, case))
        names |= {line.key: line.payee.name for line in await source.load_lines(numbers)}
    return names
