"""What intake has on paper: the application from home, and the receipt for a package."""

from dataclasses import replace
from datetime import datetime
from typing import Any

from services.intake.application.domain import SignedApplication
from services.intake.application.receipt import ReceiptCode
from services.intake.application.registration import APPLICATION_FORM, ProjectFiled
from services.intake.application.submission import AT_THE_COUNTER
from shared.case.case import Case
from shared.case.total import total_of
from shared.contracts.intake import Document
from shared.identity.roles import Role
from shared.papers.drawing import Paper
from shared.papers.values import applicant_of, at_hour, on_the, pair, signature, sum_of
from shared.procedure.words import field_of, who_is, words_of


def receipt(case: Case, clerk: str | None, code: ReceiptCode | None, specimen: bool) -> Paper:
    """`code`: opens the cabinet once; None when there is nothing left for it to open. From home no clerk registers."""
    registered, register = case.registered, case.step_of_kind("register")
    at_the_counter = registered.channel == AT_THE_COUNTER
    said = {
        "number": registered.number,
        "service": pair(words_of(case.edition).service),
        "applicant": applicant_of(case),
        "received": at_hour(case, registered.moments["receipt"]),
        "registered": at_hour(case, registered.happened_at),
        "documents": [_document(case, document) for document in registered.documents],
        "terms": _terms(case),
        "cabinet": code and code.code,
        "cabinet_for": code and code.holder,
        "clerk": {"name": clerk, "role": pair(who_is(case.edition, register.role))} if at_the_counter else None,
    }
    return Paper("receipt", case.edition, _day(case, registered.happened_at), said, specimen)


def application(case: Case, specimen: bool) -> Paper:
    """What the applicant signs at home, before it has a number. Drawn again for the same case it is the same to the byte."""
    registered, titles = case.registered, words_of(case.edition).documents
    answers = ProjectFiled.model_validate(registered.project).as_form()
    if registered.household:
        answers["household"] = ", ".join(f"{one.name.text} ({one.number.text})" for one in registered.household)
    unit = case.edition.act.units.get(registered.unit or "")
    lives = [{"title": pair(field_of(case.edition, "unit")), "text": pair(unit)}] if unit else []
    named = registered.representative
    said = {
        "number": None,
        "application": case.subject,
        "service": pair(words_of(case.edition).service),
        "procedure": pair(words_of(case.edition).short),
        "applicant": {**applicant_of(case), "phone": registered.applicant.phone.text},
        "representative": named
        and {"name": named.name.text, "until": named.until and on_the(named.until), "signs": named.signs},
        "answers": [*lives, *(_answer(case, field, text) for field, text in answers.items())],
        "documents": [pair(titles[d.code].title) for d in registered.documents if d.code != APPLICATION_FORM],
    }
    return Paper("application", case.edition, _day(case, registered.happened_at), said, specimen)


def signed(case: Case, given: SignedApplication, specimen: bool) -> Paper:
    """The same once it is filed, with the signature."""
    paper, at = application(case, specimen), case.registered.moments["receipt"]
    name, role = applicant_of(case)["name"], pair(who_is(case.edition, Role.APPLICANT))
    said = {**paper.said, "signed": [signature(case, name, role, at)]}
    return replace(paper, said=said, signed_text=given.text)


def _answer(case: Case, field: str, text: str) -> dict[str, Any]:
    return {
        "title": pair(field_of(case.edition, field)),
        "text": sum_of(text) if field == "amount" else {"kk": text, "ru": text},
    }


def _document(case: Case, document: Document) -> dict[str, Any]:
    titles = words_of(case.edition).documents
    return {"title": pair(titles[document.code].title), "sheets": document.sheets, "compared": document.compared}


def _terms(case: Case) -> list[dict[str, Any]]:
    """When the registration was due, and when the whole service is."""
    registered, total = case.registered, case.procedure.total
    found: list[tuple[Any, datetime | None, str | None]] = []
    if registered.step:
        found.append((pair(case.action_of(registered.step.step).title), registered.step.due, registered.step.paragraph))
    if total:
        found.append((None, total_of(case)[0], total.paragraph))
    return [{"what": what, "due": at_hour(case, due), "paragraph": place or "–"} for what, due, place in found if due]


def _day(case: Case, at: datetime) -> Any:
    return at.astimezone(case.calendar.zone).date()
