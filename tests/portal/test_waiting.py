"""Tests of the cookie with which the portal tells a page that its wait is over."""

import pytest

from tests.portal.stubs import portal_browser, stub_api


@pytest.mark.parametrize(
    ("path", "accept", "is_ended"),
    [("/papers", "text/html,*/*", True), ("/papers", "*/*", False), ("/account", "text/html,*/*", False)],
    ids=["page", "refresh-in-the-background", "redirect"],
)
async def test_only_the_last_answer_of_a_navigation_ends_the_wait(path: str, accept: str, is_ended: bool) -> None:
    response = await portal_browser(stub_api(me=401)[0], waiting="1").get(path, headers={"Accept": accept})
    assert response.is_redirect == (path == "/account")
    assert ('waiting=""' in response.headers.get("set-cookie", "")) == is_ended
