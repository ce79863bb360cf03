"""Tell the notification service which accounts belong to a state body whose evaluation sheet was sent."""

from services.intake.identity.account.accounts import list_role_holders
from shared.contracts.scoring import SheetRecipientsNamed, SheetSent
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow


async def when_a_sheet_is_sent_then_name_its_recipients(work: UnitOfWork, row: EventRow) -> None:
    """Publish the list even if it is empty, so that a repeated run gives no new result after a role is granted."""
    sent, evaluation = work.parse_event(SheetSent, row), row.subject or ""
    earlier = [named for named in await work.load_events(evaluation) if named.type == SheetRecipientsNamed.name()]
    if sent.sending is None or any(work.parse_event(SheetRecipientsNamed, e).sending == sent.sending for e in earlier):
        return
    holders = await list_role_holders(work, AccountRoleGrant(role=Role.EVALUATED_BODY, body=sent.body))
    sheet = sent.model_dump(include=set(SheetRecipientsNamed.model_fields))
    work.record_integration_event(evaluation, SheetRecipientsNamed(**sheet, accounts=tuple(h.account for h in holders)))
