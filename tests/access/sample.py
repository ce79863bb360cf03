"""A sample of the access matrix, which still has an allowed and a forbidden caller for every operation."""

from dataclasses import dataclass

from reglament.client.client import Client
from tests.access.callers import ANONYMOUS, CALLER_NAMES, OFFICE_ROLES, OPERATOR_AND_CLERK, OUTSIDE_AGENCY
from tests.access.calls import list_scene_parameters
from tests.access.matrix import Operation, get_expectation
from tests.access.runner import AccessMatrix
from tests.access.scenes import Scene


@dataclass
class AccessSample(AccessMatrix):
    """Calls an operation as one allowed caller, and as the forbidden callers who are most like the allowed ones."""

    async def visit_scene(self, scene: Scene) -> None:
        """Try the forbidden callers only when an allowed one gets further than in the earlier scenes."""
        for operation in self._select_operations(scene):
            name = str(operation)
            earlier_answer = self.admitted.get(name)
            if name in self.found or (earlier_answer and not list_scene_parameters(operation)):
                continue
            await self._call_until_admitted(operation, scene)
            if self.admitted.get(name) != earlier_answer:
                await self._call_as_selected_callers(operation, scene)

    def _select_allowed_callers(self, operation: Operation, scene: Scene) -> list[str]:
        """Put the case's own people first. If two of them cannot read an object, the scene does not have it."""
        allowed = super()._select_allowed_callers(operation, scene)
        if not operation.is_read:
            return allowed
        return sorted(allowed, key=lambda caller: caller not in ("applicant", *OFFICE_ROLES))[:2]

    def _select_clients(self, operation: Operation, scene: Scene) -> dict[str, Client]:
        """Return callers with an allowed role in the wrong place and at another provider, and one with a wrong role."""
        expectation = get_expectation(operation)
        roles = {caller.partition("@")[0] for caller in expectation.callers}
        forbidden = [c for c in (*OFFICE_ROLES, *CALLER_NAMES) if c in scene.clients and not expectation.allows(c)]
        misplaced = [caller for caller in forbidden if caller.partition("@")[0] in roles]
        others = [caller for caller in forbidden if caller not in misplaced]
        foreign = [caller for caller in misplaced if caller.endswith("@other-provider")]
        return {caller: scene.clients[caller] for caller in (*misplaced[:1], *foreign[:1], *others[:1])}


@dataclass
class LeakSearch(AccessMatrix):
    """Calls the reads that serve each caller, whose answers must not show what the caller may not see.

    It also tries the refusals that `AccessSample` seldom picks: of two roles together, an agency, another settlement
    and a portal.
    """

    def _select_clients(self, operation: Operation, scene: Scene) -> dict[str, Client]:
        expectation = get_expectation(operation)
        if expectation.allows(ANONYMOUS):
            return {ANONYMOUS: scene.clients[ANONYMOUS]}
        callers = list(filter(expectation.allows, self.callers))
        if list_scene_parameters(operation):
            callers += [OPERATOR_AND_CLERK, OUTSIDE_AGENCY]
            if expectation.allows("executor@settlement"):
                callers.append("executor@other-settlement")
        if operation.api == "commission" and expectation.allows("secretary"):
            callers.append("portal@secretary")
        return {caller: scene.clients[caller] for caller in callers}
