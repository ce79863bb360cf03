"""The text of each paper: the house's, or a region's own, which lies in its act's folder or was published with the act.

`papers/contract.typ` there is for all procedures of the act, `papers/<procedure>/contract.typ` for one, and
`contract.2020-02-12.typ` holds from that day on.
"""

import os
import re
from collections.abc import Iterable, Mapping
from datetime import date
from functools import cache
from pathlib import Path
from typing import NamedTuple

from shared.procedure.act import Edition
from shared.procedure.editions import FileFault, InvalidRegulation, code_of, folders
from shared.texts.sentences import say

HOUSE = Path(__file__).parent / "forms"
KINDS = tuple(sorted(path.stem for path in HOUSE.glob("*.typ") if path.stem != "house"))
PAPERS = Path("papers")
DATED = re.compile(r"(?P<kind>[a-z-]+)(\.(?P<since>\d{4}-\d\d-\d\d))?")


class Template(NamedTuple):
    path: Path
    text: str


def template_of(edition: Edition, kind: str, day: date, published: Mapping[str, str]) -> Template:
    """The one that holds on this day, the narrowest first; what was published with the act goes before its folder."""
    places, act = (PAPERS / edition.procedure.code, PAPERS), folder_of(edition.act.code)
    for place in places:
        if found := _newest((path for path in map(Path, published) if path.parent == place), kind, day):
            return Template(found, published[str(found)])
    own = [act / place for place in places] if act else []
    found = next(path for folder in (*own, HOUSE) if (path := _newest(folder.glob("*.typ"), kind, day)))
    return Template(found, found.read_text(encoding="utf-8"))


def own_templates(act: Path, procedure: str) -> list[tuple[str, Template]]:
    """Those of this act's folder that are for this procedure, by the kind of paper, of every day."""
    paths = sorted([*act.glob("papers/*.typ"), *act.glob(f"papers/{procedure}/*.typ")])
    kinds = [(path, said["kind"] if (said := DATED.fullmatch(path.stem)) else path.stem) for path in paths]
    return [(kind, _own(path)) for path, kind in kinds]


def _own(path: Path) -> Template:
    """Raises InvalidRegulation."""
    try:
        return Template(path, path.read_text(encoding="utf-8"))
    except UnicodeDecodeError:
        raise InvalidRegulation(
            [FileFault(path, None, "", say("the text isn't in UTF-8; save it again as UTF-8"))]
        ) from None


def folder_of(act: str) -> Path | None:
    """Where the act of this code lies, if it does."""
    return _acts(os.environ.get("REGLAMENT_REGULATIONS", "")).get(act)


def _newest(paths: Iterable[Path], kind: str, day: date) -> Path | None:
    """Of this kind, the one that began last."""
    found = [
        (said["since"] or "", path) for path in paths if (said := DATED.fullmatch(path.stem)) and said["kind"] == kind
    ]
    return max((each for each in found if each[0] <= day.isoformat()), default=(None, None))[1]


@cache
def _acts(_own: str) -> dict[str, Path]:
    """`_own`: the folders named beside the product's, which make another answer."""
    return {code_of(folder): folder for folder in folders()}
