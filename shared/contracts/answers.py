"""Answers to a procedure's typed fields, as events carry them."""

from collections.abc import Mapping
from typing import Annotated
from uuid import UUID

from pydantic import Field
from pydantic_core import from_json, to_json

from shared.contracts.personal import Personal

EncryptedAnswers = Annotated[
    Personal | None,
    Field(description="The answers to the typed fields of this step: a JSON object of strings by path, encrypted"),
]


def pack_answers(person: UUID, answers: Mapping[str, str]) -> Personal | None:
    return Personal(person=person, text=to_json(answers).decode()) if answers else None


def unpack_answers(packed: Personal | None) -> dict[str, str]:
    """Return no answers after an erasure."""
    return from_json(packed.text) if packed and packed.text else {}
