"""Collects the commands that are available to the caller for an application or a sitting, from all packages."""

from collections import defaultdict
from collections.abc import Mapping
from decimal import Decimal
from typing import Any
from uuid import UUID

from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.eligibility import list_possible_benefits
from services.commission.benefits.entitlement.payout import plan_payout
from services.commission.body.access import load_deciding_body
from services.commission.contract.access import is_contract_visible
from services.commission.contract.available_commands import (
    offer_contract_commands,
    offer_to_enter_missing_contract_details,
)
from services.commission.contract.domain import GrantContract, contract_stream_id
from services.commission.decisions.determination.available_commands import offer_grant_or_refuse_commands
from services.commission.decisions.reduction.available_commands import offer_to_undo_reductions
from services.commission.decisions.result.available_commands import offer_result_document_commands
from services.commission.decisions.result.domain import result_stream_id
from services.commission.decisions.review.available_commands import (
    offer_recalculation_and_review,
    show_causes_on_grant_forms,
)
from services.commission.decisions.review.domain import ReviewLog
from services.commission.payments.contract.available_commands import offer_contract_money_commands
from services.commission.payments.demand.available_commands import offer_to_lift_demands
from services.commission.payments.payment.confirmation_commands import add_confirmation_commands
from services.commission.payments.payment.entitlement_available_commands import offer_entitlement_commands
from services.commission.payments.payment.list_available_commands import offer_recipient_list_commands
from services.commission.payments.payment.replaced_lines import list_replaced_lines
from services.commission.projections import CommissionCaseEntry, get_scheduled_sitting_id, query_commission_case_entries
from services.commission.sitting.access import load_cases
from services.commission.sitting.agenda_available_commands import (
    format_case_label_for_agenda_choice,
    offer_agenda_commands,
    offer_command_to_convene_sitting,
)
from services.commission.sitting.available_commands import (
    offer_agenda_item_corrections,
    offer_member_commands,
    offer_secretary_commands,
    offer_to_add_protocol_scan,
)
from services.commission.sitting.competition.available_commands import offer_ranking_commands, offer_scoring_commands
from services.commission.sitting.grounds import add_refusal_ground_fields
from services.commission.sitting.hearings.available_commands import offer_refusal_hearing_commands
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaItem
from services.commission.sitting.sum_available_commands import offer_commands_to_propose_grant_sum
from services.commission.sitting.tenge import convert_to_tenge, load_monthly_calculation_index_by_act
from shared.case.case import Case
from shared.case.money.payment_details import pays_by_contract
from shared.case.people.representation import can_act_for_applicant
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.time_limits import list_suspend_resume_extend_commands


async def offer_application_commands(
    work: UnitOfWork, case: Case, caller: Caller, language: Language, *, is_specimen: bool
) -> list[CandidateCommand]:
    offers = await offer_command_to_convene_sitting(work, case, caller, language)
    if (scheduled := get_scheduled_sitting_id(case)) and not _is_protocol_final(case):
        sitting = await work.load_aggregate(Sitting, Sitting.create_id(scheduled))
        offers += await offer_sitting_commands(work, sitting, caller, language, sitting.items[case.application])
    contract = await work.find_aggregate(GrantContract, contract_stream_id(case.application))
    if contract and is_contract_visible(case, contract, to_applicant=can_act_for_applicant(case, caller, work.now)):
        offers += await offer_to_enter_missing_contract_details(work, case, contract, caller, language)
        offers += [offer async for offer in offer_contract_commands(work, case, contract, caller)]
    if contract:
        offers += await offer_contract_money_commands(work, case, contract, language)
    offers += [offer async for offer in offer_result_document_commands(work, case, language, is_specimen=is_specimen)]
    offers += await offer_recipient_list_commands(work, case)
    offers += await _offer_decision_and_benefit_commands(work, case, language)
    offers += offer_to_lift_demands(case, language)
    offers += list_suspend_resume_extend_commands(case, language)
    if case.procedure.gives is None and not pays_by_contract(case.procedure):
        return offers
    return await add_confirmation_commands(
        work, caller, case.registered.provider, offers, lambda queued: queued.application == case.application, language
    )


def list_streams_of_application(application: UUID) -> list[str]:
    """Return the streams that `offer_application_commands` reads for most cases, so that one query can load them."""
    builders = (contract_stream_id, result_stream_id, Entitlement.create_id, ReviewLog.create_id)
    return [build(application) for build in builders]


def _is_protocol_final(case: Case) -> bool:
    """The sitting then has no command for this case, and need not be loaded."""
    steps = [*case.get_steps_of_kind("sign-protocol"), *case.get_steps_of_kind("approve-protocol")]
    return bool(steps) and all(case.progress.get_step_completion(step.code) for step in steps)


async def _offer_decision_and_benefit_commands(
    work: UnitOfWork, case: Case, language: Language
) -> list[CandidateCommand]:
    """Return the available commands for an official's decision on an application and for the benefit that it
    granted.
    """
    today, gives = case.calendar.to_local_date(work.now), case.procedure.gives
    offers = await offer_grant_or_refuse_commands(work, case, language)
    offers = await show_causes_on_grant_forms(work, case, offers, language)
    entitlement = await work.find_aggregate(Entitlement, Entitlement.create_id(case.application)) if gives else None
    if entitlement:
        offers += await offer_to_undo_reductions(work, case, entitlement, language)
        payout = await plan_payout(work, case, entitlement, today)
        lines = await list_replaced_lines(work, case.registered.provider, entitlement)
        offers += offer_entitlement_commands(await load_chain(work, case, entitlement), payout, lines, language)
    return offers + await offer_recalculation_and_review(work, case, today, language)


async def offer_sitting_commands(
    work: UnitOfWork, sitting: Sitting, caller: Caller, language: Language, selected_item: AgendaItem | None = None
) -> list[CandidateCommand]:
    """Return the available commands for a sitting and for the agenda items now under consideration.

    If `selected_item` is given, use that agenda item instead. Once the sitting's protocol is final, the only remaining
    command adds files to the protocol's scan.
    """
    if sitting.end_reason:
        return []
    scan_offers = [] if selected_item else await _offer_add_protocol_scan_command(work, sitting, caller)
    if sitting.protocol and sitting.protocol.is_final:
        return scan_offers
    body, items = (
        await load_deciding_body(work, sitting.body),
        [selected_item] if selected_item else sitting.current_agenda_items,
    )
    offers = await offer_agenda_commands(work, sitting, body, caller, items, language)
    offers += offer_member_commands(sitting, items, caller.account)
    offers += await offer_scoring_commands(work, sitting, items, caller.account, language)
    if body.is_secretary(caller.account, sitting.to_local_date(work.now)):
        names = defaultdict(lambda: "–", {a: name.text for a, name in body.names.items() if name.text})
        decided = [item for item in sitting.active_agenda_items if item.vote_count]
        docket = await query_commission_case_entries(work.store, [item.application for item in (*items, *decided)])
        titles = defaultdict(
            lambda: "–", {a: format_case_label_for_agenda_choice(e.summary, language) for a, e in docket.items()}
        )
        current = {item.application: docket[item.application] for item in items if item.application in docket}
        benefit_choices = await _load_benefit_choices(work, sitting, current, language)
        offers += offer_secretary_commands(sitting, items, names, titles, benefit_choices, body.without_account)
        offers += await offer_commands_to_propose_grant_sum(work, sitting, items)
        offers += await offer_ranking_commands(work, sitting, selected_item, names, language)
        offers += offer_agenda_item_corrections(sitting, selected_item, names) if selected_item else ()
        offers += await offer_refusal_hearing_commands(work, sitting, selected_item, language) if selected_item else ()
        offers = await add_refusal_ground_fields(work, sitting, offers, language)
    return offers + scan_offers


async def _offer_add_protocol_scan_command(
    work: UnitOfWork, sitting: Sitting, caller: Caller
) -> list[CandidateCommand]:
    if not (sitting.protocol and sitting.protocol.scans):
        return []
    body = await load_deciding_body(work, sitting.body)
    return (
        [offer_to_add_protocol_scan(sitting)]
        if body.is_secretary(caller.account, sitting.to_local_date(work.now))
        else []
    )


async def _load_benefit_choices(
    work: UnitOfWork, sitting: Sitting, docket: Mapping[UUID, CommissionCaseEntry], language: Language
) -> dict[UUID, dict[str, str]]:
    """Return the benefits that a commission can propose for each application, as labels by benefit code.

    The benefits are sorted as in the legal act. The read model stores them as JSON, which loses the order of keys.
    """
    acts = [entry.summary["act"] for entry in docket.values() if entry.summary["gives"]]
    index_by_act = await load_monthly_calculation_index_by_act(work, acts, sitting.to_local_date(sitting.starts_at))
    cases = await load_cases(work, [application for application, entry in docket.items() if entry.summary["gives"]])
    possible = {(case.application, one.code) for case in cases for one in await list_possible_benefits(work, case)}
    return {
        application: {
            code: _format_benefit_choice_label(benefit, index_by_act.get(entry.summary["act"]), language)
            for code, benefit in sorted(entry.summary["gives"].items(), key=lambda pair: pair[1]["place"])
            if (application, code) in possible
        }
        for application, entry in docket.items()
    }


def _format_benefit_choice_label(benefit: Mapping[str, Any], index: Decimal | None, language: Language) -> str:
    label: str = benefit["choice"][language]
    tenge = convert_to_tenge(benefit["most"], "mci", index) if benefit["unit"] == "mci" else None
    return f"{label} – {format_money(tenge)}\N{NO-BREAK SPACE}₸" if tenge else label
