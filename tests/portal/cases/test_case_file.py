"""The case's file as an archive, built from an API that answers with prepared files."""

from io import BytesIO
from types import SimpleNamespace
from typing import Any
from zipfile import ZipFile

import httpx
import pytest

from services.portal.api_client import ApiError
from services.portal.cases.case_file import stream_case_documents_zip

CASE = {"number": "SZK/2026/000001", "service": "Help", "applicant": {"name": "<b>Күләш</b>"}}


async def build_archive(*answers: tuple[str, int]) -> ZipFile:
    """Return the archive of documents with these titles, whose downloads answer with these statuses."""

    async def send_request(method: str, href: str, **options: Any) -> httpx.Response:
        if href != "200":
            raise ApiError(int(href), {})
        return httpx.Response(200, headers={"content-type": "image/jpeg"}, content=b"scan")

    visit: Any = SimpleNamespace(api=SimpleNamespace(send_request=send_request), translate=str, language="kk")
    documents = [{"title": title, "href": str(status)} for title, status in answers]
    return ZipFile(BytesIO(b"".join([piece async for piece in stream_case_documents_zip(visit, CASE, documents)])))


async def test_index_links_each_file_and_marks_a_missing_one() -> None:
    with await build_archive(("../шағым SZK/1", 200), ("removed", 410), ("ә" * 300, 200)) as archive:
        first, third, index = archive.namelist()
        assert (first, archive.read(third)) == ("01 шағым SZK-1.jpg", b"scan")
        assert len(third.encode()) < 255
        text = archive.read(index).decode()
    assert "Removed: <b>case-file-missing</b>" in text
    assert "<b>Күләш" not in text


async def test_outage_breaks_the_download_off_instead_of_leaving_a_document_out() -> None:
    with pytest.raises(ApiError):
        await build_archive(("receipt", 200), ("refusal", 503))
