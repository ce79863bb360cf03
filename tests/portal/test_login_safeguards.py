"""The portal asks for a better password, and ends the session of an official who has left their desk."""

import time

import pytest

from tests.portal.stubs import fake_token, portal_browser, stub_api

ME = {"name": "Дана", "has_password": True, "grants": [], "email": None, "language": "en"}


@pytest.mark.parametrize(("is_weak", "path"), [(True, "/account?weak-password=yes"), (False, "/cases")])
async def test_login_with_a_weak_password_leads_to_a_new_one(is_weak, path):
    session = {"token": fake_token(), "renewal": "r", "password_is_weak": is_weak}
    browser = portal_browser(stub_api(sessions=session, me=ME)[0])
    response = await browser.post("/login", data={"number": "1", "password": "2", "to": "/cases"})
    assert response.headers["location"] == path


async def test_account_page_asks_for_the_new_password_first():
    browser = portal_browser(stub_api(sessions=[], me=ME)[0], session=fake_token())
    page = (await browser.get("/account?weak-password=yes&lang=en")).text
    assert page.index("easy to guess") < page.index('name="new"') < page.index('name="email"')


@pytest.mark.parametrize(("minutes", "is_ended"), [(59, False), (61, True)])
async def test_live_updates_do_not_keep_an_officials_session(minutes, is_ended):
    api, requests = stub_api(sessions=[], me=ME, end={})
    browser = portal_browser(api, session=fake_token(role="head"), active=str(int(time.time()) - minutes * 60))
    response = await browser.get("/account", headers={"Accept": "*/*"})
    assert any(path.endswith("/sessions/current/end") for _, path, _ in requests) is is_ended
    assert not response.cookies.get("active")


async def test_opening_a_page_counts_as_use():
    earlier = int(time.time()) - 600
    browser = portal_browser(stub_api(sessions=[], me=ME)[0], session=fake_token(role="head"), active=str(earlier))
    response = await browser.get("/account", headers={"Accept": "text/html,*/*;q=0.8"})
    assert int(response.cookies["active"]) > earlier
