"""What the pages of those who run an installation make of the interfaces' answers."""

import re

import httpx
import pytest

from services.portal.operator.bodies import incomplete
from services.portal.operator.causes import by_cause
from services.portal.operator.people import vacant
from services.portal.operator.trace import line_from
from services.portal.seal import Seal
from tests.portal.test_pages import browser, interface, token

ACCOUNT = "0f8fad5b-d9cb-469f-a165-70867728950e"
TRACE = "4bf92f3577b34da6a3ce929d0e0e4736"


def fact(name, second, cause=None, service="intake", trace="a", rests_on=()):
    return {
        "id": name,
        "recorded_at": f"2026-12-01T10:00:{second:02}+00:00",
        "service": service,
        "trace": trace,
        "meta": {"cause": cause},
        "data": {"step": {"rests_on": list(rests_on)}},
    }


def told(line):
    """Names, with what stands beside each."""
    return [(f["id"], [told(other) for other in f["beside"]]) if f["beside"] else f["id"] for f in line]


def lines(*facts):
    below = by_cause({f["id"]: f for f in facts})
    return [line_from(f, below) for f in below[None]]


def test_the_longest_line_goes_on_and_the_rest_stands_beside_it():
    registered, admitted = fact("registered", 0), fact("admitted", 10, cause="registered")
    told_of, decided = fact("told", 11, cause="admitted"), fact("decided", 20, rests_on=["admitted"])
    signed = fact("signed", 30, cause="decided")
    assert [told(line) for line in lines(registered, admitted, told_of, decided, signed)] == [
        ["registered", ("admitted", [["told"]]), "decided", "signed"]
    ]


def test_what_follows_by_itself_says_after_how_long_and_from_where():
    admitted, notified = fact("admitted", 10), fact("told", 12, cause="admitted", service="notification")
    voted = fact("voted", 50, cause="admitted", trace="b")
    [[_, after]] = lines(admitted, notified)
    assert (after["took"], after["came_from"]) == (2.0, "intake")
    [[_, later]] = lines(admitted, voted)
    assert (later["took"], later["came_from"]) == (None, None)


def test_a_fact_whose_cause_isnt_here_begins_a_line():
    assert [told(line) for line in lines(fact("drawn", 5, cause="elsewhere"), fact("signed", 6, cause="drawn"))] == [
        ["drawn", "signed"]
    ]


def test_roles_that_nobody_holds_lead_to_the_form_that_gives_them():
    posts = [
        {"role": "head", "role_name": "басшы", "provider": "town", "place": "Әкімдік", "people": 0},
        {"role": "executor", "role_name": "орындаушы", "provider": "town", "place": "Әкімдік", "people": 2},
    ]
    assert vacant(posts) == [("Әкімдік", {"басшы": '{"provider": "town", "role": "head"}'})]


def test_a_body_sits_once_somebody_leads_it_keeps_its_protocol_and_votes():
    whole = {"chair": "a", "secretary": "b", "members": ["a"]}
    bodies = [{"today": whole}, {"today": {**whole, "secretary": None}}, {"today": {**whole, "members": []}}]
    assert incomplete(bodies) == bodies[1:]


async def test_who_is_looked_up_stands_in_no_address():
    to, asked = interface(searches={"items": [{"account": ACCOUNT}]})
    answer = await browser(to, session=token(role="operator")).post("/people", data={"who": "900101300017"})
    assert answer.headers["location"] == f"/people/{ACCOUNT}"
    assert [(method, path) for method, path, _ in asked if "accounts" in path] == [
        ("POST", "/api/intake/v1/accounts/searches")
    ]


@pytest.mark.parametrize(
    ("of", "place"),
    [
        (" krg/2026/000001 ", f"/traces/{ACCOUNT}"),
        (TRACE, f"/traces/{ACCOUNT}?trace={TRACE}"),
        (f"00-{TRACE}-00f067aa0ba902b7-01", f"/traces/{ACCOUNT}?trace={TRACE}"),
        (ACCOUNT, f"/traces/{ACCOUNT}"),
    ],
)
async def test_a_trace_is_found_by_a_number_or_by_what_a_log_line_names(of, place):
    to, _ = interface(applications={"items": [{"id": ACCOUNT}]}, facts=[{"subject": ACCOUNT}])
    answer = await browser(to, session=token(role="operator")).get("/traces", params={"of": of})
    assert answer.headers["location"] == place


async def test_a_trace_that_left_nothing_leads_to_the_operators_own_viewer():
    to, _ = interface(facts=[])
    visitor = browser(to, session=token(role="operator"))
    visitor._transport.app.state.trace_viewer = "https://traces.example.kz/trace/{trace}"
    answer = await visitor.get("/traces", params={"of": TRACE}, headers={"Accept-Language": "ru"})
    assert answer.status_code == 404
    assert "Ничего не записано" in answer.text
    assert f'href="https://traces.example.kz/trace/{TRACE}"' in answer.text


async def test_a_one_time_code_stands_in_the_answer_and_in_no_address():
    command = {"title": "Код", "name": "give-password-code", "method": "POST", "href": "/codes", "zone": None}
    command |= {"media_type": "application/json", "form": {}, "says": [{"value": "Ерлан Сағатов"}], "item": None}
    to, _ = interface(codes={"code": "7K3QD-M0XRT-9AB", "days": 7}, commands=[{**command, "blocked": None}])
    visitor = browser(to, session=token(role="operator"))
    typed = {"command": Seal(b"secret").sealed("a1", command), "key": "k"}
    answer = await visitor.post(f"/people/{ACCOUNT}/give-password-code", data=typed)
    assert answer.status_code == 200
    assert "7K3QD-M0XRT-9AB" in answer.text
    assert "Ерлан Сағатов" in answer.text


WELL = {
    "ready": {"ready": True},
    "parked": [],
    "late": {"late": []},
    "acts": [],
    "posts": [],
    "bodies": [],
    "commands": [],
}


async def test_a_service_that_is_gone_is_told_on_the_systems_page():
    async def gone(request):
        if "/commission/" in request.url.path:
            raise httpx.ConnectError("connection refused")

    to, _ = interface(**WELL)
    to.event_hooks["request"] = [gone]
    answer = await browser(to, session=token(role="operator")).get("/system", headers={"Accept-Language": "ru"})
    assert (answer.status_code, answer.text.count("Не работает<")) == (200, 1)


PARKED = {
    "reader": "cabinet",
    "subject": ACCOUNT,
    "fact": "admitted",
    "error": "KeyError",
    "since": "2026-12-01T10:00:11Z",
}


async def test_what_is_parked_is_taken_up_again_by_its_button():
    async def only_in_notification(request):
        if request.url.path == "/api/notification/v1/parked":
            request.url = request.url.copy_with(path="/held")

    to, asked = interface(**WELL, held=[PARKED], retry={})
    to.event_hooks["request"] = [only_in_notification]
    operator = browser(to, session=token(role="operator"))
    form = (await operator.get("/system")).text.split('<form method="post">')[1].partition("</form>")[0]
    answer = await operator.post("/system", data=dict(re.findall(r'name="(\w+)" value="([^"]+)"', form)))
    assert answer.headers["location"] == "/system"
    assert [path for method, path, _ in asked if method == "POST"] == [
        f"/api/notification/v1/parked/cabinet/{ACCOUNT}/retry"
    ]


@pytest.mark.parametrize(
    ("error", "mark", "says"),
    [("KeyError", "failed", "failed to process it (KeyError)"), (None, "waits", "waits for other events")],
)
async def test_a_trace_marks_the_fact_that_failed_or_waits(error, mark, says):
    known = {"stream": "intake:1", "type": "", "readers": []}
    facts = [fact("registered", 0) | known, fact("admitted", 10, cause="registered") | known]
    to, _ = interface(parked=[PARKED | {"error": error}], **{ACCOUNT: facts})
    operator = browser(to, session=token(role="operator"))
    text = (await operator.get(f"/traces/{ACCOUNT}", headers={"Accept-Language": "en"})).text
    assert re.findall(r'<li class="(\w+)"', text) == ["done", mark]
    assert (says in text, "Stuck: 1" in text) == (True, True)


async def test_however_much_stands_still_the_page_stays_small():
    late = [{"kind": "gap", "name": str(n), "since": None} for n in range(200)]
    to, _ = interface(**WELL | {"late": {"late": late}})
    answer = await browser(to, session=token(role="operator")).get("/system", headers={"Accept-Language": "en"})
    assert "And 988 more" in answer.text  # 200 at each of five services, 12 shown
    assert len(answer.content) < 50_000


async def test_every_opening_can_be_reached_with_the_application_that_it_was_of():
    one = {"account": "clerk", "name": "Дана", "subject": "case", "what": "a scan"}
    opened = [one | {"at": f"2026-03-02T0{n // 60}:{n % 60:02}:30Z"} for n in range(101)]
    person = {"name": "Роза", "applications": [], "named_in": [{"id": "case", "number": "ABA/2026/000001"}]}
    to, _ = interface(openings={"items": opened}, **{ACCOUNT: person})
    auditor, at = browser(to, session=token(role="auditor")), f"/people/{ACCOUNT}/openings"
    assert 'href="?by=clerk"' in (await auditor.get(at)).text
    assert "from=100" in (await auditor.get(f"{at}?by=clerk")).text
    last = (await auditor.get(f"{at}?by=clerk&from=100")).text
    assert (last.count("a scan, ABA/2026/000001"), "05:00" in last) == (1, True)


async def test_nothing_that_an_auditor_looks_for_is_sent_in_an_address():
    to, _ = interface()
    text = (await browser(to, session=token(role="auditor")).get("/audit")).text
    assert text.count("<form") == text.count('method="post"') == 3  # an application, a person, to log out
