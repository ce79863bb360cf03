"""The register over the API: every running time limit counts, and lateness stays visible after a case has ended.

The dates follow Sozak's rules. The decision is due 8 working days after the registration on 23 November 2015. 1 December
is a holiday, so that is 4 December. The MCI is 1,982 tenge.
"""

from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal
from io import BytesIO
from typing import Any
from uuid import uuid5

import pytest
import pytest_asyncio
from openpyxl import load_workbook

from reglament.client.client import Answered, Client
from reglament.demo.driver import ExampleCaseDriver
from shared.identity.roles import AccountRoleGrant, Role
from shared.refusal import DatabaseUnavailable
from tests.journeys.installation import Installation
from tests.journeys.register_cases import play_register_cases
from tests.journeys.social_assistance import prepare_short_case
from tests.support.confirming import send_confirmed

REGISTER = "/api/intake/v1/register"
RECEIVED_DAY = {"from": "2015-11-23", "to": "2015-11-23"}


async def fetch_all(reader: Client, path: str, **params: Any) -> list[dict[str, Any]]:
    return [item async for page in reader.pages(path, **params) for item in page["items"]]


@dataclass
class Office:
    installation: Installation
    head: Client
    cases: dict[str, ExampleCaseDriver]

    async def list_rows(self, reader: Client | None = None, **filters: Any) -> dict[str, dict[str, Any]]:
        """Return this module's cases that match, by name. Other tests share the installation."""
        names = {case.application: name for name, case in self.cases.items()}
        rows = await fetch_all(reader or self.head, REGISTER, **RECEIVED_DAY | filters)
        return {names[row["id"]]: row for row in rows if row["id"] in names}

    async def export(self, reader: Client, **filters: str) -> list[tuple[Any, ...]]:
        query = "&".join(f"{name}={value}" for name, value in (RECEIVED_DAY | filters).items())
        return list(load_workbook(BytesIO((await reader.file(f"{REGISTER}/export?{query}"))[1])).worksheets[0].values)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def cases(installation: Installation) -> dict[str, ExampleCaseDriver]:
    return await play_register_cases(installation)


@pytest_asyncio.fixture(loop_scope="session")
async def office(installation: Installation, cases: dict[str, ExampleCaseDriver]) -> Office:
    """The office on 10 December."""
    case = cases["overdue"]
    await case.stage.move_demo_clock(case.parse_local_time("2015-12-10 12:00"))
    return Office(installation, await case.stage.get_client("head"), cases)


def list_missed(row: dict[str, Any]) -> list[tuple[str, str, str | None]]:
    return [(m["action"], m["due"][:10], m["done_at"] and m["done_at"][:10]) for m in row["missed"]]


async def test_case_is_overdue_although_its_open_step_is_not(office: Office) -> None:
    row = (await office.list_rows(late="now"))["overdue"]
    assert (row["step"], row["due"], row["overdue"]) == ("inquire", "2015-12-04T18:30:00+06:00", True)
    assert list_missed(row) == [("household", "2015-11-25", "2015-12-10"), ("decision", "2015-12-04", None)]
    [listed] = (await office.head.get("/api/intake/v1/applications", number=row["number"]))["items"]
    assert (listed["due"][:10], listed["overdue"]) == ("2015-12-11", False)


async def test_ended_case_stays_late_and_a_timely_inquiry_moves_the_deadline(office: Office) -> None:
    rows = await office.list_rows()
    granted, asked = rows["granted"], rows["asked"]
    assert (granted["outcome"], granted["sum"], granted["step"], granted["due"]) == ("granted", "51532.00", None, None)
    assert list_missed(granted) == [("decision", "2015-12-04", "2015-12-07")]
    assert (asked["due"][:10], asked["overdue"], asked["missed"], asked["sum"]) == ("2015-12-24", False, [], None)
    assert (await office.list_rows(late="ever")).keys() == {"overdue", "granted", "asked-late"}
    assert (await office.list_rows(late="now")).keys() == {"overdue", "asked-late"}
    assert ("decision", "2015-12-04", None) in list_missed(rows["asked-late"])


async def test_applicant_sees_the_date_of_the_decision(office: Office) -> None:
    case = office.cases["asked"]
    [listed] = (await (await case.get_applicant_client()).get("/api/cabinet/v1/applications"))["items"]
    assert listed["decision_due"] == (await case.fetch_case_state(""))["decision_due"] == "2015-12-24T18:30:00+06:00"


@pytest.mark.parametrize(
    ("filters", "expected"),
    [
        ({"outcome": "running"}, {"overdue", "asked", "asked-late"}),
        ({"step": "answers"}, {"asked", "asked-late"}),
        ({"executor": "none"}, {"overdue"}),
        ({"unit": "shu"}, set()),
        ({"unanswered": "true"}, set()),
        ({"by": "ended", "from": "2015-12-07", "to": "2015-12-07"}, {"granted"}),
        ({"from": "2015-11-24", "to": "9999-12-31"}, set()),
    ],
)
async def test_filters(office: Office, filters: dict[str, str], expected: set[str]) -> None:
    assert (await office.list_rows(**filters)).keys() == expected


@pytest.mark.parametrize("sort", ["received", "due", "applicant"])
async def test_pages_hold_each_case_once_and_agree_with_the_total(office: Office, sort: str) -> None:
    whole = await office.head.get(REGISTER, **RECEIVED_DAY, sort=sort, limit=200)
    paged = await fetch_all(office.head, REGISTER, **RECEIVED_DAY, sort=sort, limit=3)
    assert (paged, whole["total"]) == (whole["items"], len(paged))
    assert (await office.head.get(f"{REGISTER}/counts", **RECEIVED_DAY))["all"] == whole["total"]


async def test_names_are_sorted_by_the_kazakh_alphabet(office: Office) -> None:
    names = [row["applicant"][:3] for row in (await office.list_rows(sort="applicant")).values()]
    assert names == ["Әбд", "Бек", "Қас", "Пет"]


async def test_export_has_typed_cells_and_every_name_is_logged(office: Office) -> None:
    heading, *rows = await office.export(office.head, late="ever")
    granted = (await office.list_rows())["granted"]
    assert len(heading) == 12
    assert len(rows) == (await office.head.get(REGISTER, **RECEIVED_DAY, late="ever"))["total"]
    [row] = [row for row in rows if row[1] == granted["number"]]
    assert (row[0], row[2], row[5]) == (granted["applicant"], datetime(2015, 11, 23), "=1+1")  # noqa: DTZ001
    assert row[7:] == (granted["executor"]["name"], None, 1, 51532, None)
    applicant = await office.cases["granted"].get_applicant_client()
    readings = [d["what"] for d in await fetch_all(applicant, "/api/intake/v1/accounts/me/disclosures")]
    assert len({what for what in readings if "register" in what or "журнал" in what}) == 2


async def test_export_of_too_many_rows_is_refused(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("services.intake.offices.register.export.MAX_EXPORTED_ROWS", 3)
    with pytest.raises(Answered) as refusal:
        await office.export(office.head)
    assert refusal.value.problem["code"] == "too-many-to-export"


async def test_operator_gets_no_names_subjects_or_sums(office: Office) -> None:
    operator = office.installation.make_client(None, AccountRoleGrant(role=Role.OPERATOR))
    row = (await office.list_rows(operator))["granted"]
    assert (row["applicant"], row["about"], row["sum"], row["outcome"]) == (None, None, None, "granted")
    assert {(row[0], row[5], row[10]) for row in (await office.export(operator))[1:]} == {(None, None, None)}
    assert list(await office.list_rows(operator, sort="applicant")) == list(await office.list_rows(operator))


async def test_settlement_sees_only_its_own_cases(office: Office) -> None:
    for unit, count in (((await office.list_rows())["granted"]["unit"], 4), ("shu", 0)):
        grant = AccountRoleGrant(role=Role.EXECUTOR, provider=f"site-commission/{unit}")
        assert len(await office.list_rows(office.installation.make_client(None, grant))) == count


async def test_search_finds_a_name_in_another_spelling(office: Office) -> None:
    found = await office.head.command(f"{REGISTER}/searches", {"sought": "Абдиров Серик", "late": "now"})
    assert ([row["id"] for row in found["items"]], found["total"]) == ([office.cases["overdue"].application], 1)


async def test_erased_person_counts_without_a_name(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    installation = office.installation
    case = await prepare_short_case(installation, decided_at="2015-12-07 10:00", what="sanatorium")
    await case.play_all_actions()
    await installation.wait_until_consistent(case.application)
    office = replace(office, cases={"granted": case})
    before = await office.head.get(f"{REGISTER}/counts", **RECEIVED_DAY, outcome="granted")
    await send_confirmed(case.stage, f"/api/commission/v1/entitlements/{case.application}/payments")
    await installation.wait_until_consistent(case.application)
    await case.stage.move_demo_clock(case.parse_local_time("2021-05-06 10:00"))
    person = (await installation.load_case("intake", case.application)).person
    path, year = f"/api/intake/v1/persons/{person}/erasure", {"from": "2015-01-01", "to": "2015-12-31"}
    granted = (await office.list_rows())["granted"]["sum"]
    report = await office.head.get(f"{REGISTER}/report", **year)

    async def assert_report_is_unchanged(erased_sum: str) -> None:
        await installation.wait_until_consistent(str(person))
        now = await office.head.get(f"{REGISTER}/report", **year)
        for name in ("totals", "by_provider", "by_procedure", "by_month"):
            assert now[name] == report[name]
        assert now["erased_sum"] == erased_sum

    async def fail(*_: object) -> None:
        raise DatabaseUnavailable

    with monkeypatch.context() as patch:
        patch.setattr("services.intake.identity.account.erasure.delete_personal_data", fail)
        assert (await installation.send(installation.operator, path)).status_code == 503
    kept = uuid5(person, case.stage.provider_code)
    await installation.wait_until_consistent(str(kept))
    await assert_report_is_unchanged("0.00")
    erased = await installation.send_ok(installation.operator, path)
    await installation.send_ok(installation.operator, path)
    await assert_report_is_unchanged(granted)
    for view in ("register", "kept_sums"):
        await installation.send_ok(installation.operator, f"/api/intake/v1/views/{view}/rebuild")
    await assert_report_is_unchanged(granted)
    for narrower in (RECEIVED_DAY, year | {"channel": "paper"}, year | {"outcome": "refused"}):
        assert (await office.head.get(f"{REGISTER}/report", **narrower))["erased_sum"] == "0.00"
    sheet = load_workbook(BytesIO((await office.head.file(f"{REGISTER}/report/export"))[1])).worksheets[0]
    assert [*sheet.values][-1][12] == Decimal(granted)
    [stored] = await installation.system.nodes["intake"].store.read_stream(f"intake:{kept}")
    assert not any(text in stored.data for text in (granted, str(person), case.application))
    await installation.wait_until_consistent(str(person))
    row = (await office.list_rows(sort="applicant", after=erased["after"]))["granted"]
    assert (row["applicant"], row["about"], row["sum"], len(row["missed"])) == (None, None, None, 1)
    assert await office.head.get(f"{REGISTER}/counts", **RECEIVED_DAY, outcome="granted") == before
