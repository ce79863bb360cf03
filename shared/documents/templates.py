"""Finds a document's Typst template: published with the act, in the act's folder, or built in.

In an act, `papers/contract.typ` applies to all procedures, `papers/<procedure>/contract.typ` to one procedure, and
`contract.2020-02-12.typ` from that day on.
"""

import os
import re
from collections.abc import Iterable, Mapping
from datetime import date
from functools import cache
from pathlib import Path
from typing import NamedTuple

from shared.procedure.act import RegulationEdition
from shared.procedure.editions import (
    InvalidRegulation,
    RegulationFileFault,
    find_all_legal_act_folders,
    read_legal_act_code,
)
from shared.texts.sentences import translate_message

BUILT_IN_TEMPLATES_DIR = Path(__file__).parent / "forms"
CURRENT_TEMPLATE_VERSION = 2
"""The version of the built-in templates. Earlier versions stay unchanged in `forms/v<version>`, for signed documents."""
DOCUMENT_KINDS = tuple(sorted(path.stem for path in BUILT_IN_TEMPLATES_DIR.glob("*.typ") if path.stem != "house"))
LEGAL_ACT_TEMPLATES_DIR = Path("papers")
TEMPLATE_NAME_PATTERN = re.compile(r"(?P<kind>[a-z-]+)(\.(?P<since>\d{4}-\d\d-\d\d))?")


class DocumentTemplate(NamedTuple):
    path: Path
    text: str


def get_built_in_templates_folder(version: int) -> Path:
    return BUILT_IN_TEMPLATES_DIR if version == CURRENT_TEMPLATE_VERSION else BUILT_IN_TEMPLATES_DIR / f"v{version}"


def find_document_template(
    edition: RegulationEdition,
    kind: str,
    day: date,
    published: Mapping[str, str],
    version: int = CURRENT_TEMPLATE_VERSION,
) -> DocumentTemplate:
    """Return the document template that is valid on this day.

    Look first in the templates published with the legal act, then in the act's folder, then in the built-in ones. A
    procedure's own template wins over the act's general one.
    """
    subfolders, act_folder = (
        (LEGAL_ACT_TEMPLATES_DIR / edition.procedure.code, LEGAL_ACT_TEMPLATES_DIR),
        find_legal_act_folder(edition.act.code),
    )
    for subfolder in subfolders:
        if template_path := _find_newest_valid_template(
            (path for path in map(Path, published) if path.parent == subfolder), kind, day
        ):
            return DocumentTemplate(template_path, published[str(template_path)])
    act_dirs = [act_folder / place for place in subfolders] if act_folder else []
    template_path = next(
        path
        for folder in (*act_dirs, get_built_in_templates_folder(version))
        if (path := _find_newest_valid_template(folder.glob("*.typ"), kind, day))
    )
    return DocumentTemplate(template_path, template_path.read_text(encoding="utf-8"))


def list_legal_act_templates(act: Path, procedure: str) -> list[tuple[str, DocumentTemplate]]:
    """Return the templates in an act's folder that apply to this procedure on any date, each with its kind of
    document.
    """
    paths = sorted([*act.glob("papers/*.typ"), *act.glob(f"papers/{procedure}/*.typ")])
    kinds = [
        (path, match["kind"] if (match := TEMPLATE_NAME_PATTERN.fullmatch(path.stem)) else path.stem) for path in paths
    ]
    return [(kind, _read_template(path)) for path, kind in kinds]


def _read_template(path: Path) -> DocumentTemplate:
    """Read a template file. Raise InvalidRegulation if it is not UTF-8."""
    try:
        return DocumentTemplate(path, path.read_text(encoding="utf-8"))
    except UnicodeDecodeError:
        raise InvalidRegulation(
            [RegulationFileFault(path, None, "", translate_message("the text isn't in UTF-8; save it again as UTF-8"))]
        ) from None


def find_legal_act_folder(act: str) -> Path | None:
    """Return the folder of the act with this code, or None if the act has no folder."""
    return _map_legal_act_codes_to_folders(os.environ.get("REGLAMENT_REGULATIONS", "")).get(act)


def _find_newest_valid_template(paths: Iterable[Path], kind: str, day: date) -> Path | None:
    """Return the path of the newest template of this kind that is already valid on `day`."""
    candidates = [
        (match["since"] or "", path)
        for path in paths
        if (match := TEMPLATE_NAME_PATTERN.fullmatch(path.stem)) and match["kind"] == kind
    ]
    return max((candidate for candidate in candidates if candidate[0] <= day.isoformat()), default=(None, None))[1]


@cache
def _map_legal_act_codes_to_folders(_regulations_setting: str) -> dict[str, Path]:
    """Return each act's folder by its code. The argument is only a cache key: the value of `REGLAMENT_REGULATIONS`."""
    return {read_legal_act_code(folder): folder for folder in find_all_legal_act_folders()}
