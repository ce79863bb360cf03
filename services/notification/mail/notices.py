"""E-mails the applicant the messages from their cabinet (personal account page), and the result's documents on request."""

from collections.abc import AsyncIterator
from datetime import datetime, timedelta
from email.message import EmailMessage
from functools import partial
from uuid import UUID
from zoneinfo import ZoneInfo

from services.notification.cabinet.documents import describe_how_to_complain_or_reapply
from services.notification.cabinet.messages import build_applicant_messages
from services.notification.cabinet.next_step import describe_turn, omit_what_turn_repeats
from services.notification.cabinet.payment_messages import claims_money
from services.notification.cabinet.renderer import LocalisedValueRenderer
from services.notification.cabinet.turns import list_applicant_turns
from services.notification.mail.contact import load_applicant_contact
from services.notification.mail.pending import PendingMail
from services.notification.mail.projections import FIRST_PAGE_KEY, fetch_unsent_messages
from services.notification.mail.result_rules import is_emailing_case_result_forbidden
from services.notification.mail.rules import load_mail_retry_settings
from services.notification.mail.smtp import compose_email
from services.notification.settings import MailSettings
from shared.address import get_public_base_url
from shared.case.case import Case
from shared.case.disputes.complaint_period import is_notice_of_decision
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.disputes.revocation import find_standing_revocation
from shared.case.events import get_event_time_sort_key
from shared.case.loading import load_case
from shared.case.money.demands import list_standing_demands
from shared.case.people.offices import load_office_details
from shared.contracts.commission import ApplicationDetermined, ContractSigned
from shared.contracts.intake import ApplicationRefused, PasswordCodeGiven
from shared.contracts.offices import OfficeDetailsSet
from shared.contracts.payment_details import PaymentDetailsChanged
from shared.contracts.result import ResultIssued
from shared.contracts.result_mail import ResultCopyOrdered
from shared.contracts.revocations import GrantRevoked
from shared.documents.complaint_notes import load_and_add_appeal_authority_to_texts
from shared.documents.issuing import build_pdf_file_name
from shared.documents.repayment import describe_how_to_repay
from shared.documents.result_copies import MAX_MAILED_RESULT_MEGABYTES, load_result_files_from_events
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language
from shared.texts.phones import format_phone
from shared.texts.texts import get_display_name_for_code, load_display_names

NEW_EMAIL_ADDRESS_DISTRUST_PERIOD = timedelta(days=30)
"""How long a clerk's change to an applicant's e-mail address is ignored when sending a warning.

The applicant is warned by e-mail when a clerk issues a one-time code for setting their password, and when
their payment details change. A dishonest clerk could first change the address to receive that warning. So the warning
ignores changes made within this period before its event, or later.
"""


async def iter_pending_mail(node: ServiceNode, now: datetime) -> AsyncIterator[PendingMail]:
    """Yield the messages that still need to be e-mailed and are not too old, by system time."""
    last = FIRST_PAGE_KEY
    while rows := await fetch_unsent_messages(node.store, now - load_mail_retry_settings().max_message_age, last):
        for row in rows:
            application, message = row["subject"], row["message"]
            yield PendingMail(
                message, application, partial(compose_email_to_applicant, application=application, message=message)
            )
        last = rows[-1]["recorded_at"], rows[-1]["message"]


async def compose_email_to_applicant(
    work: UnitOfWork, settings: MailSettings, application: str, message: UUID
) -> EmailMessage | None:
    """Compose the e-mail copy of a message to the applicant, in the applicant's language.

    Return None if there is no address any more.
    """
    case = await load_case(work, application)
    event = case.events.get(message)
    if event and isinstance(event.body, ResultCopyOrdered):
        return await _compose_result_email(work, settings, case, message, event.body)
    is_warning = event is not None and isinstance(event.body, PasswordCodeGiven | PaymentDetailsChanged)
    address, language = await load_applicant_contact(
        work, case, event.at - NEW_EMAIL_ADDRESS_DISTRUST_PERIOD if event and is_warning else None
    )
    content = next((m for m in build_applicant_messages(case) if m["id"] == str(message)), None)
    if not address or content is None:
        return None
    remedies = await load_and_add_appeal_authority_to_texts(
        work, case.edition, describe_how_to_complain_or_reapply(case, message) or {}
    )
    turns = [
        turn
        for turn in list_applicant_turns(case)
        if turn.notice == message or (event and is_notice_of_decision(event))
    ]
    if turns and turns[0].notice == message:
        content = omit_what_turn_repeats(content)
    rendered = LocalisedValueRenderer(language, ZoneInfo(case.edition.act.zone)).render(content)
    paragraphs = [
        rendered["text"],
        *(describe_turn(case, turn, language) for turn in turns[:1]),
        *([(await describe_how_to_repay(work, case))[language]] if claims_money(content) else []),
        *(text[language] for text in remedies.values()),
        *_build_document_links_paragraph(case, language),
        build_email_footer(case, await load_office_details(work, case.registered.provider), language),
    ]
    return compose_email(settings, message, address, rendered["title"], "\n\n".join(paragraphs) + "\n", language)


async def _compose_result_email(
    work: UnitOfWork, settings: MailSettings, case: Case, message: UUID, order: ResultCopyOrdered
) -> EmailMessage | None:
    """Compose the e-mail that has the documents of the case's result attached.

    Raise EventDependencyMissing if the service that issued the documents has not sent them yet.
    """
    address, language = await load_applicant_contact(work, case)
    if (
        not address
        or is_emailing_case_result_forbidden(case)
        or (files := await load_result_files_from_events(work, order)) is None
    ):
        return None
    texts, number = load_display_names("result-mail"), case.registered.number
    params = {"number": number, "megabytes": MAX_MAILED_RESULT_MEGABYTES}
    paragraphs = [
        texts["attached" if files else "too-large"].render(language, params),
        *_build_document_links_paragraph(case, language),
        build_email_footer(case, await load_office_details(work, case.registered.provider), language),
    ]
    title = texts["title"].render(language, params)
    mail = compose_email(settings, message, address, title, "\n\n".join(paragraphs) + "\n", language)
    for kind, content in files.items():
        mail.add_attachment(content, maintype="application", subtype="pdf", filename=build_pdf_file_name(kind, number))
    return mail


def build_email_footer(case: Case, office: OfficeDetailsSet | None, language: Language) -> str:
    """Return the e-mail's footer: the office with its contacts, the public service, the case number and a link to the case."""
    display_names = get_display_names(case.edition)
    lines = [getattr(case.procedure.provider.title, language)]
    if office:
        lines += [getattr(office.address, language), getattr(office.hours, language), format_phone(office.telephone)]
    lines += dict.fromkeys(getattr(name, language) for name in (display_names.service, display_names.short))
    return "\n".join([*lines, case.registered.number, *_build_case_link_lines(case)])


def _build_document_links_paragraph(case: Case, language: Language) -> list[str]:
    """Return a paragraph with links to the applicant's documents. The links work without logging in."""
    codes: dict[str, str | None] = {}
    for event in sorted(case.events.values(), key=get_event_time_sort_key):
        if isinstance(event.body, ApplicationDetermined) and not (
            case.progress.ended and event in case.progress.effective_events
        ):
            continue  # This determination may still be replaced, or already was.
        if isinstance(event.body, ApplicationDetermined | ApplicationRefused | ContractSigned | ResultIssued):
            codes |= {kind: code.text for kind, code in event.body.codes.items()}
    if (hearing := find_latest_hearing(case)) and hearing.is_open:
        codes |= {kind: code.text for kind, code in hearing.intent.codes.items()}
    if (revocation := find_standing_revocation(case)) and isinstance(revocation.body, GrantRevoked):
        codes |= {kind: code.text for kind, code in revocation.body.codes.items()}
    for demand in list_standing_demands(case):
        codes |= {kind: code.text for kind, code in demand.decision.codes.items()}
    base_url = get_public_base_url()
    links = [
        f"{get_display_name_for_code('papers', kind, language)}: {base_url}/papers#{code}"
        for kind, code in codes.items()
        if base_url and code
    ]
    return ["\n".join(links)] if links else []


def _build_case_link_lines(case: Case) -> list[str]:
    return [f"{base_url}/cases/{case.subject}"] if (base_url := get_public_base_url()) else []
