"""Sensitive fields: parts of an event that tell something about a person although they name nobody.

A benefit's category is often a diagnosis, and its sum identifies the category. Such fields are therefore encrypted
together, padded and stored in the extra field `veiled`. Their own places hold blank values, so the event still fits its
released schema. A reader that has the key gets the values back; any other reader sees the blanks.
"""

from collections.abc import Mapping, Set
from dataclasses import dataclass
from functools import cache
from typing import Annotated, Any, NamedTuple, Protocol, Self
from uuid import UUID

from pydantic import (
    BaseModel,
    ConfigDict,
    SerializationInfo,
    SerializerFunctionWrapHandler,
    ValidationInfo,
    model_serializer,
    model_validator,
)
from pydantic.json_schema import JsonSchemaValue
from pydantic_core import from_json, to_json, to_jsonable_python

from shared.contracts.personal import ENCRYPTED_VALUE_SCHEMA, Keys, NoKeys, Personal

ENCRYPTED_FIELDS_KEY = "veiled"
PADDING_BLOCK_BYTES = 512


@dataclass(frozen=True, eq=False)
class Sensitive:
    """Marks a field of a `SensitiveModel` as stored encrypted, as in `Annotated[str, Sensitive("")]`.

    `blank` is stored in the field's place, and is its value after an erasure. A free text is encrypted for every
    applicant; other fields only for a private person.
    """

    blank: Any
    is_free_text: bool = False


SensitiveText = Annotated[str, Sensitive("")]
"""A title, a code or a sum that tells something about a private person. It is empty after an erasure."""
FreeText = Annotated[str, Sensitive("", is_free_text=True)]
"""A text that an official typed about a case. It is empty after an erasure."""


class DataOwner(NamedTuple):
    """The id of the key that encrypts an event's sensitive fields.

    `is_private` is false for a business, of which only the free texts are encrypted.
    """

    person: UUID
    is_private: bool = True


class PaddingKeys(Keys, Protocol):
    """Encryption keys that can pad a text to a multiple of `block_bytes` before encrypting it, to hide its length."""

    def seal(self, person: UUID, text: str, block_bytes: int = 1) -> str: ...


@dataclass(frozen=True, slots=True)
class EncryptionContext:
    """The pydantic context for storing an event: the keys, and the owner of the event's sensitive fields.

    `padded_texts` are the personal values whose length must not show.
    """

    keys: PaddingKeys
    owner: DataOwner | None
    padded_texts: Set[str | None] = frozenset()

    @classmethod
    def for_event(cls, event: BaseModel, keys: PaddingKeys, owner: DataOwner | None) -> Self:
        """Build the context for storing an event.

        For a private person, the event's top-level personal texts, such as reasons and findings, are padded to hide
        their length.
        """
        if not (owner and owner.is_private):
            return cls(keys, owner)
        return cls(keys, owner, {value.text for value in vars(event).values() if isinstance(value, Personal)})

    def seal(self, person: UUID, text: str) -> str:
        return self.keys.seal(person, text, PADDING_BLOCK_BYTES if text in self.padded_texts else 1)


def _describe_encrypted_fields(schema: JsonSchemaValue, model: type[BaseModel]) -> None:
    names = ", ".join(f"`{name}`" for name in get_sensitive_fields(model))
    description = f"The encrypted values of sensitive fields ({names}). If it is present, those fields may be blank."
    schema["properties"][ENCRYPTED_FIELDS_KEY] = {**ENCRYPTED_VALUE_SCHEMA, "description": description}


class SensitiveModel(BaseModel):
    """Base class of an event, or a part of one, that has `Sensitive` fields.

    They are encrypted only if the model is serialised with an `EncryptionContext`.
    """

    model_config = ConfigDict(json_schema_extra=_describe_encrypted_fields)

    def get_data_owner(self) -> DataOwner | None:
        """Return the owner of the sensitive fields if the model names one. By default it is the event's applicant."""
        return None

    def copy_with_blanks(self, owner: DataOwner) -> Self:
        """Return a copy whose sensitive fields are blank, as they are after the person's data is erased.

        This is needed for events of earlier releases, which hold these fields unencrypted.
        """
        return self.model_copy(update=get_blank_values(type(self), self.get_data_owner() or owner))

    @model_validator(mode="before")
    @classmethod
    def _decrypt_sensitive_fields(cls, data: Any, info: ValidationInfo) -> Any:
        if not isinstance(data, dict) or ENCRYPTED_FIELDS_KEY not in data:
            return data
        fields = dict(data)
        stored = fields.pop(ENCRYPTED_FIELDS_KEY)
        person, sealed = UUID(str(stored["person"])), stored["sealed"]
        text = info.context.open(person, sealed) if info.context else None
        return fields | from_json(text) if text else fields

    @model_serializer(mode="wrap")
    def _encrypt_sensitive_fields(self, handler: SerializerFunctionWrapHandler, info: SerializationInfo):  # type: ignore[no-untyped-def]
        # A return type would replace the model's own schema in the OpenAPI descriptions.
        data, context = handler(self), info.context
        if not isinstance(context, EncryptionContext):
            return data
        if (owner := self.get_data_owner() or context.owner) is None:
            raise NoKeys(f"{type(self).__name__} has sensitive fields, but no owner: load its case before saving")
        if not (blanks := get_blank_values(type(self), owner)):
            return data
        text = to_json({name: data[name] for name in blanks}).decode()
        stored = {"person": str(owner.person), "sealed": context.keys.seal(owner.person, text, PADDING_BLOCK_BYTES)}
        return data | to_jsonable_python(blanks) | {ENCRYPTED_FIELDS_KEY: stored}


@cache
def get_sensitive_fields(model: type[BaseModel]) -> Mapping[str, Sensitive]:
    """Return the `Sensitive` marks of a model's own fields, by field name."""
    fields = model.model_fields.items()
    return {name: mark for name, field in fields for mark in field.metadata if isinstance(mark, Sensitive)}


def get_blank_values(model: type[BaseModel], owner: DataOwner) -> dict[str, Any]:
    """Return the placeholder values that are stored instead of this owner's encrypted fields, by field name."""
    marks = get_sensitive_fields(model).items()
    return {name: mark.blank for name, mark in marks if mark.is_free_text or owner.is_private}
