"""The portal's Jinja environment, with shortcuts for the operations that take most of a template's time."""

from collections.abc import Callable, Mapping, MutableMapping
from functools import cache
from pathlib import Path

from jinja2 import Environment, FunctionLoader, Undefined
from markupsafe import Markup, escape

from services.portal.static_files import read_minified

TEMPLATES_DIR = Path(__file__).with_name("templates")
DICT_ATTRIBUTE_NAMES = frozenset(dir(dict))


class _JsonEnvironment(Environment):
    """Looks up `a.b` in a dict directly. Jinja would first try an attribute, and catch an exception for every value."""

    def make_globals(self, d: MutableMapping[str, object] | None) -> MutableMapping[str, object]:
        """Every page and import copies its globals, which is slow with Jinja's ChainMap."""
        return {**self.globals, **(d or {})}

    def getattr(self, obj: object, attribute: str) -> object:
        if type(obj) is dict and attribute not in DICT_ATTRIBUTE_NAMES:
            return obj[attribute] if attribute in obj else self.undefined(obj=obj, name=attribute)
        return super().getattr(obj, attribute)


def _render_attributes(values: Mapping[str, object]) -> Markup:
    """Write `data_fresh` as `data-fresh`, and leave out what is undefined."""
    given = ((name.replace("_", "-"), value) for name, value in values.items() if not isinstance(value, Undefined))
    return Markup("".join(f' {name}="{escape(value)}"' for name, value in given))  # noqa: S704 - the names are ours


def _apply(value: object, function: Callable[..., object], *more: object) -> object:
    """Let `map` call a macro or a function."""
    return function(value, *more)


TEMPLATES = _JsonEnvironment(
    loader=FunctionLoader(lambda name: (read_minified(TEMPLATES_DIR / name), name, None)),
    autoescape=True,
    trim_blocks=True,
    auto_reload=False,
)
TEMPLATES.filters.update(cached=cache, attributes=_render_attributes, apply=_apply)
TEMPLATES.globals["ui"] = TEMPLATES.get_template("components.html").module
