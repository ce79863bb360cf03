"""The simulation's own record of what reached whom. It uses none of the product's code for deliveries or deadlines."""

import json
from calendar import monthrange
from collections import Counter
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from typing import NamedTuple
from uuid import UUID, uuid5

from tests.simulation.acts import FEE_STEP
from tests.simulation.mail import MailServer
from tests.simulation.model.law import add_months
from tests.simulation.moves import Move
from tests.simulation.office import BUDGET_YEARS, INTAKE, Json
from tests.simulation.violations import require
from tests.simulation.world import KnownCase, World
from tests.support.law_today import ALMATY

RIGHT_BY_NOTICE = {
    "RefusalIntended": "refusal",
    "RevocationIntended": "revocation",
    "ReductionIntended": "reduction",
    "DemandIntended": "demand",
    "CorrectionsAsked": "corrections",
    "ContractDrawn": "contract",
}
HEARINGS = ("refusal", "revocation", "reduction", "demand")
WORKING_DAYS_BY_RIGHT = {**dict.fromkeys(HEARINGS, 3), "corrections": 2, "documents": 3, "contract": 10, "report": 10}
MONTHS_TO_COMPLAIN = 3
END_OF_WORK = time(18)


class Delivery(NamedTuple):
    day: date
    way: str


class Notice(NamedTuple):
    id: str
    sent_on: date


def parse_day(instant: str) -> date:
    return datetime.fromisoformat(instant).astimezone(ALMATY).date()


def add_working_days(day: date, count: int, days_off: set[date]) -> date:
    while count:
        day += timedelta(days=1)
        count -= day not in days_off
    return day


def _build_report_key(case: KnownCase, event: Json) -> tuple[str, str]:
    return f"{case.name}, review {event['review']}", "report"


@dataclass
class NoticeRecord:
    """Checks each right that an applicant loses to a time limit.

    - `cabinets`: since when each account can log in.
    - `known_cabinets`: the day by which every service knew that the account can log in.
    - `limits`: the notice that started a time limit, by the case's name and the right. Each report has its own.
    - `crossed`: the rights that the last command took too early, by the notice whose record was still on its way.
    - `situations`: counts what the history has met.
    """

    world: World
    mail: MailServer
    cabinets: dict[str, date] = field(default_factory=dict)
    known_cabinets: dict[str, date] = field(default_factory=dict)
    limits: dict[tuple[str, str], Notice] = field(default_factory=dict)
    crossed: dict[str, str] = field(default_factory=dict)
    moved_days: set[date] = field(default_factory=set)
    situations: Counter[str] = field(default_factory=Counter)
    _hand_overs: dict[str, Delivery] = field(default_factory=dict)
    _recorded: set[str] = field(default_factory=set)
    _papers: dict[str, date] = field(default_factory=dict)
    _replies: dict[str, date] = field(default_factory=dict)
    _questions: set[str] = field(default_factory=set)
    _contestable: dict[str, Notice] = field(default_factory=dict)
    _records_in_transit: set[str] = field(default_factory=set)
    _seen_events: int = 0

    def note_command(self, move: Move, offer: Json, body: Json) -> None:
        self.crossed.clear()
        if move.do not in ("record-hand-over", "correct-hand-over", "correct-delivery"):
            return
        is_explained = body["way"] not in ("refused", "not-found", "retracted") or body.get("note")
        require(is_explained, "excuse-without-reason", f"{body['way']} was recorded without a note")
        notice = offer["item"]
        self._recorded.add(notice)
        self._records_in_transit.add(notice)
        record = Delivery(date.fromisoformat(body["on"]), body["way"])
        if self._hand_overs.pop(notice, None) != record:  # A new record voids the earlier letters and e-mails.
            self._papers.pop(notice, None)
            self.mail.accepted.pop(notice, None)
        if record.way != "retracted":
            self._hand_overs[notice] = record
        self.situations[f"recorded: {body['way']}"] += 1

    def find_delivery(
        self, notice: Notice, cabinet_since: date | None, *, before_last_mail: bool = False
    ) -> Delivery | None:
        """Return an official's record, or else the first delivery. `not-found` yields to any delivery."""
        hand_over = self._hand_overs.get(notice.id)
        if hand_over and hand_over.way != "not-found":
            return hand_over
        is_unsent = before_last_mail and notice.id in self.mail.just_accepted
        day_by_way = {
            "cabinet": cabinet_since,
            "email": None if is_unsent or notice.id in self._questions else self.mail.accepted.get(notice.id),
            "paper": self._papers.get(notice.id),
            "reply": self._replies.get(notice.id),
        }
        deliveries = [Delivery(max(day, notice.sent_on), way) for way, day in day_by_way.items() if day]
        return min(deliveries, default=hand_over)

    async def fetch_days_off(self) -> set[date]:
        years = [
            await self.world.office.find("operator", f"{INTAKE}/calendars/kz-2015/years/{y}") for y in BUDGET_YEARS
        ]
        return {date.fromisoformat(day) for year in years for day in year["days_off"]}

    async def follow_events(self) -> None:
        system = self.world.office.system
        for row in system.network.published[self._seen_events :]:
            if case := self.world.find_case(row.subject):
                data = json.loads(row.data)
                event = data | {"type": row.type, "outcome": (data.get("step") or data).get("outcome")}
                await self._check_event(case, event)
                self._note_notice(case, event, Notice(str(row.id), parse_day(data["happened_at"])))
                self._note_delivery(case, event, str(row.id))
        self._seen_events = len(system.network.published)
        if system.is_settled:
            self._records_in_transit.clear()
            self.known_cabinets = dict.fromkeys(self.cabinets, self.world.today) | self.known_cabinets

    def _note_notice(self, case: KnownCase, event: Json, notice: Notice) -> None:
        earlier_draft = self.limits.get((case.name, "contract")) if event["type"] == "ContractDrawn" else None
        # A redraft is not e-mailed again. The earlier e-mail serves it, unless an official has made a record.
        if earlier_draft and earlier_draft.id in self.mail.accepted.keys() - self._recorded:
            self.mail.accepted[notice.id] = self.mail.accepted[earlier_draft.id]
        match event:
            case {"type": name} if name in RIGHT_BY_NOTICE:
                self.limits[case.name, RIGHT_BY_NOTICE[name]] = notice
            case {"type": "ApplicationRegistered" | "ApplicationAdmitted"} if case.kind == "grant":
                self.limits[case.name, "documents"] = notice._replace(id=str(uuid5(UUID(case.id), FEE_STEP)))
            case {"type": "ObligationReminded", "is_overdue": False} | {
                "type": "ObligationReviewed",
                "outcome": "returned",
            }:
                self.limits[_build_report_key(case, event)] = notice
            case {"type": "ObligationReviewed", "outcome": "breached"}:
                self.limits.pop(_build_report_key(case, event), None)
            case {"type": "MessagePosted"}:  # Its e-mail lacks the text.
                self._questions.add(notice.id)
            case {"type": "PackageCorrected"}:
                del self.limits[case.name, "corrections"]
            case {"type": "ContractSigned" | "ContractPartySigned", "step": {"part": "applicant"}}:
                self.limits.pop((case.name, "contract"), None)
            case {"type": "GrantStopped" | "GrantRevoked" | "BenefitRecalculated" | "RepaymentDemanded"}:
                self._contestable[notice.id] = notice
            case {"type": "ApplicantNotified", "outcome": "granted" | "refused"}:
                self._contestable[case.name] = notice
                if invitation := self.limits.get((case.name, "contract")):  # It is sent only with the decision.
                    self.limits[case.name, "contract"] = invitation._replace(sent_on=notice.sent_on)

    def _note_delivery(self, case: KnownCase, event: Json, event_id: str) -> None:
        match event:
            case {"type": "ApplicantNotified", "channel": "paper"} if not event.get("awaits_hand_over"):
                self._papers[event_id] = parse_day(event["happened_at"])
            case {"type": "AnnouncementDelivered" | "RevocationNoticeDelivered"}:
                self._papers[event["announcement"]] = parse_day(event["told_at"])
                reduction = self.limits.get((case.name, "reduction"))
                if reduction and reduction.id == event["announcement"]:  # Intake records it, and commission decides.
                    self._records_in_transit.add(reduction.id)
            case {"type": "ApplicantObjected" | "HearingWaived"}:
                self._replies.setdefault(event["announcement"], parse_day(event["happened_at"]))

    async def _check_event(self, case: KnownCase, event: Json) -> None:
        if event["type"] == "ComplaintRegistered" and event["late"]:
            notice = self._contestable.get(case.name if event["about"] == "decision" else event["contested"])
            await self._check_loss(case, "complaint", notice)
        if event["type"] == "DemandIntended" and event["review"] and not self._records_in_transit:
            await self._check_loss(case, "report", self.limits.get(_build_report_key(case, event)))
        if event.get("refusing_step") == "check" and not self._records_in_transit:
            await self._check_loss(case, "corrections", self.limits.get((case.name, "corrections")))
        for right in self._list_lost_rights(event):
            await self._check_loss(case, right, self.limits.pop((case.name, right), None))

    def _list_lost_rights(self, event: Json) -> list[str]:
        match event:
            case {"type": "ApplicationRefused"}:
                return ["refusal", "corrections"]
            case {"type": "ApplicationDetermined" | "ProtocolApproved", "outcome": "refused"}:
                return ["refusal"]
            case {"type": "GrantRevoked"}:
                return ["revocation"]
            case {"type": "BenefitRecalculated", "announcement": str()}:
                return ["reduction"]
            case {"type": "RepaymentDemanded"}:
                return ["demand"]
            case {"type": "PapersBrought", "outcome": "missed"}:
                return ["documents"]
            case {"type": "CaseClosed"} if not (event.get("complaint") or event.get("revocation")):
                return ["contract"]
        return []

    async def _check_loss(self, case: KnownCase, right: str, notice: Notice | None) -> None:
        """A service cannot obey what has not reached it. If a decision crosses a hand-over, the head must review it."""
        if notice is None:
            return
        cabinet_since = self.cabinets.get(case.applicant, date.max)
        could_log_in = cabinet_since <= notice.sent_on  # A cabinet that is opened later delivers nothing.
        delivery = self.find_delivery(notice, cabinet_since if could_log_in else None, before_last_mail=True)
        end = delivery and await self._count_time_limit(right, delivery.day)
        is_over = end and (notice.id in self._replies or self.world.office.system.clock.at >= end)
        if not is_over and notice.id in self._records_in_transit:
            self.crossed[notice.id] = right
            return
        require(delivery, f"lost-untold {right}", f"the notice of {notice.sent_on} in {case.name} has reached nobody")
        require(is_over, f"lost-early {right}", f"{case.name} was told on {delivery.day}, and had until {end}")
        self.situations[f"lost: {right}{' by protocol' if right == 'refusal' and case.sitting else ''}"] += 1
        self.situations[f"lost after: {delivery.way}"] += 1
        self.situations["lost after a late delivery"] += delivery.day > notice.sent_on

    async def _count_time_limit(self, right: str, told_on: date) -> datetime:
        """A hearing may end on its last day. A moved day counts as a working day, because a stated deadline stays."""
        days_off = await self.fetch_days_off() - self.moved_days
        if right == "complaint":
            month = add_months(told_on, MONTHS_TO_COMPLAIN)
            same_day = month.replace(day=min(told_on.day, monthrange(month.year, month.month)[1]))
            last_day = add_working_days(same_day - timedelta(days=1), 1, days_off)
        else:
            last_day = add_working_days(told_on, WORKING_DAYS_BY_RIGHT[right], days_off)
        return datetime.combine(last_day, time() if right in HEARINGS else END_OF_WORK, ALMATY)
