"""One request of a browser: who comes, in which language, and the page that answers."""

import base64
import re
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from hashlib import sha256
from pathlib import Path
from typing import Any, cast
from urllib.parse import quote, unquote

import httpx
import yaml
from jinja2 import Environment, FunctionLoader
from starlette.requests import Request
from starlette.responses import HTMLResponse, RedirectResponse, Response

from services.portal import formatting
from services.portal.api_client import ApiClient, ApiError, read_token_claims
from services.portal.form_signing import ForgedForm, FormSigner
from shared.texts.languages import Language

PORTAL_DIR = Path(__file__).parent
LANGUAGE_NAMES = {"kk": "Қазақша", "ru": "Русский", "en": "English"}
TRANSLATIONS: dict[str, dict[str, str]] = {
    name: translations
    for file in sorted(PORTAL_DIR.rglob("words.yaml"))
    for name, translations in yaml.safe_load(file.read_text()).items()
}
APPLICANT_ROLES = ("applicant", "representative")
"""Roles of who acts in their own matter; all others are officials."""
EVALUATION_ROLES = ("evaluator", "evaluated-body", "reporter")
ROLES_WITHOUT_QUEUE = (*APPLICANT_ROLES, *EVALUATION_ROLES, "operator", "auditor")
"""For whom no step of a case waits."""
CASE_HANDLER_ROLES = ("chancellery", "executor", "head", "secretary")
"""Who acts in the cases of a provider, and finds all of them."""
YEAR_SECONDS = 365 * 86_400
FIELD_LABEL_KEYS = {
    **{name: name for name in ("number", "password", "email")},
    "application": "application-number",
    "language": "letters-in",
    "old": "old-password",
    "new": "new-password",
}
"""What the fields of the pages' own forms are called."""
MINIFY_PATTERN = re.compile(r"^ +|^/\*.*\*/\n|^//.*\n", re.MULTILINE)
"""Indents and lines of comment, which no page needs to carry."""


def _read_minified(name: str) -> str:
    return MINIFY_PATTERN.sub("", (PORTAL_DIR / name).read_text())


STYLE = _read_minified("static/portal.css") + _read_minified("static/records.css")
SCRIPT = _read_minified("static/portal.js")
ICON = "data:image/svg+xml," + quote((PORTAL_DIR / "static" / "icon.svg").read_text())
TEMPLATES = Environment(
    loader=FunctionLoader(lambda name: (_read_minified(f"templates/{name}"), name, None)),
    autoescape=True,
    trim_blocks=True,
)


def _csp_hash(text: str) -> str:
    return f"'sha256-{base64.b64encode(sha256(text.encode()).digest()).decode()}'"


NCALAYER_URL = "wss://127.0.0.1:13579"
"""Where the program that signs listens on the visitor's own machine; a demonstration answers in its place."""
PAGE_HEADERS = {
    "Content-Security-Policy": f"default-src 'none'; style-src {_csp_hash(STYLE)}; script-src {_csp_hash(SCRIPT)};"
    f" img-src data:; connect-src 'self' {NCALAYER_URL}; frame-src 'self'; form-action 'self'; base-uri 'none';"
    " frame-ancestors 'none'",
    "Cache-Control": "private, no-store",
    "Referrer-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
}
FILE_HEADERS = PAGE_HEADERS | {"Content-Security-Policy": "frame-ancestors 'self'"}


@dataclass
class Visit:
    """`interface`: the public one, as this person. `cookies`: what the browser is to keep, and for how many seconds (None:
    until it is closed); None in place of both: to forget."""

    request: Request
    api: ApiClient
    signer: FormSigner
    language: Language
    cookies: dict[str, tuple[str, int | None] | None] = field(default_factory=dict)

    @classmethod
    def from_request(cls, request: Request) -> "Visit":
        requested_languages = (request.query_params.get("lang"), request.cookies.get("lang"))
        language = cast(
            "Language",
            next(
                (code for code in requested_languages if code in LANGUAGE_NAMES), formatting.preferred_language(request)
            ),
        )
        state, browser = request.app.state, request.headers.get("user-agent", "").encode("ascii", "ignore").decode()
        cookie = request.cookies.get("session", "")
        token = cookie if cookie.isascii() else None  # another site of this host may keep its own
        api = ApiClient(state.http, _api_base_url(request), token or None, language, browser)
        visit = cls(request, api, state.seal, language)
        if "lang" in request.query_params:
            visit.cookies["lang"] = language, YEAR_SECONDS
        return visit

    @property
    def claims(self) -> dict[str, Any]:
        return read_token_claims(self.api.token)

    @property
    def account(self) -> str:
        return str(self.claims.get("sub"))

    @property
    def roles(self) -> list[str]:
        return list(dict.fromkeys(g["role"] for g in self.claims.get("grants", ())))

    @property
    def is_official(self) -> bool:
        return any(role not in APPLICANT_ROLES for role in self.roles)

    @property
    def is_applicant(self) -> bool:
        return any(role in APPLICANT_ROLES for role in self.roles)

    @property
    def has_work_queue(self) -> bool:
        """Whether steps of cases may wait for this official."""
        return any(role not in ROLES_WITHOUT_QUEUE for role in self.roles)

    @property
    def start_page(self) -> str:
        """What their first page is called."""
        if self.has_work_queue or not self.roles:
            return "my-work"
        page_by_role = {"operator": "system", "auditor": "audit", **dict.fromkeys(EVALUATION_ROLES, "evaluations")}
        return (
            "my-applications"
            if self.is_applicant
            else next(page_by_role[role] for role in page_by_role if role in self.roles)
        )

    @property
    def can_see_evaluations(self) -> bool:
        """Whether they take part in evaluations, or look into them."""
        return any(role in (*EVALUATION_ROLES, "auditor") for role in self.roles)

    @property
    def can_audit(self) -> bool:
        """Whether they look into what others did."""
        return any(role in ("operator", "auditor") for role in self.roles)

    @property
    def providers(self) -> list[str]:
        """For whom they keep cases."""
        grants = [g for g in self.claims.get("grants", ()) if g["role"] in CASE_HANDLER_ROLES]
        return list(dict.fromkeys(g["provider"] for g in grants if "provider" in g))

    @property
    def handles_cases(self) -> bool:
        """Whether it is an official of those who take, lead and decide cases."""
        return any(role in CASE_HANDLER_ROLES for role in self.roles)

    @property
    def name(self) -> str:
        cookie = self.cookies.get("name")
        return unquote(cookie[0] if cookie else self.request.cookies.get("name", ""))

    @property
    def is_demonstration(self) -> bool:
        return getattr(self.request.app.state, "demonstration", False)

    @property
    def flash_message(self) -> str | None:
        """What was done on the page before; under seal, so that no link can say something in our name."""
        try:
            return str(self.signer.verify(self.account, self.request.query_params.get("done", "")))
        except ForgedForm:
            return None

    def trace_viewer_url(self, trace: str | None) -> str | None:
        """Where the operator's own trace viewer shows it; None where there is none, or no trace."""
        address = self.request.app.state.trace_viewer
        return address.replace("{trace}", trace) if address and trace else None

    def query_with(self, **changes: str | None) -> str:
        """The query of this very page, with something else asked; None: no more."""
        url = self.request.url.remove_query_params(["done", "after", *changes])
        return url.include_query_params(**{name: value for name, value in changes.items() if value}).query

    async def read_form(self) -> dict[str, str]:
        """What a form that was sent says, by its fields' names."""
        return {name: str(value) for name, value in (await self.request.form()).items()}

    def render_page(self, template: str, status: int = 200, **values: Any) -> HTMLResponse:
        words = {name: translations[self.language] for name, translations in TRANSLATIONS.items()}
        formatter = formatting.PageFormatter(self.language, self.api.now, words)
        path = self.request.url.path
        texts = {
            "t": formatter.word,
            "say": formatter,
            "languages": LANGUAGE_NAMES,
            "icon": ICON,
            "style": STYLE,
            "script": SCRIPT,
            "ncalayer": "/api/demonstration/v1/ncalayer" if self.is_demonstration else NCALAYER_URL,
        }
        text = TEMPLATES.get_template(template).render(visit=self, path=path, **texts, **values)
        return HTMLResponse(text, status, PAGE_HEADERS)

    def describe_error(self, problem: ApiError) -> Mapping[str, Any]:
        """What the interface said of it; without an answer of its, that there was none. People know nothing of keys."""
        if problem.key_reused:
            return self.portal_problem("sent-before")
        return problem.details or self.portal_problem("not-found" if problem.status == 404 else "no-answer")

    def field_errors(
        self, problem: Mapping[str, Any], label_keys: Mapping[str, str] = FIELD_LABEL_KEYS
    ) -> list[tuple[str, str]]:
        """Which lines of a page's own form are wrong, and how."""
        errors = [(e["pointer"].strip("/"), e["what"]) for e in problem.get("errors") or ()]
        return [(name, f"{self.word(label_keys[name])}: {what}.") for name, what in errors if name in label_keys]

    def portal_problem(self, name: str) -> dict[str, str]:
        """A problem of the page's own."""
        return {"title": self.word(name), "detail": self.word(f"{name}-how")}

    def word(self, name: str) -> str:
        return TRANSLATIONS[name][self.language]

    async def proxy_file(self, path: str) -> Response:
        """What the interface has there, as it comes: also for the page beside which it is read."""
        response = await self.api.send("GET", path)
        content_type = response.headers["content-type"]
        is_spreadsheet = "spreadsheet" in content_type  # which no browser shows: it is saved under its name
        download_headers = {"Content-Disposition": response.headers["content-disposition"]} if is_spreadsheet else {}
        return Response(response.content, media_type=content_type, headers=FILE_HEADERS | download_headers)

    def redirect(self, path: str, **query: str) -> Response:
        return RedirectResponse(str(httpx.URL(path, params=query) if query else path), 303)

    def redirect_with_message(self, message: str, path: str, **query: str) -> Response:
        """To a page that says first what was done."""
        return self.redirect(path, done=self.signer.sign(self.account, message), **query)

    def apply_cookies(self, response: Response) -> None:
        schemes = self.request.url.scheme, self.request.headers.get("x-forwarded-proto")
        secure = self.request.app.state.encrypted or "https" in schemes
        for name, cookie in self.cookies.items():
            value, seconds = cookie or ("", 0)
            response.set_cookie(name, value, max_age=seconds, httponly=True, samesite="lax", secure=secure)


def _api_base_url(request: Request) -> str:
    """Of the interfaces: as the portal was told, else where this very request came in."""
    host, port = request.scope["server"]
    return str(request.app.state.http.base_url).rstrip("/") or f"http://{host}:{port}"


PageHandler = Callable[[Visit], Awaitable[Response]]
GET_AND_POST = ("GET", "POST")
"""How a page with a form of its own is asked for."""
PageRoute = tuple[str, PageHandler, tuple[str, ...]]
"""Of a page: its path, and the methods that it takes, GET alone where none is named."""
