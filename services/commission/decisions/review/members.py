"""Finds what was reported about a household's members, or withdrawn, and is not reflected in its benefit."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.grant_coverage import load_grants
from services.commission.benefits.entitlement.payer import PayingProvider, load_payer
from services.commission.benefits.entitlement.recipient import BenefitRecipient, ReasonToStopBenefits
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from services.commission.decisions.recalculation.facts import Edits, FactKey, Facts, list_members, select_row
from services.commission.decisions.review.causes import Cause, CauseKind
from services.commission.decisions.review.changed_answers import AnswerHistory
from shared.calendar.deadline import add_months
from shared.case.case import Case
from shared.case.money.coverage import find_origin_of_payment
from shared.case.money.payment_status import list_payment_months
from shared.case.money.recalculations import find_household_of_month, get_current_benefit
from shared.contracts.intake import Relative
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE


def collect_members(history: AnswerHistory) -> dict[str, Relative]:
    """Return everybody who was a member at some time, by pseudonym."""
    versions = [facts for before, change in history.changes for facts in (before, change.facts)]
    kept = {mark: member for members in history.kept_members.values() for mark, member in members.items()}
    return kept | {member.mark: member for facts in (*versions, history.decided) for member in list_members(facts)}


async def load_kept_members(work: UnitOfWork, case: Case, entitlement: Entitlement) -> dict[date, dict[str, Relative]]:
    kept = [payment for payment in entitlement.gives.schedule or () if payment.kept]
    chain = await load_grants(work, case, entitlement) if kept else []
    members = {}
    for payment in kept:
        grant, month = find_origin_of_payment(chain, payment.month)
        members[payment.month] = {member.mark: member for member in find_household_of_month(grant.case, month)}
    return members


async def find_member_causes(
    work: UnitOfWork, case: Case, history: AnswerHistory, facts: Mapping[date, Facts], last_day: date
) -> list[Cause]:
    """A circumstance that arose after `last_day` does not concern the benefit."""
    members = collect_members(history) if case.procedure.form.find_field(HOUSEHOLD_ROWS_CODE) else {}
    causes: list[Cause] = []
    for mark, recipient in (await load_benefit_recipients(work, case.registered.provider, list(members))).items():
        if recipient.circumstances or recipient.lifted:
            payer = await load_payer(work, case.registered.provider)
            reports = _MemberReports(case, payer, history, facts, members[mark], recipient)
            causes += [*reports.iter_withdrawn(), *reports.iter_standing(last_day)]
    return causes


@dataclass(frozen=True, slots=True)
class _MemberReports:
    case: Case
    payer: PayingProvider
    history: AnswerHistory
    facts: Mapping[date, Facts]
    member: Relative
    recipient: BenefitRecipient

    @property
    def row(self) -> FactKey:
        return FactKey(HOUSEHOLD_ROWS_CODE, self.member.mark)

    def iter_standing(self, last_day: date) -> Iterator[Cause]:
        """The official names the first month without the member: that of the circumstance, or the next."""
        for reason in (reason for reason in self._list_standing() if reason.since <= last_day):
            first = reason.since.replace(day=1)
            months = [month for month in self.facts if month >= first and self._is_member_in(month)]
            if months != [first] or add_months(first, 1) not in self.facts:
                cause = self._build_cause("member-reported", reason, {month: {self.row: None} for month in months})
                # A review that was closed while no later month had a sum for the member opens again when one has.
                later = (month for month in months if month > first and self._is_counted_in(month))
                stakes = "" if self._has_sum_in(later) else " unpaid"
                yield replace(cause, origin=cause.origin + stakes, left_on=reason.since)

    def _has_sum_in(self, months: Iterable[date]) -> bool:
        gives = get_current_benefit(self.case)
        return bool(gives and set(months).intersection(list_payment_months(gives)))

    def iter_withdrawn(self) -> Iterator[Cause]:
        """Bring back a member whom the latest change of their membership removed after the circumstance arose."""
        changes = [(old, new) for old, new in self.history.changes if (self.row in old) != (self.row in new.facts)]
        if not changes or self.row not in changes[-1][0]:
            return
        before, removal = changes[-1]
        if self.member.mark in removal.left_out:  # `member-freed` brings them back, without the covered months.
            return
        row = select_row(before, self.member.mark)
        until = min((reason.since.replace(day=1) for reason in self._list_standing()), default=date.max)
        for reason, lifting in self.recipient.lifted.items():
            arose = reason.since.replace(day=1)
            lifted = self.case.calendar.to_local_date(lifting.at).replace(day=1)
            # A reduction can be announced before the report is withdrawn, and decided afterwards.
            if arose <= removal.since and (removal.at <= lifting.at or removal.since <= add_months(arose, 1)):
                months = (month for month in self.facts if (arose if lifting.mistaken else lifted) <= month < until)
                edits = {month: row for month in months if self.row not in self.facts[month]}
                yield self._build_cause("report-withdrawn", reason, edits)

    def _is_member_in(self, month: date) -> bool:
        """Another cause may add the member. It may also remove them, but only this one says why."""
        return self.row in self.facts[month] or self._is_counted_in(month)

    def _is_counted_in(self, month: date) -> bool:
        return self.row in self.history.facts[month] or self.member.mark in self.history.kept_members.get(month, {})

    def _list_standing(self) -> list[ReasonToStopBenefits]:
        """Leave out a temporary circumstance from before the person joined, because officials then saw newer facts."""
        additions = (new.since for old, new in self.history.changes if self.row in new.facts and self.row not in old)
        joined = max([self.case.calendar.to_local_date(self.case.applied_at), *additions])
        permanent = self.payer.permanent_grounds
        return [one for one in self.recipient.circumstances if one.ground in permanent or one.since >= joined]

    def _build_cause(self, kind: CauseKind, reason: ReasonToStopBenefits, edits: dict[date, Edits]) -> Cause:
        ground = self.payer.stop_grounds.get(reason.ground, reason.ground)
        params: dict[str, object] = {"name": self.member.name.text, "ground": ground, "day": reason.since}
        return Cause(kind, f"{self.member.mark} {reason.ground} {reason.since}", edits, params)
