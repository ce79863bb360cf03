"""The error that ends a history."""


class Violation(Exception):
    """An invariant does not hold. A shrunk history must break the same `invariant`."""

    def __init__(self, invariant: str, detail: str) -> None:
        super().__init__(f"{invariant}: {detail}")
        self.invariant = invariant


def require(holds: object, invariant: str, detail: str) -> None:
    if not holds:
        raise Violation(invariant, detail)
