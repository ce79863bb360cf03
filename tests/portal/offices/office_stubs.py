"""The portal for an official of an office that has no cases."""

import base64
import json

from starlette.responses import JSONResponse

from tests.portal.stubs import portal_browser, stub_api

COUNTS = dict.fromkeys(("all", "running", "granted", "refused", "withdrawn", "late", "overdue"), 0)
BREAKDOWNS = ("provider", "procedure", "unit", "executor", "step", "holder", "week", "month")
EMPTY_REPORT = {"totals": COUNTS | {"sum": "0.00", "proposed": "0.00"}, **{f"by_{name}": [] for name in BREAKDOWNS}}


def make_token(roles: str, office: str) -> str:
    claims = {"sub": "a1", "exp": 2**40, "grants": [{"role": role, "provider": office} for role in roles.split()]}
    return f"x.{base64.urlsafe_b64encode(json.dumps(claims).encode()).decode().rstrip('=')}.x"


def open_portal(role: str = "head", office: str = "abai", **responses):
    report = JSONResponse(EMPTY_REPORT, headers={"Reglament-Now": "2016-01-31T20:00:00+00:00"})
    responses = {"overdue": {"count": 0}} | responses
    browser = portal_browser(stub_api(report=report, counts=COUNTS, **responses)[0], session=make_token(role, office))
    browser.headers["Accept-Language"] = "en"
    return browser
