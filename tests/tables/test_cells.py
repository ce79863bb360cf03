"""Tests that an amount in a cell is either parsed exactly or rejected."""

from decimal import Decimal

from hypothesis import given
from hypothesis import strategies as st

from shared.tables.cells import tenge
from shared.tables.refusals import CellIsNotMoneyAmount, NumberLostDigitsInSpreadsheet


class TestAmounts:
    @given(st.decimals(min_value=-(10**17), max_value=10**17, places=2))
    def test_amount_written_as_text_is_parsed_exactly(self, amount: Decimal) -> None:
        cell_text = f"{amount:,.2f}".replace(",", "\u00a0").replace(".", ",").replace("-", "\u2212")
        assert tenge(cell_text) == amount

    @given(st.floats(allow_nan=False, allow_infinity=False) | st.integers())
    def test_numeric_cell_is_rounded_to_fifteen_digits_or_refused(self, cell: float) -> None:
        try:
            parsed = tenge(cell)
        except CellIsNotMoneyAmount, NumberLostDigitsInSpreadsheet:
            return
        assert parsed == Decimal(f"{cell:.15g}")
        assert abs(parsed - Decimal(repr(cell))) < Decimal("0.005")

    @given(st.lists(st.integers(1, 10**10), min_size=2, max_size=9))
    def test_floating_point_sum_is_parsed_as_the_exact_sum(self, tiyn: list[int]) -> None:
        assert tenge(sum(amount / 100 for amount in tiyn)) == Decimal(sum(tiyn)) / 100
