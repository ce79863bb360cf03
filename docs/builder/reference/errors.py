"""The reference of error codes, from the refusal classes and their English texts."""

import re
from collections.abc import Iterator
from importlib import import_module
from inspect import cleandoc
from pathlib import Path

from docs.builder.reference.markup import escape_text
from shared.refusal import Refused
from shared.texts.texts import load_problem_texts
from shared.web.retired_errors import RETIRED_CODES

ROOT = Path(__file__).resolve().parents[3]
PACKAGES = ("services", "shared", "reglament")


def render_blocks() -> Iterator[str]:
    classes = {refusal.text_key(): refusal for refusal in find_all_refusals()}
    initial = ""
    for key, text in sorted(load_problem_texts().items(), key=lambda item: classes[item[0]].code()):
        refusal = classes[key]
        if refusal.code()[0] != initial:
            initial = refusal.code()[0]
            yield f"## {initial.upper()}"
        reason = cleandoc(refusal.__doc__ or "").partition("\n\n")[0]
        message = " ".join(f"{part.en.removesuffix('.')}." for part in (text.title, text.detail, text.fix) if part)
        yield f"### {refusal.code()}"
        yield f"**{refusal.status}.** {escape_text(reason)}"
        yield "> " + escape_text(re.sub(r"\{(\w+)[^}]*\}", r"`{\1}`", message))
    yield "## Only in earlier releases"
    for code, reason in RETIRED_CODES.items():
        yield f"### {code}"
        yield reason


def find_all_refusals() -> set[type[Refused]]:
    """Import the whole product, and return its refusal classes."""
    for package in PACKAGES:
        for file in sorted((ROOT / package).rglob("*.py")):
            import_module(".".join(file.relative_to(ROOT).with_suffix("").parts).removesuffix(".__init__"))
    return {refusal for refusal in _iter_refusals(Refused) if refusal.__module__.partition(".")[0] in PACKAGES}


def _iter_refusals(base: type[Refused]) -> Iterator[type[Refused]]:
    yield base
    for subclass in base.__subclasses__():
        yield from _iter_refusals(subclass)
