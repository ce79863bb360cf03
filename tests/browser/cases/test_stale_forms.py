"""Every prefilled form is opened in two tabs, and the second one undoes nothing that the first has saved."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import pytest

from services.portal.visit import PORTAL_DIR
from tests.browser.plain_page import PlainPage, read_initial_values
from tests.browser.sample_competition import create_sample_competition
from tests.browser.sample_pages import (
    TICKED_AT_COUNTER,
    TYPED_AT_COUNTER,
    create_sample_examination,
    create_waiting_case,
)
from tests.browser.visitors import Visitors
from tests.journeys.hardship_sitting import HELD_AT, convene_unexamined_sitting
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official
from tests.support.agencies import add_agency
from tests.support.whole_system import PROCEDURE


@dataclass(frozen=True)
class TwoTabs:
    """`first` and `second` change different values. `both` is what the form holds after them, if not simply the two."""

    handle: str
    address: str
    first: Mapping[str, Any]
    second: Mapping[str, Any]
    told: str
    both: Mapping[str, Any] | None = None
    answers: Mapping[str, str] | None = None
    confirms: bool = False


async def hire_operator(installation: Installation, visitors: Visitors) -> str:
    visitors.numbers["operator"] = (await hire_official(installation, ["operator"], [None])).number
    return "operator"


async def open_roles(installation: Installation, visitors: Visitors) -> TwoTabs:
    official = await hire_official(installation, ["head", "executor"], ["karaganda-region"])
    head, executor, clerk = (
        f'{{"provider": "karaganda-region", "role": "{role}"}}' for role in ("head", "executor", "chancellery")
    )
    first, second = {"grants": [executor]}, {"grants": [head, executor, clerk]}
    address = f"/people/{official.account}/hold-roles"
    operator = await hire_operator(installation, visitors)
    return TwoTabs(operator, address, first, second, "Removed: “head", {"grants": [executor, clerk]})


async def open_registration(installation: Installation, visitors: Visitors) -> TwoTabs:
    address = f"/cases/{(await create_waiting_case(installation)).application}/correct-registration"
    first, second = {"phone": "+77015550199"}, {"address": "Абай көшесі, 1"}
    return TwoTabs("clerk", address, first, second, "Now: “+77015550199”", answers={"reason": "Қате жазылған"})


async def open_office(installation: Installation, visitors: Visitors) -> TwoTabs:
    operator = await hire_operator(installation, visitors)
    page = await visitors.open_plain(operator, "/offices/karaganda-region")
    await page.submit({"address.ru": "ул. Абая, 1", "hours.ru": "9–18", "telephone": "+7 721 250 00 00"})
    first, second = {"telephone": "+7 721 250 11 11"}, {"hours.ru": "10–17"}
    return TwoTabs(operator, "/offices/karaganda-region", first, second, "Before: “+7 721 250 00 00”")


async def open_account(installation: Installation, visitors: Visitors) -> TwoTabs:
    operator = await hire_operator(installation, visitors)
    await (await visitors.open_plain(operator, "/account")).submit({"email": "old@example.kz", "language": "kk"})
    return TwoTabs(operator, "/account", {"email": "new@example.kz"}, {"language": "ru"}, "Now: “new@example.kz”")


async def open_agency(installation: Installation, visitors: Visitors) -> TwoTabs:
    address = f"/agencies/{(await add_agency(installation.operator, 'cases', 'people')).name}/change"
    operator = await hire_operator(installation, visitors)
    return TwoTabs(operator, address, {"rights": ["cases"]}, {"title": "Статистика бюросы"}, "Removed")


async def open_values(installation: Installation, visitors: Visitors) -> TwoTabs:
    await installation.set_clock("2026-03-02 10:00")
    name, days = (
        dict.fromkeys(("kk", "ru", "en"), "Ақсу"),
        dict.fromkeys(("adopted", "registered", "since"), "2026-02-02"),
    )
    act = {"code": "aqsu-2026", "name": name, "prefix": "AQS", "number": "5", "registered_as": "7003", **days}
    await installation.operator.command("/api/intake/v1/procedures/sozak-2015/hardship/takeover", act)
    first, second = {"hardship/terms/notice/term.count": "5"}, {"hardship/gives/hardship/amount": "20"}
    operator = await hire_operator(installation, visitors)
    return TwoTabs(operator, "/acts/aqsu-2026/hardship/values", first, second, "5 working days", confirms=True)


async def open_points(installation: Installation, visitors: Visitors) -> TwoTabs:
    competition = await create_sample_competition(installation, "two-tabs", 1)
    await competition.score_all("member-1")
    [application] = competition.applications
    address = f"/sittings/{competition.sitting}/points?item={application}"
    return TwoTabs("member-1", address, {f"{application}.need": "1"}, {f"{application}.plan": "2"}, "Now: “1”")


FORM_PATTERN = re.compile(r'<form[^>]*method="post".*?</form>|ui\.panel\("form".*?\{% endcall', re.DOTALL)
INPUT_OR_MACRO_PATTERN = re.compile(r'<input(?! type="hidden")|<select|<textarea|\{\{ (?!t\(|say\.)[\w.]+\(|\{% call')
SCENARIOS_BY_TEMPLATE = {
    "command.html": (open_roles, open_registration),
    "regulations/region/contacts/office.html": (open_office,),
    "identity/account.html": (open_account,),
    "agencies/form.html": (open_agency,),
    "regulations/region/values.html": (open_values,),
    "sittings/competition/scoring.html": (open_points,),
}
TABLES_OF_CASES = {"sittings/table.html", "sittings/confirmation.html", "offices/selection/table.html"}
"""These record a row only once, so they have tests of their own: below, and in `test_selection.py`."""
FORMS_WITHOUT_STORED_VALUES = {
    "cases/check.html",
    "cases/conversation/section.html",
    "cases/delivery/list.html",
    "cases/incomplete/list.html",
    "demonstration/examples.html",
    "evaluation/batch.html",
    "identity/logs/security_log.html",
    "identity/second_factor/code.html",
    "regulations/catalogue/estimate.html",
    "identity/second_factor/enrol.html",
    "identity/second_factor/recovery_codes.html",
    "identity/second_factor/settings.html",
    "login.html",
    "offices/new_year/calendar.html",
    "offices/imports/import.html",
    "offices/imports/imports.html",
    "offices/imports/preview.html",
    "offices/operator/acts.html",
    "offices/operator/audit.html",
    "offices/operator/parts.html",
    "offices/operator/people.html",
    "offices/operator/system.html",
    "offices/register/register.html",
    "offices/selection/form.html",
    "base.html",
    "demonstration/first.html",
    "regulations/catalogue/service.html",
    "regulations/region/contract.html",
    "sittings/competition/closing.html",
    "sittings/competition/paper.html",
    "sittings/sitting.html",
    "with_code.html",
}
"""The other templates with a form that takes input. Each starts empty, or with what its user has just sent."""


def read_values(page: PlainPage, names: Mapping[str, Any]) -> dict[str, Any]:
    found = {
        name: [v for f in page.select("[name]") if f.get("name") == name for v in read_initial_values(f)]
        for name in names
    }
    return {name: set(found[name]) if isinstance(value, list) else found[name][0] for name, value in names.items()}


@pytest.mark.parametrize("open_form", [one for scenarios in SCENARIOS_BY_TEMPLATE.values() for one in scenarios])
async def test_second_tab_undoes_nothing_and_loses_nothing(
    installation: Installation, visitors: Visitors, open_form
) -> None:
    form = await open_form(installation, visitors)
    first, second = [await visitors.open_plain(form.handle, form.address) for _ in range(2)]
    both = form.both or {**form.first, **form.second}
    expected = {name: set(value) if isinstance(value, list) else value for name, value in both.items()}
    await first.submit({**form.first, **(form.answers or {})})
    if form.confirms:
        await first.submit()
    repeated = await first.http.send(first.response.history[0].request, follow_redirects=False)
    assert repeated.status_code == 303

    await second.submit({**form.second, **(form.answers or {})}, status=409)
    assert form.told in second.read("#stale")
    assert read_values(second, both) == expected
    await second.submit()
    assert second.select("p.done")
    await second.goto(form.address)
    assert read_values(second, both) == expected


async def test_emptied_value_is_removed_or_refused(installation: Installation, visitors: Visitors) -> None:
    address = f"/cases/{(await create_waiting_case(installation)).application}/correct-registration"
    page = await visitors.open_plain("clerk", address)
    await page.submit({"email": "stranger@example.kz", "address": "Абай көшесі, 1", "reason": "Қате жазылған"})
    await page.goto(address)
    await page.submit({"email": "", "address": " ", "reason": "Қате жазылған"}, status=422)
    assert "replaced, but not removed. It is now “Абай көшесі, 1”" in page.read(".errors")
    await page.submit({"address": "Абай көшесі, 1"})
    await page.goto(address)
    assert read_initial_values(page.find("[name=email]")) == [""]


def test_every_template_with_a_form_is_known() -> None:
    """A new form with stored values needs a scenario above."""
    folder, found = PORTAL_DIR / "templates", set()
    for path in folder.rglob("*.html"):
        forms = FORM_PATTERN.findall(path.read_text())
        if any(INPUT_OR_MACRO_PATTERN.search(form) for form in forms):
            found.add(str(path.relative_to(folder)))
    assert found == {*SCENARIOS_BY_TEMPLATE, *TABLES_OF_CASES, *FORMS_WITHOUT_STORED_VALUES}


async def test_table_names_the_input_for_a_row_that_was_recorded_meanwhile(
    installation: Installation, visitors: Visitors
) -> None:
    sitting = await convene_unexamined_sitting(installation, 2)
    await sitting.set_clock(HELD_AT)
    one, other = (case.application for case in sitting.cases)
    first, second = [await visitors.open_plain("secretary", f"/sittings/{sitting.id}") for _ in range(2)]
    await first.submit({f"vote.{one}": "for", f"what.{one}": "hardship", f"count.{one}": "10"}, "Check")
    await first.submit()
    typed = {f"vote.{other}": "for", f"what.{other}": "hardship", f"count.{other}": "5"}
    await second.submit({f"vote.{one}": "against", f"reasons.{one}": "Табысы жоғары", **typed}, "Check", status=409)
    assert re.search("№ 1, .* will not be recorded: All against, Табысы жоғары", second.read("#stale"))
    assert read_values(second, typed) == typed
    await second.submit(button="Check")
    assert [row.get("id") for row in second.select("form tbody tr")] == [f"item-{other}"]


async def test_confirmation_records_nothing_if_a_proposal_has_changed(
    installation: Installation, visitors: Visitors
) -> None:
    sitting = await convene_unexamined_sitting(installation, 1)
    await sitting.set_clock(HELD_AT)
    application = sitting.cases[0].application
    await sitting.send("secretary", f"{sitting.path}/roll-call", {"present": sitting.members})
    await sitting.send("secretary", f"{sitting.path}/items/{application}/note", {"note": "Талқыланды"})
    proposal = f"{sitting.path}/items/{application}/proposal"
    await sitting.send("secretary", proposal, {"what": "hardship", "count": "10"})
    page = await visitors.open_plain("secretary", f"/sittings/{sitting.id}")
    await page.submit({f"vote.{application}": "for"}, "Check")
    await sitting.send("secretary", proposal, {"what": "hardship", "count": "5"})
    await page.submit(status=409)
    assert "Before: “10”. Now: “5”." in page.read("#stale")
    assert read_values(page, {f"count.{application}": ""}) == {f"count.{application}": "5"}


async def test_experts_form_stays_stale_after_another_refusal(installation: Installation, visitors: Visitors) -> None:
    address = f"/cases/{(await create_sample_examination(installation, 'Жоба')).application}/opine"
    page = await visitors.open_plain("expert-2", address)
    one, *others = (field.attrib["name"] for field in page.select("input[name*=points.]"))
    texts = {field.attrib["name"]: "Жақсы" for field in page.select("main form textarea")}
    await page.submit({**dict.fromkeys((one, *others), "1"), **texts, "recommended": "true"})
    first, second = [await visitors.open_plain("expert-2", address) for _ in range(2)]
    await first.submit({one: "2"})
    await second.submit({second.find("main form [type=file]").attrib["name"]: ("a.pdf", b"no pdf")}, status=422)
    await second.submit(status=409)
    assert read_values(second, {one: ""}) == {one: "2"}


@pytest.mark.parametrize(("typed", "received"), [({}, "11:40"), ({"receipt": "2019-11-25T11:35"}, "11:35")])
async def test_untouched_time_of_receipt_is_the_time_of_sending(
    installation: Installation, visitors: Visitors, typed: dict[str, str], received: str
) -> None:
    await installation.set_clock("2019-11-25 09:10")
    page = await visitors.open_plain("clerk", f"/services/{PROCEDURE}/register")
    await installation.set_clock("2019-11-25 11:40")
    answers = {**TYPED_AT_COUNTER, **TICKED_AT_COUNTER, "documents.identity.sheets": "1"}
    await page.submit({**answers, **typed, "applicant.number": "1"}, status=422)
    assert page.find("[name=receipt]").get("value") == f"2019-11-25T{received}"
    await installation.set_clock("2019-11-25 11:50")
    await page.submit({"applicant.number": installation.new_iin()})
    application = page.response.url.path.split("/")[2]
    state = await installation.get("clerk", f"/api/intake/v1/applications/{application}")
    assert state["received_at"].startswith("2019-11-25T05:35" if typed else "2019-11-25T05:50")  # UTC+6
    repeated = await page.http.send(page.response.history[0].request, follow_redirects=False)
    assert repeated.status_code == 303
