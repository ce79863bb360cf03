"""Compares a case's page with one that asks every service for everything, after each action of an example case."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from difflib import unified_diff

import httpx
import pytest

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from services.portal.api_client import ApiClient
from tests.journeys.installation import Installation

PARAMETERS_THAT_SAVE_WORK = ("progress", "conversation")
FIELDS_THAT_SAVE_REQUESTS = ("involved_services", "active_services")
HIDDEN_INPUT_PATTERN = re.compile(r'<input type="hidden"[^>]*>')
"""It holds a form's random key or its signature."""
MAX_ATTEMPTS = 3
"""A timer may change the case between two pages."""


@contextmanager
def switch_shortcuts_off() -> Iterator[None]:
    read = ApiClient.read_supplied_url

    async def read_everything(api, path, /, **params):
        answer = await read(api, path, **{n: v for n, v in params.items() if n not in PARAMETERS_THAT_SAVE_WORK})
        if isinstance(answer, dict):
            return {name: value for name, value in answer.items() if name not in FIELDS_THAT_SAVE_REQUESTS}
        return answer

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(ApiClient, "read_supplied_url", read_everything)
        patch.setattr("services.commission.available_commands._is_protocol_final", lambda _: False)
        yield


async def find_difference_from_plain_page(installation: Installation, reader: Client, application: str) -> str:
    cookies = {"session": reader.token, "lang": "en"}
    http = httpx.AsyncClient(base_url=installation.url, transport=installation.transport, cookies=cookies, timeout=60)

    async def read_lines() -> list[str]:
        response = await http.get(f"/cases/{application}")
        assert response.status_code in (200, 403, 404), response.text
        return re.split(r"\s*(?=<)", HIDDEN_INPUT_PATTERN.sub("", response.text).replace("\n", " "))

    for _ in range(MAX_ATTEMPTS):
        await installation.wait_until_consistent(application)
        page = await read_lines()
        with switch_shortcuts_off():
            plain = await read_lines()
        if page == plain:
            break
    return " ".join(unified_diff(plain, page, lineterm="", n=0))


def compare_pages_after_each_action(
    installation: Installation, driver: ExampleCaseDriver, readers: Iterator[tuple[str, ...]], problems: list[str]
) -> None:
    """`readers` has the handles of those who open the page after each action."""
    perform = driver.perform_action

    async def perform_and_compare(act):
        state = await perform(act)
        for handle in next(readers) if driver.application else ():
            reader = await (driver.get_applicant_client() if handle == "applicant" else driver.stage.get_client(handle))
            if difference := await find_difference_from_plain_page(installation, reader, driver.application):
                problems.append(f"After {act.do}, the page of {handle} differs: {difference}")
        return state

    driver.perform_action = perform_and_compare
