"""Read settings from environment variables and secret files. An error names the variable or file that is wrong."""

from collections.abc import Mapping
from pathlib import Path
from urllib.parse import urlsplit

from pydantic import BaseModel, ValidationError

HINT_BY_ERROR_TYPE = {
    "int_parsing": "write a whole number",
    "float_parsing": "write a number",
    "bool_parsing": "write 1 or 0",
    "path_not_file": "there is no such file",
}
"""Plain hints that replace pydantic's own messages for common errors."""


class ConfigurationError(Exception):
    """An environment variable or a secret is missing or invalid. The message names it."""


def load_settings[SettingsT: BaseModel](
    model: type[SettingsT], environment: Mapping[str, str], prefix: str = "", **extra_values: str
) -> SettingsT:
    """Build the model from environment variables named as the prefix plus each field name in upper case.

    An empty variable counts as missing. `extra_values` supplies fields from other sources. Raises ConfigurationError.
    """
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


def read_secret_file(path: Path) -> str:
    """Return the password or key that a file holds. Raises ConfigurationError."""
    try:
        return path.read_text("utf-8-sig").strip()  # Notepad writes a byte order mark.
    except UnicodeError:
        raise ConfigurationError(f"{path}: save the secret in UTF-8") from None
    except OSError as error:
        raise ConfigurationError(f"{path}: {error.strerror}") from None


def is_http_url(text: str) -> bool:
    """Return True if the text is an http or https URL with a host, and its port, if it has one, is valid."""
    try:
        url = urlsplit(text)
        return url.scheme in ("http", "https") and bool(url.hostname) and url.port != 0
    except ValueError:
        return False
