"""Domain events are stored under stable names, and every older version can still be read."""

from datetime import UTC, datetime
from typing import Any, ClassVar

import pytest
from eventsourcing.domain import event
from pydantic import ValidationError

from shared.kernel.commands.aggregate import Aggregate, EventRegistry, build_event_envelope, replay_events
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyRing, KeyVault
from tests.kernel.samples import EVENT_CLASSES_BY_STORED_NAME, Loan, append_rows, build_row
from tests.support.stores import MARCH_2019, build_minimal_service

EVENT_TIME = datetime(2019, 3, 11, tzinfo=UTC)


class Shelf(Aggregate):
    """An aggregate whose event has three versions.

    Version 2 renames `name` to `label`; version 3 changes metres to centimetres.
    """

    class Built(Aggregate.Created):
        class_version: ClassVar[int] = 3

        label: str
        width: int

        @staticmethod
        def upcast_v1_v2(data: dict[str, Any]) -> None:
            data["label"] = data.pop("name")

        @staticmethod
        def upcast_v2_v3(data: dict[str, Any]) -> None:
            data["width"] = data["width"] * 100

    @staticmethod
    def create_id(label: str) -> str:
        return f"shelf:{label}"

    @event(Built)
    def __init__(self, label: str, width: int) -> None:
        self.label, self.width = label, width


def load_shelf(version: int, data: str) -> Shelf:
    registry, envelope_fields = (
        EventRegistry({"shelf.built": Shelf.Built}),
        build_event_envelope(Shelf, "shelf:a", 1, EVENT_TIME),
    )
    shelf = replay_events(
        Shelf, [registry.deserialize_event("shelf.built", version, data, envelope_fields, KeyRing({}))]
    )
    assert shelf is not None
    return shelf


class TestUpcasting:
    @pytest.mark.parametrize(
        ("version", "data"),
        [(1, '{"name": "A", "width": 2}'), (2, '{"label": "A", "width": 2}'), (3, '{"label": "A", "width": 200}')],
    )
    def test_old_event_version_is_upcast_to_current(self, version: int, data: str) -> None:
        shelf = load_shelf(version, data)
        assert (shelf.label, shelf.width) == ("A", 200)

    def test_event_with_unknown_field_is_rejected(self) -> None:
        with pytest.raises(ValidationError):
            load_shelf(3, '{"label": "A", "width": 200, "colour": "red"}')

    async def test_old_event_is_upcast_when_loaded_from_store(self, store: EventStore, vault: KeyVault) -> None:
        await append_rows(store, build_row("shelf:a", 1, kind="shelf.built", data='{"name": "A", "width": 2}'))
        service = build_minimal_service("archive", {"shelf.built": Shelf.Built})
        shelf = await UnitOfWork(store, service, vault, MARCH_2019).load_aggregate(Shelf, "shelf:a")
        assert (shelf.label, shelf.width) == ("A", 200)


class TestEventSerialization:
    def test_serialized_event_has_no_envelope_fields(self) -> None:
        opened, renewed = _build_loan_events()
        registry = EventRegistry(EVENT_CLASSES_BY_STORED_NAME)
        assert registry.serialize_event(opened, KeyRing({})) == '{"title":"abai","borrower":null}'
        assert registry.serialize_event(renewed, KeyRing({})) == '{"days":7}'

    def test_serialized_events_replay_to_the_same_aggregate(self) -> None:
        registry, keys = EventRegistry(EVENT_CLASSES_BY_STORED_NAME), KeyRing({})
        stored = [(registry.names[type(e)], registry.serialize_event(e, keys)) for e in _build_loan_events()]
        events = [
            registry.deserialize_event(
                name, 1, data, build_event_envelope(Loan, "loan:abai", version, EVENT_TIME), keys
            )
            for version, (name, data) in enumerate(stored, 1)
        ]
        loan = replay_events(Loan, events)
        assert loan is not None
        assert (loan.id, loan.version, loan.title, loan.days) == ("loan:abai", 2, "abai", 21)

    def test_unknown_stored_event_name_raises(self) -> None:
        with pytest.raises(KeyError):
            EventRegistry(EVENT_CLASSES_BY_STORED_NAME).deserialize_event(
                "loan.burnt", 1, "{}", build_event_envelope(Loan, "loan:abai", 2, EVENT_TIME), KeyRing({})
            )


def _build_loan_events() -> Any:
    loan = Loan("abai")
    loan.renew(7)
    return loan.collect_events()
