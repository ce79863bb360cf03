"""E-mails that warn the head of an office and the auditors that one of the office's policies was switched off.

They need no read model, because an installation has only a few `PolicySet` events.
"""

from collections.abc import AsyncIterator
from datetime import datetime
from email.message import EmailMessage
from functools import partial
from uuid import UUID, uuid5

from services.notification.mail.contact import load_account_contact
from services.notification.mail.pending import PendingMail
from services.notification.mail.rules import load_mail_retry_settings
from services.notification.mail.smtp import compose_email
from services.notification.settings import MailSettings
from shared.address import get_public_base_url
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.providers import build_provider_and_office_titles
from shared.case.policies import SUBJECT_ID_OF_POLICY_EVENTS
from shared.contracts.intake import PolicySet
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.texts.texts import get_display_name_for_code, load_display_names


async def iter_pending_mail(node: ServiceNode, now: datetime) -> AsyncIterator[PendingMail]:
    """Yield an e-mail for each account to be warned of a recently disabled policy. The mail loop skips those already sent."""
    oldest = now - load_mail_retry_settings().max_message_age
    for row in await node.store.read_integration_events_for_subjects({SUBJECT_ID_OF_POLICY_EVENTS}):
        event = PolicySet.model_validate_json(row.data)
        for account in event.notify if row.at > oldest else ():
            message = uuid5(row.id, str(account))
            compose = partial(compose_email_about_disabled_policy, event=event, account=account, message=message)
            yield PendingMail(message, str(message), compose)


async def compose_email_about_disabled_policy(
    work: UnitOfWork, settings: MailSettings, event: PolicySet, account: UUID, message: UUID
) -> EmailMessage | None:
    """Compose the e-mail that warns of a switched-off policy, or return None if the recipient has no e-mail address."""
    contact = await load_account_contact(work, account)
    if contact is None or not contact.email.text:
        return None
    language, texts, base_url = contact.language, load_display_names("policy-mail"), get_public_base_url()
    providers = build_provider_and_office_titles(await load_regulation_edition_contents(work.store))
    values = {
        "policy": get_display_name_for_code("policies", event.policy, language),
        "effect": get_display_name_for_code("policy-effects", event.policy, language),
        "provider": getattr(providers[event.provider], language) if event.provider in providers else event.provider,
    }
    paragraphs = [texts["text"].render(language, values), *([f"{base_url}/policies"] if base_url else [])]
    title = texts["title"].render(language, values)
    return compose_email(settings, message, contact.email.text, title, "\n\n".join(paragraphs) + "\n", language)
