"""Write a region's own amounts, time limits and other settings into the YAML files of its act.

The files remain the only source of an act. So an amendment made in the browser is also in the archive that the operator
downloads, and everything else in that archive is published again unchanged.
"""

from collections.abc import Mapping
from datetime import date
from pathlib import Path

from services.intake.regulations.act.archive import ACT_FILE_NAME
from services.intake.regulations.act.commands import CopyLegalActForRegion
from services.intake.regulations.act.regional_copy import find_first_working_day
from services.intake.regulations.act.values import review_marks
from services.intake.regulations.act.values.benefit_titles import update_public_names
from services.intake.regulations.act.values.changes import (
    apply_requested_values_to_procedure,
    drop_keys_specific_to_original_act,
    merge_organisation_details,
)
from services.intake.regulations.act.values.commands import ProcedureValues
from services.intake.regulations.act.values.current import Values, dump_editable_settings
from services.intake.regulations.act.values.eligibility import update_eligibility
from services.intake.regulations.act.values.refusals import ValueNotInProcedure
from services.intake.regulations.act.values.settlements import update_settlements
from services.intake.regulations.act.yaml_files import load_yaml_file, update_yaml_file
from services.intake.regulations.lint.coverage import find_invalid_citations
from services.intake.regulations.lint.finding import ProcedureLintInput
from shared.documents.requisites import (
    LEGAL_ACT_PARTY_DETAILS_FILE,
    PartyOfficialDetails,
    read_party_details_from_act_folder,
)
from shared.procedure.act import LegalAct
from shared.procedure.editions import list_procedure_files
from shared.procedure.format import Procedure
from shared.procedure.wording import DISPLAY_NAMES_FILE, DisplayNamesFile


def find_procedure_file(folder: Path, procedure: str) -> Path | None:
    return next((path for path in list_procedure_files(folder) if load_yaml_file(path)["code"] == procedure), None)


def list_copied_yaml_keys_needing_review(path: Path) -> list[str]:
    """Return the YAML keys that were copied from another act and not yet compared with the region's own legal text.

    The procedure's file is searched, and also the files that all procedures of its act share.
    """
    return [
        part
        for file in (path, *_list_files_shared_by_all_procedures(path.parent))
        for part in review_marks.list_yaml_keys_with_review_comment(file)
    ]


def write_regional_values_into_copied_act(folder: Path, procedure: str, command: CopyLegalActForRegion) -> None:
    """Write a region's own settings, such as benefit amounts, into the YAML files of a newly copied legal act.

    Also remove the YAML keys that are true only of the original act's text.
    """
    others = [code for code in dict.fromkeys(command.also) if code != procedure]
    if unknown := sorted(command.also_values.keys() - set(others)):
        raise ValueNotInProcedure().attach_to_field(f"/also_values/{unknown[0]}")
    act = load_yaml_file(folder / ACT_FILE_NAME)
    update_yaml_file(folder / ACT_FILE_NAME, {key: value for key, value in act.items() if key != "sections"})
    given = [(code, command.also_values.get(code), f"/also_values/{code}") for code in others]
    for code, values, pointer in [(procedure, command.values, "/values"), *given]:
        requisites = read_party_details_from_act_folder(folder).providers.get(command.provider_code, {})
        write_procedure_settings_to_yaml(
            folder / f"{code}.yaml", values or ProcedureValues(), requisites, is_new_copy=True, pointer=pointer
        )


def write_procedure_settings_to_yaml(
    path: Path,
    values: ProcedureValues,
    requisites: Mapping[str, PartyOfficialDetails],
    is_new_copy: bool = False,
    pointer: str = "/values",
) -> None:
    """Write changed settings into a procedure's YAML file, and update the other files of its act to match.

    `requisites` holds the current official details of each organisation, such as its address.
    """
    folder, data = path.parent, load_yaml_file(path)
    if "contradictions" in (marked := review_marks.list_yaml_keys_with_review_comment(path)) or (
        is_new_copy and marked
    ):
        drop_keys_specific_to_original_act(data)
    before = Procedure.model_validate(data)
    current, after = (
        dump_editable_settings(before, requisites),
        apply_requested_values_to_procedure(data, values, pointer),
    )
    update_yaml_file(path, data)
    _write_organisation_details_file(
        folder, after.provider.code, merge_organisation_details(dump_organisation_details(current, requisites), values)
    )
    _update_display_names(folder, before, after, values)
    if not is_new_copy:
        _write_settlements(folder, after.provider.code, values)
    _increase_act_paragraph_counts_to_cover_citations(folder, before, after)
    confirmed = review_marks.list_yaml_keys_confirmed_by_operator(current, values)
    review_marks.remove_confirmed_review_comments(path, lambda part: values.compared or part in confirmed)
    shared = values.model_fields_set & ({"eligibility"} if is_new_copy else {"eligibility", "units"})
    for file in _list_files_shared_by_all_procedures(folder) if values.compared or shared else ():
        review_marks.remove_confirmed_review_comments(file, lambda part: values.compared or part in shared)


def dump_organisation_details(current: Values, requisites: Mapping[str, PartyOfficialDetails]) -> Values:
    """Return the full official details of each organisation in `current`, including the fields that a request cannot change."""
    return {party: requisites.get(party, PartyOfficialDetails()).model_dump() for party in current["requisites"]}


def write_act_effective_date(folder: Path, since: date) -> None:
    """Set the date from which the act in this folder is in force. Editions published earlier stay in force until that date."""
    act = load_yaml_file(folder / ACT_FILE_NAME)
    act["in_force"]["since"] = since
    update_yaml_file(folder / ACT_FILE_NAME, act)
    for path in list_procedure_files(folder):
        data = load_yaml_file(path)
        if Procedure.model_validate(data).demonstration.starts_on < since:
            data["demonstration"]["starts_on"] = find_first_working_day(since, act["zone"], act["calendar"])
            update_yaml_file(path, data)


def _list_files_shared_by_all_procedures(folder: Path) -> list[Path]:
    return [folder / ACT_FILE_NAME, *folder.glob(DISPLAY_NAMES_FILE)]


def _write_organisation_details_file(folder: Path, provider: str, changed: Values) -> None:
    if changed:
        path = folder / LEGAL_ACT_PARTY_DETAILS_FILE
        data = load_yaml_file(path) if path.exists() else {}
        data.setdefault("providers", {}).setdefault(provider, {}).update(changed)
        update_yaml_file(path, data)


def _write_settlements(folder: Path, provider: str, values: ProcedureValues) -> None:
    data = load_yaml_file(folder / ACT_FILE_NAME)
    current = LegalAct.model_validate(data).units
    if (units := update_settlements(current, values.units, provider)) != current:
        data["units"] = {code: names.model_dump() for code, names in units.items()}
        update_yaml_file(folder / ACT_FILE_NAME, data)


def _update_display_names(folder: Path, before: Procedure, after: Procedure, values: ProcedureValues) -> None:
    """Write the public page's texts, and remove the names of what was removed or has a new title.

    Pages show a display name instead of the title, so an old display name would hide the new title.
    """
    path = folder / DISPLAY_NAMES_FILE
    old_words = (load_yaml_file(path) if path.exists() else None) or {}
    procedures = [Procedure.model_validate(load_yaml_file(file)) for file in list_procedure_files(folder)]
    old_titles = {document.code: document.title for document in before.documents}
    retitled = {d.code for d in after.documents if old_titles.get(d.code, d.title) != d.title}
    documents = {document.code for procedure in procedures for document in procedure.documents} - retitled
    benefits = {benefit.code for procedure in procedures if procedure.gives for benefit in procedure.gives.what}
    names_file = DisplayNamesFile.model_validate(old_words)
    public = update_public_names(names_file.benefits, before, values)
    eligibility = update_eligibility(names_file.eligibility, after.code, values)
    parts = {
        "eligibility": {code: text.model_dump() for code, text in eligibility.items()},
        "documents": {code: name for code, name in old_words.get("documents", {}).items() if code in documents},
        "benefits": {code: name.model_dump(exclude_none=True) for code, name in public.items() if code in benefits},
    }
    if after.title != before.title:
        for part in ("procedures", "services"):
            parts[part] = {code: name for code, name in old_words.get(part, {}).items() if code != after.code}
    words = old_words | {part: names for part, names in parts.items() if names or part in old_words}
    if words != old_words:
        update_yaml_file(path, words)


def _increase_act_paragraph_counts_to_cover_citations(folder: Path, before: Procedure, after: Procedure) -> None:
    """Increase the paragraph counts in `act.yaml` if the changed procedure cites a paragraph with a higher number.

    The counts of list items are increased in the same way. Otherwise the linter would report that a cited paragraph
    does not exist.
    """
    data = load_yaml_file(folder / ACT_FILE_NAME)
    act = LegalAct.model_validate(data)
    old, new = ({cited for _, cited in find_invalid_citations(ProcedureLintInput(act, p))} for p in (before, after))
    for paragraph in sorted(new - old):
        annex, _, number = paragraph.rpartition("§")
        part, (top, *items) = annex.strip() or act.unnamed_part, number.rstrip(")").split(".")
        counts = data.setdefault("paragraphs", {})
        counts[part] = max(counts.get(part, 0), int(top.partition("-")[0]))
        for section in data.get("sections", ()) if items else ():
            if (section["procedure"], section["paragraph"]) == (after.code, paragraph.partition(".")[0]):
                section["items"] = max(section["items"], int(items[0]))
    if new - old:
        update_yaml_file(folder / ACT_FILE_NAME, data)
