"""Loads and publishes editions of regulations.

An edition is a procedure with its legal act as canonical JSON, identified by its SHA-256 digest. Folders of YAML files
are only a source for importing editions. Cases run on the published JSON.
"""

import os
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import cache, lru_cache, partial
from pathlib import Path

from shared.contracts.canonical import canonical, digest_of
from shared.operator_files import InvalidRegulation as InvalidRegulation
from shared.operator_files import RegulationFileFault as RegulationFileFault
from shared.operator_files import (
    build_fault_with_line_from_file,
    build_regulation_file_fault,
    parse_operator_yaml,
    read_operator_file_as_text,
    require_readable_folder,
)
from shared.procedure import act_checks, checks, wording
from shared.procedure.act import LegalAct, RegulationEdition
from shared.procedure.basics import RegulationModel
from shared.procedure.benefit_checks import check_benefit_definitions
from shared.procedure.fee_checks import check_service_fee_definition
from shared.procedure.form_checks import check_application_form_schema
from shared.procedure.format import Procedure
from shared.procedure.rule_checks import check_fields_and_rules
from shared.procedure.score_checks import check_competition_rules
from shared.procedure.validation_messages import describe_regulation_error
from shared.texts.sentences import TranslatedMessage, translate_message

BUILT_IN_LEGAL_ACTS_DIR = Path(__file__).parents[1] / "regulations"
CORRECT_PATH_BY_MISPLACED_FILE = {"words.yaml": wording.DISPLAY_NAMES_FILE, "requisites.yaml": "papers/requisites.yaml"}
"""The correct paths of files that authors often put next to act.yaml by mistake."""


@dataclass(frozen=True, slots=True)
class PublishedEdition:
    """An edition of a regulation, with its canonical JSON text and the digest that identifies it."""

    digest: str
    text: str
    edition: RegulationEdition

    def __reduce__(self) -> tuple[Callable[[str], PublishedEdition], tuple[str]]:
        """Pickle only the edition's JSON text. The receiving process parses it again."""
        return parse_edition, (self.text,)


def to_published_edition(edition: RegulationEdition) -> PublishedEdition:
    """Serialise a regulation edition as canonical JSON (sorted keys, unset defaults omitted) and return it with its
    digest.
    """
    data = edition.model_dump(mode="json", by_alias=True, exclude_unset=True)
    text = canonical(data)
    return parse_edition(text)


@lru_cache(maxsize=256)
def parse_edition(text: str) -> PublishedEdition:
    """Parse a regulation edition from its canonical JSON. The digest is calculated from that text, not from the
    model.
    """
    return PublishedEdition(digest_of(text), text, RegulationEdition.model_validate_json(text))


def find_all_legal_act_folders() -> list[Path]:
    """Return the folders of the built-in acts and of the acts in `REGLAMENT_REGULATIONS`.

    That variable is a colon-separated list of folders, each holding one act or several act folders. Raise
    InvalidRegulation if a folder holds no act.
    """
    roots = [BUILT_IN_LEGAL_ACTS_DIR, *(Path(p) for p in os.environ.get("REGLAMENT_REGULATIONS", "").split(":") if p)]
    return sorted(act for root in roots for act in find_legal_act_folders(root))


def find_legal_act_folders(root: Path) -> list[Path]:
    """Return the folders that hold a legal act (an act.yaml file), among `root` and its subfolders.

    Raise InvalidRegulation if there is no act, if a subfolder has YAML files but no act.yaml, or if an act is unreadable.
    """
    act_folders = sorted(path.parent for path in [*root.glob("act.yaml"), *root.glob("*/act.yaml")])
    if not act_folders:
        raise InvalidRegulation(
            [RegulationFileFault(root, None, "", translate_message("there is no act.yaml in this folder or below it"))]
        )
    if root not in act_folders:
        message = translate_message("there are YAML files here but no act.yaml: add it, or correct its name")
        if errors := [
            RegulationFileFault(subfolder, None, "", message)
            for subfolder in sorted(root.iterdir())
            if _is_legal_act_file_missing(subfolder)
        ]:
            raise InvalidRegulation(errors)
    for folder in act_folders:
        require_readable_subfolders(folder)
    return act_folders


def require_readable_subfolders(act_folder: Path) -> None:
    """Raise InvalidRegulation for an unreadable subfolder. Its files are optional, so the act would load without them."""
    for name in ("words", "papers", "evaluation"):
        require_readable_folder(act_folder / name)


def _is_legal_act_file_missing(folder: Path) -> bool:
    return any([*folder.glob("*.yaml"), *folder.glob("*.yml")]) and not (folder / "act.yaml").exists()


def read_legal_act_code(folder: Path) -> str:
    """Return the code of the act in this folder. Raise InvalidRegulation if act.yaml is invalid."""
    return read_regulation_file(folder / "act.yaml", LegalAct).code


def load_editions_from_act_folder(folder: Path) -> list[PublishedEdition]:
    """Load a legal act's folder and return one regulation edition per procedure.

    Raise InvalidRegulation if a file is invalid.
    """
    if yml_files := sorted(folder.glob("*.yml")):
        raise InvalidRegulation(
            [
                RegulationFileFault(path, None, "", translate_message("the file name must end in .yaml; rename it"))
                for path in yml_files
            ]
        )
    if misplaced := list(_find_misplaced_files(folder)):
        raise InvalidRegulation(misplaced)
    paths = list_procedure_files(folder)
    read_text = cache(read_operator_file_as_text)  # The editions are built from the same texts that were checked.

    def parse_file(path: Path, model: type[RegulationModel]) -> RegulationModel:
        return _parse_and_validate_yaml(path, read_text(path), model)

    loaders = [partial(parse_file, folder / "act.yaml", LegalAct), *(partial(parse_file, p, Procedure) for p in paths)]
    models = run_loaders_and_collect_errors(loaders)
    (act,) = (model for model in models if isinstance(model, LegalAct))
    procedures = [model for model in models if isinstance(model, Procedure)]
    act_faults = (
        *act_checks.check_provider_codes(act, procedures),
        *act_checks.check_settlements_match_local_offices(act),
    )
    errors = [add_line_number_to_fault(folder / "act.yaml", fault) for fault in act_faults]
    errors += _check_procedure_files(act, paths, procedures)
    errors += [
        add_line_number_to_fault(folder / wording.DISPLAY_NAMES_FILE, fault)
        for fault in wording.check_display_name_codes(load_legal_act_display_names(folder), procedures)
    ]
    if errors:
        raise InvalidRegulation(errors)
    return [_build_edition_from_texts(path, read_text(folder / "act.yaml"), read_text(path)) for path in paths]


@lru_cache(maxsize=256)
def _build_edition_from_texts(path: Path, act_text: str, procedure_text: str) -> PublishedEdition:
    """Return the edition of a procedure file and its act. It is cached, because serialising an edition is slow."""
    act = _parse_and_validate_yaml(path.parent / "act.yaml", act_text, LegalAct)
    procedure = _parse_and_validate_yaml(path, procedure_text, Procedure)
    assert isinstance(act, LegalAct)
    assert isinstance(procedure, Procedure)
    # `to_published_edition` validates the edition, so it need not be validated here as well.
    return to_published_edition(RegulationEdition.model_construct(act=act, procedure=procedure))


def _check_procedure_files(
    act: LegalAct, paths: Iterable[Path], procedures: Iterable[Procedure]
) -> list[RegulationFileFault]:
    """Return the faults of an act's procedure files: duplicate codes, and errors in actors, steps and benefits."""
    errors: list[RegulationFileFault] = []
    path_by_code: dict[str, Path] = {}
    for path, procedure in zip(paths, procedures, strict=True):
        if (other := path_by_code.setdefault(procedure.code, path)) != path:
            message = "{file} also defines the procedure {code}; remove one of the two files, or give it another code"
            errors.append(
                add_line_number_to_fault(
                    path,
                    checks.RegulationFault(("code",), translate_message(message, file=other.name, code=procedure.code)),
                )
            )
        actor_faults = (
            *act_checks.check_actors_are_known(act, procedure),
            *act_checks.check_step_offices(act, procedure),
        )
        procedure_faults = (
            *actor_faults,
            *act_checks.check_document_submission_steps(procedure),
            *check_benefit_definitions(procedure),
            *check_service_fee_definition(procedure),
        )
        errors += [add_line_number_to_fault(path, fault) for fault in procedure_faults]
    return errors


def _find_misplaced_files(folder: Path) -> Iterator[RegulationFileFault]:
    """Report files that lie next to act.yaml by mistake, where they would be loaded as procedures."""
    for name, place in CORRECT_PATH_BY_MISPLACED_FILE.items():
        path = folder / name
        if path.is_file() and b"actions:" not in path.read_bytes():
            yield RegulationFileFault(
                path, None, "", translate_message("this file is not a procedure; move it to {place}", place=place)
            )


def load_legal_act_display_names(folder: Path) -> wording.DisplayNamesFile:
    """Load the act's display names from its folder, or return an empty set if it has no such file.

    Raise InvalidRegulation if the file is invalid.
    """
    path = folder / wording.DISPLAY_NAMES_FILE
    return read_regulation_file(path, wording.DisplayNamesFile) if path.is_file() else wording.DisplayNamesFile()


def list_procedure_files(folder: Path) -> list[Path]:
    """Return the paths of a legal act's procedure files, in the order that `load_editions_from_act_folder` uses."""
    return sorted(p for p in folder.glob("*.yaml") if p.name != "act.yaml")


def run_loaders_and_collect_errors[LoadedT](loaders: Iterable[Callable[[], LoadedT]]) -> list[LoadedT]:
    """Call every loader and return the results.

    If any fail, raise one InvalidRegulation with the errors of all of them.
    """
    results: list[LoadedT] = []
    errors: list[RegulationFileFault] = []
    for loader in loaders:
        try:
            results.append(loader())
        except InvalidRegulation as error:
            errors += error.errors
    if errors:
        raise InvalidRegulation(errors)
    return results


def load_procedure_file(path: Path) -> PublishedEdition:
    """Load the procedure in this file, with the act.yaml next to it. Raise InvalidRegulation if either is invalid."""
    return to_published_edition(
        RegulationEdition(
            act=read_regulation_file(path.parent / "act.yaml", LegalAct),
            procedure=read_regulation_file(path, Procedure),
        )
    )


def load_all_editions() -> dict[str, PublishedEdition]:
    """Load all available procedures, keyed by `act/procedure` code.

    Raise InvalidRegulation if a file is invalid or two procedures conflict.
    """
    acts = find_all_legal_act_folders()
    editions_by_folder = zip(
        acts,
        run_loaders_and_collect_errors(partial(load_editions_from_act_folder, folder) for folder in acts),
        strict=True,
    )
    loaded = [(folder, published) for folder, editions in editions_by_folder for published in editions]
    check_codes_and_number_prefixes_unique((folder, published.edition) for folder, published in loaded)
    return {published.edition.code: published for _, published in loaded}


def check_codes_and_number_prefixes_unique(editions: Iterable[tuple[Path, RegulationEdition]]) -> None:
    """Raise InvalidRegulation if two procedures or legal acts share a code.

    Also raise it if two service providers use the same prefix for application numbers.
    """
    codes, folder_by_act, prefixes, errors = (
        set[str](),
        dict[str, Path](),
        dict[str, str](),
        list[RegulationFileFault](),
    )
    for folder, edition in editions:
        provider = edition.procedure.provider
        if edition.code in codes:
            message = "{code} already exists; give the act or the procedure another code"
            errors.append(RegulationFileFault(folder, None, "code", translate_message(message, code=edition.code)))
        elif folder_by_act.setdefault(edition.act.code, folder) != folder:
            message = "the act {act} already exists in {folder}; give this one another code"
            sentence = translate_message(message, act=edition.act.code, folder=str(folder_by_act[edition.act.code]))
            errors.append(RegulationFileFault(folder, None, "code", sentence))
        if prefixes.setdefault(provider.number_prefix, provider.code) != provider.code:
            sentence = describe_duplicate_number_prefix(provider.number_prefix, prefixes[provider.number_prefix])
            errors.append(
                RegulationFileFault(folder, None, f"{edition.procedure.code}: provider.number_prefix", sentence)
            )
        codes.add(edition.code)
    if errors:
        raise InvalidRegulation(errors)


def describe_duplicate_number_prefix(prefix: str, provider: str) -> TranslatedMessage:
    """Return the error message for an application number prefix that another service provider already uses."""
    return translate_message(
        "the prefix {prefix} is already used by {provider}; choose another", prefix=prefix, provider=provider
    )


def read_regulation_file[RegulationModelT: RegulationModel](
    path: Path, model: type[RegulationModelT]
) -> RegulationModelT:
    """Read a regulation file and validate it as `model`.

    Raise InvalidRegulation with every error, its line and how to fix it.
    """
    parsed = _parse_and_validate_yaml(path, read_operator_file_as_text(path), model)
    assert isinstance(parsed, model)
    return parsed


@lru_cache(maxsize=256)
def _parse_and_validate_yaml(path: Path, text: str, model: type[RegulationModel]) -> RegulationModel:
    """Parse and validate the text of a file. The result is cached, because parsing is the slowest part of loading."""
    parsed = parse_operator_yaml(path, text, model, describe_regulation_error)
    if isinstance(parsed, Procedure) and (faults := _check_procedure(parsed)):
        raise InvalidRegulation([build_regulation_file_fault(path, text, f.loc, f.message) for f in faults])
    return parsed


def _check_procedure(procedure: Procedure) -> list[checks.RegulationFault]:
    """Return the faults of a procedure file.

    The rules of a competition refer to form fields, so they need a valid form first. Expressions need valid steps too.
    """
    form_faults = list(check_application_form_schema(procedure))
    faults = [*checks.check_procedure_consistency(procedure), *(form_faults or check_competition_rules(procedure))]
    return faults or check_fields_and_rules(procedure)


def add_line_number_to_fault(path: Path, fault: checks.RegulationFault) -> RegulationFileFault:
    """Convert a RegulationFault to a RegulationFileFault by finding the line of the error in this file."""
    return build_fault_with_line_from_file(path, fault.loc, fault.message)
