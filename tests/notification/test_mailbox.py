"""Tests that a WebSocket's mailbox sends only the newest state of each application, once, with a lossless cursor."""

from typing import Any
from uuid import UUID

from hypothesis import given
from hypothesis import strategies as st

from services.notification.cabinet.mailbox import (
    INITIAL_RESUME_CURSOR,
    WebSocketOutgoingQueue,
    WebSocketResumeCursor,
    decode_cursor_text,
)
from services.notification.cabinet.projections import ApplicationStateRow
from shared.kernel.store.event_store import EventStorePosition
from shared.procedure.editions import load_all_editions
from tests.notification.story import PROCEDURE, utc

EDITION = load_all_editions()[PROCEDURE]
STORE_ID = "0a1b2c3d"
FIRST_APPLICATION = str(UUID(int=1))
SECOND_APPLICATION = str(UUID(int=2))


def cabinet_row(application: str, version: int, position: int) -> ApplicationStateRow:
    return ApplicationStateRow(
        application, UUID(int=9), "x", utc(12, 1, 1), version, EventStorePosition(7, position), EDITION, "{}", "[]"
    )


def drain(mailbox: WebSocketOutgoingQueue) -> list[tuple[str, int]]:
    sent = []
    while row := mailbox.peek_next_state():
        sent.append((row.application, row.version))
        mailbox.mark_sent(row)
    return sent


class TestTwoChangedApplications:
    def test_newest_state_of_each_application_is_sent_once(self) -> None:
        mailbox = WebSocketOutgoingQueue(INITIAL_RESUME_CURSOR)
        mailbox.enqueue_newer_application_states(
            [cabinet_row(FIRST_APPLICATION, 1, 1), cabinet_row(SECOND_APPLICATION, 1, 2)], EventStorePosition(7, 2)
        )
        mailbox.enqueue_newer_application_states([cabinet_row(FIRST_APPLICATION, 2, 3)], EventStorePosition(7, 3))
        mailbox.enqueue_newer_application_states([cabinet_row(FIRST_APPLICATION, 2, 3)], EventStorePosition(7, 3))
        assert sorted(drain(mailbox)) == [(FIRST_APPLICATION, 2), (SECOND_APPLICATION, 1)]
        assert drain(mailbox) == []
        assert mailbox.cursor == WebSocketResumeCursor(EventStorePosition(7, 3), {})

    def test_the_cursor_of_the_first_frame_doesnt_skip_the_second(self) -> None:
        mailbox = WebSocketOutgoingQueue(INITIAL_RESUME_CURSOR)
        mailbox.enqueue_newer_application_states(
            [cabinet_row(FIRST_APPLICATION, 1, 1), cabinet_row(SECOND_APPLICATION, 1, 2)], EventStorePosition(7, 2)
        )
        first = mailbox.peek_next_state()
        assert first is not None
        assert mailbox.get_cursor_after_sending(first) == WebSocketResumeCursor(
            EventStorePosition(0, 0), {FIRST_APPLICATION: 1}
        )
        mailbox.mark_sent(first)
        second = mailbox.peek_next_state()
        assert second is not None
        assert mailbox.get_cursor_after_sending(second) == WebSocketResumeCursor(EventStorePosition(7, 2), {})


class TestReadModelBehindAfterRebuild:
    def test_older_state_is_not_sent_after_a_newer_one(self) -> None:
        mailbox = WebSocketOutgoingQueue(INITIAL_RESUME_CURSOR)
        mailbox.enqueue_newer_application_states([cabinet_row(FIRST_APPLICATION, 3, 3)], EventStorePosition(7, 3))
        drain(mailbox)
        mailbox.enqueue_newer_application_states([cabinet_row(FIRST_APPLICATION, 2, 2)], EventStorePosition(7, 2))
        assert drain(mailbox) == []
        assert mailbox.cursor.position == EventStorePosition(7, 3)


class TestResume:
    def test_versions_sent_ahead_of_the_cursor_are_not_resent(self) -> None:
        mailbox = WebSocketOutgoingQueue(
            decode_cursor_text(
                WebSocketResumeCursor(EventStorePosition(7, 1), {FIRST_APPLICATION: 2}).encode(STORE_ID), STORE_ID
            )
        )
        mailbox.enqueue_newer_application_states(
            [cabinet_row(FIRST_APPLICATION, 2, 3), cabinet_row(SECOND_APPLICATION, 1, 2)], EventStorePosition(7, 2)
        )
        assert drain(mailbox) == [(SECOND_APPLICATION, 1)]
        # The read model's checkpoint is still before the third event, so the cursor keeps that version in `ahead`.
        assert mailbox.cursor == WebSocketResumeCursor(EventStorePosition(7, 2), {FIRST_APPLICATION: 2})
        mailbox.enqueue_newer_application_states([cabinet_row(FIRST_APPLICATION, 2, 3)], EventStorePosition(7, 3))
        assert mailbox.cursor == WebSocketResumeCursor(EventStorePosition(7, 3), {})


class TestCursor:
    @given(
        st.integers(0, 10**18 - 1),
        st.integers(0, 10**18 - 1),
        st.dictionaries(st.uuids().map(str), st.integers(0, 10**9 - 1)),
    )
    def test_cursor_round_trips_through_text(self, tx: int, position: int, ahead: dict[str, Any]) -> None:
        cursor = WebSocketResumeCursor(EventStorePosition(tx, position), ahead)
        assert decode_cursor_text(cursor.encode(STORE_ID), STORE_ID) == cursor

    def test_cursor_from_another_store_means_nothing_was_sent(self) -> None:
        assert (
            decode_cursor_text(WebSocketResumeCursor(EventStorePosition(7, 1), {}).encode("ffffffff"), STORE_ID)
            == INITIAL_RESUME_CURSOR
        )

    @given(st.text() | st.none())
    def test_invalid_cursor_means_nothing_was_sent(self, text: str | None) -> None:
        assert decode_cursor_text(text, STORE_ID) == INITIAL_RESUME_CURSOR
