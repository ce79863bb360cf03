"""Download all documents of a case as one ZIP archive with an index.

The documents are stored in four services that never call each other, so the portal collects them. It uses the user's
own token, so each service checks and logs its own downloads. Only one file is in memory at a time.
"""

import asyncio
import mimetypes
import re
from collections.abc import AsyncIterator, Sequence
from functools import partial
from io import SEEK_SET, BytesIO
from typing import Final, NamedTuple
from zipfile import ZipFile

from starlette.responses import Response, StreamingResponse

from services.portal.api_client import ApiError, none_if_forbidden_or_not_found
from services.portal.api_types import ApplicationResponse, CancellationResponse, PathValue, PrintableDocumentListItem
from services.portal.downloads import DOWNLOAD_TIMEOUT_SECONDS
from services.portal.templating import TEMPLATES
from services.portal.visit import (
    FILE_RESPONSE_HEADERS,
    PageRoute,
    PortalRequestContext,
)

MAX_FILE_NAME_CHARACTERS = 70
"""The maximum length of a document's title in a file name within the ZIP archive.

It keeps the name within the 255 bytes that file systems allow, even if every character takes three bytes.
"""
UNSAFE_IN_FILE_NAMES_PATTERN = re.compile(r"[^\w,.№ -]+")
DECISION_DOCUMENT_KINDS = ("refusal", "decision", "extract")
MISSING_DOCUMENT_HTTP_STATUSES = (403, 404, 409, 410, 422)
"""If fetching a document gives one of these statuses, the index marks it as missing. Any other error aborts the download."""


class IndexEntry(NamedTuple):
    """One document in the archive's index. `file` is its name in the archive, or None if it could not be fetched."""

    title: str
    file: str | None


class _DrainableBuffer(BytesIO):
    """A seekable in-memory file from which the bytes written so far can be removed, to stream a ZIP archive.

    It must be seekable so that ZipFile can go back and complete the current entry's header. Otherwise ZipFile would
    write data descriptors, which some phones cannot unpack.
    """

    drained_bytes = 0

    def tell(self) -> int:
        return self.drained_bytes + super().tell()

    def seek(self, position: int, whence: int = SEEK_SET, /) -> int:
        return self.drained_bytes + super().seek(
            position - self.drained_bytes if whence == SEEK_SET else position, whence
        )

    def drain(self) -> bytes:
        content = self.getvalue()
        super().seek(0)
        self.truncate()
        self.drained_bytes += len(content)
        return content


async def download_case_file(visit: PortalRequestContext) -> Response:
    application = visit.request.path_params["application"]
    case = await visit.api.read("/api/intake/v1/applications/{application}", application=application)
    documents, cancelled = await asyncio.gather(
        _list_documents(visit, application), _fetch_cancellation(visit, application)
    )
    name = re.sub(r"[^A-Za-z0-9]+", "-", case["number"])
    headers = FILE_RESPONSE_HEADERS | {"Content-Disposition": f'attachment; filename="{name}.zip"'}
    return StreamingResponse(
        stream_case_documents_zip(visit, case, documents, cancelled), media_type="application/zip", headers=headers
    )


async def _list_documents(visit: PortalRequestContext, application: PathValue) -> list[PrintableDocumentListItem]:
    """Return the case's documents from all services, scans last. Raises ApiError if a service is down, rather than omit any."""
    list_from = partial(_list_documents_of_first_permitted_api, visit, application)
    lists = await asyncio.gather(
        list_from("intake"), list_from("expertise"), list_from("commission"), list_from("cabinet", "notification")
    )
    return sorted((document for listed in lists for document in listed), key=lambda d: d["kind"].endswith("scan"))


async def _list_documents_of_first_permitted_api(
    visit: PortalRequestContext, application: PathValue, *apis: str
) -> list[PrintableDocumentListItem]:
    route: Final = "/api/{service}/v1/applications/{application}/papers"
    for api in apis:
        read = visit.api.read(route, service=api, application=application, scope="file")
        if (documents := await none_if_forbidden_or_not_found(read)) is not None:
            return documents
    return []


async def _fetch_cancellation(visit: PortalRequestContext, application: PathValue) -> CancellationResponse | None:
    state = await none_if_forbidden_or_not_found(
        visit.api.read("/api/cabinet/v1/applications/{application}", application=application)
    ) or await none_if_forbidden_or_not_found(
        visit.api.read("/api/notification/v1/applications/{application}", application=application)
    )
    succession = state.get("succession") if state else None
    return succession["cancelled"] if succession else None


async def stream_case_documents_zip(
    visit: PortalRequestContext,
    case: ApplicationResponse,
    documents: Sequence[PrintableDocumentListItem],
    cancelled: CancellationResponse | None = None,
) -> AsyncIterator[bytes]:
    """Yield the case's ZIP archive in chunks. Nothing is compressed, because PDFs and photographs already are.

    `cancelled` is set if the case's decision was cancelled. The decision's PDFs cannot be changed, so their file names
    and the index mark them as cancelled.
    """
    buffer, entries = _DrainableBuffer(), []
    digits = max(2, len(str(len(documents))))
    with ZipFile(buffer, "w") as archive:
        for number, document in enumerate(documents, 1):
            title, file = document["title"][:1].upper() + document["title"][1:], None
            if cancelled and document["kind"] in DECISION_DOCUMENT_KINDS:
                title = visit.translate("case-file-cancelled").format(title)
            try:
                response = await visit.api.send_request("GET", document["href"], timeout=DOWNLOAD_TIMEOUT_SECONDS)
            except ApiError as problem:
                if problem.status not in MISSING_DOCUMENT_HTTP_STATUSES:
                    raise
            else:
                extension = mimetypes.guess_extension(response.headers["content-type"].partition(";")[0]) or ""
                file = f"{number:0{digits}} {_make_safe_file_name(title)}{extension}"
                archive.writestr(file, response.content)
                yield buffer.drain()
            entries.append(IndexEntry(title, file))
        index = TEMPLATES.get_template("cases/case_file/index.html").render(
            visit=visit, case=case, entries=entries, cancelled=cancelled
        )
        archive.writestr(f"{0:0{digits}} {visit.translate('case-file-index')}.html", index)
    yield buffer.drain()


def _make_safe_file_name(title: str) -> str:
    return UNSAFE_IN_FILE_NAMES_PATTERN.sub("-", title)[:MAX_FILE_NAME_CHARACTERS].strip(" .-")


ROUTES: tuple[PageRoute, ...] = (("/cases/{application:uuid}/file.zip", download_case_file, ()),)
