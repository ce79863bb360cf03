"""The portal: server-rendered pages on top of the public API. It stores no data and contains no business rules."""

import re
from collections.abc import Awaitable, Callable
from contextlib import suppress

import httpx
from starlette.applications import Starlette
from starlette.convertors import register_url_convertor
from starlette.exceptions import HTTPException
from starlette.middleware import Middleware
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.routing import Route

from services.portal import codes, live
from services.portal.agencies import pages as agencies
from services.portal.api_client import ApiError
from services.portal.cases import case_file, draft, home_visits, known_applicant
from services.portal.cases.case import case_page
from services.portal.cases.complaining import fetch_links_to_complain
from services.portal.cases.delivery import pages as delivery
from services.portal.cases.documents import download_attachment, download_case_document, download_receipt, receipt_page
from services.portal.cases.incomplete import pages as incomplete
from services.portal.cases.papers import document_by_verification_code_page, verify_document_page
from services.portal.cases.people import beneficiaries_page, download_beneficiary_letters
from services.portal.command import download_document_to_sign, download_table_template
from services.portal.command_sending import command_form_page
from services.portal.cookies import HostCookiesMiddleware
from services.portal.copy_mark import detect_copy
from services.portal.demonstration import examples, playback, stories
from services.portal.demonstration.access import detect_demo_installation
from services.portal.evaluation import pages as evaluation
from services.portal.expertise import routes as expertise
from services.portal.form_limits import (
    MAX_FORM_FIELDS,
    FormSizeLimit,
    get_form_size_limit,
    refuse_oversized_form,
)
from services.portal.form_signing import ForgedForm, FormSigner
from services.portal.help import pages as guides
from services.portal.home import home_page, work_queue_page
from services.portal.identity import second_factor
from services.portal.identity.account import account_page
from services.portal.identity.logs.disclosures import disclosures_page
from services.portal.login import log_in, log_out
from services.portal.offices.imports import pages as imports
from services.portal.offices.new_year import pages as new_year
from services.portal.offices.operator import pages as operator
from services.portal.offices.overview import pages as overview
from services.portal.offices.register import pages as register
from services.portal.offices.selection import pages as selection
from services.portal.path_numbers import ShortIntegerConvertor
from services.portal.payments import budgets, grants, statement
from services.portal.payments import pages as payments
from services.portal.regulations.catalogue import catalogue_page, expired_services_page, public_service_page
from services.portal.regulations.diagrams import pages as diagrams
from services.portal.regulations.estimate import estimate_page
from services.portal.regulations.region import contacts as offices
from services.portal.regulations.region import pages as region
from services.portal.session import clear_session, resume_session, serve_page_with_current_token
from services.portal.sittings import letters
from services.portal.sittings import routes as sitting
from services.portal.sittings.competition import routes as competition
from services.portal.static_files import STATIC_ROUTES
from services.portal.text_cipher import TextCipher
from services.portal.visit import GET_AND_POST, PageHandler, PageRoute, PortalRequestContext
from services.portal.waiting import stop_waiting_indicator
from shared.identity.source_address import SourceAddressMiddleware
from shared.upload_memory import UploadMemory

PAGE_PATHS_WITH_COMMAND_FORMS = (
    "/services/{act}/{procedure}",
    "/cases/{application:uuid}",
    "/drafts/{draft:uuid}",
    "/payments/{provider}",
    "/budgets/{provider}",
    "/benefit-reviews",
    "/entitlements/{entitlement:uuid}",
    "/confirmations/{confirmation:uuid}",
    "/people",
    "/people/{account:uuid}",
    "/bodies",
    "/bodies/{body:uuid}",
    "/evaluations",
    "/evaluations/{evaluation:uuid}",
    "/evaluations/{evaluation:uuid}/organisations/{bin}",
    "/sittings/{sitting:uuid}",
)
register_url_convertor("number", ShortIntegerConvertor())
ROUTES: tuple[PageRoute, ...] = (
    *codes.ROUTES,
    *draft.ROUTES,
    *operator.ROUTES,
    *agencies.ROUTES,
    *evaluation.ROUTES,
    *payments.ROUTES,
    *budgets.ROUTES,
    *grants.ROUTES,
    *statement.ROUTES,
    *selection.ROUTES,
    *delivery.ROUTES,
    *offices.ROUTES,
    *imports.ROUTES,
    *overview.ROUTES,
    *new_year.ROUTES,
    *region.ROUTES,
    *second_factor.ROUTES,
    *incomplete.ROUTES,
    *live.ROUTES,
    *letters.ROUTES,
    *guides.ROUTES,
    *stories.ROUTES,
    *playback.ROUTES,
    *examples.ROUTES,
    *diagrams.ROUTES,
    ("/", home_page, ()),
    ("/work", work_queue_page, ()),
    ("/login", log_in, GET_AND_POST),
    ("/login/resume", log_in, GET_AND_POST),
    ("/logout", log_out, ("POST",)),
    ("/account", account_page, GET_AND_POST),
    ("/account/disclosures", disclosures_page, ()),
    ("/papers", verify_document_page, GET_AND_POST),
    ("/papers/{code:path}", document_by_verification_code_page, ()),
    ("/services", catalogue_page, ()),
    ("/services/archive", expired_services_page, ()),
    ("/services/{act}/{procedure}", public_service_page, ()),
    ("/services/{act}/{procedure}/estimate", estimate_page, GET_AND_POST),
    *register.ROUTES,
    ("/cases/{application:uuid}", case_page, ()),
    ("/cases/{application:uuid}/receipt", receipt_page, ()),
    ("/cases/{application:uuid}/receipt/paper", download_receipt, ()),
    ("/cases/{application:uuid}/people", beneficiaries_page, ()),
    ("/cases/{application:uuid}/people/paper", download_beneficiary_letters, ()),
    ("/cases/{application:uuid}/papers/{paper}", download_case_document, ()),
    ("/cases/{application:uuid}/documents/{digest}", download_attachment, ()),
    *case_file.ROUTES,
    *home_visits.ROUTES,
    *known_applicant.ROUTES,
    *expertise.ROUTES,
    *sitting.ROUTES,
    *competition.ROUTES,
    *((f"{page_path}/{{command}}", command_form_page, GET_AND_POST) for page_path in PAGE_PATHS_WITH_COMMAND_FORMS),
    *(
        (f"{page_path}/{{command}}/papers/{{paper}}", download_document_to_sign, ())
        for page_path in PAGE_PATHS_WITH_COMMAND_FORMS
    ),
    *(
        (f"{page_path}/{{command}}/table.xlsx", download_table_template, ())
        for page_path in PAGE_PATHS_WITH_COMMAND_FORMS
    ),
)
"""All routes of the portal. The first one that matches a request handles it."""
URL_SYNTAX_PATTERN = re.compile(r"[?#%]|^\.\.?$")
"""Matches a path parameter that would change the meaning of the API's URL into which a page puts it."""


def create_portal_app(
    http: httpx.AsyncClient, secret: bytes, encrypted: bool = False, trace_viewer: str | None = None
) -> Starlette:
    """Create the portal's ASGI app.

    - `secret`: the key that signs forms. It must be the same in all portal processes.
    - `encrypted`: True if browsers connect by HTTPS, even if a proxy forwards plain HTTP to the portal.
    - `trace_viewer`: the URL of the operator's trace viewer, with a {trace} placeholder.
    """
    pages = [_build_route(*page) for page in (*ROUTES, ("/{nowhere:path}", _not_found_page, GET_AND_POST))]
    portal = Starlette(
        routes=[*STATIC_ROUTES, guides.PICTURE_ROUTE, *pages],
        middleware=[Middleware(HostCookiesMiddleware)],
        exception_handlers={500: _server_error_page},
    )
    portal.state.http, portal.state.seal, portal.state.encrypted = http, FormSigner(secret), encrypted
    portal.state.trace_viewer, portal.state.cipher = trace_viewer, TextCipher(secret)
    portal.state.diagrams = {}
    portal.state.upload_memory = UploadMemory()
    portal.add_middleware(SourceAddressMiddleware, key=secret)
    return portal


def _build_route(path: str, page: PageHandler, methods: tuple[str, ...]) -> Route:
    limit = get_form_size_limit(path)
    handle = _wrap_page_handler_as_endpoint(page, limit)

    async def handle_with_metered_upload(request: Request) -> Response:
        with request.app.state.upload_memory.meter(request.receive, limit.max_bytes) as receive:
            return await handle(Request(request.scope, receive))

    return Route(path, handle_with_metered_upload, methods=methods or ("GET",))


async def _prepare_visit(visit: PortalRequestContext) -> None:
    request = visit.request
    if request.method == "POST" and _is_cross_site(request):
        raise ForgedForm
    if any(URL_SYNTAX_PATTERN.search(str(value)) for value in request.path_params.values()):
        raise ApiError(404, {})
    await resume_session(visit)
    await detect_demo_installation(visit)
    await detect_copy(visit)


async def _render_api_error(visit: PortalRequestContext, problem: ApiError) -> Response:
    links: dict[str, str] = {}
    if problem.status >= 500:
        with suppress(ApiError, TimeoutError):
            links = await fetch_links_to_complain(visit)
    return visit.render_page("problem.html", problem.status, problem=visit.describe_error(problem), to_complain=links)


def _wrap_page_handler_as_endpoint(page: PageHandler, limit: FormSizeLimit) -> Callable[[Request], Awaitable[Response]]:
    async def handle_page_request(request: Request) -> Response:
        visit = PortalRequestContext.from_request(request)
        try:
            await _prepare_visit(visit)
            response = await refuse_oversized_form(visit, limit) or await _serve_page(visit, page, limit)
        except ApiError as problem:
            if page is log_out:  # The API is down, but the next user of this browser must not inherit the session.
                clear_session(visit)
            query = request.url.query
            if problem.status == 401 and request.method != "POST":
                response = visit.redirect("/login", to=request.url.path + (query and f"?{query}"))
            else:
                response = await _render_api_error(visit, problem)
        except HTTPException as refused:
            response = visit.render_page(
                "problem.html", refused.status_code, problem=visit.build_portal_error("not-read")
            )
        except ClientDisconnect, TimeoutError:
            response = visit.render_page("problem.html", 503, problem=visit.build_portal_error("no-answer"))
        except ForgedForm:
            response = visit.render_page("problem.html", 403, problem=visit.build_portal_error("not-from-here"))
        finally:
            await request.close()  # Closes the uploaded files.
        stop_waiting_indicator(visit, response)
        visit.apply_cookies(response)
        return response

    return handle_page_request


async def _serve_page(visit: PortalRequestContext, page: PageHandler, limit: FormSizeLimit) -> Response:
    """Parse a form first, so that every page, and the login that carries its input, accepts as many inputs."""
    if visit.request.method == "POST":
        await visit.request.form(max_fields=MAX_FORM_FIELDS, max_part_size=limit.max_input_bytes)
    return await serve_page_with_current_token(visit, page)


async def _not_found_page(visit: PortalRequestContext) -> Response:
    return visit.render_page("problem.html", 404, problem=visit.build_portal_error("not-found"))


async def _server_error_page(request: Request, _: Exception) -> Response:
    visit = PortalRequestContext.from_request(request)
    return visit.render_page("problem.html", 500, problem=visit.build_portal_error("no-answer"))


def _is_cross_site(request: Request) -> bool:
    """Return True if the request's Sec-Fetch-Site or Origin header shows that the form came from another site.

    A browser that sends neither header is still protected by the SameSite session cookie.
    """
    if site := request.headers.get("sec-fetch-site"):
        return site not in ("same-origin", "none")
    origin = request.headers.get("origin")
    return origin is not None and origin.partition("://")[2] != request.headers.get("host")
