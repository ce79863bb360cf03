"""What a process is told by its environment: checked as one model; what is wrong names the variable."""

from collections.abc import Mapping
from typing import TypeVar

from pydantic import BaseModel, ValidationError

Model = TypeVar("Model", bound=BaseModel)


HINT_BY_ERROR_TYPE = {
    "int_parsing": "write a whole number",
    "float_parsing": "write a number",
    "bool_parsing": "write 1 or 0",
    "path_not_file": "there is no such file",
}
"""How a value has to be, for errors whose own words are the library's."""


class ConfigurationError(Exception):
    """A variable or a secret is missing or isn't what it must be; the message names it."""


def load_settings(model: type[Model], environment: Mapping[str, str], prefix: str = "", **extra_values: str) -> Model:
    """The model from the variables that are called as its fields in capitals, behind the prefix; an empty one counts as
    missing. `known`: fields whose value comes from elsewhere. Raises Unset."""
    names = {name: f"{prefix}{name.upper()}" for name in model.model_fields}
    values = {name: environment[variable] for name, variable in names.items() if environment.get(variable)}
    try:
        return model.model_validate(extra_values | values)
    except ValidationError as error:
        first_error = error.errors(include_input=False)[0]
        variable_name = names[str(first_error["loc"][0])] if first_error["loc"] else prefix
        raise ConfigurationError(
            f"{variable_name}: {HINT_BY_ERROR_TYPE.get(first_error['type'], first_error['msg'])}"
        ) from None
