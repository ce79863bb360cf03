"""Messages to the applicant: which facts are told, by which template, with which values. Sentences are made at read."""

from collections.abc import Iterable, Mapping
from datetime import datetime
from decimal import Decimal
from typing import Any
from uuid import uuid5

from services.notification.cabinet.decided import notice_params, who_decides
from services.notification.cabinet.titles import action_title, document_titles, stop_title
from shared.case.case import Case
from shared.case.facts import Fact, legal_order
from shared.case.officials import UNKNOWN
from shared.case.standing import in_kind
from shared.case.turns import Turn, turns
from shared.contracts.case import ApplicationWithdrawn, CaseResumed, CaseSuspended, TermExtended, WithdrawalDeclined
from shared.contracts.commission import (
    ApplicationDetermined,
    ApplicationScheduled,
    ApplicationUnscheduled,
    CaseClosed,
    ContractDeclined,
    ContractDrawn,
    ContractSigned,
    GrantStopped,
    MoneyReturned,
    PaymentMade,
    PaymentSentBack,
    ProtocolReopened,
)
from shared.contracts.common import CaseFact
from shared.contracts.expertise import ExpertiseConcluded, ExpertiseCorrected, ReportCorrected, ReportFiled
from shared.contracts.intake import (
    AnyRegistered,
    CorrectionsAsked,
    MaterialsSent,
    PackageCorrected,
    PapersBrought,
    PasswordCodeGiven,
    RegistrationCorrected,
    RepresentativeNamed,
    WithdrawalRequested,
)
from shared.contracts.money import GrantResumed
from shared.contracts.notification import ActionEscalated, ApplicantNotified, EscalationWithdrawn
from shared.contracts.result import ResultIssued
from shared.procedure.messages import house
from shared.procedure.words import who_is, words_of
from shared.texts.commands import texts
from shared.texts.languages import LANGUAGES
from shared.texts.sums import money
from shared.texts.texts import names

SIGN_CONTRACT = "sign-contract"
Params = Mapping[str, Any]


def messages_of(case: Case) -> list[dict[str, Any]]:
    """Every message in order of legal time; what came after a hand-over isn't told."""
    return [message for _, message in with_their_facts(case)]


def with_their_facts(case: Case) -> list[tuple[Fact, dict[str, Any]]]:
    """The same, each behind the fact with which it is told."""
    facts = (f for f in case.facts.values() if f not in case.progress.later)
    found = [(by, by is not f, _message(case, f, by.at)) for f in facts if (by := _told_with(case, f))]
    found += [(turn.by, True, _asked(case, turn)) for turn in turns(case)]
    found.sort(key=lambda one: (legal_order(one[0]), one[1]))
    return [(by, message) for by, _, message in found if message]


def _asked(case: Case, turn: Turn) -> dict[str, Any]:
    """No fact says that the applicant's turn has begun, so the message is named by its step."""
    at, documents = case.local(turn.by.at), document_titles(case.procedure, turn.step.documents)
    due = {"due": case.local(turn.due)} if turn.due else {}
    said = unrendered(case, "papers-asked", {"at": at, "documents": documents, **due})
    return {"id": str(uuid5(case.application, turn.step.code)), "at": at, "event": turn.by.name, **said}


def _told_with(case: Case, fact: Fact) -> Fact | None:
    """The fact with which this one is told: a contract when it can be signed, anything else at once. None: not yet."""
    if not isinstance(fact.body, ContractDrawn):
        return fact
    grounds = [fact]
    for after in case.step_of_kind(SIGN_CONTRACT).after:
        done = case.progress.completion(after.step)
        if done is None or after.outcome not in (None, done.outcome):
            return None
        grounds += done.facts
    return max(grounds, key=legal_order)


def _message(case: Case, fact: Fact, told_at: datetime) -> dict[str, Any] | None:
    template, params = _told(case, fact, fact.body) or (None, {})
    if template is None:
        return None
    at = case.local(told_at)
    return {"id": str(fact.id), "at": at, "event": fact.name, **unrendered(case, template, {"at": at, **params})}


def unrendered(case: Case, template: str, params: Params) -> dict[str, Any]:
    """What a renderer needs; `says`: the procedure's own words, where it has any."""
    own = case.procedure.messages.get(template)
    return {"template": template, "params": params, **({"says": own.model_dump()} if own else {})}


def _told(case: Case, fact: Fact, body: CaseFact) -> tuple[str, Params] | None:
    match body:
        case AnyRegistered():
            return "registered", {
                "number": body.number,
                "receipt": case.local(body.moments.get("receipt", body.happened_at)),
                **({"due": case.local(body.total_due)} if body.total_due else {}),
            }
        case RegistrationCorrected():
            return _told_of_corrections(case, fact)
        case ApplicantNotified():
            return body.template if body.template in house() else "told", notice_params(case, body)
        case RepresentativeNamed(representative=None):
            return "representative-gone", {}
        case RepresentativeNamed(representative=named) if named:
            return "representative-named", {"name": named.name.text or UNKNOWN}
        case PasswordCodeGiven():
            return "code-given", {"clerk": body.clerk.text or UNKNOWN, "holder": body.holder.text or UNKNOWN}
        case WithdrawalRequested():
            return "withdrawal-asked", {"asked_at": case.local(body.happened_at)}
        case ApplicationWithdrawn():
            return "withdrawal-granted", {"asked_at": case.local(body.asked_at)}
        case WithdrawalDeclined():
            template = "withdrawal-declined-contract" if body.contract_can_be_declined else "withdrawal-declined"
            return template, {"asked_at": case.local(body.asked_at), "shut_at": case.local(body.shut_at)}
        case ActionEscalated() | EscalationWithdrawn():
            outcome = {"outcome": names("outcomes")[body.outcome].model_dump()} if body.outcome else {}
            return _escalation(body), {
                "action": action_title(case.procedure, body.action),
                "due": case.local(body.due),
                **outcome,
            }
    return _told_of_terms(case, body) or _told_by_experts(case, body) or _told_by_commission(case, fact, body)


def _told_of_corrections(case: Case, fact: Fact) -> tuple[str, Params] | None:
    """What was put right at once is told at once, by its last fact."""
    mended = [
        (f.version, f.body.field)
        for f in case.facts.values()
        if isinstance(f.body, RegistrationCorrected) and f.at == fact.at
    ]
    if fact.version < max(mended)[0]:
        return None
    return "registration-corrected", {"field": _corrected(case, (field for _, field in sorted(mended)))}


def _escalation(body: ActionEscalated | EscalationWithdrawn) -> str:
    if isinstance(body, ActionEscalated):
        return "outcome-escalated" if body.outcome else "action-escalated"
    return "escalation-moved" if body.why == "term-moved" else "escalation-withdrawn"


def _told_of_terms(case: Case, body: CaseFact) -> tuple[str, Params] | None:
    """What stopped the clock or let it run again, and what gave more time."""
    match body:
        case CorrectionsAsked():
            asked = {"documents": document_titles(case.procedure, body.documents), "reasons": body.reasons.text}
            return "corrections-asked", {**asked, "until": case.local(body.until)}
        case PackageCorrected():
            return "package-corrected", {"documents": document_titles(case.procedure, [d.code for d in body.documents])}
        case PapersBrought(step=done) if done:
            papers = document_titles(case.procedure, case.procedure.steps[done.step][1].documents)
            due = {"due": case.local(done.due)} if done.due else {}
            return "papers-brought" if body.documents else "papers-missed", {"documents": papers, **due}
        case CaseSuspended():
            return "case-suspended", {"until": case.local(body.until), "reason": body.reason.text}
        case CaseResumed():
            return "case-resumed", {"reason": body.reason.text}
        case TermExtended():
            extended = {"action": action_title(case.procedure, body.action), "was": case.local(body.was_due)}
            return "term-extended", {**extended, "reason": body.reason.text}
    return None


def _told_by_experts(case: Case, body: CaseFact) -> tuple[str, Params] | None:
    match body:
        case MaterialsSent():
            return "materials-sent", _expertise(case)
        case ReportFiled(step=done) if done:
            found = {"outcome": names("outcomes")[done.outcome].model_dump(), "findings": body.findings.text}
            return "report-filed", {"action": action_title(case.procedure, done.action), **found}
        case ReportCorrected():
            found = {"outcome": names("outcomes")[body.outcome].model_dump(), "findings": body.findings.text}
            about = case.action_of(body.report).title.by_language
            return "report-corrected", {"action": about, "reason": body.reason.text, **found}
        case ExpertiseConcluded():
            return "expertise-concluded", _expertise(case)
        case ExpertiseCorrected():
            return "expertise-corrected", _expertise(case)
    return None


def _told_by_commission(case: Case, fact: Fact, body: CaseFact) -> tuple[str, Params] | None:
    match body:
        case ApplicationScheduled():
            template = "sitting-postponed" if _scheduled_before(case, fact) else "sitting-scheduled"
            return template, {"body": who_decides(case), "starts_at": case.local(body.starts_at), "place": body.place}
        case ApplicationUnscheduled():
            return f"unscheduled-{body.why}", {}
        case ProtocolReopened():
            return "protocol-reopened", {}
        case ContractDrawn():
            return "contract-drawn", {"digest": body.digest, **_signing(case, body)}
        case ContractSigned():
            return "contract-signed", {}
        case ContractDeclined():
            return "contract-declined", {}
        case CaseClosed():
            return "case-closed", {"reason": body.reason.text}
        case PaymentMade():
            return "goods-handed-over" if in_kind(case) else "payment-made", {"sum": money(body.sum)}
        case PaymentSentBack():
            return "payment-sent-back", {"sum": money(body.sum)}
        case GrantStopped():
            return _stopped(case, body)
        case GrantResumed():
            return "grant-resumed", {}
        case MoneyReturned():
            return "money-returned", {"sum": money(body.sum), **owed(body.owed)}
        case ResultIssued():
            registered = {"registered": ", ".join(body.numbers.values())} if body.numbers else {}
            return f"result-{_main(body)}", {**notice_params(case, body), **registered}
    return None


def _stopped(case: Case, body: GrantStopped) -> tuple[str, Params]:
    ground, determined = {"ground": stop_title(case.procedure, body.ground)}, case.newest(ApplicationDetermined)
    if determined and determined.gives and determined.gives.last:
        return "right-stopped", {**ground, "since": body.since.isoformat()}
    return "grant-stopped", {**ground, **owed(body.owed)}


def owed(rest: str) -> Params:
    """Said only where something is."""
    return {"owed": money(rest)} if Decimal(rest) else {}


def _expertise(case: Case) -> Params:
    institute = who_is(case.edition, "national-institute").by_language
    return {"number": case.registered.number, "institute": institute, "body": who_decides(case)}


def _signing(case: Case, drawn: ContractDrawn) -> Params:
    """With whom the contract is signed, where, and until when, which isn't known any more once the case has ended unsigned."""
    parties = [who_is(case.edition, party).by_language for party in drawn.parties]
    where = names("where-signed")[case.registered.channel].model_dump()
    said = {"parties": {language: ", ".join(p[language] for p in parties) for language in LANGUAGES}, "place": where}
    due = case.due_of(case.step_of_kind(SIGN_CONTRACT).code)
    return {**said, "due": case.local(due)} if due else said


def _main(body: ResultIssued) -> str:
    """The paper that gives the result; a cover letter only goes with it."""
    return next((paper for paper in body.papers if paper != "cover-letter"), "cover-letter")


def _corrected(case: Case, fields: Iterable[str]) -> dict[str, str]:
    """What these fields are called, one after another, in each language."""
    own = {f"project.{name}": word.title for name, word in words_of(case.edition).fields.items()}
    common = {name: said.title for name, said in texts().fields.items()}
    known = {"representative.name": common["representative_name"]} | own
    titles = [known.get(f) or common.get(f.partition(".")[2]) or common["project"] for f in fields]
    return {language: ", ".join(getattr(title, language).lower() for title in titles) for language in LANGUAGES}


def _scheduled_before(case: Case, fact: Fact) -> bool:
    """Whether another sitting, or another time, was told before and hasn't been taken back since."""
    earlier = [
        f.body
        for f in sorted(case.facts.values(), key=lambda f: f.version)
        if f.source == fact.source and f.version < fact.version
    ]
    plans = [b for b in earlier if isinstance(b, ApplicationScheduled | ApplicationUnscheduled)]
    return bool(plans) and isinstance(plans[-1], ApplicationScheduled)
