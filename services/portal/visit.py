"""One browser request to the portal, with its user and language, and helpers that build the response."""

import re
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple, cast
from urllib.parse import quote, urlencode

import httpx
from starlette.requests import Request
from starlette.responses import HTMLResponse, RedirectResponse, Response

from services.portal import formatting
from services.portal.api_client import ApiClient, ApiError, TokenClaims, read_token_claims
from services.portal.api_types import Problem, QueryValue
from services.portal.compression import compress_long_page
from services.portal.cookies import HOST_COOKIE_PREFIX, is_https_request, join_cookie
from services.portal.document_ids import get_document_id
from services.portal.downloads import DOWNLOAD_TIMEOUT_SECONDS, ProxiedDownloadResponse
from services.portal.form_signing import ForgedForm, FormSigner
from services.portal.help.links import find_help_section
from services.portal.menus import Menu, build_menu, list_audiences
from services.portal.roles import APPLICANT_ROLES, CASE_HANDLER_ROLES, EVALUATION_ROLES, ROLES_WITHOUT_WORK_QUEUE
from services.portal.static_files import SCRIPT, STYLE_SHEET
from services.portal.templating import TEMPLATES
from services.portal.text_cipher import TextCipher
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.languages import Language

PORTAL_DIR = Path(__file__).parent
LANGUAGE_NAMES = {"kk": "Қазақша", "ru": "Русский", "en": "English"}
TRANSLATIONS: dict[str, dict[str, str]] = {
    name: translations
    for file in sorted(PORTAL_DIR.rglob("words.yaml"))
    for name, translations in load_bundled_yaml(file).items()
}
WORDS_BY_LANGUAGE = {
    language: {name: translations[language] for name, translations in TRANSLATIONS.items()}
    for language in LANGUAGE_NAMES
}
SECONDS_PER_YEAR = 365 * 86_400
OWN_COMMAND_COOKIE, OWN_COMMAND_SECONDS = "after", 5
"""For this long after the user's command on a case, lists wait until their read models include it."""
ACCESS_TOKEN_PATTERN = re.compile(r"[!-~]+")
"""Matches a value that is valid in an Authorization header. Another site on this host may set a cookie named like ours."""
FIELD_LABEL_KEYS = {
    **{name: name for name in ("number", "password", "email")},
    "application": "application-number",
    "language": "letters-in",
    "old": "old-password",
    "new": "new-password",
}
"""The translation keys of the field labels in the portal's own forms."""
FAVICON_DATA_URL = "data:image/svg+xml," + quote((PORTAL_DIR / "static" / "icon.svg").read_text())
NCALAYER_URL = "wss://127.0.0.1:13579"
"""The address of NCALayer, the signing program on the user's own machine. A demonstration simulates it."""
PAGE_RESPONSE_HEADERS = {
    "Content-Security-Policy": "default-src 'none'; style-src 'self'; script-src 'self';"
    f" img-src 'self' data:; connect-src 'self' {NCALAYER_URL}; frame-src 'self'; form-action 'self';"
    " base-uri 'none'; frame-ancestors 'none'",
    "Cache-Control": "private, no-store",
    "Referrer-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
}
FRAMED_PAGE_RESPONSE_HEADERS = {
    name: value.replace("frame-ancestors 'none'", "frame-ancestors 'self'")
    for name, value in PAGE_RESPONSE_HEADERS.items()
}
FILE_RESPONSE_HEADERS = PAGE_RESPONSE_HEADERS | {"Content-Security-Policy": "frame-ancestors 'self'"}


class FormChange(NamedTuple):
    """One line of the notice above a stale form. `anchor` is the id of the field or row."""

    anchor: str
    title: str
    text: str


@dataclass
class PortalRequestContext:
    """One browser request to the portal, with its user and language.

    `api` calls the public API as this user. `cookies` holds the cookies to set, as (value, lifetime in seconds). A
    lifetime of None makes a session cookie, and an entry of None deletes the cookie. `is_framed` marks a page that
    another page of the portal shows. `form_changes` are shown above a form whose record changed while it was open.
    `is_form_restored` marks a form that has come back, unsent, after a login.
    """

    request: Request
    api: ApiClient
    signer: FormSigner
    cipher: TextCipher
    language: Language
    cookies: dict[str, tuple[str, int | None] | None] = field(default_factory=dict)
    is_framed: bool = False
    form_changes: list[FormChange] = field(default_factory=list)
    is_form_restored: bool = False

    @classmethod
    def from_request(cls, request: Request) -> PortalRequestContext:
        requested_languages = (request.query_params.get("lang"), request.cookies.get("lang"))
        language = cast(
            "Language",
            next(
                (code for code in requested_languages if code in LANGUAGE_NAMES), formatting.preferred_language(request)
            ),
        )
        state, browser = request.app.state, request.headers.get("user-agent", "").encode("ascii", "ignore").decode()
        cookie = join_cookie(request.cookies, "session")
        token = cookie if ACCESS_TOKEN_PATTERN.fullmatch(cookie) else None
        api = ApiClient(state.http, _api_base_url(request), token, language, browser)
        visit = cls(request, api, state.seal, state.cipher, language)
        if "lang" in request.query_params:
            visit.cookies["lang"] = language, SECONDS_PER_YEAR
        return visit

    @property
    def token_claims(self) -> TokenClaims:
        return read_token_claims(self.api.token)

    @property
    def account_id(self) -> str:
        return str(self.token_claims.sub)

    @property
    def roles(self) -> list[str]:
        return list(dict.fromkeys(g["role"] for g in self.token_claims.grants))

    @property
    def is_official(self) -> bool:
        return any(role not in APPLICANT_ROLES for role in self.roles)

    @property
    def is_applicant(self) -> bool:
        return any(role in APPLICANT_ROLES for role in self.roles)

    @property
    def has_work_queue(self) -> bool:
        """True if the user has a role to which case steps can be assigned."""
        return any(role not in ROLES_WITHOUT_WORK_QUEUE for role in self.roles)

    @property
    def start_page(self) -> str:
        """The name of the user's start page."""
        if self._holds_role_above_settlement("head"):
            return "overview"
        if self.has_work_queue or not self.roles:
            return "my-work"
        page_by_role = {"operator": "system", "auditor": "audit", **dict.fromkeys(EVALUATION_ROLES, "evaluations")}
        return (
            "my-applications"
            if self.is_applicant
            else next(page_by_role[role] for role in page_by_role if role in self.roles)
        )

    @property
    def work_path(self) -> str:
        """The URL path of an official's work queue, or of an applicant's list of applications."""
        return "/work" if self.start_page == "overview" else "/"

    @property
    def oversees_cases(self) -> bool:
        """True if the user supervises or reports on a whole office's cases: a head, an auditor, or an executor above
        settlement level.
        """
        return "head" in self.roles or "auditor" in self.roles or self._holds_role_above_settlement("executor")

    @property
    def works_in_settlement(self) -> bool:
        return any("/" in (grant.get("provider") or "") for grant in self.token_claims.grants)

    def _holds_role_above_settlement(self, role: str) -> bool:
        """Return whether the user has this role above settlement level. A settlement's office has a code like `akim/taukent`."""
        offices = (g["provider"] for g in self.token_claims.grants if g["role"] == role and "provider" in g)
        return any("/" not in office for office in offices)

    @property
    def can_audit(self) -> bool:
        """True if the user is an operator or an auditor."""
        return any(role in ("operator", "auditor") for role in self.roles)

    @property
    def provider_codes(self) -> list[str]:
        """The codes of the service providers (government offices) whose cases the user handles."""
        grants = [g for g in self.token_claims.grants if g["role"] in CASE_HANDLER_ROLES]
        return list(dict.fromkeys(g["provider"] for g in grants if "provider" in g))

    @property
    def handles_cases(self) -> bool:
        """True if the user is an official who registers, processes or decides cases at a service provider (government
        office).
        """
        return any(role in CASE_HANDLER_ROLES for role in self.roles)

    @property
    def works_at_institute(self) -> bool:
        return "institute-head" in self.roles or "institute-expert" in self.roles

    def holds_role(self, role: str, office: str) -> bool:
        return any((g["role"], g.get("provider")) == (role, office) for g in self.token_claims.grants)

    def lacks_feature(self, name: str) -> bool:
        """True if the token says that no act of the user's offices has `sittings`, `payments`, `benefits` or `grants`."""
        features = self.token_claims.features
        return features is not None and name not in features

    @property
    def user_name(self) -> str:
        return self.read_encrypted_cookie("name")

    @property
    def after(self) -> str | None:
        """The read-your-writes token of the user's command on a case, if they have just sent one."""
        return self.read_encrypted_cookie(OWN_COMMAND_COOKIE) or None

    @property
    def is_demonstration(self) -> bool:
        return getattr(self.request.app.state, "demonstration", False)

    @property
    def is_copy(self) -> bool:
        return getattr(self.request.app.state, "is_copy", False)

    @property
    def flash_message(self) -> str | None:
        """The confirmation message for the action that the user took on the previous page.

        The message is passed in the URL and signed, so that a crafted link cannot display its own text.
        """
        if not (signed := self.request.query_params.get("done")):
            return None
        try:
            return str(self.signer.verify(self.account_id, signed))
        except ForgedForm:
            return None

    def trace_viewer_url(self, trace: str | None) -> str | None:
        """Return the URL of this trace in the operator's trace viewer, or None if there is no viewer or no trace."""
        address = self.request.app.state.trace_viewer
        return address.replace("{trace}", trace) if address and trace else None

    def build_query_string_with(self, **changes: str | None) -> str:
        """Return this page's query string with some parameters changed. A value of None removes the parameter."""
        dropped = {"done", "after", *changes}
        kept = [(name, value) for name, value in self.request.query_params.multi_items() if name not in dropped]
        return urlencode(kept + [(name, value) for name, value in changes.items() if value])

    async def read_form(self) -> dict[str, str]:
        """Return the values of the submitted form, by field name."""
        return {name: str(value) for name, value in (await self.request.form()).items()}

    def build_formatter(self) -> formatting.PageFormatter:
        return formatting.PageFormatter(self.language, self.api.now, WORDS_BY_LANGUAGE[self.language])

    def _build_menu(self) -> Menu:
        request = self.request
        start = "/work" if self.start_page == "my-work" else f"/{self.start_page}"
        places = {"work": self.work_path}
        districts = (code for code in self.provider_codes if "/" not in code)
        own = (code for code in districts if request.url.path == "/grants" or self.holds_role("head", code))
        if provider := request.path_params.get("provider") or next(own, None):
            places["provider"] = provider
        audiences = list_audiences((grant["role"], grant.get("provider")) for grant in self.token_claims.grants)
        path = start if request.url.path == "/" else request.url.path
        return build_menu(audiences, path, request.query_params.get("part"), places, self.lacks_feature)

    def render_page(self, template: str, status: int = 200, /, **values: object) -> HTMLResponse:
        formatter = self.build_formatter()
        path = self.request.url.path
        texts = {
            "t": formatter.translate,
            "say": formatter,
            "languages": LANGUAGE_NAMES,
            "document_id": get_document_id,
            "help_section": find_help_section(f"/{self.start_page}" if path == "/" else path, self.roles),
            "menu": self._build_menu(),
            "icon": FAVICON_DATA_URL,
            "style": STYLE_SHEET.url,
            "script": SCRIPT.url,
            "ncalayer": "/api/demonstration/v1/ncalayer" if self.is_demonstration else NCALAYER_URL,
        }
        text = TEMPLATES.get_template(template).render(visit=self, path=path, **texts, **values)
        headers = FRAMED_PAGE_RESPONSE_HEADERS if self.is_framed else PAGE_RESPONSE_HEADERS
        return compress_long_page(self.request, HTMLResponse(text, status, headers))

    def describe_error(self, problem: ApiError) -> Problem:
        """Return the title and explanation to show to the user for an API error.

        The API's own text is used, with two exceptions. If the API gave no text, a general one is used. If an
        idempotency key was reused, the portal says that the form was already sent, because users do not know about
        these keys.
        """
        if problem.is_idempotency_key_reused:
            return self.build_portal_error("sent-before")
        return problem.details or self.build_portal_error("not-found" if problem.status == 404 else "no-answer")

    def field_errors(self, problem: Problem, label_keys: Mapping[str, str] = FIELD_LABEL_KEYS) -> list[tuple[str, str]]:
        """Return (field name, message) for each invalid field of one of the portal's own forms."""
        errors = [(e["pointer"].strip("/"), e["what"]) for e in problem.get("errors") or ()]
        return [(name, f"{self.translate(label_keys[name])}: {what}.") for name, what in errors if name in label_keys]

    def build_portal_error(self, name: str, *values: object) -> Problem:
        """Return the title and detail of an error that the portal itself detects. `values` fill the detail."""
        detail = self.translate(f"{name}-how")
        return {"title": self.translate(name), "detail": detail.format(*values) if values else detail}

    def translate(self, name: str) -> str:
        return TRANSLATIONS[name][self.language]

    async def proxy_file_download(
        self,
        path: str,
        method: str = "GET",
        *,
        is_saved: bool = False,
        params: Mapping[str, QueryValue] | None = None,
        json: object = None,
    ) -> Response:
        """Stream a file from the API to the browser.

        With `is_saved`, and for spreadsheets, the browser saves the file. Otherwise it may show the file in a frame of
        a portal page.
        """
        response = await self.api.send_request(
            method, path, stream=True, timeout=DOWNLOAD_TIMEOUT_SECONDS, params=params, json=json
        )
        content_type = response.headers["content-type"]
        is_saved |= "spreadsheet" in content_type  # Browsers cannot display it, so it is saved under its name.
        download_headers = {"Content-Disposition": response.headers["content-disposition"]} if is_saved else {}
        return ProxiedDownloadResponse(response, FILE_RESPONSE_HEADERS | download_headers)

    def redirect(self, path: str, **query: str) -> Response:
        return RedirectResponse(str(httpx.URL(path, params=query) if query else path), 303)

    def redirect_with_message(self, message: str, path: str, **query: str) -> Response:
        """Redirect to a page that first shows a confirmation message."""
        return self.redirect(path, done=self.signer.sign(self.account_id, message), **query)

    def set_encrypted_cookie(self, name: str, text: str, seconds: int | None = None) -> None:
        """Set an encrypted cookie, for text that may hold personal data. Without `seconds`, it ends when the browser closes."""
        self.cookies[name] = self.cipher.encrypt(self.account_id, text), seconds

    def read_encrypted_cookie(self, name: str) -> str:
        pending = self.cookies.get(name)
        cookie = pending[0] if pending else self.request.cookies.get(name, "")
        return self.cipher.decrypt(self.account_id, cookie)

    def apply_cookies(self, response: Response) -> None:
        if self.api.after:
            self.set_encrypted_cookie(OWN_COMMAND_COOKIE, self.api.after, OWN_COMMAND_SECONDS)
        secure = is_https_request(self.request.scope)
        prefix = HOST_COOKIE_PREFIX if secure else ""
        for name, cookie in self.cookies.items():
            value, seconds = cookie or ("", 0)
            response.set_cookie(prefix + name, value, max_age=seconds, httponly=True, samesite="lax", secure=secure)


def _api_base_url(request: Request) -> str:
    """Return the configured URL of the public API, or else the address on which this request arrived."""
    host, port = request.scope["server"]
    host = f"[{host}]" if ":" in host else host
    return str(request.app.state.http.base_url).rstrip("/") or f"http://{host}:{port}"


PageHandler = Callable[[PortalRequestContext], Awaitable[Response]]
GET_AND_POST = ("GET", "POST")
"""The HTTP methods of a page that handles its own form."""
PageRoute = tuple[str, PageHandler, tuple[str, ...]]
"""A route as (path, handler, HTTP methods). An empty tuple of methods means GET only."""
