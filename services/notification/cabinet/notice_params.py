"""What a notice may tell of what was decided, and by whom."""

from typing import Any

from services.notification.cabinet.titles import ground_title
from shared.case.benefit_texts import describe_benefit
from shared.case.case import Case
from shared.contracts.commission import (
    ApplicationDecided,
    ApplicationDetermined,
    ProtocolDrawn,
)
from shared.contracts.common import CaseFact
from shared.contracts.intake import (
    ApplicationRefused,
)


def notice_params(case: Case, notice: CaseFact) -> dict[str, Any]:
    """What any notice may tell of the decisions that stand: ground and reasons of a refusal, the protocol. One that
    crossed a correction keeps telling the determination that it rested on."""
    params: dict[str, Any] = {"number": case.registered.number, "body": decision_maker_title(case)}
    if refused := _latest_effective_event(case, ApplicationRefused):
        params |= {"ground": ground_title(case.procedure, refused.ground), "reasons": refused.reasons.text}
    grounds = (case.events[ground].body for ground in notice.grounds if ground in case.events)
    if determined := next((body for body in grounds if isinstance(body, ApplicationDetermined)), None):
        params["body"] = case.procedure.provider.title.by_language
        ground = {"ground": ground_title(case.procedure, determined.ground)} if determined.ground else {}
        params |= {**ground, **({"reasons": determined.reasons.text} if determined.reasons else {})}
        params |= describe_benefit(case.procedure, determined.gives) if determined.gives else {}
        params |= {"goods": determined.in_kind.text} if determined.in_kind else {}
    if drawn := _latest_effective_event(case, ProtocolDrawn):
        params["protocol"] = drawn.number
    if decided := _latest_effective_event(case, ApplicationDecided):
        params.setdefault("reasons", decided.reasons.text)  # whoever decided on it may have said more
        params["protocol_day"] = case.format_local_time(decided.happened_at)
    return params


def decision_maker_title(case: Case) -> dict[str, str]:
    """Who decides: the body, else the provider."""
    return (case.procedure.body or case.procedure.provider).title.by_language


def _latest_effective_event(case: Case, kind: type[Any]) -> Any:
    """The newest fact of this event that counts."""
    matching = [
        f for f in case.progress.effective_events if isinstance(f.body, kind) and f not in case.progress.late_events
    ]
    return max(matching, key=lambda f: f.version).body if matching else None
