"""The simulated office crosses from 2026 into 2027. `four-months` pays 8,650 tenge a month when granted in 2026."""

import re
from datetime import date
from uuid import uuid4

import httpx
import pytest

from services.commission.benefits.entitlement.domain import Entitlement
from services.intake.main import publish_calendars
from shared.calendar import rules
from shared.calendar.calendar import get_calendar
from shared.identity.roles import AccountRoleGrant, Role
from tests.simulation.acts import PROVIDER, build_edition
from tests.simulation.history import History, replay
from tests.simulation.inspection import inspect_installation
from tests.simulation.moves import parse_history
from tests.simulation.office import COMMISSION, INTAKE, SCORING, Office
from tests.simulation.violations import Violation

pytestmark = pytest.mark.server

DECEMBER = "- {do: wait, enter: {days: 30}}\n"
REGISTER = "- {do: register, at: counter direct, enter: {applicant.number: person-1, project.title: A}, name: A}\n"
PAY = "- {do: draw-pay-list, at: payments}\n"
CANCEL = "- {do: register-complaint, at: intake A}\n- {do: satisfy-complaint, at: intake A}\n"
CALENDAR = "/calendars/kz-2015/2026"
DIRECT = build_edition("direct").edition.code


@pytest.fixture(autouse=True)
def connect_portal(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    """The portal sends commands through a socket, which the simulation does not have."""
    send = staticmethod(office.system.http._transport.handle_async_request)
    monkeypatch.setattr("services.portal.http_client.PooledTransport.handle_async_request", send)


def grant(what: str, case: str = "A") -> str:
    decision = f"- {{do: grant-service, at: commission {case}, enter: {{what: {what}, count: null}}}}\n"
    return f"{decision}- {{do: notify, at: notification {case}}}\n"


PAID_IN_TWO_YEARS = DECEMBER + REGISTER + grant("four-months") + PAY + "- {do: wait, enter: {days: 40}}\n" + PAY
SUCCESSOR_OF_TWO_YEARS = PAID_IN_TWO_YEARS + CANCEL + grant("four-months", "A2")
RETURN_OF_JANUARY = "- {do: bank, nth: 1, enter: {outcome: returned}}\n"
JANUARY_SENT_TWICE = (
    RETURN_OF_JANUARY + "- {do: choose-cash, at: benefit A}\n" + PAY + "- {do: undo-sent-back, at: benefit A}\n"
)


async def play(office: Office, text: str) -> History:
    history = await replay(office, moves := parse_history(text), "moves")
    assert (history.violation, history.moves) == (None, moves), history.player.refusals
    return history


async def go_on(history: History, text: str) -> None:
    for move in parse_history(text):
        assert await history.player.play(move), (move, history.player.refusals)


def charge_the_year_of_the_grant(earlier_release: pytest.MonkeyPatch) -> None:
    earlier_release.setattr("services.commission.benefits.entitlement.handlers.reaches_later_budget", lambda *_: False)


async def read_years(office: Office, figure: str) -> list[float]:
    """Also check that each statement agrees with its budget."""
    figures = []
    for year in (2026, 2027):
        total = (await office.find("official", f"{COMMISSION}/payments/{PROVIDER}/statement", year=year))["total"]
        budget = await office.find("official", f"{COMMISSION}/budgets/{PROVIDER}/{year}")
        assert float(budget["reserved"]) == float(total["committed"]) - float(total["repaid"])
        figures.append(float(total[figure]))
    return figures


async def read_commitments(office: Office, year: int) -> list[tuple[object, ...]]:
    statement = await office.find("official", f"{COMMISSION}/payments/{PROVIDER}/statement", year=year)
    return [tuple(one.values()) for one in statement["commitments"]]


class TestBudgetYears:
    async def test_statement_shows_next_years_payments_in_the_budget_of_an_earlier_releases_grant(
        self, office: Office, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        with monkeypatch.context() as earlier_release:
            charge_the_year_of_the_grant(earlier_release)
            await play(office, DECEMBER + REGISTER + grant("four-months"))
        assert await read_years(office, "committed") == [34600, 0]
        assert await read_commitments(office, 2026) == [(2026, 2026, "8650.00"), (2026, 2027, "25950.00")]
        assert await read_commitments(office, 2027) == [(2026, 2027, "25950.00")]
        page = await office.open_page("official", f"/payments/{PROVIDER}/statement?year=2027")
        assert "Payments of 2027, charged to 2026" in page.text
        assert (await office.open_page("official", f"/payments/{PROVIDER}/statement.xlsx")).is_success

    async def test_each_month_stays_in_its_year_through_a_return_and_a_stop(self, office: Office) -> None:
        opening = DECEMBER + REGISTER + grant("four-months")
        history = await play(office, opening + PAY + "- {do: wait, enter: {days: 40}}\n" + PAY)
        assert await read_years(office, "committed") == [8650, 25950]
        assert await read_commitments(office, 2027) == [(2027, 2027, "25950.00")]
        await go_on(history, "- {do: bank, nth: 0, enter: {outcome: returned}}")
        assert (await read_years(office, "returned"), await read_years(office, "due")) == ([8650, 0], [8650, 17300])
        await go_on(history, "- {do: send-registry, at: payments}")
        assert (await read_years(office, "committed"), await read_years(office, "owed")) == ([8650, 8650], [0, 8650])
        await inspect_installation(history.player.world)

    async def test_confirmed_payment_counts_in_the_year_of_its_month(self, office: Office) -> None:
        opening = DECEMBER + REGISTER + grant("four-months")
        history = await play(office, opening + PAY + "- {do: wait, enter: {days: 40}}\n" + PAY)
        await go_on(history, "- {do: bank, nth: 1, enter: {outcome: paid}}")
        assert (await read_years(office, "sent"), await read_years(office, "paid")) == ([8650, 8650], [0, 8650])

    async def test_reversal_of_an_imported_benefit_frees_both_years(self, office: Office) -> None:
        row = "of: direct, kind: benefit, benefit: four-months, number: person-1, iban: account-1, sum: '8650'"
        row += ", decided_on: '2026-10-05', paid_through: '2026-10-01'"
        history = await play(office, f"- {{do: take-over, enter: {{{row}}}, name: A}}")
        assert (await read_years(office, "committed"), await read_years(office, "sent")) == ([25950, 8650], [8650, 0])
        await go_on(history, "- {do: reverse-takeover, at: intake A}")
        assert (await read_years(office, "committed"), await read_years(office, "sent")) == ([0, 0], [0, 0])

    async def test_successor_of_an_earlier_releases_grant_charges_each_month_to_its_year(
        self, office: Office, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        with monkeypatch.context() as earlier_release:
            charge_the_year_of_the_grant(earlier_release)
            history = await play(office, DECEMBER + REGISTER + grant("four-months") + PAY)
        await go_on(history, CANCEL + grant("four-months", "A2"))
        assert (await read_years(office, "committed"), await read_years(office, "sent")) == ([8650, 25950], [8650, 0])

    async def test_return_in_a_cancelled_case_leaves_the_successors_entries_alone(self, office: Office) -> None:
        """The player checks after each move that no earlier entry has changed."""
        history = await play(office, SUCCESSOR_OF_TWO_YEARS + RETURN_OF_JANUARY)
        assert (await read_years(office, "sent"), await read_years(office, "returned")) == ([8650, 8650], [0, 8650])
        await inspect_installation(history.player.world)

    @pytest.mark.parametrize("successors", [1, 2])
    async def test_voluntary_return_in_a_successor_frees_the_year_that_paid(
        self, office: Office, successors: int
    ) -> None:
        """The successor raises December from 8,650 to 9,200, and 2027 pays the difference."""
        history = await play(office, PAID_IN_TWO_YEARS)
        for earlier, newest in [("A", "A2"), ("A2", "A3")][:successors]:
            await go_on(history, CANCEL.replace("intake A", f"intake {earlier}") + grant("four-months", newest))
        await go_on(history, PAY)
        unchanged = {figure: await read_years(office, figure) for figure in ("committed", "sent", "due", "owed")}
        returning = f"record-voluntary-return, at: benefit {newest}, enter: {{sum: '1000'}}"
        for move, repaid in ((returning, [450, 550]), (f"take-return-back, at: benefit {newest}", [0, 0])):
            await go_on(history, f"- {{do: {move}}}")
            assert await read_years(office, "repaid") == repaid
            assert {figure: await read_years(office, figure) for figure in unchanged} == unchanged
        await inspect_installation(history.player.world)

    async def test_official_corrects_the_year_of_an_earlier_releases_double_payment(
        self, office: Office, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        async def read_findings() -> list[str]:
            statement = await office.find("official", f"{COMMISSION}/payments/{PROVIDER}/statement", year=2027)
            return [one["finding"] for one in statement["unsettled"]]

        with monkeypatch.context() as earlier_release:
            earlier_release.setattr(Entitlement, "charge_debts_to_paying_budgets", lambda *_: None)
            history = await play(office, PAID_IN_TWO_YEARS + JANUARY_SENT_TWICE)
        assert (await read_years(office, "owed"), "wrong-year" in await read_findings()) == ([8650, 0], True)
        await go_on(history, "- {do: correct-balance, at: benefit A}")
        assert (await read_years(office, "owed"), "wrong-year" in await read_findings()) == ([0, 8650], False)
        assert (await read_years(office, "sent"), await read_years(office, "returned")) == ([8650, 17300], [0, 0])
        await inspect_installation(history.player.world)

    async def test_correction_of_the_year_does_not_refuse_a_dearer_change(
        self, office: Office, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """December turns out to be sent twice too, and 2027 has no room for its own double payment."""
        december_resent = "- {do: bank, nth: 0, enter: {outcome: returned}}\n" + PAY
        with monkeypatch.context() as earlier_release:
            earlier_release.setattr(Entitlement, "charge_debts_to_paying_budgets", lambda *_: None)
            history = await play(office, PAID_IN_TWO_YEARS + JANUARY_SENT_TWICE + december_resent)
        await office.command("official", f"{COMMISSION}/budgets/{PROVIDER}/2027", {"amount": "25950"}, "PUT")
        await go_on(history, "- {do: undo-sent-back, at: benefit A}")
        assert (await read_years(office, "sent"), await read_years(office, "owed")) == ([17300, 17300], [8650, 8650])

    async def test_successors_grant_corrects_the_year_of_a_double_payment(
        self, office: Office, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """Only December was paid from 2026."""
        with monkeypatch.context() as earlier_release:
            earlier_release.setattr(Entitlement, "charge_debts_to_paying_budgets", lambda *_: None)
            history = await play(office, PAID_IN_TWO_YEARS + JANUARY_SENT_TWICE + CANCEL)
        assert (await read_years(office, "committed"))[0] == 17300
        await go_on(history, grant("four-months", "A2"))
        assert (await read_years(office, "committed"))[0] == 8650
        assert await read_years(office, "sent") == [8650, 17300]
        await inspect_installation(history.player.world)

    async def test_entries_that_an_earlier_release_has_moved_stay_where_they_are(
        self, office: Office, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        with monkeypatch.context() as earlier_release:
            earlier_release.setattr(Entitlement, "pin_successors_entries", lambda _: None)
            history = await play(office, SUCCESSOR_OF_TWO_YEARS)
            with pytest.raises(Violation, match="journal-rewritten"):
                await go_on(history, RETURN_OF_JANUARY)
        await go_on(history, "- {do: bank, nth: 0, enter: {outcome: returned}}")
        assert await read_years(office, "returned") == [8650, 8650]

    async def test_next_years_budget_limits_a_grant(self, office: Office) -> None:
        history = await play(office, DECEMBER + REGISTER)
        await office.command("official", f"{COMMISSION}/budgets/{PROVIDER}/2027", {"amount": "25949"}, "PUT")
        assert not await history.player.play(parse_history(grant("four-months"))[0])
        assert await read_years(office, "committed") == [0, 0]


class TestCalendar:
    async def test_previewed_deadline_moves_in_every_read_model(self, office: Office) -> None:
        history = await play(office, REGISTER)
        world, form = history.player.world, {"days_off": "2026-11-03", "source": "Resolution 7"}
        preview = await office.find("operator", "/api/notification/v1/calendars/kz-2015/preview", days_off="2026-11-03")
        moved, number = preview["items"][0], preview["items"][0]["number"]
        assert number in (await office.open_page("operator", CALENDAR, form)).text
        assert moved["before"] in str(await world.fetch_state(world.cases["A"]))
        saved = await office.open_page("operator", CALENDAR, form | {"save": "yes", "key": uuid4().hex})
        assert saved.status_code == 303
        await office.system.follow_calendar()
        assert moved["after"] in str(await office.find("official", "/api/notification/v1/work"))
        await inspect_installation(world)

    async def test_time_to_object_to_an_evaluation_follows_the_amendment(self, office: Office) -> None:
        """Ten working days from Monday 2 November end on the 16th, or on the 17th with one more day off."""
        history = await play(office, "- {do: calendar, enter: {day: '2026-11-03'}}")
        for service, node in office.system.nodes.items():
            if service != "scoring":  # The services share one process here, and so one calendar.
                node.calendar_follower.close()
        for command in ("close-reporting", "compute-points", "send-sheet"):
            await go_on(history, f"- {{do: {command}, by: evaluator, at: evaluation}}")
        await go_on(history, "- {do: confirm-sheet-receipt, by: evaluated-body, at: evaluation}")
        evaluation = await office.find("evaluator", f"{SCORING}/evaluations/{office.evaluation}")
        assert evaluation["due"][:10] == "2026-11-17"

    async def test_amendment_outlives_a_restart_with_a_newer_file(
        self, office: Office, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        await play(office, "- {do: calendar, enter: {day: '2026-11-03'}}")
        corrections = [
            {"day": day, "working": day < "2026-11-04", "source": "A"} for day in ("2026-11-03", "2026-11-04")
        ]
        newer = rules.CalendarOverlay(revision=2, corrections=corrections).apply_to_calendar_rules(
            rules.get_calendar_rules("kz-2015")
        )
        for node in office.system.nodes.values():
            node.calendar_follower.close()
        monkeypatch.setattr(rules, "load_all_calendar_rules", lambda: {"kz-2015": newer})
        await office.system.nodes["intake"].calendar_follower.load()
        await publish_calendars(office.system.nodes["intake"])
        assert not any(get_calendar("Asia/Almaty").is_working_day(date(2026, 11, day)) for day in (3, 4))
        assert "A calendar file says otherwise about 3 November" in (await office.open_page("operator", CALENDAR)).text

    async def test_mistaken_amendment_names_its_cause(self, office: Office) -> None:
        await office.restore_state()
        for form, cause in (
            ({"days_off": "2026-11-07"}, "already a day off"),
            ({"working_days": "2026-11-06"}, "already a working day"),
            ({"days_off": "2062-11-06"}, "cannot be amended"),
            ({"confirm": "yes"}, "Nothing changes"),
        ):
            page = await office.open_page("operator", CALENDAR, form | {"source": "Resolution 7"})
            assert (page.status_code, cause in page.text, "Resolution 7" in page.text) == (422, True, True)


class TestExpiringBenefits:
    async def test_recipient_is_reminded_once_in_the_last_month(self, office: Office) -> None:
        history = await play(office, REGISTER + grant("taught-at-home") + "- {do: wait, enter: {days: 28}}")
        for days, count in ((0, 0), (1, 1), (1, 1)):
            await go_on(history, f"- {{do: wait, enter: {{days: {days}}}}}")
            assert [row.type for row in office.system.network.published].count("BenefitEndAnnounced") == count
        world = history.player.world
        page = await office.open_page(world.get_token("applicant", "intake A"), f"/cases/{world.cases['A'].id}")
        assert re.search(r"is 31\sDecember\s2026.*from 1\sJanuary\s2027", page.text)

    async def test_stopped_recipient_is_neither_listed_nor_reminded(self, office: Office) -> None:
        await play(office, REGISTER + grant("taught-at-home") + "- {do: send-registry, at: payments}\n" + DECEMBER)
        assert "BenefitEndAnnounced" not in [row.type for row in office.system.network.published]
        assert "No benefit ends" in (await office.open_page("official", f"/expiring/{PROVIDER}")).text

    async def test_filing_warns_until_the_first_day_to_apply_again(self, office: Office) -> None:
        history = await play(office, REGISTER + grant("taught-at-home"))
        world = history.player.world
        renewal = f"/cases/{world.cases['A'].id}/renewal"
        for days, is_warned in ((0, True), (70, False)):
            await go_on(history, f"- {{do: wait, enter: {{days: {days}}}}}")
            applicant = world.get_token("applicant", "intake A")
            started = await office.open_page(applicant, renewal, {"key": uuid4().hex})
            draft = await office.open_page(applicant, started.headers["location"])
            counter = await office.open_page("official", "/known-applicant", {"number": world.resolve("person-1")})
            for page in (draft, counter):
                assert page.status_code == 200
                assert bool(re.search(r"granted until 31\sDecember.*is 1\sJanuary\s2027", page.text)) == is_warned

    async def test_new_application_takes_over_details_but_no_proof(self, office: Office) -> None:
        registration = REGISTER.replace("project.title", "applicant.phone: '+77015550123', project.title")
        history = await play(office, registration + grant("taught-at-home"))
        world = history.player.world
        case, applicant = world.cases["A"].id, world.get_token("applicant", "intake A")
        phone = (await office.find("official", f"{INTAKE}/applications/{case}"))["applicant"]["phone"]
        link = (await office.open_page("official", f"/cases/{case}/renewal")).headers["location"]
        counter = (await office.open_page("official", link)).text
        assert f'value="{world.resolve("person-1")}"' in counter
        assert f'value="{phone}"' in counter
        assert not re.search(r'name="consent"[^>]*checked', counter)
        started = await office.open_page(applicant, f"/cases/{case}/renewal", {"key": uuid4().hex})
        draft = httpx.URL(started.headers["location"]).path
        assert f'value="{phone}"' in (await office.open_page(applicant, f"{draft}/give-own-data")).text
        parts = (await office.send(applicant, "GET", f"{INTAKE}{draft}")).json()["parts"]
        assert "done" not in [part["state"] for part in parts]
        stranger = office.issue_token(office.accounts["member"], AccountRoleGrant(role=Role.APPLICANT))
        refused = await office.send(stranger, "POST", f"{INTAKE}/drafts", json={"procedure": DIRECT, "previous": case})
        assert refused.status_code == 404


async def test_checklist_stays_from_december_until_its_lines_are_closed(office: Office) -> None:
    async def list_open_lines(actor: str) -> list[str] | None:
        text = (await office.open_page(actor, "/")).text
        return re.findall(r'tag soon">For the (\w+)', text) if "Crossing into 2027" in text else None

    history = await play(office, REGISTER + grant("taught-at-home"))
    assert await list_open_lines("official") is None
    await go_on(history, DECEMBER)
    assert (await list_open_lines("operator")).count("operator") == 2
    await office.enter_poverty_line(date(2027, 1, 1))
    assert (
        await list_open_lines("official")
        == await list_open_lines("operator")
        == ["operator", "chancellery", "executor"]
    )
    await go_on(history, PAY + "- {do: wait, enter: {days: 35}}\n" + REGISTER.replace("A", "B"))
    assert await list_open_lines("operator") == ["operator"]
    await office.command(
        "operator", f"{INTAKE}/calendars/kz-2015/amendments", {"confirmed_year": 2027, "source": "No. 8"}
    )
    assert await list_open_lines("operator") is None
