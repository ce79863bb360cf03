"""Online filing: the applicant signs a draft, and the system registers it at the same instant.

If the certification authority does not respond, the application counts as submitted and registration is retried. Its
time of receipt remains the time of signing.
"""

import asyncio
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import partial
from uuid import UUID

from services.intake.cases.application import documents
from services.intake.cases.application.domain import Application, SignedApplication
from services.intake.cases.application.registering import complete_registration, prepare_registration
from services.intake.cases.draft.commands import SignAndSubmitApplication
from services.intake.cases.draft.content import PendingSubmission
from services.intake.cases.draft.handlers import (
    LoadedDraftApplication,
    load_editable_draft,
    load_own_draft,
    load_visible_draft,
    save_draft,
)
from services.intake.cases.draft.scan_cleanup import delete_orphaned_scans
from services.intake.identity.account import draft_store
from shared.contracts.canonical import canonical
from shared.contracts.disclosures import DisclosedPerson
from shared.documents.codes import derive_document_lookup_code
from shared.documents.issuing import DocumentIssuer, build_document_location
from shared.documents.rendering import PdfDocument
from shared.eds.evidence import MAX_OCSP_WAIT
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.refusal import NotFound, Refused
from shared.texts.languages import LANGUAGES
from shared.texts.texts import render_problem_text
from shared.web.agency_readings import record_names_disclosed_to_agency
from shared.web.commands import ActorContext

SUBMISSION_RETRY_INTERVAL_SECONDS = 20
MIN_TRANSIENT_HTTP_STATUS = 500
"""A refusal with this HTTP status or a higher one is a transient error, not a verdict on the application."""


async def sign_and_submit_application(
    work: UnitOfWork,
    acting: ActorContext,
    draft: UUID,
    command: SignAndSubmitApplication,
    at: datetime,
    press: DocumentIssuer,
) -> str:
    """Verify the signature and register the draft. `at` is when the request arrived, however long processing takes.

    Raise DraftAlreadySubmitted, DraftChangedOnAnotherDevice, DraftIncomplete, any refusal of a registration at the
    counter, or a signature refusal.
    """
    existing = await work.find_aggregate(Application, Application.create_id(draft))
    if existing and existing.person == acting.account:
        return str(draft)
    current_draft = await load_editable_draft(work, acting, draft, expected_digest=command.digest)
    return await _register_signed_draft(work, current_draft, command.consent, command.signature, at, press)


async def store_pending_submission(
    work: UnitOfWork,
    acting: ActorContext,
    draft: UUID,
    command: SignAndSubmitApplication,
    at: datetime,
    press: DocumentIssuer,
) -> str:
    """Save a signed draft application for later registration, because the certification authority did not respond.

    `at` is stored as the time of submission. Do nothing if the draft was already submitted. Raise
    DraftChangedOnAnotherDevice if the draft changed after the client read it.
    """
    if (await load_visible_draft(work, acting.caller, draft)).content.handed_in:
        return str(draft)
    current_draft = await load_editable_draft(work, acting, draft, expected_digest=command.digest)
    case, _ = await prepare_registration(work, press.pen.secret, current_draft.to_registration_command(at), None, draft)
    form = await press.render_document(
        work,
        documents.build_unsigned_application_pdf(case, press.specimens),
        build_document_location("application", draft),
    )
    pending = PendingSubmission(
        at=at, signature=command.signature or "", edition=case.digest, paper=form, via=acting.caller.via
    )
    return await save_draft(work, current_draft, handed_in=pending)


async def run_submission_retry_loop(node: ServiceNode, press: DocumentIssuer) -> None:
    """Run the background loop that retries pending submissions and deletes expired drafts and their scans."""
    while True:
        await retry_pending_submissions(node, press)
        await draft_store.delete_expired_drafts(node.store.pool)
        await delete_orphaned_scans(node)
        await asyncio.sleep(SUBMISSION_RETRY_INTERVAL_SECONDS)


async def retry_pending_submissions(node: ServiceNode, press: DocumentIssuer) -> None:
    """Try again to register each submitted draft. Return refused drafts to their applicants, with the reason."""
    for draft, account in await draft_store.list_ids_of_submitted_unfiled_drafts(node.store.pool):
        try:
            await node.execute_command(
                partial(_retry_submission, draft=draft, account=account, press=press), SYSTEM_ACTOR
            )
        except Refused as refused:
            with suppress(NotFound):  # another worker filed it, or its owner was erased
                await node.execute_command(
                    partial(_return_draft_to_applicant, draft=draft, account=account, refused=refused), SYSTEM_ACTOR
                )


async def _retry_submission(work: UnitOfWork, draft: UUID, account: UUID, press: DocumentIssuer) -> str:
    current_draft = await load_own_draft(work, account, draft)
    if (pending := current_draft.content.handed_in) is None:
        return ""
    work.actor = replace(work.actor, via=pending.via)
    applicant_press = replace(press, pen=replace(press.pen, holder=current_draft.account.holder))
    return await _register_signed_draft(work, current_draft, True, pending.signature, pending.at, applicant_press)


async def _return_draft_to_applicant(work: UnitOfWork, draft: UUID, account: UUID, refused: Refused) -> str:
    """Return a submitted draft to the applicant for editing, with the reason why it was refused.

    Do nothing if the error is transient and registration can still be retried.
    """
    current_draft = await load_own_draft(work, account, draft)
    pending = current_draft.content.handed_in
    if pending and (refused.status < MIN_TRANSIENT_HTTP_STATUS or work.now > pending.at + MAX_OCSP_WAIT):
        messages = {language: render_problem_text(refused.code(), language, refused.params) for language in LANGUAGES}
        await save_draft(work, current_draft, handed_in=None, refused=messages)
    return ""


async def preview_application_form(
    work: UnitOfWork, secret: bytes, draft: LoadedDraftApplication, specimen: bool
) -> PdfDocument:
    """Return the application form as it would be signed now. Raise DraftIncomplete or a registration refusal."""
    command = draft.to_registration_command(work.now)
    case, _ = await prepare_registration(work, secret, command, None, draft.id)
    return replace(
        documents.build_unsigned_application_pdf(case, specimen),
        code=derive_document_lookup_code(secret, build_document_location("application", draft.id)),
    )


async def _register_signed_draft(
    work: UnitOfWork,
    draft: LoadedDraftApplication,
    consent: bool,
    signature: str | None,
    at: datetime,
    press: DocumentIssuer,
) -> str:
    command, pending = (
        draft.to_registration_command(at).model_copy(update={"consent": consent}),
        draft.content.handed_in,
    )
    signed_edition = draft.published if pending and pending.edition else None
    case, registration = await prepare_registration(work, press.pen.secret, command, None, draft.id, signed_edition)
    form = (
        pending.paper if pending and pending.paper else documents.build_unsigned_application_pdf(case, press.specimens)
    )
    stored_form = await press.store_document(work, case.person, form, build_document_location("application", draft.id))
    text = canonical(
        {
            "application": case.subject,
            "procedure": draft.edition.code,
            "edition": case.digest,
            "file": stored_form.digest,
            "documents": draft.content.documents,
        }
    )
    await press.pen.verify_and_store_signature(work, signature, case.person, text, received_at=at)
    signed = SignedApplication(text=text, file=stored_form.digest)
    application = await complete_registration(work, press.pen.secret, command, case, registration, signed)
    if portal := work.actor.via:  # the outside portal has seen the applicant's data, so record a disclosure
        await record_names_disclosed_to_agency(
            work, portal, [DisclosedPerson(application=draft.id, person=case.person)]
        )
    return application
