"""Derives the messages to the applicant from a case's events: which events get a message, its template and parameters.

The text itself is rendered when the message is read.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime
from decimal import Decimal
from typing import Any

from services.notification.cabinet.coming_money import describe_coming_grant
from services.notification.cabinet.complaints import select_complaint_message
from services.notification.cabinet.hearing import select_hearing_message
from services.notification.cabinet.notice_params import (
    build_decision_params,
    build_how_to_complain_params,
    get_decision_maker_title,
)
from services.notification.cabinet.obligation_messages import select_obligation_message
from services.notification.cabinet.payment_messages import (
    find_event_prompting_bank_account_request,
    format_money_for_message,
    select_payment_message,
)
from services.notification.cabinet.succession import select_message_about_cancelled_decision
from services.notification.cabinet.titles import get_action_title, get_benefit_stop_reason_title, join_document_titles
from shared.case.annulment import is_annulment_pending_or_done, is_event_about_annulment
from shared.case.case import Case
from shared.case.deadlines.applicant_turns import StartedApplicantStep, iter_started_applicant_document_steps
from shared.case.delivery.requests import derive_request_id
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.case.events import CaseEvent, get_event_time_sort_key
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.fee import is_unpaid_fee_reported_after_admission
from shared.case.money.payment_status import list_paid_months, withholds_debts
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER
from shared.contracts.case import ApplicationWithdrawn, CaseResumed, CaseSuspended, TermExtended, WithdrawalDeclined
from shared.contracts.commission import (
    ApplicationDetermined,
    ApplicationScheduled,
    ApplicationSentBack,
    ApplicationUnscheduled,
    CaseClosed,
    ContractDeclined,
    ContractDrawn,
    ContractSigned,
    GrantStopped,
    MoneyReturned,
    ProtocolReopened,
)
from shared.contracts.common import CaseFact
from shared.contracts.conversation import MessagePosted
from shared.contracts.expertise import ExpertiseConcluded, ExpertiseCorrected, ReportCorrected, ReportFiled
from shared.contracts.intake import (
    AnyRegistered,
    ApplicationRefused,
    CorrectionsAsked,
    MaterialsSent,
    PackageCorrected,
    PapersBrought,
    PasswordCodeGiven,
    RegistrationCorrected,
    RepresentativeNamed,
    WithdrawalRequested,
)
from shared.contracts.money import DebtClaimed, DebtWrittenOff, GrantResumed, PaymentReturnCancelled, RepaymentCancelled
from shared.contracts.notification import ActionEscalated, ApplicantNotified, EscalationWithdrawn
from shared.contracts.payment_details import PaymentHeld
from shared.contracts.people import ListRecalculated
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.result import ResultIssued
from shared.contracts.takeover import ContractTakenOver, Takeover
from shared.procedure.display_names import get_display_names, get_participant_title
from shared.procedure.format import Procedure
from shared.procedure.messages import load_built_in_messages
from shared.texts.amounts import format_money
from shared.texts.commands import load_command_texts
from shared.texts.languages import LANGUAGES
from shared.texts.texts import format_months, load_display_names

SIGN_CONTRACT_STEP_KIND = "sign-contract"
MessageTemplateParams = Mapping[str, Any]


def build_applicant_messages(case: Case) -> list[dict[str, Any]]:
    """Return all messages to the applicant of this case, in order of the legal time of their events.

    An event produces no message if its service recorded it after handing the case over to another service.
    """
    return [message for _, message in build_messages_with_trigger_events(case)]


def build_messages_with_trigger_events(case: Case) -> list[tuple[CaseEvent, dict[str, Any]]]:
    """Return all messages of the case in order, each paired with the event that triggers it.

    A case that was registered under the wrong IIN has no messages, because they would go to the stranger who has that
    IIN. Several read models share the messages, so do not modify them.
    """
    if case.calculated.messages is None:
        case.calculated.messages = _build_messages(case)
    return list(case.calculated.messages)


def _build_messages(case: Case) -> list[tuple[CaseEvent, dict[str, Any]]]:
    if is_annulment_pending_or_done(case):
        return []
    events = (f for f in case.events.values() if f not in case.progress.late_events)
    entries = [
        (trigger, trigger is not f, _build_applicant_message(case, f, trigger.at))
        for f in events
        if (trigger := _find_message_trigger_event(case, f))
    ]
    entries += [
        (turn.started_by, True, _build_document_request_message(case, turn))
        for turn in iter_started_applicant_document_steps(case)
    ]
    entries.sort(key=lambda entry: (get_event_time_sort_key(entry[0]), entry[1]))
    return [(trigger, message) for trigger, _, message in entries if message]


def _build_document_request_message(case: Case, turn: StartedApplicantStep) -> dict[str, Any]:
    at, documents = (
        case.format_local_time(turn.started_by.at),
        join_document_titles(case.procedure, turn.step.documents),
    )
    due = {"due": case.format_local_time(turn.due)} if turn.due else {}
    content = build_message_content(case.procedure, "papers-asked", {"at": at, "documents": documents, **due})
    return {
        "id": str(derive_request_id(case, turn.step.code)),
        "at": at,
        "event": turn.started_by.name,
        **content,
    }


def _find_message_trigger_event(case: Case, event: CaseEvent) -> CaseEvent | None:
    """Return the event that triggers the applicant's message about `event`, or None if the trigger has not happened yet.

    Usually this is `event` itself. The message about a new contract waits until the contract can be signed.
    """
    if isinstance(event.body, PaymentHeld):
        return find_event_prompting_bank_account_request(case, event)
    if isinstance(event.body, BenefitRecalculated):
        return _find_trigger_of_recalculation_message(case, event)
    if not isinstance(event.body, ContractDrawn):
        return event
    candidates, step = [event], case.get_current_step(SIGN_CONTRACT_STEP_KIND)
    for after in (*step.after, *step.only):
        done = case.progress.get_step_completion_or_skip(after.step)
        if done is None or after.outcome not in (None, done.outcome):
            return None
        candidates += done.events
    return max(candidates, key=get_event_time_sort_key)


def _find_trigger_of_recalculation_message(case: Case, event: CaseEvent) -> CaseEvent | None:
    """An indexation must not reveal the decision before its notice. None is sent if the decision was corrected since."""
    ended, decisions = (
        case.progress.ended,
        (e for e in case.events.values() if isinstance(e.body, ApplicationDetermined)),
    )
    if ended is None or any(decision.version > event.version for decision in decisions):
        return None
    return max((event, ended.ending_event), key=lambda one: (one.at, one is not event))


def _build_applicant_message(case: Case, event: CaseEvent, sent_at: datetime) -> dict[str, Any] | None:
    selected = select_message_about_cancelled_decision(case, event.body) or _select_message_template(
        case, event, event.body
    )
    template, params = selected or (None, {})
    if template is None:
        return None
    at = case.format_local_time(sent_at)
    return {
        "id": str(event.id),
        "at": at,
        "event": event.name,
        **build_message_content(case.procedure, template, {"at": at, **params}),
    }


def build_message_content(procedure: Procedure, template: str, params: MessageTemplateParams) -> dict[str, Any]:
    """Return the data needed to render a message: its template and parameters.

    If the procedure overrides the message's text, that text is included under the key `says`.
    """
    custom_text = procedure.messages.get(template)
    return {"template": template, "params": params, **({"says": custom_text.model_dump()} if custom_text else {})}


def _select_message_template(case: Case, event: CaseEvent, body: CaseFact) -> tuple[str, MessageTemplateParams] | None:
    match body:
        case AnyRegistered(takeover=Takeover()) | ContractTakenOver():
            return None
        case AnyRegistered():
            return "registered", {
                "number": body.number,
                "receipt": case.format_local_time(body.moments.get("receipt", body.happened_at)),
                **({"due": case.format_local_time(body.total_due)} if body.total_due else {}),
            }
        case RegistrationCorrected():
            return _build_registration_correction_message(case, event)
        case ApplicantNotified():
            return body.template if body.template in load_built_in_messages() else "told", build_decision_params(
                case, body
            )
        case RepresentativeNamed(representative=None):
            return "representative-gone", {}
        case RepresentativeNamed(representative=representative) if representative:
            return "representative-named", {"name": representative.name.text or UNKNOWN_NAME_PLACEHOLDER}
        case PasswordCodeGiven():
            return "code-given", {
                "clerk": body.clerk.text or UNKNOWN_NAME_PLACEHOLDER,
                "holder": body.holder.text or UNKNOWN_NAME_PLACEHOLDER,
            }
        case WithdrawalRequested() | ApplicationWithdrawn() | WithdrawalDeclined():
            return None if is_event_about_annulment(case, body) else _build_withdrawal_message(case, body)
        case ActionEscalated() | EscalationWithdrawn():
            return _build_escalation_message(case, body)
    return (
        _build_time_limit_message(case, body)
        or select_obligation_message(case, body)
        or select_hearing_message(case, body)
        or _build_conversation_message(case, body)
        or _build_unpaid_fee_message(case, event)
        or _build_expert_review_message(case, body)
        or select_payment_message(case, body)
        or select_complaint_message(case, event)
        or _build_message_about_commission_event(case, event, body)
    )


def _build_withdrawal_message(
    case: Case, body: WithdrawalRequested | ApplicationWithdrawn | WithdrawalDeclined
) -> tuple[str, MessageTemplateParams]:
    match body:
        case WithdrawalRequested():
            return "withdrawal-asked", {"asked_at": case.format_local_time(body.happened_at)}
        case ApplicationWithdrawn():
            return "withdrawal-granted", {"asked_at": case.format_local_time(body.asked_at)}
        case WithdrawalDeclined():
            template = "withdrawal-declined-contract" if body.contract_can_be_declined else "withdrawal-declined"
            return template, {
                "asked_at": case.format_local_time(body.asked_at),
                "shut_at": case.format_local_time(body.shut_at),
            }


def _build_conversation_message(case: Case, body: CaseFact) -> tuple[str, MessageTemplateParams] | None:
    """Build the message that says that the office has written to the applicant. It is e-mailed, so it omits what was written."""
    if isinstance(body, MessagePosted) and body.sender == "office":
        return "document-asked-again" if body.document else "message-posted", {"number": case.registered.number}
    return None


def _build_unpaid_fee_message(case: Case, event: CaseEvent) -> tuple[str, MessageTemplateParams] | None:
    """Build the message that says that the application was refused for an unpaid fee, or that the fee is still owed.

    Such a refusal ends the case at once, so the applicant gets no separate notice of it.
    """
    if isinstance(event.body, ApplicationRefused) and event.body.ends:
        return "check-refused", build_decision_params(case, event.body)
    if is_unpaid_fee_reported_after_admission(case, event):
        return "fee-unpaid", {"number": case.registered.number}
    return None


def _build_registration_correction_message(case: Case, event: CaseEvent) -> tuple[str, MessageTemplateParams] | None:
    """Return one message for all corrections to an application's registration that were made at the same time.

    The message belongs to the last of their events. Return None for the earlier events.
    """
    corrections = [
        (f.version, f.body.field)
        for f in case.events.values()
        if isinstance(f.body, RegistrationCorrected) and f.at == event.at
    ]
    if event.version < max(corrections)[0]:
        return None
    return "registration-corrected", {"field": _join_field_titles(case, (field for _, field in sorted(corrections)))}


def _build_escalation_message(
    case: Case, body: ActionEscalated | EscalationWithdrawn
) -> tuple[str, MessageTemplateParams]:
    outcome = {"outcome": load_display_names("outcomes")[body.outcome].model_dump()} if body.outcome else {}
    return _select_escalation_template(body), {
        "action": get_action_title(case.procedure, body.action),
        "due": case.format_local_time(body.due),
        **outcome,
    }


def _select_escalation_template(body: ActionEscalated | EscalationWithdrawn) -> str:
    if isinstance(body, ActionEscalated):
        return "outcome-escalated" if body.outcome else "action-escalated"
    return "escalation-moved" if body.why == "term-moved" else "escalation-withdrawn"


def _build_time_limit_message(case: Case, body: CaseFact) -> tuple[str, MessageTemplateParams] | None:
    """Return the template and parameters for events that pause, resume or extend time limits, or deliver requested
    documents.
    """
    match body:
        case CorrectionsAsked():
            params = {"documents": join_document_titles(case.procedure, body.documents), "reasons": body.reasons.text}
            return "corrections-asked", {**params, "until": case.format_local_time(body.until)}
        case PackageCorrected():
            return "package-corrected", {
                "documents": join_document_titles(case.procedure, [d.code for d in body.documents])
            }
        case PapersBrought(step=done) if done:
            titles = join_document_titles(case.procedure, case.procedure.steps[done.step][1].documents)
            due = {"due": case.format_local_time(done.due)} if done.due else {}
            return "papers-brought" if body.documents else "papers-missed", {"documents": titles, **due}
        case CaseSuspended():
            return "case-suspended", {"until": case.format_local_time(body.until), "reason": body.reason.text}
        case CaseResumed():
            return "case-resumed", {"reason": body.reason.text}
        case TermExtended():
            extended = {
                "action": get_action_title(case.procedure, body.action),
                "was": case.format_local_time(body.was_due),
            }
            return "term-extended", {**extended, "reason": body.reason.text}
    return None


def _build_expert_review_message(case: Case, body: CaseFact) -> tuple[str, MessageTemplateParams] | None:
    match body:
        case MaterialsSent():
            return "materials-sent", _build_expert_review_params(case)
        case ReportFiled(step=done) if done:
            params = {
                "outcome": load_display_names("outcomes")[done.outcome].model_dump(),
                "findings": body.findings.text,
            }
            return "report-filed", {"action": get_action_title(case.procedure, done.action), **params}
        case ReportCorrected():
            params = {
                "outcome": load_display_names("outcomes")[body.outcome].model_dump(),
                "findings": body.findings.text,
            }
            title = case.get_step_action(body.report).title.text_by_language
            return "report-corrected", {"action": title, "reason": body.reason.text, **params}
        case ExpertiseConcluded():
            return "expertise-concluded", _build_expert_review_params(case)
        case ExpertiseCorrected():
            return "expertise-corrected", _build_expert_review_params(case)
    return None


def _build_message_about_commission_event(
    case: Case, event: CaseEvent, body: CaseFact
) -> tuple[str, MessageTemplateParams] | None:
    match body:
        case ApplicationScheduled():
            template = "sitting-postponed" if _was_sitting_already_scheduled(case, event) else "sitting-scheduled"
            return template, {
                "body": get_decision_maker_title(case),
                "starts_at": case.format_local_time(body.starts_at),
                "place": body.place,
            }
        case ApplicationUnscheduled():
            return f"unscheduled-{body.why}", {}
        case ApplicationSentBack():
            return "heard-again", {}
        case ProtocolReopened():
            return "protocol-reopened", {}
        case ContractDrawn():
            return "contract-drawn", {"digest": body.digest, **_build_contract_signing_params(case, body)}
        case ContractSigned():
            return "contract-signed", describe_coming_grant(case)
        case ContractDeclined():
            return "contract-declined", {}
        case CaseClosed() if body.complaint or body.revocation:
            return "contract-closed-for-successor" if body.complaint else "contract-closed-for-revocation", {}
        case CaseClosed():
            return "case-closed", {"reason": body.reason.text}
        case GrantStopped():
            return _build_benefit_stopped_message(case, body)
        case BenefitRecalculated(is_carried_on=False):
            return _build_recalculation_message(case, body)
        case ListRecalculated():
            return "list-recalculated", {"sum": describe_benefit(case.procedure, body.gives)["sum"]}
        case GrantResumed():
            return _build_resumption_message(case, body)
        case MoneyReturned() | RepaymentCancelled() | PaymentReturnCancelled() | DebtWrittenOff() | DebtClaimed():
            return _build_debt_message(case, body)
        case ResultIssued():
            registered = {"registered": ", ".join(body.numbers.values())} if body.numbers else {}
            return f"result-{get_main_result_document_code(body)}", {**build_decision_params(case, body), **registered}
    return None


def _build_recalculation_message(case: Case, body: BenefitRecalculated) -> tuple[str, MessageTemplateParams]:
    params = {
        "sum": describe_benefit(case.procedure, body.gives)["sum"] if body.gives else None,
        **build_amount_owed_params(case, body.owed_in_all or (body.standing.owed if body.standing else "")),
    }
    if "owed" in params and body.gives and body.gives.payments and withholds_debts(case, body.gives):
        params["withheld"] = params["owed"]
    if body.is_indexation:
        return "benefit-indexed", params
    note = build_how_to_complain_params(case, body)
    template = "benefit-recalculated-to-nothing" if body.gives and not body.gives.payments else "benefit-recalculated"
    return template, {**params, "reasons": body.reasons and body.reasons.text, **note}


def _build_resumption_message(case: Case, body: GrantResumed) -> tuple[str, MessageTemplateParams]:
    """A reduction's debt outlasts the stop, and a successor does not know what is owed in its predecessors."""
    standing = body.standing
    sums = (standing.owed, standing.repaid, standing.withheld) if standing else ()
    if case.registered.predecessors or any(Decimal(one or 0) for one in sums):
        return "grant-resumed-after-debt", build_amount_owed_params(case, standing.owed if standing else "")
    return "grant-resumed", {}


def _build_debt_message(
    case: Case, body: MoneyReturned | RepaymentCancelled | PaymentReturnCancelled | DebtWrittenOff | DebtClaimed
) -> tuple[str, MessageTemplateParams]:
    owed = body.standing.owed if body.standing else ""
    match body:
        case DebtClaimed():
            return "debt-claimed", {"reason": body.reason.text, **build_amount_owed_params(case, owed)}
        case MoneyReturned(surplus=str(surplus)):
            return "money-returned", {"sum": format_money_for_message(body.sum), "surplus": format_money(surplus)}
        case MoneyReturned():
            template = "money-returned"
            owed = body.owed
        case RepaymentCancelled():
            template = "repayment-cancelled"
        case PaymentReturnCancelled():
            template = "payment-return-cancelled"
        case DebtWrittenOff():
            template = "debt-written-off"
    return template, {"sum": format_money_for_message(body.sum), **build_amount_owed_params(case, owed)}


def _build_benefit_stopped_message(case: Case, body: GrantStopped) -> tuple[str, MessageTemplateParams]:
    ground, determined = (
        {"ground": get_benefit_stop_reason_title(case.procedure, body.ground) if body.ground else None},
        case.get_latest_event(ApplicationDetermined),
    )
    note = build_how_to_complain_params(case, body)
    if determined and determined.gives and determined.gives.last:
        return "right-stopped", {**ground, "since": body.since.isoformat(), **note}
    owed = build_amount_owed_params(case, body.owed)
    return "grant-stopped", {**ground, **(_build_overpaid_months_params(case, body) if owed else {}), **owed, **note}


def _build_overpaid_months_params(case: Case, stop: GrantStopped) -> MessageTemplateParams:
    """An imported case or a successor does not hold all the payments, so it names no months."""
    if case.registered.takeover or case.registered.predecessors:
        return {}
    known = case.copy_with_events(event for event in case.events.values() if event.at <= stop.happened_at)
    months = [month for month in list_paid_months(known) if stop.since <= month]
    return {"months": {language: format_months(months, language) for language in LANGUAGES}} if months else {}


def build_amount_owed_params(case: Case, amount: str) -> MessageTemplateParams:
    """Return the message parameter `owed`, the amount that the applicant must repay, unless it is zero, erased or disputed."""
    return (
        {"owed": format_money(amount)} if amount and Decimal(amount) and not is_overpayment_debt_disputed(case) else {}
    )


def _build_expert_review_params(case: Case) -> MessageTemplateParams:
    institute = get_participant_title(case.edition, "national-institute").text_by_language
    return {"number": case.registered.number, "institute": institute, "body": get_decision_maker_title(case)}


def _build_contract_signing_params(case: Case, contract: ContractDrawn) -> MessageTemplateParams:
    """Return the parties, the place and the deadline for signing the contract, as message parameters.

    The deadline is omitted if the case ended without a signed contract.
    """
    parties = [get_participant_title(case.edition, party).text_by_language for party in contract.parties]
    place = load_display_names("where-signed")[case.registered.channel].model_dump()
    params = {"parties": {language: ", ".join(p[language] for p in parties) for language in LANGUAGES}, "place": place}
    due = case.get_step_deadline(case.get_current_step(SIGN_CONTRACT_STEP_KIND).code)
    return {**params, "due": case.format_local_time(due)} if due else params


def get_main_result_document_code(body: ResultIssued) -> str:
    """Return the code of the main document that the applicant receives as the case's result, as opposed to its cover letter."""
    return next((paper for paper in body.papers if paper != "cover-letter"), "cover-letter")


def _join_field_titles(case: Case, fields: Iterable[str]) -> dict[str, str]:
    """Return the titles of the application's corrected fields as a comma-separated list, in each language."""
    form_titles = {f"project.{name}": word.title for name, word in get_display_names(case.edition).fields.items()}
    common = {name: field_text.title for name, field_text in load_command_texts().fields.items()}
    specific_titles = {"representative.name": common["representative_name"], "project": common["about"]} | form_titles
    titles = [specific_titles.get(f) or common.get(f.rpartition(".")[2]) or common["project"] for f in fields]
    return {language: ", ".join(getattr(title, language).lower() for title in titles) for language in LANGUAGES}


def _was_sitting_already_scheduled(case: Case, event: CaseEvent) -> bool:
    """Return True if the application was already on a sitting's agenda before this event, and had not been removed from
    it.
    """
    earlier = [
        f.body
        for f in sorted(case.events.values(), key=lambda f: f.version)
        if f.source == event.source and f.version < event.version
    ]
    plans = [b for b in earlier if isinstance(b, ApplicationScheduled | ApplicationUnscheduled | ApplicationSentBack)]
    return bool(plans) and isinstance(plans[-1], ApplicationScheduled)
