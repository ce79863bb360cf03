"""The reference of error codes, from the refusal classes and their English texts."""

import re
from collections.abc import Iterator
from importlib import import_module
from inspect import cleandoc

from deploy.manual.reference.markup import escape_text
from shared.contracts.topics import SERVICES
from shared.refusal import Refused
from shared.texts.texts import load_problem_texts
from shared.web.retired_errors import RETIRED_CODES

MODULES_THAT_IMPORT_ALL_REFUSALS = (
    *(f"services.{service}.main" for service in SERVICES),
    "reglament.demo.playback",
    "reglament.demo.filling.runner",
)


def render_blocks() -> Iterator[str]:
    """Raise KeyError for a text whose class was not imported, so that no error is left out silently."""
    for module in MODULES_THAT_IMPORT_ALL_REFUSALS:
        import_module(module)
    classes = {refusal.text_key(): refusal for refusal in _iter_refusals(Refused)}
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


def _iter_refusals(base: type[Refused]) -> Iterator[type[Refused]]:
    yield base
    for subclass in base.__subclasses__():
        yield from _iter_refusals(subclass)
