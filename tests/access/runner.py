"""Calls operations as the callers of the matrix, and compares the answers with `expectations.yaml`."""

import json
import re
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection
from dataclasses import dataclass, field
from functools import partial
from typing import NamedTuple

import httpx

from reglament.client.client import Client
from tests.access.callers import ANONYMOUS, BANK_ACCOUNT_INSIDERS, CASE_INSIDERS, STRANGER
from tests.access.calls import Answer, call_as_part_of_batch, call_operation, fits_scene, send_as
from tests.access.matrix import Operation, get_expectation, iter_operations
from tests.access.scenes import IBAN, Scene
from tests.journeys.installation import Installation

API_NAMES = ("intake", "expertise", "commission", "notification", "cabinet", "scoring", "agencies")
NEW_ACCESS_LOG_ENTRIES_SQL = "select account, subject, route, roles, agency::text from openings where position > $1"
MAX_COMPARISONS = 3
"""Two answers may differ because the installation has moved on between them."""
REFUSALS_OF_ADMITTED_OPERATOR = ("account-of-citizen", "operator-may-not-set-password")
"""The scene's account is a citizen's, which only the server's token manages. These come after the check of the role."""
MOMENT_PATTERN = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+")


class LoggedAnswer(NamedTuple):
    answer: Answer
    access_log_entries: list[tuple[object, ...]]

    def matches(self, other: LoggedAnswer) -> bool:
        return self._get_lasting_content() == other._get_lasting_content()

    def _get_lasting_content(self) -> object:
        """Leave out the request's id, and times, because some are the time of the request."""
        body = json.loads(MOMENT_PATTERN.sub("", self.answer.text))
        return self.answer.status, body | {"correlation": None} if self.answer.code else body, self.access_log_entries


@dataclass
class AccessMatrix:
    """Runs operations as the chosen callers, and collects what differs from the expectations."""

    installation: Installation
    operations: list[Operation]
    callers: Collection[str]
    problems: list[str] = field(default_factory=list)
    served: dict[str, set[str]] = field(default_factory=lambda: defaultdict(set))
    """The callers who got a successful answer, by operation."""
    settled: set[tuple[str, str]] = field(default_factory=set)
    """The operations and callers about which another scene can show nothing new, so they are not called again."""
    admitted: dict[str, str] = field(default_factory=dict)
    """The operations that let an allowed caller in, with the status and code of the last such answer."""
    found: set[str] = field(default_factory=set)
    """Those of them that also found their object."""
    refusals: dict[str, set[str]] = field(default_factory=lambda: defaultdict(set))
    """The statuses and codes with which each operation refused forbidden callers."""

    async def preempt_command(self, scene: Scene, request: httpx.Request) -> None:
        """Send a command of a running case as each forbidden caller first. It is valid, so only access can refuse it."""
        for operation in self.operations:
            if (
                operation.is_read
                or operation.method != request.method
                or not operation.pattern.fullmatch(request.url.path)
            ):
                continue
            for caller, client in self._select_clients(operation, scene).items():
                if not get_expectation(operation).allows(caller) and (str(operation), caller) not in self.settled:
                    answer = await send_as(client, request, request.headers.get("content-type"))
                    self._check_answer(operation, scene, caller, answer, is_refused=answer.denies_access)
                    self.settled.add((str(operation), caller))

    async def visit_scene(self, scene: Scene) -> None:
        await self.call_operations(scene)
        for operation in self._select_operations(scene):
            if str(operation) not in self.found:
                await self._call_until_admitted(operation, scene)

    async def call_operations(self, scene: Scene) -> None:
        for operation in self._select_operations(scene):
            await self._call_as_selected_callers(operation, scene)

    async def _call_as_selected_callers(self, operation: Operation, scene: Scene) -> None:
        """Callers who may send a command do not, because it would count."""
        expectation = get_expectation(operation)
        for caller in self._select_clients(operation, scene):
            if (operation.is_read or not expectation.allows(caller)) and (str(operation), caller) not in self.settled:
                answer = await self._call_alone_and_batched(operation, scene, caller)
                self._check_answer(operation, scene, caller, answer, is_refused=answer.is_reasoned_refusal)

    async def _call_until_admitted(self, operation: Operation, scene: Scene) -> None:
        for caller in self._select_allowed_callers(operation, scene):
            answer = await self._call_as_allowed_caller(operation, scene, caller)
            self._check_answer(operation, scene, caller, answer, is_refused=False)
            if _is_admitted(operation, answer):
                self.admitted[str(operation)] = f"{answer.status} {answer.code}"
                if answer.status != 404:
                    self.found.add(str(operation))
                return

    async def _call_as_allowed_caller(self, operation: Operation, scene: Scene, caller: str) -> Answer:
        """Send a command as a dry run. A command without dry runs refuses it, usually after it has checked the role.

        Those that are safe to repeat refuse it even to a caller without a role, so they are really sent.
        """
        if operation.is_read:
            return await self._call_alone_and_batched(operation, scene, caller)
        call = partial(call_operation, self.installation.url, operation, scene)
        answer = await call(scene.clients[caller], dry_run=True)
        if answer.code != "not-to-be-tried" or get_expectation(operation).allows(ANONYMOUS):
            return answer
        checks_role_first = (await call(scene.clients[STRANGER], dry_run=True)).denies_access
        return answer if checks_role_first else await call(scene.clients[caller])

    async def _call_alone_and_batched(self, operation: Operation, scene: Scene, caller: str) -> Answer:
        """Call an operation. A read must answer and log the same when it is a part of a batch."""
        client = scene.clients[caller]
        call_alone = partial(call_operation, self.installation.url, operation, scene, client)
        if not operation.can_be_batched:
            return await call_alone()
        call_batched = partial(call_as_part_of_batch, operation, scene, client)
        for _ in range(MAX_COMPARISONS):
            alone, batched = [await self._call_and_read_log(operation, call) for call in (call_alone, call_batched)]
            if alone.matches(batched):
                break
        else:
            self.problems.append(f"{operation} in {scene.name} as {caller} differs in a batch: {alone} {batched}")
        return alone.answer

    async def _call_and_read_log(self, operation: Operation, call: Callable[[], Awaitable[Answer]]) -> LoggedAnswer:
        pool = self.installation.system.nodes[
            "notification" if operation.api == "cabinet" else operation.api
        ].store.pool
        start = await pool.fetchval("select coalesce(max(position), 0) from openings")
        answer = await call()
        return LoggedAnswer(answer, sorted(map(tuple, await pool.fetch(NEW_ACCESS_LOG_ENTRIES_SQL, start))))

    def check_every_operation_was_tried(self) -> None:
        for operation in self.operations:
            if str(operation) not in self.admitted:
                self.problems.append(f"{operation} admitted nobody: add its object to a scene, or mark it `no-example`")
            refusals = self.refusals[str(operation)] - {self.admitted.get(str(operation))}
            if not refusals and not get_expectation(operation).allows(ANONYMOUS):
                self.problems.append(f"{operation} answered no forbidden caller differently from an allowed one")

    def _select_operations(self, scene: Scene) -> list[Operation]:
        return [operation for operation in self.operations if fits_scene(operation, scene)]

    def _select_allowed_callers(self, operation: Operation, scene: Scene) -> list[str]:
        return list(filter(get_expectation(operation).allows, scene.clients))

    def _select_clients(self, operation: Operation, scene: Scene) -> dict[str, Client]:
        return {caller: client for caller, client in scene.clients.items() if caller in self.callers}

    def _check_answer(
        self, operation: Operation, scene: Scene, caller: str, answer: Answer, *, is_refused: bool
    ) -> None:
        label, is_allowed = f"{operation} in {scene.name} as {caller}", get_expectation(operation).allows(caller)
        if is_refused and not is_allowed:
            self.refusals[str(operation)].add(f"{answer.status} {answer.code}")
        if answer.status < 300:
            self.served[str(operation)].add(caller)
        if answer.status == 401 or answer.code == "wrong-role" or (answer.status < 300 and caller in CASE_INSIDERS):
            self.settled.add((str(operation), caller))
        if answer.status >= 500 or not (is_allowed or is_refused):
            self.problems.append(f"{label} answered {answer.status} {answer.code}")
        secrets = [
            *(() if is_allowed and caller in CASE_INSIDERS else scene.markers),
            *(() if is_allowed and caller in BANK_ACCOUNT_INSIDERS else (IBAN,)),
        ]
        if shown := [secret for secret in secrets if secret in answer.text]:
            self.problems.append(f"{label} showed {shown}")


def _is_admitted(operation: Operation, answer: Answer) -> bool:
    """A read must succeed, or else its refusals may only mean that the object is missing.

    A command only has to pass the access checks, because the scene's case has ended.
    """
    if operation.is_read and get_expectation(operation).has_example:
        return answer.status < 300
    return answer.status not in (401, 403) or answer.code in REFUSALS_OF_ADMITTED_OPERATOR


async def fetch_operations(installation: Installation) -> list[Operation]:
    documents = [(await installation.http.get(f"/api/{name}/v1/openapi.json")).json() for name in API_NAMES]
    return list(iter_operations(documents))
