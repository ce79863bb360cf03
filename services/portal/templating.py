"""The portal's Jinja environment, with shortcuts for the two operations that take most of a template's time."""

from collections.abc import Callable
from functools import cache
from pathlib import Path
from types import MethodType

from jinja2 import Environment, FunctionLoader
from jinja2.runtime import Context, Macro

from services.portal.static_files import read_minified

TEMPLATES_DIR = Path(__file__).with_name("templates")
DICT_ATTRIBUTE_NAMES = frozenset(dir(dict))


class _DirectCallContext(Context):
    """Calls macros and methods directly. Jinja would first inspect each to see whether it asks for the context."""

    def call(self, function: Callable[..., object], /, *args: object, **kwargs: object) -> object:
        kind = type(function)
        if kind is not MethodType and kind is not Macro:
            return super().call(function, *args, **kwargs)
        if kwargs:  # Jinja adds these two inside loops and blocks.
            kwargs.pop("_loop_vars", None)
            kwargs.pop("_block_vars", None)
        return function(*args, **kwargs)


class _JsonEnvironment(Environment):
    """Looks up `a.b` in a dict directly. Jinja would first try an attribute, and catch an exception for every value."""

    context_class = _DirectCallContext

    def getattr(self, obj: object, attribute: str) -> object:
        if type(obj) is dict and attribute in obj and attribute not in DICT_ATTRIBUTE_NAMES:
            return obj[attribute]
        return super().getattr(obj, attribute)


TEMPLATES = _JsonEnvironment(
    loader=FunctionLoader(lambda name: (read_minified(TEMPLATES_DIR / name), name, None)),
    autoescape=True,
    trim_blocks=True,
)
TEMPLATES.filters["cached"] = cache
