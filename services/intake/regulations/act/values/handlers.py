"""Show, preview and amend a procedure's regional settings, such as its amounts, time limits and required documents."""

import asyncio
import json
from datetime import date
from pathlib import Path
from tempfile import TemporaryDirectory

from services.intake.regulations.act.archive import pack_act_archive, unpack_act_bytes
from services.intake.regulations.act.domain import LegalActAggregate
from services.intake.regulations.act.examples import load_published_or_example_editions
from services.intake.regulations.act.handlers import publish_legal_act
from services.intake.regulations.act.parsing import parse_act_archive
from services.intake.regulations.act.regional_copy import (
    PROCEDURE_KEYS_EXEMPT_FROM_REVIEW,
    remove_eligibility,
    use_regional_reference_for_income_limit,
)
from services.intake.regulations.act.values import files
from services.intake.regulations.act.values.benefit_titles import update_public_names
from services.intake.regulations.act.values.changes import (
    apply_requested_values_to_procedure,
    drop_keys_specific_to_original_act,
    merge_organisation_details,
)
from services.intake.regulations.act.values.commands import AmendProcedureValues, CheckProcedureValues, ProcedureValues
from services.intake.regulations.act.values.current import (
    Values,
    dump_editable_settings,
    list_organisations_printed_on_documents,
)
from services.intake.regulations.act.values.eligibility import update_eligibility
from services.intake.regulations.act.values.first_call import build_first_call
from services.intake.regulations.act.values.lines import ProcedureValuesDescriber
from services.intake.regulations.act.values.refusals import ActNotAmendable, AmendmentOutsideAct, ValueNotInProcedure
from services.intake.regulations.act.values.schemas import ProcedureValuesResponse
from services.intake.regulations.act.values.settlements import format_settlements, update_settlements
from shared.case.money.figures import load_entered_reference_amounts
from shared.documents.published import load_act_document_settings
from shared.documents.requisites import PartyOfficialDetails, find_party_official_details
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_custom_display_names, get_display_names
from shared.procedure.editions import PublishedEdition
from shared.procedure.format import Procedure
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.web.commands import ActorContext


async def preview_procedure_values(
    work: UnitOfWork, code: str, check: CheckProcedureValues, language: Language
) -> ProcedureValuesResponse:
    """Return the regional settings of a procedure's latest edition, with the changes proposed in `check` applied.

    Raise NotFound for an unknown procedure, or a validation error for each invalid change.
    """
    latest = (await _load_editions(work, code))[-1]
    act, data = latest.edition.act, json.loads(latest.text)["procedure"]
    aggregate = await work.find_aggregate(LegalActAggregate, LegalActAggregate.create_id(act.code))
    archive = aggregate and aggregate.archive_bytes
    marked = await asyncio.to_thread(_list_unreviewed_yaml_keys_in_archive, archive, data["code"]) if archive else None
    is_amendable = marked is not None
    if (check.takeover and not act.template) or "contradictions" in (marked or ()):
        drop_keys_specific_to_original_act(data)
    if check.takeover:
        use_regional_reference_for_income_limit(data)
        marked = _list_yaml_keys_to_review_in_regional_copy(latest.edition)
    else:
        _refuse_first_call(check.values)
    if call := check.values.first_call:
        build_first_call(latest.edition, call, check.since, work.now, "/values")
    procedure = await asyncio.to_thread(apply_requested_values_to_procedure, data, check.values)
    requisites = {} if check.takeover else await _load_printed_organisation_details(work, latest.edition)
    values = dump_editable_settings(procedure, _apply_organisation_detail_changes(procedure, requisites, check.values))
    describer = ProcedureValuesDescriber(
        _build_changed_edition(latest.edition, procedure, check),
        {} if check.takeover else await load_entered_reference_amounts(work, act.code),
        _choose_day_of_rates(check, act.get_local_date(work.now), act.in_force.since),
        language,
    )
    values = _add_public_texts(values, describer.edition)
    if check.takeover and procedure.calls:
        values["first_call"] = call and call.model_dump(mode="json")
    lines = describer.describe_each_setting(values, act.units)
    if not check.takeover and procedure.calls and procedure.calls.find_open_application_period(work.now, act.zone):
        describer.warn_of_divided_ranking(lines, latest.edition.procedure)
    return ProcedureValuesResponse(
        procedure=code,
        title=getattr(get_display_names(latest.edition).short, language),
        amendable=is_amendable,
        version=aggregate.version if aggregate else None,
        since=act.in_force.since,
        for_list=procedure.people is not None,
        has_calls=procedure.calls is not None,
        awards_sum=procedure.awards_sum,
        has_contract=procedure.result == "contract",
        mci=describer.find_calculation_index(),
        values=values,
        lines=lines,
        uncompared=describer.build_headings_of_settings_to_review(marked or ()),
    )


def _refuse_first_call(values: ProcedureValues) -> None:
    """A published act has its own command for calls, which also checks them against each other."""
    if values.first_call:
        raise ValueNotInProcedure().attach_to_field("/values/first_call")


def _choose_day_of_rates(check: CheckProcedureValues, today: date, in_force_since: date) -> date:
    return max(today, check.since or (today if check.takeover else in_force_since))


def _build_changed_edition(
    edition: RegulationEdition, procedure: Procedure, check: CheckProcedureValues
) -> RegulationEdition:
    """A copy for another region has no settlements here, because the takeover itself names them."""
    words, values = get_custom_display_names(edition), check.values
    if check.takeover and edition.act.repealed_by:
        words = remove_eligibility(words)
    texts = {
        "benefits": update_public_names(words.benefits, edition.procedure, values),
        "eligibility": update_eligibility(words.eligibility, procedure.code, values),
    }
    units = {} if check.takeover else update_settlements(edition.act.units, values.units, procedure.provider.code)
    act = edition.act.model_copy(update={"units": units})
    return edition.model_copy(update={"act": act, "procedure": procedure, "words": words.model_copy(update=texts)})


def _add_public_texts(values: Values, edition: RegulationEdition) -> Values:
    """Add the values that are kept outside the procedure's own file."""
    words = get_custom_display_names(edition)
    names, eligibility = words.benefits, words.eligibility.get(edition.procedure.code)
    values["eligibility"] = eligibility and {"text": eligibility.model_dump()}
    if edition.act.units:
        values["units"] = {"names": format_settlements(edition.act.units)}
    for code, benefit in values.get("gives", {}).items():
        benefit["public_title"] = names[code].title.model_dump() if code in names else None
    return values


async def amend_values(work: UnitOfWork, acting: ActorContext, code: str, command: AmendProcedureValues) -> str:
    """Write changed amounts, time limits or other settings into the act's archive, and publish it like an uploaded one.

    Raise NotFound, ActNotAmendable, StaleResourceVersion, AmendmentOutsideAct or a validation error for each invalid
    change.
    """
    editions = await _load_editions(work, code)
    latest = editions[-1].edition
    aggregate = await work.find_aggregate(LegalActAggregate, LegalActAggregate.create_id(latest.act.code))
    if aggregate is None or (archive := aggregate.archive_bytes) is None:
        raise ActNotAmendable
    acting.require_current_version(aggregate)
    _refuse_first_call(command.values)
    first_day, until = min(p.edition.act.in_force.since for p in editions), latest.act.in_force.until
    if command.since and (command.since < first_day or (until and command.since >= until)):
        raise AmendmentOutsideAct
    requisites = await _load_printed_organisation_details(work, latest)
    if amended := await asyncio.to_thread(
        _build_amended_act_archive, archive, latest.procedure.code, command, requisites
    ):
        parsed = await parse_act_archive(amended)
        parsed.drop_notes_on_steps(kept=aggregate.undecided)
        await publish_legal_act(work, acting, parsed, amended)
    return code


async def _load_editions(work: UnitOfWork, code: str) -> list[PublishedEdition]:
    if editions := await load_published_or_example_editions(work.store, code):
        return editions
    raise NotFound


async def _load_printed_organisation_details(
    work: UnitOfWork, edition: RegulationEdition
) -> dict[str, PartyOfficialDetails]:
    """Return the official details, such as address and bank account, that the procedure's documents print, by organisation."""
    published = (await load_act_document_settings(work, edition.act.code)).requisites
    return {
        p: find_party_official_details(edition, p, published)
        for p in list_organisations_printed_on_documents(edition.procedure)
    }


def _apply_organisation_detail_changes(
    procedure: Procedure, current: dict[str, PartyOfficialDetails], values: ProcedureValues
) -> dict[str, PartyOfficialDetails]:
    """Return each organisation's official details, such as its address, with the changes in `values` applied."""
    changed = merge_organisation_details(
        files.dump_organisation_details(dump_editable_settings(procedure, {}), current), values
    )
    return current | {party: PartyOfficialDetails(**details) for party, details in changed.items()}


def _list_yaml_keys_to_review_in_regional_copy(edition: RegulationEdition) -> list[str]:
    """Return the YAML keys that the operator must review if this procedure is copied for another region.

    Their values are copied unchanged, so they may disagree with that region's legal text.
    """
    if edition.act.template:
        return []
    keys = [key for key, value in edition.procedure if value and key not in PROCEDURE_KEYS_EXEMPT_FROM_REVIEW]
    texts = {} if edition.act.repealed_by else get_custom_display_names(edition).eligibility
    has_eligibility = edition.procedure.code in texts
    return [*(["eligibility"] if has_eligibility else ()), *keys, *(["offices"] if edition.act.offices else ())]


def _list_unreviewed_yaml_keys_in_archive(archive: bytes, procedure: str) -> list[str] | None:
    """Return the procedure's YAML keys that were copied from another act and have not been reviewed yet.

    Return None if the archive does not contain the procedure.
    """
    with TemporaryDirectory(prefix="reglament-act-") as temp_dir:
        path = files.find_procedure_file(unpack_act_bytes(archive, Path(temp_dir)), procedure)
        return files.list_copied_yaml_keys_needing_review(path) if path else None


def _build_amended_act_archive(
    archive: bytes, procedure: str, command: AmendProcedureValues, requisites: dict[str, PartyOfficialDetails]
) -> bytes | None:
    """Return the legal act's ZIP archive with the procedure's changed settings written into it, or None if no file changes."""
    with TemporaryDirectory(prefix="reglament-act-") as temp_dir:
        folder = unpack_act_bytes(archive, Path(temp_dir))
        if (path := files.find_procedure_file(folder, procedure)) is None:
            raise ActNotAmendable
        before = _read_raw_yaml_by_path(folder)
        files.write_procedure_settings_to_yaml(path, command.values, requisites)
        if command.since:
            files.write_act_effective_date(folder, command.since)
        return None if _read_raw_yaml_by_path(folder) == before else pack_act_archive(folder)


def _read_raw_yaml_by_path(folder: Path) -> dict[Path, str]:
    return {path: path.read_text("utf-8-sig", errors="replace").rstrip() for path in folder.rglob("*.yaml")}
