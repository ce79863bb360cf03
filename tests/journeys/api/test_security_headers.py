"""A running installation tells browsers how to treat its responses, and hides its metrics behind a proxy."""

import re

import pytest

from tests.journeys.installation import Installation

DOCS = "/api/intake/v1/docs"


@pytest.mark.parametrize(
    "path", ["/login", "/nowhere", "/", "/health", "/api/nowhere", "/api/intake/v1/accounts/me", DOCS]
)
async def test_every_response_forbids_sniffing_and_framing(installation: Installation, path: str) -> None:
    headers = (await installation.http.get(path)).headers
    assert headers.get_list("x-content-type-options") == ["nosniff"]
    assert "frame-ancestors 'none'" in headers["content-security-policy"]


async def test_api_docs_load_only_files_of_this_host(installation: Installation) -> None:
    page = await installation.http.get(DOCS)
    assert "//" not in page.text + page.headers["content-security-policy"]
    files = [await installation.http.get(page.url.join(link)) for link in re.findall(r'"(docs/[^"]+)"', page.text)]
    assert [file.headers["content-type"].partition(";")[0] for file in files] == ["text/css", "text/javascript"]


async def test_metrics_answer_a_local_scraper_but_not_through_the_proxy(installation: Installation) -> None:
    assert (await installation.http.get("/metrics")).status_code == 200
    assert (await installation.http.get("/metrics", headers={"X-Forwarded-Proto": "https"})).status_code == 404
