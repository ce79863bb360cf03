"""Editions: a procedure with its act as canonical JSON, named by the SHA-256 digest of that text.

Folders are only where an edition is imported from; what runs is the published text.
"""

import os
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import lru_cache, partial
from pathlib import Path
from typing import NamedTuple, TypeVar

import yaml
from pydantic import ValidationError

from shared.contracts.canonical import canonical, digest_of
from shared.procedure import act_checks, checks, wording
from shared.procedure.act import Act, Edition
from shared.procedure.basics import RegulationModel
from shared.procedure.benefit_checks import check_benefits
from shared.procedure.form_checks import check_form
from shared.procedure.format import Procedure
from shared.procedure.validation_messages import describe_errors
from shared.texts import strict_yaml
from shared.texts.sentences import TranslatedMessage, translate
from shared.texts.strict_yaml import KeyPath

M = TypeVar("M", bound=RegulationModel)
T = TypeVar("T")
BUILT_IN_ACTS_DIR = Path(__file__).parents[1] / "regulations"
MISPLACED_FILE_PATHS = {"words.yaml": wording.WORDING_FILE, "requisites.yaml": "papers/requisites.yaml"}
"""Where files belong that are easily laid beside act.yaml."""


class FileFault(NamedTuple):
    """One thing that is wrong in a file: its line (None: the file as a whole), the place by its keys, and what to do."""

    path: Path
    line: int | None
    key_path: str
    message: str

    def __str__(self) -> str:
        return ": ".join(
            filter(None, (f"{self.path}{f':{self.line}' if self.line else ''}", self.key_path, self.message))
        )


class InvalidRegulation(Exception):
    """Files of regulations that can't be read: everything that is wrong, with file and line."""

    def __init__(self, errors: list[FileFault]) -> None:
        super().__init__("; ".join(map(str, errors)))
        self.errors = errors


@dataclass(frozen=True, slots=True)
class PublishedEdition:
    """An edition with the text that is its identity."""

    digest: str
    text: str
    edition: Edition

    def __reduce__(self) -> tuple[Callable[[str], "PublishedEdition"], tuple[str]]:
        """To another process the text goes alone."""
        return parse_edition, (self.text,)


def to_published_edition(edition: Edition) -> PublishedEdition:
    """The canonical text (as written: defaults are left out, keys sorted) and its digest."""
    data = edition.model_dump(mode="json", by_alias=True, exclude_unset=True)
    text = canonical(data)
    return parse_edition(text)


@lru_cache(maxsize=256)
def parse_edition(text: str) -> PublishedEdition:
    """The edition in a canonical text. The text, not the model, is what the digest names."""
    return PublishedEdition(digest_of(text), text, Edition.model_validate_json(text))


def find_all_act_folders() -> list[Path]:
    """The acts of the product and those of `REGLAMENT_REGULATIONS` (folders separated by a colon; each an act or of acts).
    Raises InvalidRegulation for a folder without an act."""
    roots = [BUILT_IN_ACTS_DIR, *(Path(p) for p in os.environ.get("REGLAMENT_REGULATIONS", "").split(":") if p)]
    return sorted(act for root in roots for act in find_act_folders(root))


def find_act_folders(root: Path) -> list[Path]:
    """The acts' folders: this one, or those in it. Raises InvalidRegulation if there is none, or where one has other files
    but no act.yaml."""
    act_folders = sorted(path.parent for path in [*root.glob("act.yaml"), *root.glob("*/act.yaml")])
    if not act_folders:
        raise InvalidRegulation(
            [FileFault(root, None, "", translate("there is no act.yaml in this folder or below it"))]
        )
    if root not in act_folders:
        message = translate("there are YAML files here but no act.yaml: add it, or correct its name")
        if errors := [
            FileFault(subfolder, None, "", message)
            for subfolder in sorted(root.iterdir())
            if _lacks_act_file(subfolder)
        ]:
            raise InvalidRegulation(errors)
    return act_folders


def _lacks_act_file(folder: Path) -> bool:
    return any([*folder.glob("*.yaml"), *folder.glob("*.yml")]) and not (folder / "act.yaml").exists()


def read_act_code(folder: Path) -> str:
    """The code of the act in this folder. Raises InvalidRegulation."""
    return read_file(folder / "act.yaml", Act).code


def load_act(folder: Path) -> list[PublishedEdition]:
    """Every procedure of the act in this folder. Raises InvalidRegulation."""
    if yml_files := sorted(folder.glob("*.yml")):
        raise InvalidRegulation(
            [FileFault(path, None, "", translate("the file name must end in .yaml; rename it")) for path in yml_files]
        )
    if misplaced := list(_find_misplaced_files(folder)):
        raise InvalidRegulation(misplaced)
    paths = procedure_files(folder)
    loaders: list[Callable[[], Act | Procedure]] = [partial(read_file, folder / "act.yaml", Act)]
    loaders += [partial(read_file, path, Procedure) for path in paths]
    models = load_collecting_errors(loaders)
    (act,) = (model for model in models if isinstance(model, Act))
    procedures = [model for model in models if isinstance(model, Procedure)]
    act_faults = (*act_checks.check_providers(act, procedures), *act_checks.check_units(act))
    errors = [locate_fault(folder / "act.yaml", fault) for fault in act_faults]
    path_by_code: dict[str, Path] = {}
    for path, procedure in zip(paths, procedures, strict=True):
        if (other := path_by_code.setdefault(procedure.code, path)) != path:
            message = "{file} also defines the procedure {code}; remove one of the two files, or give it another code"
            errors.append(
                locate_fault(path, checks.Fault(("code",), translate(message, file=other.name, code=procedure.code)))
            )
        actor_faults = (*act_checks.check_actors(act, procedure), *act_checks.check_offices(act, procedure))
        procedure_faults = (*actor_faults, *act_checks.check_bring_steps(procedure), *check_benefits(procedure))
        errors += [locate_fault(path, fault) for fault in procedure_faults]
    errors += [
        locate_fault(folder / wording.WORDING_FILE, fault)
        for fault in wording.check_wording(load_wording(folder), procedures)
    ]
    if errors:
        raise InvalidRegulation(errors)
    return [to_published_edition(Edition(act=act, procedure=procedure)) for procedure in procedures]


def _find_misplaced_files(folder: Path) -> Iterator[FileFault]:
    """What is no procedure and would be read as one."""
    for name, place in MISPLACED_FILE_PATHS.items():
        path = folder / name
        if path.is_file() and b"actions:" not in path.read_bytes():
            yield FileFault(path, None, "", translate("this file is not a procedure; move it to {place}", place=place))


def load_wording(folder: Path) -> wording.Wording:
    """What the act's folder calls its things where people read; nothing where it has no such file. Raises
    InvalidRegulation."""
    path = folder / wording.WORDING_FILE
    return read_file(path, wording.Wording) if path.is_file() else wording.Wording()


def procedure_files(folder: Path) -> list[Path]:
    """The files of the act's procedures, in the order in which `load_act` gives them."""
    return sorted(p for p in folder.glob("*.yaml") if p.name != "act.yaml")


def load_collecting_errors(loaders: Iterable[Callable[[], T]]) -> list[T]:
    """What each of these reads. Raises InvalidRegulation with what is wrong in all of them, not in the first alone."""
    results: list[T] = []
    errors: list[FileFault] = []
    for loader in loaders:
        try:
            results.append(loader())
        except InvalidRegulation as error:
            errors += error.errors
    if errors:
        raise InvalidRegulation(errors)
    return results


def load_file(path: Path) -> PublishedEdition:
    """The procedure in this file, with the act beside it. Raises InvalidRegulation."""
    return to_published_edition(
        Edition(act=read_file(path.parent / "act.yaml", Act), procedure=read_file(path, Procedure))
    )


def load_all_editions() -> dict[str, PublishedEdition]:
    """Every procedure at hand by its code, `act/procedure`. Raises InvalidRegulation, also where two can't be together."""
    acts = find_all_act_folders()
    editions_by_folder = zip(acts, load_collecting_errors(partial(load_act, folder) for folder in acts), strict=True)
    loaded = [(folder, published) for folder, editions in editions_by_folder for published in editions]
    check_no_conflicts((folder, published.edition) for folder, published in loaded)
    return {published.edition.code: published for _, published in loaded}


def check_no_conflicts(editions: Iterable[tuple[Path, Edition]]) -> None:
    """Raises InvalidRegulation where two procedures or acts have one code, or the numbers of two providers one beginning."""
    codes, folder_by_act, prefixes, errors = set[str](), dict[str, Path](), dict[str, str](), list[FileFault]()
    for folder, edition in editions:
        provider = edition.procedure.provider
        if edition.code in codes:
            message = "{code} already exists; give the act or the procedure another code"
            errors.append(FileFault(folder, None, "code", translate(message, code=edition.code)))
        elif folder_by_act.setdefault(edition.act.code, folder) != folder:
            message = "the act {act} already exists in {folder}; give this one another code"
            sentence = translate(message, act=edition.act.code, folder=str(folder_by_act[edition.act.code]))
            errors.append(FileFault(folder, None, "code", sentence))
        if prefixes.setdefault(provider.number_prefix, provider.code) != provider.code:
            sentence = prefix_taken_message(provider.number_prefix, prefixes[provider.number_prefix])
            errors.append(FileFault(folder, None, f"{edition.procedure.code}: provider.number_prefix", sentence))
        codes.add(edition.code)
    if errors:
        raise InvalidRegulation(errors)


def prefix_taken_message(prefix: str, provider: str) -> TranslatedMessage:
    """That another provider's numbers begin so."""
    return translate(
        "the prefix {prefix} is already used by {provider}; choose another", prefix=prefix, provider=provider
    )


def read_file(path: Path, model: type[M]) -> M:
    """A file of a regulation as what it has to be. Raises InvalidRegulation with every fault, its line and how to mend it."""
    try:
        text = path.read_text(encoding="utf-8-sig")  # Notepad begins with a mark
    except UnicodeDecodeError:
        raise InvalidRegulation(
            [FileFault(path, None, "", translate("the text isn't in UTF-8; save it again as UTF-8"))]
        ) from None
    except OSError as error:
        raise InvalidRegulation([FileFault(path, None, "", str(error))]) from None
    parsed = _parse_and_validate(path, text, model)
    assert isinstance(parsed, model)
    return parsed


@lru_cache(maxsize=256)
def _parse_and_validate(path: Path, text: str, model: type[RegulationModel]) -> RegulationModel:
    """What this text in this file says; reading it takes longer than all else that is done with it."""
    try:
        duplicate_keys = [
            FileFault(path, line, key, translate("this key appears twice; keep one"))
            for line, key in strict_yaml.find_duplicate_keys(text)
        ]
        if duplicate_keys:
            raise InvalidRegulation(duplicate_keys)
        parsed = model.model_validate(strict_yaml.load(text))
    except ValidationError as error:
        raise InvalidRegulation(
            [build_file_fault(path, text, loc, message) for loc, message in describe_errors(error)]
        ) from None
    except yaml.MarkedYAMLError as error:
        line = error.problem_mark.line + 1 if error.problem_mark else None
        message = "this isn't YAML: {problem}"
        raise InvalidRegulation([FileFault(path, line, "", translate(message, problem=error.problem))]) from None
    except yaml.reader.ReaderError as error:
        line = text.partition(chr(error.character))[0].count("\n") + 1
        message = translate("this line contains a control character; type the line again")
        raise InvalidRegulation([FileFault(path, line, "", message)]) from None
    if isinstance(parsed, Procedure) and (faults := [*checks.check_procedure(parsed), *check_form(parsed)]):
        raise InvalidRegulation([build_file_fault(path, text, f.loc, f.message) for f in faults])
    return parsed


def locate_fault(path: Path, fault: checks.Fault) -> FileFault:
    """What is wrong in this file, with its line."""
    return build_file_fault(path, path.read_text(), fault.loc, fault.message)


def build_file_fault(path: Path, text: str, loc: KeyPath, message: str) -> FileFault:
    """What is wrong at a place of the file with this text."""
    return FileFault(path, strict_yaml.find_line(text, loc), ".".join(map(str, loc)), message)
