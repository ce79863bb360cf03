"""Checks during an example case that each role's available commands are accepted, and that other commands are not.

The attempts leave no trace: while they run, no user's command reaches an event store (see `discard_user_writes`).
"""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import Any, NamedTuple
from uuid import uuid4

from reglament.client.client import Answered, Client
from reglament.demo.driver import ExampleCaseDriver
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.kernel.store.event_store import EventAppendBatch
from tests.journeys.installation import Installation, Json
from tests.support.body_schemas import find_body_violations
from tests.support.typed_forms import fill_typed_fields

SERVICES = ("intake", "expertise", "commission", "notification")
API_ONLY_COMMANDS = {
    ("head", "set-budget"),
    ("secretary", "recuse"),
    ("secretary", "record-paper-signatures"),
    ("secretary", "record-paper-approval"),
}
"""The (person, command) pairs that the API accepts although the case's page does not offer them.

The secretary can record a member's recusal. Signatures on paper that are sent again with another scan add that scan,
which the pages offer as a command of its own. A budget can be set at any time, but a case offers that only before
its decision.
"""
MESSAGE_COMMANDS = ("write-to-office", "write-to-applicant", "ask-applicant", "answer-expert")
"""Both sides send the same request, and each is offered it under one of these names."""
SAMPLE_VALUES_BY_FORMAT = {
    "digits": "900101300017",
    "tel": "+77015550123",
    "email": "aliya@example.kz",
    "money": "3000000",
}


async def fetch_available_commands(caller: Client, application: str, *services: str) -> list[Json]:
    """Return the caller's available commands for the application from these services, as a case page requests them."""
    commands: list[Json] = []
    for service in services or SERVICES:
        path = f"/api/{service}/v1/applications/{application}/commands"
        answer = await caller.http.get(path, headers=build_headers(caller))
        assert answer.status_code in (200, 404), answer.text
        commands += answer.json() if answer.status_code == 200 else []
    return commands


async def is_step_missing_from_first_view(caller: Client, application: str, href: str) -> bool:
    """Tell whether the caller's first view of the case lacks the command. Users who cannot read its state get no such view."""
    service, headers = href.split("/")[2], build_headers(caller)
    state = await caller.http.get(f"/api/notification/v1/applications/{application}", headers=headers)
    if not state.is_success:
        return False
    due = await caller.get(f"/api/{service}/v1/applications/{application}/commands?part=due")
    return service not in state.json()["active_services"] or href not in [command["href"] for command in due]


def build_headers(caller: Client) -> dict[str, str]:
    return {"Authorization": f"Bearer {caller.token}", "Accept-Language": caller.language}


@dataclass
class FormFiller:
    """A user who fills in a command's form and sends it.

    `choice_index` selects the first or last of several choices. With `fill_optional`, optional fields are filled in
    too, except the time and the signature.
    """

    caller: Client
    tomorrow: str
    values_by_field: Json = field(default_factory=dict)
    """Values that the user knows, where an invented one would be refused."""
    choice_index: int = 0
    fill_optional: bool = False

    async def submit(self, command: Json) -> Any:
        """Fill in and send the command, and return the response whatever its status."""
        form = command["form"]
        if self.fill_optional:
            form = {**form, "required": [name for name in form["properties"] if name not in ("at", "signature")]}
        return await self._send(
            command,
            {
                n: self.values_by_field.get(n) or await self._make_value(field_schema)
                for n, field_schema in self._iter_required_fields(form)
            },
        )

    async def _send(self, command: Json, body: Json) -> Any:
        files = {n: ("a.pdf", v, "application/pdf") for n, v in body.items() if isinstance(v, bytes)}
        texts = {n: v for n, v in body.items() if n not in files}
        payload: Json = {"data": texts, "files": files} if files else {"json": texts}
        request_headers = {**build_headers(self.caller), "Idempotency-Key": str(uuid4())}
        answer = await self.caller.http.request(command["method"], command["href"], headers=request_headers, **payload)
        if answer.is_success:
            with_file_names = json.loads(json.dumps(body, default=lambda _: "a.pdf"))
            assert find_body_violations(command, with_file_names) == [], command["name"]
        return answer

    def _iter_required_fields(self, schema: Json) -> Iterator[tuple[str, Json]]:
        return (
            (n, field_schema)
            for n, field_schema in schema["properties"].items()
            if n in schema.get("required", ()) or "const" in field_schema
        )

    async def _make_value(self, schema: Json) -> Any:
        is_corrected = self.choice_index != 0 and schema.get("type") in ("string", "array") and "format" not in schema
        if "const" in schema or ("default" in schema and not is_corrected):
            return schema.get("const", schema.get("default"))
        if schema.get("format") == "documents":
            return await self._make_documents(schema)
        if schema.get("ordered"):
            plain = ((n, field) for n, field in self._iter_required_fields(schema) if not field.get("typed"))
            return {n: await self._make_value(field) for n, field in plain} | fill_typed_fields(schema)
        if "oneOf" in schema:
            return schema["oneOf"][self.choice_index]["const"]
        if "options" in schema:
            return (await self.caller.get(schema["options"]))[self.choice_index]["const"]
        match schema.get("type"):
            case "object":
                return {
                    n: await self._make_value(field_schema) for n, field_schema in self._iter_required_fields(schema)
                }
            case "array":
                several = schema["items"].get("oneOf", ())[: schema.get("minItems", 1)]
                return [field_schema["const"] for field_schema in several] or [await self._make_value(schema["items"])]
            case "boolean":
                return True
            case "integer":
                return schema.get("minimum", 0)
        if schema.get("format") == "date-time":
            return self.tomorrow
        if schema.get("format") == "date":
            return (date.fromisoformat(self.tomorrow[:10]) - timedelta(days=1)).isoformat()
        return (
            make_sample_scan_pdf("signed")
            if schema.get("format") == "file"
            else SAMPLE_VALUES_BY_FORMAT.get(schema.get("format", ""), "Талқыланды")
        )

    async def _make_documents(self, schema: Json) -> Any:
        codes = [o["const"] for o in schema["items"]["oneOf"] if o["needed"] or self.fill_optional]
        if schema["type"] == "array":
            return [{"code": code, "sheets": 1} for code in codes]
        file = {"file": ("scan.pdf", make_sample_scan_pdf("paper"), "application/pdf")}
        uploaded = await self.caller.command(schema["upload"], files=file)
        return dict.fromkeys(codes, uploaded["id"])


COMMANDS_WITHOUT_ALTERNATIVE = {("head", "name-executor")}
"""Commands that are not tried because the demo has no other choice: it has only one executor to assign."""


@contextmanager
def discard_user_writes(installation: Installation) -> Iterator[list[EventAppendBatch]]:
    """Let users' commands run and respond as usual, but collect their writes in a list instead of storing them."""
    discarded: list[EventAppendBatch] = []
    logs = [node.store for node in installation.system.nodes.values()]

    def wrap_append(append: Any) -> Any:
        async def append_or_discard(batch: EventAppendBatch) -> None:
            if any("account" in json.loads(row.meta) for row in batch.rows):
                discarded.append(batch)
            elif batch.rows:
                await append(batch)

        return append_or_discard

    for store in logs:
        store.append = wrap_append(store.append)  # type: ignore[method-assign]
    try:
        yield discarded
    finally:
        for store in logs:
            del store.append


@dataclass
class CommandCheckingDriver(ExampleCaseDriver):
    """Plays an example case and checks that each act was an available command of its actor.

    After each act, people try the commands offered to them and those offered to others.
    """

    installation: Installation = field(kw_only=True)
    people: Iterator[tuple[str, ...]] = field(kw_only=True)
    """For each act, the handles of the people who try commands after it."""
    problems: list[str] = field(default_factory=list)
    _seen_commands: dict[tuple[str, str], Json] = field(default_factory=dict)

    async def send_command(self, handle: str, path: str, body: Any = None, **options: Any) -> str:
        caller = await self.stage.get_client(handle)
        available = await fetch_available_commands(caller, self.application, path.split("/")[2])
        if not (offered := [c for c in available if c["href"] == path and c["blocked"] is None]):
            self.problems.append(f"{handle} has to do {path}, but it is not offered")
        elif offered[0]["step"] and await is_step_missing_from_first_view(caller, self.application, path):
            self.problems.append(f"{handle} has to do {path}, but the first view of the case lacks it")
        return await super().send_command(handle, path, body, **options)

    async def wait_for_automatic_steps(self, after: str) -> Json:
        state = await super().wait_for_automatic_steps(after)
        await self.installation.wait_until_consistent(self.application)
        with discard_user_writes(self.installation) as discarded:
            for handle in next(self.people):
                await self._try_commands(
                    handle,
                    await self.get_applicant_client() if handle == "applicant" else await self.stage.get_client(handle),
                    discarded,
                )
        return state

    async def _try_commands(self, handle: str, caller: Client, discarded: list[EventAppendBatch]) -> None:
        tomorrow = await self.installation.system.nodes["intake"].clock.now() + timedelta(days=1)
        person, available = (
            FormFiller(caller, tomorrow.isoformat()),
            await fetch_available_commands(caller, self.application),
        )
        for command in available:
            self._seen_commands[command["href"], command["name"]] = command
            if command["blocked"] is not None or (handle, command["name"]) in COMMANDS_WITHOUT_ALTERNATIVE:
                continue
            if not (answer := await self._attempt_command(person, command, discarded)).accepted:
                self.problems.append(f"{handle} is offered {command['name']}, but: {answer.response_text}")
        offered_keys = {(c["href"], c["name"]) for c in available}
        offered_keys |= {(c["href"], n) for c in available if c["name"] in MESSAGE_COMMANDS for n in MESSAGE_COMMANDS}
        for command_key, command in self._seen_commands.items():
            if (
                command_key not in offered_keys
                and (handle, command["name"]) not in API_ONLY_COMMANDS
                and (await self._attempt_command(person, command, discarded)).accepted
            ):
                events = [row.type for batch in discarded for row in batch.rows]
                self.problems.append(f"{handle} isn't offered {command['name']}, but it is taken and writes {events}")

    async def _attempt_command(
        self, person: FormFiller, command: Json, discarded: list[EventAppendBatch]
    ) -> AttemptResult:
        """Send a command with its required fields and then with all fields, until it changes something.

        The last attempt uses the last choice and no defaults, because the others may already be the current values.
        """
        discarded.clear()
        person.values_by_field = {"iban": "KZ75125KZT2069100100"}
        if command["name"] in ("strike-person", "record-share-sent-back"):
            person.values_by_field["number"] = self.applicant.people[0][0]
        if command["name"] == "correct-phone":
            person.values_by_field["phone"] = "+77015550987"
        for person.fill_optional, person.choice_index in ((False, 0), (True, 0), (True, -1)):
            try:
                answer = await person.submit(command)
            except Answered as refused:  # this person may not even read the choices
                return AttemptResult(False, str(refused))
            is_unchanged = answer.status_code == 409 and answer.json()["code"] == "conclusion-unchanged"
            if not (answer.status_code in (200, 422) or is_unchanged) or any(batch.rows for batch in discarded):
                break
        return AttemptResult(
            answer.is_success and any(batch.rows for batch in discarded), f"{answer.status_code} {answer.text}"
        )


class AttemptResult(NamedTuple):
    accepted: bool
    response_text: str
