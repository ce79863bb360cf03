"""Personal data in events. It is always stored encrypted, with one key per person."""

from collections.abc import Mapping
from copy import deepcopy
from typing import Annotated, Any, Protocol
from uuid import UUID, uuid5

from pydantic import (
    BaseModel,
    ConfigDict,
    Field,
    GetJsonSchemaHandler,
    ModelWrapValidatorHandler,
    SerializationInfo,
    ValidationInfo,
    model_serializer,
    model_validator,
)
from pydantic.json_schema import JsonSchemaValue
from pydantic_core import CoreSchema

ENCRYPTED_VALUE_SCHEMA: JsonSchemaValue = {
    "type": "object",
    "x-personal-data": True,
    "properties": {
        "person": {"type": "string", "format": "uuid"},
        "sealed": {"type": "string", "contentEncoding": "base64"},
    },
    "required": ["person", "sealed"],
}
PROVIDER_KEY_UUID_NAMESPACE = UUID("0d7f3c55-6f0e-4c1b-8d0c-5f6a0c1f4e2b")


def derive_provider_encryption_key_id(provider: str) -> UUID:
    """Return the id of the encryption key of a service provider (government office).

    The key encrypts the documents and sums that belong to no single applicant. It is never deleted, because the record of
    officials' work must remain.
    """
    return uuid5(PROVIDER_KEY_UUID_NAMESPACE, provider)


class Keys(Protocol):
    """Encrypts and decrypts personal fields. Pass it as the pydantic context when reading or writing events."""

    def seal(self, person: UUID, text: str) -> str: ...

    def open(self, person: UUID, sealed: str) -> str | None: ...


class NoKeys(Exception):
    """A personal field cannot be serialised, because no encryption keys were given or the value could not be
    decrypted.
    """


class Personal(BaseModel):
    """A personal value, such as a name, an individual identification number (IIN) or a contact.

    `text` is None if the reader has no decryption key, either because access is not allowed or because the person's
    data was erased.
    """

    model_config = ConfigDict(frozen=True)

    person: UUID
    text: str | None

    @model_validator(mode="wrap")
    @classmethod
    def _decrypt_personal_value(
        cls, value: Any, handler: ModelWrapValidatorHandler[Personal], info: ValidationInfo
    ) -> Personal:
        if not isinstance(value, dict) or "sealed" not in value:
            if info.mode == "json":
                raise ValueError("a serialised personal value must be encrypted")
            return handler(value)
        person, keys = UUID(str(value["person"])), info.context
        return handler({"person": person, "text": keys.open(person, value["sealed"]) if keys else None})

    @model_serializer
    def _encrypt_personal_value(self, info: SerializationInfo) -> dict[str, str]:
        if info.context is None:
            raise NoKeys("personal data cannot be serialised without its owner's encryption key")
        if self.text is None:
            raise NoKeys("personal data that could not be decrypted cannot be serialised again")
        return {"person": str(self.person), "sealed": info.context.seal(self.person, self.text)}

    @classmethod
    def __get_pydantic_json_schema__(cls, schema: CoreSchema, handler: GetJsonSchemaHandler) -> JsonSchemaValue:
        return deepcopy(ENCRYPTED_VALUE_SCHEMA)


PaperCodes = Annotated[
    dict[str, Personal],
    Field(description="Secret codes for looking up the applicant's documents, by kind of document"),
]


def known_codes(codes: Mapping[str, Personal | None]) -> dict[str, Personal]:
    """Return only the document lookup codes that exist and can be decrypted (their owner's data has not been
    erased).
    """
    return {kind: code for kind, code in codes.items() if code and code.text}
