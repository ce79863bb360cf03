"""Records the results of many agenda items in one command, under the same rules as the commands for one item."""

from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.body.access import load_deciding_body
from services.commission.body.members_without_account import wrap_member_texts_as_personal_data
from services.commission.sitting.access import load_sitting_as_secretary, require_benefit_proposed_for_granted_items
from services.commission.sitting.commands import AgendaItemResult, RecordSittingResults
from services.commission.sitting.conclusions import get_latest_expert_conclusion_digest
from services.commission.sitting.conflicts import find_conflicts_of_interest, recuse_members_with_conflict_of_interest
from services.commission.sitting.decisions import (
    check_decisions_and_apply_their_effects,
    check_refusal_grounds_and_update_budgets,
)
from services.commission.sitting.grounds import record_calculation_of_item
from services.commission.sitting.handlers import take_roll_call
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.refusals import (
    DecisionReasonsRequired,
    DeferredItemHasVotes,
    ItemListedTwice,
    NoQuorum,
    NotADecidingBodyMember,
    SittingDidNotTakePlace,
)
from services.commission.sitting.model.voting import MemberVoteChoice
from services.commission.sitting.proposal import calculate_recurring_proposal, set_proposed_benefit_or_sum_on_item
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.imported_household import require_income_of_whole_family
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Refused, raise_combined_request_errors
from shared.texts.languages import Language, choose_official_language
from shared.texts.texts import get_display_name_for_code
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext
from shared.web.language import RequestLanguage

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/sittings/{sitting}/results", tags=["sittings"])


@router.command(
    "",
    "Record the results of several items, all or none",
    roles=[Role.SECRETARY],
    name="record_sitting_results",
    description="Record the voting results of several agenda items at once. If one row is invalid, none is recorded."
    "\n\nEach invalid row is listed in `errors`, with a pointer such as `/items/3/count`.",
)
async def record_results(
    work: UnitOfWork,
    acting: ActorContext,
    sitting_id: UUID,
    command: RecordSittingResults,
    language: RequestLanguage,
    issuer: DocumentIssuer,
) -> str:
    sitting = await apply_results_table_to_sitting(work, acting, sitting_id, command, language)
    decided = [row.application for row in command.items if not row.deferred]
    await check_decisions_and_apply_their_effects(work, issuer, sitting, decided, command.resolve_action_time(work))
    return str(sitting_id)


async def apply_results_table_to_sitting(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: RecordSittingResults, language: Language
) -> Sitting:
    """Apply the secretary's table of results to the sitting without committing, and return the changed sitting.

    Every row is checked, so that the secretary learns of all mistakes at once. Each error points to its row. Default
    notes and reasons are written in `language`.
    """
    at = command.resolve_action_time(work)
    sitting, body = await load_sitting_as_secretary(work, sitting_id, acting)
    _require_one_row_per_agenda_item(command.items)
    if sitting.end_reason:
        raise SittingDidNotTakePlace
    if command.present is not None:
        with _attach_errors_to_request_field("/present"):
            await take_roll_call(work, acting, sitting, body, command.present, at)
            if not (roll := sitting.roll_call).quorum:  # Only the roll call's own command may end the sitting.
                raise NoQuorum(members=len(roll.composition.members), present=len(roll.present))
    seated = body.get_membership_on_day(sitting.to_local_date(sitting.roll_call.at)).members
    recorder = _SittingResultsRecorder(work, language, sitting, seated, at)
    await _apply_to_rows_and_collect_errors(command.items, recorder.record_agenda_item_result)
    work.save_aggregate(sitting)
    await _apply_to_rows_and_collect_errors(command.items, recorder.check_refusal_ground_or_earmark_sum)
    return sitting


def _require_one_row_per_agenda_item(rows: Iterable[AgendaItemResult]) -> None:
    first_index: dict[UUID, int] = {}
    raise_combined_request_errors(
        ItemListedTwice().attach_to_field(f"/items/{index}/application")
        for index, row in enumerate(rows)
        if first_index.setdefault(row.application, index) != index
    )


async def _apply_to_rows_and_collect_errors(
    rows: Iterable[AgendaItemResult], action: Callable[[AgendaItemResult], Awaitable[None]]
) -> None:
    errors = []
    for index, row in enumerate(rows):
        try:
            await action(row)
        except Refused as refused:
            errors.append(refused.attach_to_field(f"/items/{index}{refused.field.removeprefix('/at')}"))
    raise_combined_request_errors(errors)


@contextmanager
def _attach_errors_to_request_field(field: str) -> Iterator[None]:
    """Attach any refusal raised inside the block to this field of the request, unless the refusal already names a field."""
    try:
        yield
    except Refused as refused:
        refused.attach_to_field(refused.field or field)
        raise


@dataclass(frozen=True, slots=True)
class _SittingResultsRecorder:
    """Records the rows of the secretary's table of results, one per agenda item, in a sitting.

    `seated` lists the members who still hold their seat on the day of the sitting.
    """

    work: UnitOfWork
    language: Language
    sitting: Sitting
    seated: tuple[UUID, ...]
    at: datetime

    async def record_agenda_item_result(self, row: AgendaItemResult) -> None:
        with _attach_errors_to_request_field("/application"):
            self.sitting.get_agenda_item(row.application)
            case = await load_case(self.work, row.application)
            case.require_case_not_ended()
        if row.deferred:
            if row.votes:
                raise DeferredItemHasVotes
            self.sitting.remove_agenda_item(row.application, "taken-off", self.work.now)
            return
        with _attach_errors_to_request_field("/votes"):
            require_income_of_whole_family(case)
        await self._record_recusals(row, case)
        note = self.sitting.as_personal_data(row.application, row.note or self._get_standard_protocol_phrase("note"))
        self.sitting.discuss_agenda_item(row.application, note, self.at, get_latest_expert_conclusion_digest(case))
        with _attach_errors_to_request_field("/what" if case.procedure.gives else "/sum"):
            await self._record_proposed_benefit_or_sum(row, case)
        with _attach_errors_to_request_field("/votes"):
            await self._record_votes_and_close(row, case)
        with _attach_errors_to_request_field("/what"):
            await require_benefit_proposed_for_granted_items(self.work, self.sitting, [row.application])
        self._require_reasons_unless_unanimous(row)
        for kind in ("sit", "decide"):
            case.validate_step_completion_time(self.at, self.work.now, case.get_current_step(kind).code)

    async def check_refusal_ground_or_earmark_sum(self, row: AgendaItemResult) -> None:
        """Check the legal ground of a refused agenda item, or earmark a granted item's sum in the budgets.

        Rows are checked in order, so earlier rows get the money first.
        """
        with _attach_errors_to_request_field("/sum"):
            await check_refusal_grounds_and_update_budgets(
                self.work, self.sitting, [await load_case(self.work, row.application)], self.at
            )

    async def _record_recusals(self, row: AgendaItemResult, case: Case) -> None:
        conflicts = await find_conflicts_of_interest(self.work, self.sitting, [case])
        recuse_members_with_conflict_of_interest(self.sitting, conflicts, self.language)
        standard = self._get_standard_protocol_phrase("recusal")
        reasons = row.recused if isinstance(row.recused, Mapping) else dict.fromkeys(row.recused, standard)
        body = await load_deciding_body(self.work, self.sitting.body)
        texts = await wrap_member_texts_as_personal_data(self.work, body, dict(reasons))
        with _attach_errors_to_request_field("/recused"):
            for member, reason in texts.items():
                self.sitting.recuse_member(row.application, member, reason)

    async def _record_proposed_benefit_or_sum(self, row: AgendaItemResult, case: Case) -> None:
        """Record the benefit or sum that a row of results proposes. If the row names none, the earlier proposal stays."""
        if (row.what, row.count, row.sum) != (None, None, None):
            earlier = self.sitting.get_agenda_item(row.application).proposed
            what = row.what or (earlier.what if earlier else None)
            await set_proposed_benefit_or_sum_on_item(self.work, self.sitting, case, what, row.count, row.sum)

    async def _record_votes_and_close(self, row: AgendaItemResult, case: Case) -> None:
        """Record the votes in a row of results, and close the vote. A member who has lost their seat counts as not voting."""
        item = self.sitting.get_agenda_item(row.application)
        waiting = [member for member in self.sitting.list_voters(item) if member not in item.votes]
        unseated = [member for member in waiting if member not in self.seated]
        hands = row.votes if isinstance(row.votes, Mapping) else {m: row.votes for m in waiting if m in self.seated}
        for member, choice in hands.items():
            if member not in unseated:
                self.sitting.record_raised_hand(row.application, member, choice)
            elif choice is not MemberVoteChoice.ABSTAIN:
                raise NotADecidingBodyMember
        reasons = self.sitting.as_personal_data(
            row.application, row.reasons or self._get_standard_protocol_phrase("unanimous")
        )
        latest_conclusion = get_latest_expert_conclusion_digest(case)
        calculated = await calculate_recurring_proposal(self.work, self.sitting, case)
        self.sitting.close_vote(
            row.application, reasons, self.at, unseated, latest_conclusion, row.conclusion, row.ground, calculated
        )
        await record_calculation_of_item(self.work, self.sitting, case, self.at)

    def _require_reasons_unless_unanimous(self, row: AgendaItemResult) -> None:
        count = self.sitting.get_agenda_item(row.application).vote_count
        if row.reasons is None and count and (count.against or count.abstained):
            raise DecisionReasonsRequired

    def _get_standard_protocol_phrase(self, code: str) -> str:
        """Return a default text for the protocol, in Russian or else Kazakh. A protocol is never written in English."""
        return get_display_name_for_code("sitting-record", code, choose_official_language(self.language))
