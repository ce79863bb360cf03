"""What becomes of a grant, told to everyone: the cabinet shows it with its reckoning."""

from collections.abc import Iterable

from services.commission.entitlement.domain import Entitlement
from shared.case.read_case import case_read
from shared.case.standing import in_kind
from shared.contracts.commission import GrantStopped, MoneyReturned, PaymentMade, PaymentSentBack
from shared.contracts.common import PublicFact
from shared.contracts.money import GrantResumed, ShareChanged
from shared.contracts.people import part_of
from shared.kernel.events import DomainEvent
from shared.kernel.work import UnitOfWork


def publish(event: DomainEvent, entitlement: Entitlement, work: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    """Of somebody on a list it is told in their part: the case is the organisation's."""
    if (said := _said(event, entitlement)) is None:
        return
    if entitlement.share is None:
        yield str(entitlement.application), said
        return
    case = case_read(work, entitlement.application)
    changed = ShareChanged(
        happened_at=said.happened_at,
        application=entitlement.application,
        part=entitlement.share.part,
        number=case.registered.number,
        provider=case.registered.provider,
        person=entitlement.share.of.person,
        entitlement=entitlement.key,
        sum=entitlement.gives.sum,
        goods=in_kind(case),
        paid_at=entitlement.paid_at if entitlement.paid else None,
        sent_back=entitlement.paid_at is not None and not entitlement.paid,
        standing=entitlement.standing,
    )
    yield part_of(entitlement.application, entitlement.share.part), changed


def _said(event: DomainEvent, entitlement: Entitlement) -> PublicFact | None:
    now = entitlement.standing
    match event:
        case Entitlement.Paid(months=months, at=at):
            return PaymentMade(happened_at=at, months=months, sum=f"{entitlement.sum_of(months):.2f}")
        case Entitlement.SentBack(month=month, at=at):
            return PaymentSentBack(happened_at=at, month=month, sum=entitlement.gives.sum, owed=now.owed)
        case Entitlement.Stopped(at=at) | Entitlement.Resumed(at=at) | Entitlement.ReturnUndone(at=at) if (
            now.ground and now.since
        ):
            return GrantStopped(happened_at=at, ground=now.ground, since=now.since, owed=now.owed)
        case Entitlement.Resumed(at=at):
            return GrantResumed(happened_at=at)
        case Entitlement.Returned(sum=sum_, at=at):
            return MoneyReturned(happened_at=at, sum=sum_, owed=now.owed)
    return None
