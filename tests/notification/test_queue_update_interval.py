"""Live work queues are read less often, and at different moments, when many are open."""

import pytest

from services.notification.queues.live import choose_update_interval_seconds


def test_small_office_is_updated_every_three_seconds() -> None:
    assert choose_update_interval_seconds(7) == 3


@pytest.mark.parametrize("open_queues", [40, 4000])
def test_many_queues_wait_for_different_times_of_up_to_fifteen_seconds(open_queues: int) -> None:
    intervals = [choose_update_interval_seconds(open_queues) for _ in range(100)]
    assert 7.5 <= min(intervals) < max(intervals) <= 15
