"""Stable names for models in OpenAPI documents and JSON Schemas.

Pydantic names a model's schema after its class or, if two models share a class name, after its module path. Clients
generate code from those names, so a released name must survive renaming the class or its module. `published_as` pins it.
"""

import json
import re
from collections.abc import Callable
from typing import Any

PINNED_NAMES: dict[str, str] = {}
"""Maps the name that Pydantic derives from a model's current class name or module path to its published name."""
SCHEMA_NAME_PATTERN = re.compile(r"\b\w+__\w+|(?<![A-Za-z0-9])[A-Z][A-Za-z0-9]+")
"""Matches a module path such as `shared__web__Page`, or a class name, including the one inside `Page_Name_`."""


def published_as[Model: type](name: str) -> Callable[[Model], Model]:
    """Keep `name` as the decorated model's schema name. The name is released, so never edit it.

    A name with double underscores replaces the module path that Pydantic uses for models that share a class name. Any
    other name replaces the class name, which must then be unique in the code base.
    """

    def pin(model: Model) -> Model:
        module_path = f"{model.__module__}.{model.__qualname__}".replace(".", "__")
        PINNED_NAMES[module_path if "__" in name else model.__name__] = name
        return model

    return pin


def apply_pinned_names(document: dict[str, Any]) -> dict[str, Any]:
    """Return a copy of an OpenAPI document or JSON Schema with the pinned names in its keys, references and titles."""
    text = SCHEMA_NAME_PATTERN.sub(lambda match: PINNED_NAMES.get(match[0], match[0]), json.dumps(document))
    renamed: dict[str, Any] = json.loads(text)
    return renamed
