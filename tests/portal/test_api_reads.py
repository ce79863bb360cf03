"""How the portal reads from the API: in batches, with generated types, and with stable links to documents."""

import asyncio
from types import SimpleNamespace
from unittest.mock import AsyncMock

import httpx
import pytest

from services.portal.api_client import ApiClient, ApiError, none_if_forbidden_or_not_found
from services.portal.cases.documents import download_case_document
from services.portal.document_ids import find_document, get_document_id
from services.portal.read_batches import Read, ReadBatches
from shared.web.batched_reads import MAX_PART_LENGTH, MAX_PARTS
from tests.portal.api_types import GENERATED_FILE, generate

INTAKE, COMMISSION = "/api/intake/v1", "/api/commission/v1"
KINDS = {"intake": "receipt", "expertise": "report", "commission": "protocol-annex", "notification": "a-new-kind"}


@pytest.fixture
def sent():
    return []


@pytest.fixture
async def api(sent):
    def respond(request):
        sent.append(request.url)
        if request.url.path.startswith("/api/expertise"):
            raise httpx.ConnectError("connection refused", request=request)
        parts = request.url.params.get_list("path")
        answers = [{"status": 403, "body": {}} if "closed" in p else {"status": 200, "body": p} for p in parts]
        return httpx.Response(200, json=answers or request.url.raw_path.decode())

    async with httpx.AsyncClient(transport=httpx.MockTransport(respond)) as http:
        yield ApiClient(http, "http://api", None, "en", "a browser")


async def test_batch_with_too_few_answers_fails_instead_of_hanging():
    batches = ReadBatches(AsyncMock(return_value=[]))
    with pytest.raises(ValueError, match="shorter"):
        await asyncio.wait_for(batches.add(INTAKE, Read(f"{INTAKE}/a", False)), 10)


async def test_reads_that_start_together_reach_each_api_in_one_request(api, sent):
    async def read_nested():
        return await asyncio.gather(api.read(f"{INTAKE}/b", q="a&b"), api.read(f"{COMMISSION}/c"))

    closed = none_if_forbidden_or_not_found(api.read(f"{INTAKE}/closed"))
    answers = await asyncio.gather(api.read(f"{INTAKE}/a"), closed, read_nested())
    assert answers == [f"{INTAKE}/a", None, [f"{INTAKE}/b?q=a%26b", f"{COMMISSION}/c"]]
    assert sorted((url.path, url.params.get_list("optional")) for url in sent) == [
        (f"{COMMISSION}/c", []),
        (f"{INTAKE}/reads", ["1"]),
    ]


async def test_reads_ask_for_no_body_schemas():
    echo = httpx.MockTransport(lambda request: httpx.Response(200, json=request.headers["prefer"]))
    async with httpx.AsyncClient(transport=echo) as http:
        assert await ApiClient(http, "http://api", None, "en", "a browser").read(f"{INTAKE}/a") == "return=minimal"


async def test_a_batch_stays_within_the_limits_of_the_api(api, sent):
    longest = f"{INTAKE}/".ljust(MAX_PART_LENGTH, "a")
    paths = [longest, f"{longest}a", *(f"{INTAKE}/{number}" for number in range(MAX_PARTS + 1))]
    assert await asyncio.gather(*map(api.read, paths)) == paths
    assert sorted(len(url.params.get_list("path")) for url in sent) == [0, 2, MAX_PARTS]


async def test_a_service_that_is_down_fails_only_its_own_reads(api):
    paths = ["/api/expertise/v1/a", "/api/expertise/v1/b", f"{INTAKE}/c"]
    answers = await asyncio.gather(*map(api.read, paths), return_exceptions=True)
    assert [getattr(answer, "status", answer) for answer in answers] == [503, 503, f"{INTAKE}/c"]


async def test_a_value_in_a_route_stays_one_segment(api):
    answer = await api.read(f"{INTAKE}/offices/{{office}}/details", office="a/../b?c", after=None)
    assert answer == f"{INTAKE}/offices/a%2F..%2Fb%3Fc/details"


@pytest.mark.parametrize(
    ("position", "by_id", "asked"),
    [(2, True, ["commission"]), (0, True, ["intake"]), (1, False, ["intake", "expertise"]), (3, True, list(KINDS))],
)
async def test_a_document_is_sought_only_until_it_is_found(position, by_id, asked):
    documents = {name: {"kind": kind, "title": "", "href": f"/api/{name}/v1/{kind}"} for name, kind in KINDS.items()}
    wanted, services = [*documents.values()][position], []

    async def read(_, service, application):
        services.append(service)
        return [documents[service]]

    link = get_document_id(wanted) if by_id else str(position)
    download = AsyncMock()
    request = SimpleNamespace(path_params={"application": "1", "paper": link})
    await download_case_document(
        SimpleNamespace(request=request, api=SimpleNamespace(read=read), is_official=True, proxy_file_download=download)
    )
    assert (download.call_args.args, services) == ((wanted["href"],), asked)


def test_the_generated_types_are_current():
    assert GENERATED_FILE.read_text() == generate(), "Run `python -m tests.portal.api_types`"


def test_a_link_to_a_document_outlives_changes_of_the_list():
    receipt, notice, own_notice = (
        {"kind": kind, "title": "", "href": href}
        for kind, href in (
            ("receipt", f"{INTAKE}/applications/1/receipt/paper"),
            ("notice", "/api/notification/v1/applications/1/notices/2/paper"),
            ("notice", "/api/cabinet/v1/applications/1/notices/2/paper"),
        )
    )
    link = get_document_id(notice)
    assert find_document([notice], link) is find_document([receipt, notice], link) is notice
    assert find_document([receipt, own_notice], link) is own_notice
    assert find_document([receipt, notice], "1") is notice
    for name in (link, "1", "9" * 5000):
        with pytest.raises(ApiError):
            find_document([receipt], name)
