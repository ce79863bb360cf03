"""Tests that a line of `corrected.txt` excuses only what it names."""

import pytest

from tests.released.corrections import CORRECTIONS_FILE, find_mismatches, parse_corrections
from tests.released.releases import RELEASES

CORRECTIONS = parse_corrections(r"^/orders \[2\]\.sum: was 1, is 2$ # d7efafa: it was wrong")
DIFFERENCE = "/orders [2].sum: was 1, is 2"
CASE = "/api/notification/v1/applications/f04263f8-9d70-494c-9d36-075527aa065d"


def test_line_excuses_its_difference_only_against_its_release() -> None:
    assert find_mismatches(CORRECTIONS, "d7efafa", "responses", [DIFFERENCE]) == []
    assert find_mismatches(CORRECTIONS, "dd443b40", "responses", [DIFFERENCE]) == [DIFFERENCE]


def test_line_that_excuses_nothing_is_reported() -> None:
    [message] = find_mismatches(CORRECTIONS, "d7efafa", "responses", [])
    assert "excuses nothing against d7efafa" in message


def test_line_without_a_release_is_refused_with_the_line_to_write() -> None:
    with pytest.raises(AssertionError, match=f"sum is gone # {RELEASES[-1].name}: it was wrong"):
        parse_corrections("sum is gone # it was wrong")


@pytest.mark.parametrize(
    "difference",
    [
        f'{CASE} [2].detail is gone; was "The case belongs to another provider."',
        f'{CASE} [2].messages[3].template: was "contract-drawn", is "refused"',
        f'{CASE} [2].messages[0].at: was "2019-12-06T10:00:00+06:00", is "2019-12-06T16:00:00+06:00"',
        f'{CASE} [2].project.title: was "Bakery", is ""',
        f'{CASE} [2].result.protocol: was null, is "2/2019"',
        "intake POST /api/intake/v1/accounts takes.email has the pattern ^[a-z]+@gov.kz$",
        "intake GET /api/intake/v1/procedures needs the parameter idempotency-key",
    ],
)
def test_no_line_excuses_a_merely_similar_difference(difference: str) -> None:
    assert not [one for one in parse_corrections(CORRECTIONS_FILE.read_text()) if one.pattern.search(difference)]
