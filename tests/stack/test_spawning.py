"""A test that the code which the supervisor preloads before forking holds nothing that processes cannot share."""

from tests.support.cli import read_state_after_preloading


class TestWhenTheCodeIsLoaded:
    def test_preloading_starts_no_thread_and_opens_no_file_or_connection(self) -> None:
        assert read_state_after_preloading() == {"threads": 1, "opened": 0}
