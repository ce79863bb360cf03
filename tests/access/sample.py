"""A sample of the access matrix, which still has an allowed and a forbidden caller for every operation."""

from dataclasses import dataclass

from reglament.client.client import Client
from tests.access.callers import CALLER_NAMES, OFFICE_ROLES
from tests.access.matrix import Operation, get_expectation
from tests.access.runner import AccessMatrix
from tests.access.scenes import Scene


@dataclass
class AccessSample(AccessMatrix):
    """Calls an operation as the forbidden callers who are most like its allowed ones, until it has admitted somebody."""

    def _select_operations(self, scene: Scene) -> list[Operation]:
        return [operation for operation in super()._select_operations(scene) if str(operation) not in self.found]

    def _select_clients(self, operation: Operation, scene: Scene) -> dict[str, Client]:
        """Return callers with an allowed role in the wrong place and at another provider, and one with a wrong role."""
        expectation = get_expectation(operation)
        roles = {caller.partition("@")[0] for caller in expectation.callers}
        forbidden = [c for c in (*OFFICE_ROLES, *CALLER_NAMES) if c in scene.clients and not expectation.allows(c)]
        misplaced = [caller for caller in forbidden if caller.partition("@")[0] in roles]
        others = [caller for caller in forbidden if caller not in misplaced]
        foreign = [caller for caller in misplaced if caller.endswith("@other-provider")]
        return {caller: scene.clients[caller] for caller in (*misplaced[:1], *foreign[:1], *others[:1])}
