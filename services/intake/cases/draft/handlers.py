"""Command handlers that start, fill in and discard a draft application."""

from dataclasses import replace
from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application import counter, details, submission
from services.intake.cases.application.commands import RegisterApplication
from services.intake.cases.application.project import check_applicant_answers
from services.intake.cases.application.refusals import ApplicantNotEligible, SubmissionChannelNotAllowed
from services.intake.cases.application.representatives import validate_representative
from services.intake.cases.application.scan_files import (
    group_scan_digests_by_document_code,
    list_scan_digests_of_all_documents,
    merge_scan_digests_of_document,
    unwrap_single_digests,
)
from services.intake.cases.application.submission import check_iin_or_bin_fits_applicant_kind
from services.intake.cases.application.sum_ceiling import require_requested_sum_within_ceiling
from services.intake.cases.application.typed_answers import ApplicantAnswers
from services.intake.cases.application.uploads import store_scan
from services.intake.cases.draft.commands import (
    DiscardDraft,
    SetDraftApplicantDetails,
    SetDraftFormAnswers,
    SetDraftRepresentative,
    StartDraftApplication,
    UpdateDraftDocuments,
)
from services.intake.cases.draft.content import DraftContent
from services.intake.cases.draft.previous import load_suggested_values
from services.intake.cases.draft.refusals import DraftAlreadySubmitted, DraftChangedOnAnotherDevice
from services.intake.identity.account import accounts, draft_store
from services.intake.identity.account.domain import Account
from services.intake.identity.account.handlers import require_counter_password_still_valid
from services.intake.regulations.edition.editions import (
    load_edition_in_force,
    load_regulation_editions,
    select_current_edition,
)
from shared.case.answers import move_household_answers
from shared.case.entered_answers import load_figures_for_answers
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import PublishedEdition
from shared.procedure.format import ApplicationFormDefinition, Document
from shared.refusal import NotFound, Refused, raise_combined_request_errors
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext
from shared.web.household import HouseholdInput, HouseholdMemberInput, check_household
from shared.web.portal_limits import require_portal_may_use_procedure

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/drafts", tags=["drafts"])


class LoadedDraftApplication(NamedTuple):
    """A draft application with its owner's account and the edition of the regulation that applies to it.

    - `published`: the edition in force now or, for a submitted draft, the edition under which it was signed.
    - `saved`: the system time of the draft's last change.
    - `answers`: the answers to the form, as they would be received now.
    """

    id: UUID
    account: Account
    published: PublishedEdition
    content: DraftContent
    saved: datetime
    answers: ApplicantAnswers

    @property
    def edition(self) -> RegulationEdition:
        return self.published.edition

    @property
    def asked_documents(self) -> list[Document]:
        """The documents that the answers call for, and any other that is still attached."""
        asked = {document.code: document for document in self.answers.list_asked_documents()}
        return [
            asked.get(document.code) or document.model_copy(update={"required": False})
            for document in self.edition.procedure.documents
            if document.code in asked or document.code in self.content.documents
        ]

    @property
    def household_names(self) -> list[str]:
        applicant = (self.content.applicant or {}).get("name") or (self.account.name and self.account.name.text)
        return [applicant or "1", *(member["name"] for member in self.content.household)]

    def to_registration_command(self, at: datetime) -> RegisterApplication:
        """Return the registration command for this draft, as received at `at`.

        Raise DraftIncomplete if parts are missing.
        """
        return self.content.to_registration_command(
            self.asked_documents, self.edition.code, self.account.number.text or "", at
        )


@router.command(
    "", "Start a draft application, or resume the existing one", roles=[Role.APPLICANT], status_code=201, name="begin"
)
async def start_draft(work: UnitOfWork, acting: ActorContext, command: StartDraftApplication) -> str:
    """Create or resume a draft and return its id, which will become the application's id.

    Raise UnknownProcedure, LegalActNotInForce, SubmissionChannelNotAllowed or ProcedureClosedToPortal.
    """
    account = await accounts.load_account_by_id(work, acting.account)
    procedure = (await load_edition_in_force(work.store, command.procedure, work.now)).edition.procedure
    require_portal_may_use_procedure(acting.caller, command.procedure)
    if submission.PORTAL_CHANNEL not in procedure.channels:
        raise SubmissionChannelNotAllowed(channel=submission.PORTAL_CHANNEL, offered=procedure.channels)
    pool, scope = work.store.pool, acting.caller.counter_scope
    require_counter_password_still_valid(account, scope)
    suggested = await load_suggested_values(work, acting.caller, command.previous) if command.previous else {}
    if estimated := _select_applicants_answers(procedure.form, command.estimated):
        suggested["project"] = suggested.get("project", {}) | estimated
    for stored in await _list_visible_drafts(work, acting.caller):
        if stored.procedure == command.procedure:
            if suggested:
                await save_draft(work, await load_editable_draft(work, acting, stored.id), suggested=suggested)
            return str(stored.id)
    empty = DraftContent(suggested=suggested).model_dump_json().encode()
    return str(
        await draft_store.get_or_create_draft(pool, work.key_ring, account.account, command.procedure, empty, scope)
    )


def _select_applicants_answers(form: ApplicationFormDefinition, answers: dict[str, str]) -> dict[str, str]:
    """An estimate also asks what officials establish later, such as incomes."""
    fields = {path: form.find_field(path) for path, text in answers.items() if text}
    return {
        path: answers[path] for path, field in fields.items() if field and form.fields_by_code[field.code].step is None
    }


def _is_draft_visible(draft: draft_store.StoredDraft, caller: Caller) -> bool:
    """Return whether the caller may open this draft application of their own, which depends on how they logged in.

    A clerk may know a password that was set with a code from the counter, and no official may read drafts. So such a
    password opens only the drafts that were started with it. An outside portal never opens those drafts, because the
    clerk could then read what the user enters there.
    """
    if caller.portal:
        return caller.portal.covers_procedure(draft.procedure) and not draft.is_from_counter_password
    return caller.counter_scope is None or caller.counter_scope.covers_application(draft.id, offices=())


async def _list_visible_drafts(work: UnitOfWork, caller: Caller) -> list[draft_store.StoredDraft]:
    await work.load_person_keys([caller.account])
    drafts = await draft_store.list_account_drafts(work.store.pool, work.key_ring, caller.account)
    return [draft for draft in drafts if _is_draft_visible(draft, caller)]


async def load_visible_draft(work: UnitOfWork, caller: Caller, draft: UUID) -> LoadedDraftApplication:
    """Load one of the caller's drafts. Raise NotFound if it does not exist or `_is_draft_visible` hides it from the caller."""
    loaded = await load_own_draft(work, caller.account, draft, caller)
    require_counter_password_still_valid(loaded.account, caller.counter_scope)
    return loaded


async def load_own_draft(
    work: UnitOfWork, account: UUID, draft: UUID, caller: Caller | None = None
) -> LoadedDraftApplication:
    """Load one of the account's drafts.

    Raise NotFound if it does not exist, belongs to another account, was already filed, or is hidden from `caller`
    because of how they logged in.
    """
    owner = await accounts.load_account_by_id(work, account)
    await work.load_person_keys([account])
    stored = await draft_store.find_draft(work.store.pool, work.key_ring, draft)
    if stored is None or stored.account != account or stored.content is None:
        raise NotFound
    if caller and not _is_draft_visible(stored, caller):
        raise NotFound
    return await _combine_draft_with_edition(work, owner, stored, stored.content)


async def list_own_drafts(work: UnitOfWork, caller: Caller) -> list[LoadedDraftApplication]:
    """Return the drafts that the caller may open, most recently changed first."""
    return [
        await _combine_draft_with_edition(work, await accounts.load_account_by_id(work, caller.account), k, k.content)
        for k in await _list_visible_drafts(work, caller)
        if k.content
    ]


async def _combine_draft_with_edition(
    work: UnitOfWork, owner: Account, stored: draft_store.StoredDraft, content: bytes
) -> LoadedDraftApplication:
    """Combine a stored draft with the edition of the regulation that applies to it.

    This also works when the legal act is no longer in force, so that the draft can still be discarded.
    """
    editions, parsed = (
        await load_regulation_editions(work.store, stored.procedure),
        DraftContent.model_validate_json(content),
    )
    signed = [candidate for candidate in editions if parsed.handed_in and candidate.digest == parsed.handed_in.edition]
    published, _ = select_current_edition(signed or editions, work.now)
    edition, received_at = published.edition, parsed.handed_in.at if parsed.handed_in else work.now
    figures = await load_figures_for_answers(work, edition)
    answers = ApplicantAnswers(edition, parsed.project or {}, len(parsed.household), received_at, figures)
    return LoadedDraftApplication(
        stored.id, owner, published, parsed.without_obsolete_documents(edition.procedure), stored.saved, answers
    )


@router.command("/{draft}/own-data", "Set the applicant's details", roles=[Role.APPLICANT], name="give_own_data")
async def set_applicant_details(
    work: UnitOfWork, acting: ActorContext, draft: UUID, command: SetDraftApplicantDetails
) -> str:
    current = await load_editable_draft(work, acting, draft, "applicant", command.digest)
    if "household" not in command.model_fields_set:
        members = tuple(map(HouseholdMemberInput.model_validate, current.content.early_household))
        command = command.model_copy(update={"household": members})
    procedure, errors = current.edition.procedure, list[Refused]()
    if command.kind not in procedure.applicants:
        errors.append(ApplicantNotEligible(kind=command.kind, allowed=procedure.applicants).attach_to_field("/kind"))
    elif number := current.account.number.text:
        errors += (
            error.attach_to_field("/kind")
            for error in check_iin_or_bin_fits_applicant_kind(number, command.kind, procedure)
        )
    errors += counter.check_applicant_settlement(command.unit, current.edition)
    errors += check_household(command.household, current.account.number.text or "", procedure)
    errors += details.check_payment_details(command.payment)
    raise_combined_request_errors(errors)
    absent = {name for name in ("payment", "address") if getattr(command, name) is None}
    omitted = {"digest", *absent}  # keeps the digests of drafts that were saved before these fields existed
    reopened = _reopen_answers_about_household(current, [member.number for member in command.household])
    return await save_draft(
        work, current, applicant=command.model_dump(mode="json", exclude=omitted), early_household=[], **reopened
    )


def _reopen_answers_about_household(draft: LoadedDraftApplication, numbers: list[str]) -> dict[str, Any]:
    """If the members change, the answers move with them and become suggestions, which the applicant saves again."""
    content = draft.content
    old_numbers = [member["number"] for member in content.household]
    if not draft.edition.procedure.form.household_rows or old_numbers == numbers:
        return {}
    if not (old_numbers or content.project):  # An estimate's rows have no IINs, so they keep their order.
        return {}
    moved = move_household_answers(content.project or content.suggested.get("project", {}), old_numbers, numbers)
    return {"project": None, "suggested": content.suggested | {"project": moved}}


@router.command(
    "/{draft}/project", "Set the answers to the procedure's form", roles=[Role.APPLICANT], name="give_project"
)
async def set_form_answers(work: UnitOfWork, acting: ActorContext, draft: UUID, command: SetDraftFormAnswers) -> str:
    """Save the answers to the procedure's form. Raise InvalidApplicationFormAnswers if they do not fit the form."""
    current = await load_editable_draft(work, acting, draft, "project", command.digest)
    if command.household is not None and current.edition.procedure.form.household_rows:
        current = _replace_household(current, command.household)
    answers = replace(current.answers, written=command.project, relatives=len(current.content.household))
    raise_combined_request_errors(check_applicant_answers(answers))
    await require_requested_sum_within_ceiling(work, current.edition, command.project, work.now)
    is_sum_typed = bool(command.project.get("amount"))
    return await save_draft(work, current, project=answers.plain | answers.typed.answers, is_sum_typed=is_sum_typed)


def _replace_household(draft: LoadedDraftApplication, members: HouseholdInput) -> LoadedDraftApplication:
    raise_combined_request_errors(check_household(members, draft.account.number.text or "", draft.edition.procedure))
    household = [member.model_dump(mode="json") for member in members]
    applicant = draft.content.applicant
    changes = {"applicant": applicant | {"household": household}} if applicant else {"early_household": household}
    return draft._replace(content=draft.content.model_copy(update=changes))


@router.command("/{draft}/package", "Attach or remove documents", roles=[Role.APPLICANT], name="give_documents")
async def update_documents(work: UnitOfWork, acting: ActorContext, draft: UUID, command: UpdateDraftDocuments) -> str:
    """Attach and remove the draft's documents. Raise UnknownDocuments, DocumentsNotUploaded or TooManyFiles."""
    current = await load_editable_draft(work, acting, draft)
    attached = group_scan_digests_by_document_code(command.documents)
    raise_combined_request_errors(submission.check_unknown_documents([*attached, *command.removed], current.edition))
    stored_scans = await documents.find_document_metadata_by_digest(
        work.store.pool, acting.account, list_scan_digests_of_all_documents(attached)
    )
    raise_combined_request_errors(submission.check_scans_uploaded(attached, stored_scans, current.edition))
    removed_files = {(file.code, file.digest) for file in command.removed_files}
    files = {
        code: tuple(digest for digest in digests if (code, digest) not in removed_files)
        for code, digests in current.content.files.items()
        if code not in command.removed
    }
    replaced = {document.code for document in command.documents if not document.append}
    for code, digests in attached.items():
        files[code] = merge_scan_digests_of_document(() if code in replaced else files.get(code, ()), digests)
    return await save_draft(work, current, documents=unwrap_single_digests(files))


@router.command(
    "/{draft}/representative",
    "Set or remove the applicant's representative",
    roles=[Role.APPLICANT],
    name="give_representative",
)
async def set_representative(
    work: UnitOfWork, acting: ActorContext, draft: UUID, command: SetDraftRepresentative
) -> str:
    """Set or remove the draft's representative. Raise ApplicantCannotBeOwnRepresentative or PowerOfAttorneyNoLongerValid."""
    current = await load_editable_draft(work, acting, draft, "representative", command.digest)
    validate_representative(
        command.representative, current.account.number.text, current.edition.provider_calendar.to_local_date(work.now)
    )
    representative = command.representative
    return await save_draft(work, current, representative=representative and representative.model_dump(mode="json"))


async def store_draft_scan(work: UnitOfWork, acting: ActorContext, draft: UUID, content: bytes) -> str:
    """Store a scan uploaded for a draft and return its digest."""
    await load_editable_draft(work, acting, draft)
    digest = await store_scan(work, acting.account, content)
    await draft_store.mark_scan_for_cleanup(work.store.pool, acting.account, digest)
    return digest


@router.command("/{draft}/end", "Discard a draft", roles=[Role.APPLICANT], name="discard")
async def discard_draft(work: UnitOfWork, acting: ActorContext, draft: UUID, _: DiscardDraft) -> str:
    await load_editable_draft(work, acting, draft)
    await draft_store.delete_draft(work.store.pool, draft, acting.account)
    return str(draft)


async def load_editable_draft(
    work: UnitOfWork, acting: ActorContext, draft: UUID, part: str | None = None, expected_digest: str | None = None
) -> LoadedDraftApplication:
    """Load a draft for editing. Raise DraftAlreadySubmitted if it was already submitted.

    Raise DraftChangedOnAnotherDevice if `expected_digest` differs from the digest of the section `part`, or of the
    whole draft if no section is named.
    """
    current = await load_visible_draft(work, acting.caller, draft)
    if current.content.handed_in:
        raise DraftAlreadySubmitted
    if expected_digest and expected_digest != current.content.compute_content_digest(part):
        raise DraftChangedOnAnotherDevice
    return current


async def save_draft(work: UnitOfWork, draft: LoadedDraftApplication, **parts: Any) -> str:
    """Save a draft application, replacing the sections given as keyword arguments.

    If an earlier attempt to file the draft was refused, the stored reason is cleared.
    """
    content = draft.content.model_copy(update={"refused": None, **parts})
    text, is_pending = content.model_dump_json().encode(), content.handed_in is not None
    await draft_store.update_draft(
        work.store.pool,
        work.key_ring,
        draft.id,
        draft.account.account,
        text,
        expected_saved_at=draft.saved,
        handed_in=is_pending,
    )
    return str(draft.id)
