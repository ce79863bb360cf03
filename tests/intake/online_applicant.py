"""A test applicant who logs in by certificate, fills in an application online and files it."""

from base64 import b64encode
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import uuid4

from httpx import Response

from reglament.demo.certificate_authority import DemoCertificateAuthority
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.tokens import Caller, verify_token
from tests.intake.intake_client import IDEAS_PROCEDURE, IIN, PREFIX, IntakeClient

APPLICANT_DETAILS = {
    "kind": "entrepreneur",
    "name": "Асқар Бейсенов",
    "phone": "+77015550123",
    "email": "askar@example.kz",
    "language": "kk",
}
PROJECT = {"title": "Наубайхана", "kind_of_activity": "Нан пісіру", "amount": "3000000"}
REQUIRED_DOCUMENTS = ("identity", "business-plan", "no-tax-arrears")


@dataclass
class OnlineApplicant:
    """An applicant who uses intake's REST API from home. `draft` is the id of the draft being filled in."""

    counter: IntakeClient
    authority: DemoCertificateAuthority
    token: str = ""
    draft: str = ""

    # -- logging in

    async def get_challenge(self) -> str:
        return str((await self._post_to_sessions("challenges")).json()["text"])

    async def log_in(self, iin: str = IIN, bin_: str | None = None, text: str | None = None, **fields: Any) -> Response:
        text = text or await self.get_challenge()
        response = await self._post_to_sessions(
            "certificate", {"text": text, "signature": await self.sign(text, iin, bin_), **fields}
        )
        if response.status_code == 200:
            self.token = response.json()["token"]
        return response

    async def log_in_as_caller(self, *numbers: str, **fields: Any) -> Caller:
        response = await self.log_in(*numbers, **fields)
        assert response.status_code == 200, response.text
        return verify_token(self.counter.key.public_key(), response.json()["token"])

    async def sign(self, text: str, iin: str = IIN, bin_: str | None = None) -> str:
        now: datetime = await self.counter.node.clock.now()
        return b64encode(self.authority.get_certificate_and_key(iin, bin_).sign(text.encode(), now)).decode()

    # -- an application

    async def start_draft(self, procedure: str = IDEAS_PROCEDURE) -> OnlineApplicant:
        if not self.token:
            await self.log_in_as_caller()
        self.draft = (await self.post_ok("/drafts", {"procedure": procedure}))["id"]
        return self

    async def fill_draft(self, **overrides: Any) -> OnlineApplicant:
        """Fill in all required sections of the draft."""
        await self.post_ok("own-data", APPLICANT_DETAILS | overrides.get("own", {}))
        await self.post_ok("project", {"project": PROJECT | overrides.get("project", {})})
        scans = {code: (await self.upload(make_sample_scan_pdf(code))).json()["id"] for code in REQUIRED_DOCUMENTS}
        await self.post_ok(
            "package", {"documents": [{"code": code, "digest": digest} for code, digest in scans.items()]}
        )
        return self

    async def file_draft(self, *, signer_iin: str | None = IIN, **overrides: Any) -> Response:
        """File the draft, signed with the key of `signer_iin`, or unsigned if that is None."""
        fields = {"digest": (await self.get_draft())["digest"], "consent": True, **overrides}
        if signer_iin:
            dry_run_response = await self.post("filing", fields, Reglament_Trial="text")
            if "text" not in dry_run_response.json():
                return dry_run_response
            fields["signature"] = await self.sign(dry_run_response.json()["text"], signer_iin)
        return await self.post("filing", fields)

    async def get_draft(self) -> dict[str, Any]:
        data: dict[str, Any] = (await self.get("")).json()
        return data

    async def upload(self, content: bytes) -> Response:
        return await self.counter.client.post(
            f"{PREFIX}/drafts/{self.draft}/documents", files={"file": ("a.pdf", content)}, headers=self.headers()
        )

    # -- requests

    async def post_ok(self, path: str, body: Mapping[str, Any]) -> dict[str, Any]:
        response = await self.post(path, body)
        assert response.is_success, response.text
        data: dict[str, Any] = response.json()
        return data

    async def post(self, path: str, body: Mapping[str, Any], **headers: str) -> Response:
        """Send a POST request. `path` is relative to the draft, or to the API's prefix if it starts with a slash."""
        request_headers = self.headers() | {name.replace("_", "-"): value for name, value in headers.items()}
        return await self.counter.client.post(self._url(path), json=body, headers=request_headers)

    async def get(self, path: str) -> Response:
        return await self.counter.client.get(self._url(path), headers=self.headers())

    def _url(self, path: str) -> str:
        return PREFIX + (path if path.startswith("/") else f"/drafts/{self.draft}/{path}".rstrip("/"))

    def headers(self) -> dict[str, str]:
        return {"Authorization": f"Bearer {self.token}", "Accept-Language": "en", "Idempotency-Key": str(uuid4())}

    async def _post_to_sessions(self, path: str, body: Mapping[str, Any] | None = None) -> Response:
        headers = {"Accept-Language": "en"}
        return await self.counter.client.post(f"{PREFIX}/sessions/{path}", json=body or {}, headers=headers)
