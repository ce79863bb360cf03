"""Command handlers that publish or copy a legal act, announce a call for applications, or set a reference amount such
as the MCI.
"""

import asyncio
from collections.abc import Iterable, Sequence
from datetime import datetime
from pathlib import Path
from tempfile import TemporaryDirectory
from zoneinfo import ZoneInfo

from services.intake.access import INTAKE_API_PREFIX
from services.intake.numbers import list_providers_that_issued_numbers
from services.intake.regulations.act.archive import ACT_FILE_NAME, pack_act_archive, unpack_act_bytes
from services.intake.regulations.act.calls import (
    add_call_for_applications_to_edition,
    check_announced_call_code,
    check_call_codes_in_file,
    choose_call_budget,
    list_calls_for_applications,
    merge_announced_calls_for_applications,
)
from services.intake.regulations.act.commands import (
    AnnounceCallForApplications,
    CopyLegalActForRegion,
    SetStatutoryReferenceAmount,
)
from services.intake.regulations.act.domain import LegalActAggregate
from services.intake.regulations.act.figures import (
    find_previous_value,
    list_reference_amount_codes,
    require_small_change,
)
from services.intake.regulations.act.parsing import ParsedLegalAct, parse_act_archive
from services.intake.regulations.act.refusals import (
    ApplicationNumberPrefixTaken,
    ApplicationPeriodEndsBeforeStart,
    CallForApplicationsAlreadyClosed,
    CodeReservedByBuiltInLegalAct,
    LegalActAlreadyExists,
    OfficeCodeAlreadyInUse,
    ProviderExistsWithOtherNumberPrefix,
    RequestedNumberPrefixAlreadyInUse,
    UnknownCallForApplications,
)
from services.intake.regulations.act.regional_copy import write_regional_copy_of_act
from services.intake.regulations.act.remark import LegalActFileProblem
from services.intake.regulations.act.values.files import write_regional_values_into_copied_act
from services.intake.regulations.act.values.first_call import build_first_call
from services.intake.regulations.edition.editions import (
    load_edition_in_force,
    load_regulation_editions,
    publish_edition_as_latest,
    publish_regulation_edition,
)
from services.intake.regulations.edition.refusals import LegalActNotInForce
from shared.case.loading import load_regulation_edition_contents
from shared.case.money.figures import build_subject_id_for_reference_amounts, load_entered_reference_amounts
from shared.contracts.intake import ActPapersPublished, FigureSet
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.published import (
    LegalActDocumentSettings,
    build_subject_id_for_legal_act,
    load_act_document_settings,
    parse_contract_party_details,
)
from shared.documents.templates import find_legal_act_folder
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.calls import Call
from shared.procedure.editions import (
    BUILT_IN_LEGAL_ACTS_DIR,
    PublishedEdition,
    find_legal_act_folders,
    read_legal_act_code,
    to_published_edition,
)
from shared.refusal import NotFound
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import message_in_language, translate_message
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=INTAKE_API_PREFIX, tags=["acts"])


@router.command(
    "/procedures/{act}/{procedure}/takeover",
    "Publish a region's own act as an adapted copy of this procedure",
    roles=[Role.OPERATOR],
    name="take_over",
    description="Copy a legal act for another region, replace the details given in the request, and publish the copy."
    "\n\n`values` replaces the original's amounts, time limits and documents; what it leaves out stays as "
    "in the original. The copy can then be downloaded as a ZIP archive. Comments in its files mark every "
    "place that has still to be compared with the region's own legal text.",
)
async def adapt_act_for_region(
    work: UnitOfWork, acting: ActorContext, act: str, procedure: str, command: CopyLegalActForRegion
) -> str:
    """Publish a copy of a legal act, adapted for another region, and return the new act's code.

    Raise NotFound if the original is unknown. Raise LegalActAlreadyExists, RequestedNumberPrefixAlreadyInUse or
    ProviderExistsWithOtherNumberPrefix if the new act's code, number prefix or service provider is already in use.
    """
    editions = await load_regulation_edition_contents(work.store)
    if command.code in {edition.act.code for edition in editions}:
        raise LegalActAlreadyExists
    same_code_providers = [
        edition.procedure.provider for edition in editions if edition.procedure.provider.code == command.provider_code
    ]
    if same_code_providers and same_code_providers[-1].number_prefix != command.prefix:
        raise ProviderExistsWithOtherNumberPrefix(
            provider=same_code_providers[-1].title, prefix=same_code_providers[-1].number_prefix
        )
    with TemporaryDirectory(prefix="reglament-act-") as folder:
        source, target = await _locate_act_folder(work, act, Path(folder)), Path(folder) / "own"
        await asyncio.to_thread(write_regional_copy_of_act, source, procedure, command, target)
        await asyncio.to_thread(write_regional_values_into_copied_act, target, procedure, command)
        archive = pack_act_archive(target)
    parsed = await parse_act_archive(archive)
    parsed.drop_notes_on_steps()
    _add_first_calls(parsed, procedure, command, work.now)
    try:
        return await publish_legal_act(work, acting, parsed, archive)
    except ApplicationNumberPrefixTaken as refused:
        raise RequestedNumberPrefixAlreadyInUse(provider=refused.params["provider"]) from None


def _add_first_calls(act: ParsedLegalAct, procedure: str, command: CopyLegalActForRegion, now: datetime) -> None:
    """They stay out of the act's files, like the calls that are announced later."""
    given = {code: (values, f"/also_values/{code}") for code, values in command.also_values.items()}
    if command.values:
        given[procedure] = (command.values, "/values")
    for index, located in enumerate(act.editions):
        edition = located.published.edition
        values, pointer = given.get(edition.procedure.code, (None, ""))
        if values and values.first_call:
            call = build_first_call(edition, values.first_call, command.since, now, pointer)
            published = to_published_edition(add_call_for_applications_to_edition(edition, call))
            act.editions[index] = located._replace(published=published)
            act.added_calls[edition.code] = call.code


async def _locate_act_folder(work: UnitOfWork, code: str, temp_dir: Path) -> Path:
    """Return the folder with a legal act's YAML files. If the act was uploaded, unpack its ZIP archive first.

    Raise NotFound if it has neither.
    """
    if folder := find_legal_act_folder(code):
        return folder
    if (
        archive := (await work.load_aggregate(LegalActAggregate, LegalActAggregate.create_id(code))).archive_bytes
    ) is None:
        raise NotFound
    return unpack_act_bytes(archive, temp_dir)


async def publish_legal_act(work: UnitOfWork, _: ActorContext, act: ParsedLegalAct, archive: bytes) -> str:
    """Publish all editions and document templates of a legal act atomically.

    Raise CodeReservedByBuiltInLegalAct if a built-in act has the same code. Raise ApplicationNumberPrefixTaken or
    OfficeCodeAlreadyInUse if another service provider uses its number prefix or office code.
    """
    aggregate = await work.find_aggregate(
        LegalActAggregate, LegalActAggregate.create_id(act.code)
    ) or LegalActAggregate(act.code)
    await _require_unique_act_identifiers(work, act)
    providers = [located.published.edition.procedure.provider.code for located in act.editions]
    offices = [derive_provider_encryption_key_id(provider) for provider in providers]
    await work.vault.create_keys(offices)
    await work.load_person_keys(offices)
    for published, previous in await prepare_editions_for_publishing(work, act):
        if not previous or previous[-1].digest != published.digest:
            check_call_codes_in_file(published.edition, [p.edition for p in previous], work.now)
            await publish_edition_as_latest(work, published)
    await _publish_document_templates(work, act)
    for procedure, call in act.added_calls.items():
        aggregate.record_call_for_applications(procedure, call)
    aggregate.store_published_archive(
        offices[0], archive, [*await _warn_about_missing_procedures(work, act), *act.undecided]
    )
    work.save_aggregate(aggregate)
    return act.code


async def prepare_editions_for_publishing(
    work: UnitOfWork, act: ParsedLegalAct
) -> list[tuple[PublishedEdition, Sequence[PublishedEdition]]]:
    """Return a pair for each procedure of the act: the edition that would be published, and the earlier editions, oldest first.

    The new edition keeps the calls for applications that were announced through the API.
    """
    aggregate = await work.find_aggregate(LegalActAggregate, LegalActAggregate.create_id(act.code))
    editions: list[tuple[PublishedEdition, Sequence[PublishedEdition]]] = []
    for edition in (located.published.edition for located in act.editions):
        previous = await load_regulation_editions(work.store, edition.code)
        announced = aggregate.calls.get(edition.code, ()) if aggregate else ()
        merged = merge_announced_calls_for_applications(edition, [p.edition for p in previous], announced)
        editions.append((to_published_edition(merged), previous))
    return editions


async def publish_edition_from_folder(work: UnitOfWork, published: PublishedEdition) -> str:
    """Publish an edition of a regulation that was read from a folder, and return its digest. This runs at every
    startup.

    Calls for applications that were announced through the API are kept, even if the files have changed.
    """
    edition = published.edition
    if await work.load_events(published.digest):
        return published.digest
    aggregate = await work.find_aggregate(LegalActAggregate, LegalActAggregate.create_id(edition.act.code))
    previous = (
        [p.edition for p in await load_regulation_editions(work.store, edition.code)] if edition.procedure.calls else []
    )
    if aggregate and edition.code in aggregate.calls:
        published = to_published_edition(
            merge_announced_calls_for_applications(edition, previous, aggregate.calls[edition.code])
        )
    check_call_codes_in_file(published.edition, previous, work.now)
    return await publish_regulation_edition(work, published)


async def _warn_about_missing_procedures(work: UnitOfWork, act: ParsedLegalAct) -> list[LegalActFileProblem]:
    """Return a warning for each published procedure whose file is missing from the uploaded archive.

    An operator who deletes a procedure's file might wrongly assume that this ends the procedure.
    """
    previous = {e.procedure.code for e in await load_regulation_edition_contents(work.store) if e.act.code == act.code}
    missing = sorted(previous - {located.published.edition.procedure.code for located in act.editions})
    what = "the procedure {code} isn't in this archive, so its published edition stays in use"
    return [
        LegalActFileProblem(
            file=ACT_FILE_NAME,
            line=None,
            says={
                language: message_in_language(language, translate_message(what, code=code)) for language in LANGUAGES
            },
        )
        for code in missing
    ]


async def _require_unique_act_identifiers(work: UnitOfWork, act: ParsedLegalAct) -> None:
    """Refuse a legal act that reuses a built-in act's code, or another service provider's number prefix or office
    codes.

    Two providers with one prefix would issue the same application number. A provider that never issued a number can be
    replaced.
    """
    if act.code in map(read_legal_act_code, find_legal_act_folders(BUILT_IN_LEGAL_ACTS_DIR)):
        raise CodeReservedByBuiltInLegalAct(file=ACT_FILE_NAME, line=act.line, act=act.code)
    editions, numbered = (
        await load_regulation_edition_contents(work.store),
        await list_providers_that_issued_numbers(work.store.pool),
    )
    last = {edition.code: edition for edition in editions}
    current_providers = [e.procedure.provider for e in last.values() if e.act.code != act.code]
    current_providers += [e.procedure.provider for e in editions if e.procedure.provider.code in numbered]
    provider_by_prefix = {provider.number_prefix: provider for provider in current_providers}
    for located in act.editions:
        own = located.published.edition.procedure.provider
        if (other := provider_by_prefix.get(own.number_prefix, own)).code != own.code:
            raise ApplicationNumberPrefixTaken(
                file=located.file, line=located.line, prefix=own.number_prefix, provider=other.title
            )
    _require_unique_office_codes(act, editions)


def _require_unique_office_codes(act: ParsedLegalAct, known_editions: Sequence[RegulationEdition]) -> None:
    """Raise OfficeCodeAlreadyInUse if a legal act adds an office code that another service provider's act uses.

    A role is granted for an office code, without naming the act. With a shared code, an official would hold the role at
    both providers. A code is not checked if it already appears in an earlier edition of this act, or in another act of
    the same provider.
    """
    own_editions = [located.published.edition for located in act.editions]
    providers = {edition.procedure.provider.code for edition in own_editions}
    related = {e.act.code for e in known_editions if e.act.code == act.code or e.procedure.provider.code in providers}
    new_scopes = _collect_provider_and_office_codes(own_editions) - _collect_provider_and_office_codes(
        e for e in known_editions if e.act.code in related
    )
    for other in known_editions:
        if shared := sorted(new_scopes & _collect_provider_and_office_codes([other])):
            raise OfficeCodeAlreadyInUse(
                file=ACT_FILE_NAME, line=act.offices_line, office=shared[0], provider=other.procedure.provider.title
            )


def _collect_provider_and_office_codes(editions: Iterable[RegulationEdition]) -> set[str]:
    """Return the codes of all service providers and offices at which these editions of a regulation allow roles to be
    granted.
    """
    return {place for e in editions for place in (e.procedure.provider.code, *e.act.list_role_scopes_of_offices())}


async def _publish_document_templates(work: UnitOfWork, act: ParsedLegalAct) -> None:
    """Publish the legal act's document templates and official details (address, bank) if they differ from the published
    ones.
    """
    if await load_act_document_settings(work, act.code) != LegalActDocumentSettings(
        act.templates, parse_contract_party_details(act.requisites)
    ):
        requisites = {
            code: Personal(person=derive_provider_encryption_key_id(code), text=text)
            for code, text in act.requisites.items()
        }
        event = ActPapersPublished(happened_at=work.now, templates=act.templates, requisites=requisites)
        work.record_integration_event(build_subject_id_for_legal_act(act.code), event)


async def announce_call_for_applications(
    work: UnitOfWork, _: ActorContext, procedure: str, command: AnnounceCallForApplications
) -> str:
    """Add a call for applications to the edition of the procedure that is in force on the call's opening day.

    If a newer edition exists, the call is added to it too, and it stays the latest edition. Raise LegalActNotInForce,
    ApplicationPeriodEndsBeforeStart, CallForApplicationsAlreadyClosed, UnknownCallForApplications,
    ProcedureHasNoApplicationPeriods or CallsForApplicationsOverlap.
    """
    act = procedure.partition("/")[0]
    aggregate, known_editions = (
        await work.find_aggregate(LegalActAggregate, LegalActAggregate.create_id(act)) or LegalActAggregate(act),
        await load_regulation_editions(work.store, procedure),
    )
    if not known_editions:
        raise NotFound
    if command.closes <= command.opens:
        raise ApplicationPeriodEndsBeforeStart
    zone = ZoneInfo(known_editions[-1].edition.act.zone)
    if command.closes <= work.now:
        raise CallForApplicationsAlreadyClosed(now=work.now.astimezone(zone))
    try:
        edition_at_opening = await load_edition_in_force(work.store, procedure, command.opens)
    except LegalActNotInForce as refused:
        raise refused.attach_to_field("/opens") from None
    if command.instead and command.instead not in {
        call.code for p in known_editions for call in list_calls_for_applications(p.edition)
    }:
        raise UnknownCallForApplications
    opens, closes = (at.astimezone(zone).replace(tzinfo=None) for at in (command.opens, command.closes))
    editions = [published.edition for published in known_editions]
    money = choose_call_budget(editions, command.instead, command.tenge)
    call = Call(code=command.code or command.instead or str(opens.date()), opens=opens, closes=closes, **money)
    check_announced_call_code(editions, call, command.instead, work.now)
    await _publish_editions_with_application_period(work, edition_at_opening, known_editions[-1], call, command.instead)
    aggregate.record_call_for_applications(procedure, call.code)
    work.save_aggregate(aggregate)
    return procedure


async def _publish_editions_with_application_period(
    work: UnitOfWork,
    edition_at_opening: PublishedEdition,
    latest: PublishedEdition,
    call: Call,
    instead: str | None,
) -> None:
    """Publish new editions of a procedure that include this call for applications.

    First the call is added to the edition that is in force on the call's opening day. Publishing the result makes it
    the latest edition. So if a newer edition existed, that edition is published again afterwards, also with the call if
    it uses calls.
    """
    await publish_edition_as_latest(
        work, to_published_edition(add_call_for_applications_to_edition(edition_at_opening.edition, call, instead))
    )
    if edition_at_opening.digest != latest.digest:
        last = latest.edition
        await publish_edition_as_latest(
            work,
            to_published_edition(
                add_call_for_applications_to_edition(last, call, instead) if last.procedure.calls else last
            ),
        )


@router.command(
    "/acts/{act}/figures",
    "Set a statutory figure that the act uses, from a given day",
    roles=[Role.OPERATOR],
    name="set_figure",
    description="Set a statutory reference amount, such as the monthly calculation index (MCI).\n\nIt also applies to "
    "cases in progress, but sums already calculated do not change. To correct a value, send another value"
    " for the same day.",
)
async def set_reference_amount(
    work: UnitOfWork, _: ActorContext, act: str, command: SetStatutoryReferenceAmount
) -> str:
    """Publish a new value of a reference amount, such as the MCI.

    Raise NotFound if the legal act does not exist or does not use this amount, or LargeChangeOfFigure.
    """
    if command.figure not in list_reference_amount_codes(
        e for e in await load_regulation_edition_contents(work.store) if e.act.code == act
    ):
        raise NotFound
    entered = await load_entered_reference_amounts(work, act)
    if not command.change_confirmed:
        require_small_change(find_previous_value(command.figure, command.since, entered), command.tenge)
    fields = command.model_dump(exclude={"change_confirmed"}) | {"tenge": f"{command.tenge:.2f}"}
    work.record_integration_event(
        build_subject_id_for_reference_amounts(act), FigureSet(happened_at=work.now, **fields)
    )
    return act
