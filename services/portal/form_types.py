"""The values of forms that no type describes, because each command and each act has a form of its own."""

from collections.abc import Mapping
from typing import Any

JsonSchema = dict[str, Any]
"""The schema of a command's form, or a part of it, such as a field or an option."""
type FormValue = Any
"""The value of a form's field: a text or a file as it was submitted, or the JSON that the field's schema makes of it."""
SubmittedForm = Mapping[str, list[FormValue]]
FormValues = dict[str, FormValue]
"""One value for each field, as in the body of a command."""
