"""Every text and sum in a stored event is encrypted or listed as harmless, and encrypted events fit their schemas."""

import json
from collections.abc import Iterator
from dataclasses import is_dataclass
from datetime import UTC, date, datetime
from decimal import Decimal
from inspect import get_annotations
from pathlib import Path
from typing import Any, get_args, get_type_hints
from uuid import uuid4

import pytest
import yaml
from pydantic import BaseModel

from shared.contracts.commission import ApplicationDetermined, Giving, PaymentMade, Proposed
from shared.contracts.common import PublicFact
from shared.contracts.personal import NoKeys, Personal
from shared.contracts.schema import FACTS, file_name
from shared.contracts.sensitive import DataOwner, EncryptionContext, SensitiveModel, get_sensitive_fields
from shared.kernel.commands.aggregate import EVENT_ENVELOPE_FIELDS
from shared.kernel.store.vault import KeyRing
from tests.contracts.examples import load_example, validate
from tests.released.releases import RELEASES
from tests.released.stored import all_event_classes

PLAIN_FIELDS_FILE = Path(__file__).with_name("plain_fields.yaml")
NOW = datetime(2015, 12, 4, tzinfo=UTC)
CITIZEN = DataOwner(uuid4())
KEYS = KeyRing({CITIZEN.person: bytes(32)})


def list_unencrypted_fields(model: type) -> dict[str, Any]:
    """Return the types of a model's fields by name, without the fields that are encrypted."""
    if not issubclass(model, BaseModel):
        return get_type_hints(model)
    encrypted = get_sensitive_fields(model) if issubclass(model, SensitiveModel) else {}
    fields = model.model_fields.items()
    return {name: field.annotation for name, field in fields if name not in {*encrypted, *EVENT_ENVELOPE_FIELDS}}


def find_plain_fields(annotation: Any, place: str = "") -> Iterator[str]:
    """Yield `Class.field` for each field inside this type that stores a text or a sum unencrypted."""
    if annotation in (str, Decimal, float, Any, object, Proposed, Giving):
        yield place
    elif arguments := get_args(annotation):
        for argument in arguments:
            yield from find_plain_fields(argument, place)
    elif is_record_type(annotation) and annotation is not Personal:
        for name, field_type in list_unencrypted_fields(annotation).items():
            owner = next((c for c in reversed(annotation.__mro__) if name in get_annotations(c)), annotation)
            yield from find_plain_fields(field_type, f"{owner.__qualname__}.{name}")


def is_record_type(annotation: Any) -> bool:
    return isinstance(annotation, type) and (
        issubclass(annotation, BaseModel) or is_dataclass(annotation) or hasattr(annotation, "_fields")
    )


def test_every_plain_text_or_sum_is_listed_with_its_reason() -> None:
    """The scoring service is left out, because its events are about state bodies and organisations."""
    events = [event for name, event in all_event_classes().items() if not name.startswith("scoring ")]
    found = {place for event in events for place in find_plain_fields(event)}
    listed = {place for places in yaml.safe_load(PLAIN_FIELDS_FILE.read_text()).values() for place in places.split()}
    assert not sorted(found - listed), "encrypt these fields or list them; see docs/development/conventions.md"
    assert not sorted(listed - found), "these fields are gone or encrypted now"


def encrypt(event: PublicFact, owner: DataOwner | None = CITIZEN) -> str:
    return event.model_dump_json(context=EncryptionContext.for_event(event, KEYS, owner))


def make_decision(what: str, total: str, reasons: str) -> ApplicationDetermined:
    gives = Giving(what=what, count="1", sum=total, first=date(2015, 12, 1), total=total)
    return ApplicationDetermined(happened_at=NOW, gives=gives, reasons=Personal(person=CITIZEN.person, text=reasons))


def test_only_a_reader_with_the_key_sees_the_benefit() -> None:
    decision = make_decision("hiv", "43405.80", "Анықтама бойынша")
    assert ApplicationDetermined.model_validate_json(encrypt(decision), context=KEYS) == decision
    assert ApplicationDetermined.model_validate_json(encrypt(decision)).gives is None


def test_length_tells_neither_the_category_nor_the_reasons() -> None:
    short, long = make_decision("hiv", "1.00", "-"), make_decision("kidney-failure", "142704.00", "Себебі " * 30)
    assert len(encrypt(short)) == len(encrypt(long))


def test_sum_of_a_business_stays_readable() -> None:
    payment = PaymentMade(happened_at=NOW, months=(), sum="5.00")
    assert encrypt(payment, CITIZEN._replace(is_private=False)) == payment.model_dump_json()


def test_event_without_an_owner_is_not_stored() -> None:
    with pytest.raises(Exception, match=NoKeys.__name__):
        encrypt(PaymentMade(happened_at=NOW, months=(), sum="5.00"), None)


class KeysOfEverybody:
    def open(self, person: object, sealed: str) -> str:
        return "text"

    def seal(self, person: object, text: str, block_bytes: int = 1) -> str:
        return "AAAA"


@pytest.mark.parametrize("event_type", [f for f in FACTS if issubclass(f, SensitiveModel)], ids=file_name)
def test_encrypted_event_fits_its_released_schema(event_type: type[PublicFact]) -> None:
    keys = KeysOfEverybody()
    event = event_type.model_validate(load_example(event_type), context=keys)
    stored = event.model_dump_json(context=EncryptionContext(keys, CITIZEN))
    assert event_type.model_validate_json(stored).happened_at == event.happened_at
    for schema in (release / "schemas" / file_name(event_type) for release in RELEASES):
        if schema.exists():
            validate(json.loads(stored), json.loads(schema.read_text()))
