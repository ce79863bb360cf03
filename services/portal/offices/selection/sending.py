"""Sends the commands of a bulk action, one for each case."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from pydantic_core import from_json

from services.portal.api_client import ApiError
from services.portal.attachments import encode_command_body
from services.portal.cases.admission import SEND_TOO_BUTTON_NAME, send_admitted_materials
from services.portal.form_types import SubmittedForm
from services.portal.forms import FormField, build_form_fields, build_request_body, fetch_no_options
from services.portal.offices.selection.actions import ActionCase, BulkAction
from services.portal.offices.selection.contract_tables import find_rows_with_shared_input, is_row_blank
from services.portal.offices.selection.fetching import fetch_selected_cases
from services.portal.offices.selection.signing_table import has_row_changed
from services.portal.visit import PortalRequestContext


async def build_row_fields(case: ActionCase) -> list[FormField]:
    """Build a case's own fields. The browser must not require them, because their row may be unticked."""
    return await build_form_fields(case.get("form", {}), fetch_no_options, f"{case['id']}.", parent_required=False)


@dataclass
class BulkRun:
    """One submission of a bulk action's form. Each case's idempotency key follows from the form's.

    `after` is the read-your-writes token of the last command that was sent.
    """

    visit: PortalRequestContext
    action: BulkAction
    submitted: SubmittedForm
    files: SubmittedForm = field(default_factory=dict)
    after: str = ""

    @cached_property
    def cases(self) -> list[ActionCase]:
        """The cases to act on: in a table, the ticked ones."""
        if not self.action.get("is_table"):
            return self.action["cases"]
        ticked = (row for row in self.action["cases"] if row["id"] in self.submitted.get("case", ()))
        return [row for row in ticked if not is_row_blank(row, {**self.submitted, **self.files})]

    async def fetch_texts_to_sign(self) -> tuple[dict[str, str], str | None]:
        """Return the texts by case id, and the organisation's BIN. A case that cannot be signed fails later, by name."""
        texts, organisation = {}, None
        for case in self.cases:
            try:
                await self._send(case, dry_run="text")
            except ApiError as error:
                if error.would_repeat:
                    raise
                if text := error.details.get("text"):
                    texts[case["id"]], organisation = text, error.details.get("bin")
        return texts, organisation

    async def send_commands(self) -> dict[str, ApiError]:
        """Send the commands one after another, and return the errors by case id."""
        errors, signatures, outage = await self._find_changed_rows(), self._read_signatures(), None
        for row in find_rows_with_shared_input((case["id"] for case in self.cases), self.submitted, self.files):
            errors[row] = ApiError(409, self.visit.build_portal_error("selection-shared-input"))
        for case in (case for case in self.cases if case["id"] not in errors):
            try:
                if outage:
                    raise outage
                await self._send_as_signed(case, signatures)
            except ApiError as error:
                errors[case["id"]] = error
                outage = error if error.would_repeat else None
        return errors

    async def _find_changed_rows(self) -> dict[str, ApiError]:
        if not self.action.get("is_table"):
            return {}
        rows = {row["id"]: row for row in self.cases}
        cases = await fetch_selected_cases(self.visit, list(rows))
        changed = ApiError(409, self.visit.build_portal_error("selection-changed"))
        return {case.id: changed for case in cases if has_row_changed(self.action["name"], rows[case.id], case)}

    def _read_signatures(self) -> Mapping[str, object] | None:
        """Return the electronic signatures by case id, or None if the official signs with their account."""
        if not (text := self.submitted.get("signature", [""])[0]):
            return None
        try:
            return dict(from_json(text))
        except ValueError, TypeError:
            return {}

    async def _send_as_signed(self, case: ActionCase, signatures: Mapping[str, object] | None) -> None:
        """Send a case's command. If the official chose an EDS, a case without one is never signed with the account."""
        if signatures is None or not case.get("is_signed"):
            await self._send(case)
        elif case["id"] in signatures:
            await self._send(case, signature=signatures[case["id"]])
        else:
            await self._send(case, dry_run="text")  # It raises the reason, unless the command has run before.

    async def _send(self, case: ActionCase, dry_run: str | None = None, **signature: object) -> None:
        form, zone = self.action["form"], self.action["zone"]
        fields = [one for one in await build_form_fields(form, fetch_no_options) if one.kind != "signature"]
        common = build_request_body(form, fields, self.submitted, zone)
        own = build_request_body({}, await build_row_fields(case), {**self.submitted, **self.files}, zone)
        key = f"{self.submitted.get('key', [''])[0]}:{case['id']}"
        body = common | case["fixed"] | own | signature
        encoded = encode_command_body(self.action.get("media_type", "application/json"), body)
        result = await self.visit.api.send_command(self.action["method"], case["href"], key, dry_run, **encoded)
        if self.action.get("can_send_too") and SEND_TOO_BUTTON_NAME in self.submitted and not dry_run:
            result = await send_admitted_materials(self.visit, case["id"], key)
        self.after = result.get("after") or self.after
