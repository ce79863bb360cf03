"""Stable OpenAPI names for models that share a class name.

When two models in one OpenAPI document have the same class name, Pydantic names each by its module path. Clients generate
code from those names, so they must not change when a module is renamed. `published_as` pins such a name.
"""

import json
import re
from collections.abc import Callable
from typing import Any, TypeVar

_ModelClassT = TypeVar("_ModelClassT", bound=type)

PINNED_NAMES: dict[str, str] = {}
"""Maps the name that Pydantic derives from a model's current module to its published name."""


def published_as(name: str) -> Callable[[_ModelClassT], _ModelClassT]:
    """Use `name` for the decorated model wherever OpenAPI would otherwise name it by its module path.

    The name is released. Never edit it, even if the module path that it resembles no longer exists.
    """

    def pin_model_name(model: _ModelClassT) -> _ModelClassT:
        PINNED_NAMES[f"{model.__module__}.{model.__qualname__}".replace(".", "__")] = name
        return model

    return pin_model_name


def apply_pinned_names(document: dict[str, Any]) -> dict[str, Any]:
    """Return a copy of an OpenAPI document with the pinned names in its schema keys and references."""
    text = re.sub(r"\b\w+__\w+", lambda match: PINNED_NAMES.get(match[0], match[0]), json.dumps(document))
    renamed: dict[str, Any] = json.loads(text)
    return renamed
