"""A counter's code opens only what that counter may read, and an account's holder is told of every change."""

from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any
from uuid import UUID, uuid4

import httpx
import pytest

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import FictionalApplicant
from reglament.demo.login import log_in_with_certificate
from reglament.demo.online_filing import fill_draft_application
from reglament.demo.people import DEMO_PASSWORD
from services.intake.identity.account import redeeming
from services.intake.identity.account.accounts import load_account_by_id
from services.intake.identity.account.domain import Account
from services.intake.identity.account.handlers import store_password
from services.intake.identity.account.notices import save_account
from services.intake.identity.account.password_codes import IdentifiedBy
from services.intake.main import update_accounts_of_earlier_releases
from services.notification.account_notices import mails
from services.notification.account_notices.projections import ACCOUNT_MAIL_PROJECTION
from services.notification.mail.contact import load_applicant_contact
from services.notification.mail.deliver import send_pending_mail
from services.notification.mail.pending import PendingMail
from services.notification.settings import MailSettings
from shared.case.loading import load_case
from shared.case.people.notice_channels import can_notify_applicant_online
from shared.contracts.counter_scope import CounterScope
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from tests.journeys.filing import CABINET, INTAKE, PAPER_DOCUMENTS, ApplicationDriver, build_registration_request
from tests.journeys.installation import Installation, Json
from tests.journeys.live import watch_cabinet
from tests.journeys.social_assistance import play_acts, prepare_hardship_case
from tests.notification.fake_smtp import FakeSmtpServer
from tests.support.variations import exhaustive_case
from tests.support.whole_system import PROCEDURE

CLERKS_PASSWORD = "only the clerk knows it"
NEW_PASSWORD = "менің жаңа құпиясөзім"
CLERKS_ADDRESS = "clerk@example.kz"
OWN_ADDRESS = "own@example.kz"
OWN_MAIL_SQL = "select message from views.account_mail where subject = $1"


@dataclass
class Citizen:
    """A person with a hardship case in Sozak, and the means to act on their account in Karaganda."""

    installation: Installation
    sozak: ExampleCaseDriver

    @property
    def number(self) -> str:
        return self.sozak.applicant.number

    async def log_in(self, password: str = DEMO_PASSWORD) -> Client:
        return await self.installation.operator.log_in(self.number, password)

    async def get_own_account(self, password: str = DEMO_PASSWORD) -> Json:
        return dict(await (await self.log_in(password)).get(f"{INTAKE}/accounts/me"))

    async def register_in_karaganda(self, *, as_representative: bool = False) -> ApplicationDriver:
        """Register an application that names this person, with a name and an address that the clerk chose."""
        number = self.installation.new_iin() if as_representative else self.number
        fields: Json = {"applicant": build_registration_request(number)["applicant"] | {"email": CLERKS_ADDRESS}}
        if as_representative:
            fields["representative"] = {"name": "Typed Name", "number": self.number, "until": "2020-12-31"}
            fields["documents"] = [*PAPER_DOCUMENTS, {"code": "power-of-attorney", "sheets": 1}]
        else:
            fields["applicant"]["name"] = "Typed Name"
        filing = await ApplicationDriver(self.installation, number).register(**fields)
        await self.installation.wait_until_consistent(filing.id)
        return filing

    async def enter_receipt_code(self, receipt: Json, password: str) -> httpx.Response:
        body = {"number": self.number, "application": receipt["number"], "code": receipt["code"], "password": password}
        return await self.installation.send(self.installation.make_client(), f"{INTAKE}/accounts/claims", body)

    async def read_mail(self) -> list[tuple[str, str]]:
        """Send the pending notices about this account, and return the address and text of each."""
        account = (await self.installation.load_case("intake", self.sozak.application)).person
        await self.installation.wait_until_consistent(str(account))
        node = self.installation.system.nodes["notification"]
        await rebuild_read_model(Projector(ACCOUNT_MAIL_PROJECTION, node.store, node.vault))
        own = {UUID(str(row["message"])) for row in await node.store.pool.fetch(OWN_MAIL_SQL, str(account))}

        async def iter_own_mail(node: ServiceNode, now: datetime) -> AsyncIterator[PendingMail]:
            async for pending in mails.iter_pending_mail(node, now):
                if pending.message_id in own:
                    yield pending

        async with FakeSmtpServer().open() as smtp:
            await send_pending_mail(
                node, MailSettings(host="127.0.0.1", port=smtp.port), (iter_own_mail,), datetime.now(UTC)
            )
            return [(mail["To"], mail.get_content()) for mail in smtp.accepted]


@pytest.fixture
async def newcomer(installation: Installation) -> Citizen:
    """A citizen who has not opened the cabinet yet."""
    sozak = await prepare_hardship_case(installation)
    await sozak.stage.move_demo_clock(sozak.parse_local_time(sozak.example_case.acts[0].at))
    await sozak.intake.file_application(sozak.example_case.acts[0])
    await installation.wait_until_consistent(sozak.application)
    return Citizen(installation, sozak)


@pytest.fixture
async def citizen(newcomer: Citizen) -> Citizen:
    """A citizen who has opened the cabinet with Sozak's receipt and has given an address."""
    cabinet = await newcomer.sozak.get_applicant_client()
    await cabinet.command(f"{INTAKE}/accounts/me/contact", {"email": OWN_ADDRESS, "language": "en"})
    return newcomer


@pytest.fixture
async def earlier_mail_sent(citizen: Citizen) -> None:
    await citizen.read_mail()


async def give_code(filing: ApplicationDriver, **fields: Any) -> Json:
    """Issue a code at Karaganda's counter and return the receipt."""
    await filing.installation.send_ok("clerk", f"{filing.path}/password-code", {"identity_seen": True, **fields})
    return await get_receipt(filing)


async def get_receipt(filing: ApplicationDriver) -> Json:
    return dict(await filing.installation.get("clerk", f"{filing.path}/receipt"))


async def find_offers(filing: ApplicationDriver, official: str) -> dict[str, Json]:
    return {offer["name"]: offer for offer in await filing.installation.get(official, f"{filing.path}/commands")}


async def run_offer(filing: ApplicationDriver, official: str, name: str) -> None:
    offer = (await find_offers(filing, official))[name]
    await filing.installation.send_ok(official, offer["href"], {"request": offer["item"]})


async def list_cases(cabinet: Client) -> set[str]:
    return {item["id"] for item in (await cabinet.get(f"{CABINET}/applications"))["items"]}


async def list_changes(cabinet: Client) -> list[str]:
    """Return the kinds of the account's notices, newest first."""
    return [notice["change"] for notice in (await cabinet.get(f"{INTAKE}/accounts/me/security"))["notices"]]


async def list_security_log(installation: Installation, account: str) -> list[str]:
    pool = installation.system.nodes["intake"].store.pool
    return [row["kind"] for row in await pool.fetch("select kind from security_log where subject = $1", account)]


class TestAccountInUseElsewhere:
    @pytest.mark.usefixtures("earlier_mail_sent")
    @pytest.mark.parametrize("as_representative", [True, exhaustive_case(False)])
    async def test_one_clerk_replaces_neither_password_nor_name_and_the_holder_is_told(
        self, installation: Installation, citizen: Citizen, as_representative: bool
    ) -> None:
        filing = await citizen.register_in_karaganda(as_representative=as_representative)
        receipt = await give_code(filing, representative=as_representative)
        assert (await citizen.enter_receipt_code(receipt, CLERKS_PASSWORD)).json()["code"] == "code-not-confirmed"
        account = await citizen.get_own_account()
        assert (account["name"], account["email"]) == (citizen.sozak.applicant.name, OWN_ADDRESS)
        assert (await list_changes(await citizen.log_in()))[0] == "code-requested"
        assert "A counter asked for a code" in dict(await citizen.read_mail())[OWN_ADDRESS]
        assert await citizen.read_mail() == []
        assert "code-requested" in await list_security_log(installation, account["account"])

    @pytest.mark.usefixtures("earlier_mail_sent")
    async def test_second_official_confirms_a_code_which_still_opens_only_that_office(
        self, installation: Installation, citizen: Citizen
    ) -> None:
        filing = await citizen.register_in_karaganda()
        receipt = await give_code(filing)
        [task] = [
            t for t in await installation.get("head", f"{INTAKE}/counter-requests") if t["application"] == filing.id
        ]
        assert task["number"] == receipt["number"]
        for official, kinds in (("head", ["account-code"]), ("clerk", [])):
            groups = await installation.get(official, f"{INTAKE}/current-work")
            assert [one["kind"] for one in groups if task["id"] in [item["id"] for item in one["items"]]] == kinds
        path, body = f"{filing.path}/counter-requests/confirmations", {"request": task["id"]}
        assert "confirm-code" not in await find_offers(filing, "clerk")
        await installation.send_refused("clerk", path, body, code="second-official-must-confirm", status=403)
        sozak_head = installation.make_client(
            None, AccountRoleGrant(role=Role.HEAD, provider=citizen.sozak.stage.provider_code)
        )
        await installation.send_refused(sozak_head, path, body, code="not-your-provider", status=403)
        await run_offer(filing, "head", "confirm-code")
        assert (await citizen.enter_receipt_code(receipt, NEW_PASSWORD)).is_success
        cabinet = await citizen.log_in(NEW_PASSWORD)
        assert await list_cases(cabinet) == {filing.id}
        assert (await cabinet.get(f"{INTAKE}/accounts/me"))["email"] is None
        assert OWN_ADDRESS in {address for address, _ in await citizen.read_mail()}
        await installation.send_refused("head", path, body, code="counter-request-not-open", status=409)


class TestCabinetOpenedByAnotherOffice:
    async def test_receipt_code_opens_no_case_of_another_provider(
        self, installation: Installation, newcomer: Citizen
    ) -> None:
        filing, hidden = await newcomer.register_in_karaganda(), newcomer.sozak.application
        assert (await newcomer.enter_receipt_code(await get_receipt(filing), CLERKS_PASSWORD)).is_success
        clerk = await newcomer.log_in(CLERKS_PASSWORD)
        assert await list_cases(clerk) == {filing.id}
        await (await newcomer.sozak.stage.get_client("executor")).get(f"{INTAKE}/applications/{hidden}")
        await installation.get("head", filing.path)
        disclosures = (await clerk.get(f"{INTAKE}/accounts/me/disclosures"))["items"]
        assert {item["application"] for item in disclosures} - {None} == {filing.id}
        for path in (
            f"{CABINET}/applications/{hidden}",
            f"{CABINET}/applications/{hidden}/papers",
            f"{INTAKE}/applications/{hidden}",
            f"{INTAKE}/applications/{hidden}/receipt/paper",
        ):
            assert (await installation.send(clerk, path, method="GET")).status_code == 404, path
        assert (await installation.send(clerk, f"{INTAKE}/applications/{hidden}/withdrawal", {})).status_code == 404
        async with watch_cabinet(installation, clerk.token, application=hidden) as live:
            assert (await live.wait_closed())[0] == 4404
        async with watch_cabinet(installation, clerk.token) as live:
            first = await live.receive_frame()
            await filing.admit()
            await live.wait_for_version(first["version"] + 1)
            assert {frame["application"] for frame in live.frames} == {filing.id}
        assert newcomer.sozak.applicant.to_payload()["email"] in {address for address, _ in await newcomer.read_mail()}

    @pytest.mark.usefixtures("paper_sittings")
    async def test_counter_password_shows_no_decision_or_benefit_of_another_provider(
        self, installation: Installation
    ) -> None:
        citizen = Citizen(installation, await prepare_hardship_case(installation))
        await play_acts(citizen.sozak)
        filing, own = await citizen.register_in_karaganda(), await citizen.log_in()
        paths = [
            paper["href"]
            for service in ("commission", "expertise")
            for paper in await own.get(f"/api/{service}/v1/applications/{citizen.sozak.application}/papers")
        ]
        assert paths
        assert await own.get(f"{CABINET}/received")
        receipt = await give_code(filing)
        await run_offer(filing, "head", "confirm-code")
        await citizen.enter_receipt_code(receipt, CLERKS_PASSWORD)
        clerk = await citizen.log_in(CLERKS_PASSWORD)
        assert await clerk.get(f"{CABINET}/received") == []
        assert {(await installation.send(clerk, path, method="GET")).status_code for path in paths} <= {403, 404}

    async def test_address_given_with_a_counter_password_gets_no_mail_of_another_provider(
        self, newcomer: Citizen
    ) -> None:
        filing = await newcomer.register_in_karaganda()
        await newcomer.enter_receipt_code(await get_receipt(filing), CLERKS_PASSWORD)
        contact = {"email": "diverted@example.kz", "language": "en"}
        await (await newcomer.log_in(CLERKS_PASSWORD)).command(f"{INTAKE}/accounts/me/contact", contact)
        await newcomer.installation.wait_until_consistent(filing.account)
        work = await newcomer.installation.system.nodes["notification"].begin_unit_of_work()
        cases = [await load_case(work, application) for application in (filing.id, newcomer.sozak.application)]
        addresses = [(await load_applicant_contact(work, case)).email for case in cases]
        assert addresses == ["diverted@example.kz", newcomer.sozak.applicant.to_payload()["email"]]


class TestCasesAtTwoProviders:
    @pytest.mark.parametrize("as_representative", [False, True])
    async def test_second_code_with_the_current_password_opens_both(
        self, citizen: Citizen, as_representative: bool
    ) -> None:
        filing = await citizen.register_in_karaganda(as_representative=as_representative)
        receipt = await (give_code(filing, representative=True) if as_representative else get_receipt(filing))
        assert await list_cases(await citizen.log_in()) == {citizen.sozak.application}
        assert (await citizen.enter_receipt_code(receipt, CLERKS_PASSWORD)).status_code == 409
        assert (await citizen.enter_receipt_code(receipt, DEMO_PASSWORD)).is_success
        cabinet = await citizen.log_in()
        assert await list_cases(cabinet) == {citizen.sozak.application, filing.id}
        assert len((await cabinet.get(f"{INTAKE}/accounts/me/security"))["limited_to"]) == 2
        assert not (await citizen.enter_receipt_code(receipt, DEMO_PASSWORD)).is_success

    async def test_operators_code_opens_everything(self, installation: Installation, citizen: Citizen) -> None:
        filing = await citizen.register_in_karaganda()
        code = (await installation.operator.command(f"{INTAKE}/accounts/codes", {"number": citizen.number}))["code"]
        body = {"number": citizen.number, "code": code, "password": NEW_PASSWORD}
        await installation.send_ok(installation.make_client(), f"{INTAKE}/accounts/passwords", body)
        assert await list_cases(await citizen.log_in(NEW_PASSWORD)) == {citizen.sozak.application, filing.id}

    async def test_application_filed_online_with_the_password_stays_visible(
        self, installation: Installation, citizen: Citizen
    ) -> None:
        await installation.set_clock("2019-11-25 10:10")
        cabinet = await citizen.log_in()
        applicant = FictionalApplicant.generate_applicant(citizen.number, installation.stage.published)
        draft = await fill_draft_application(cabinet, applicant, installation.stage.published.edition)
        body = {"digest": (await cabinet.get(f"{INTAKE}/drafts/{draft}"))["digest"], "consent": True}
        await cabinet.command(f"{INTAKE}/drafts/{draft}/filing", body)
        await installation.wait_until_consistent(draft)
        assert await list_cases(cabinet) == {citizen.sozak.application, draft}

    async def test_counter_password_does_not_open_a_draft_started_by_certificate(
        self, installation: Installation, newcomer: Citizen
    ) -> None:
        filing, holder = await newcomer.register_in_karaganda(), await log_in_by_certificate(newcomer)
        draft = (await holder.command(f"{INTAKE}/drafts", {"procedure": PROCEDURE}))["id"]
        receipt = await give_code(filing)
        await run_offer(filing, "head", "confirm-code")
        await newcomer.enter_receipt_code(receipt, CLERKS_PASSWORD)
        clerk = await newcomer.log_in(CLERKS_PASSWORD)
        assert await clerk.get(f"{INTAKE}/drafts") == []
        assert (await installation.send(clerk, f"{INTAKE}/drafts/{draft}", method="GET")).status_code == 404
        assert (await clerk.command(f"{INTAKE}/drafts", {"procedure": PROCEDURE}))["id"] != draft


async def log_in_by_certificate(citizen: Citizen) -> Client:
    return await log_in_with_certificate(citizen.installation.http, citizen.number)


class TestPasswordThatAClerkChose:
    @pytest.fixture
    async def number(self, installation: Installation) -> str:
        """The IIN of a person whose first code the clerk has used herself."""
        await installation.set_clock("2019-11-25 10:10")
        person = {"number": installation.new_iin(), "name": "Асқар Бейсенов", "identity_seen": True}
        code = (await installation.send_ok("clerk", f"{INTAKE}/accounts/first-codes", person))["code"]
        body = {"number": person["number"], "code": code, "password": CLERKS_PASSWORD}
        await installation.send_ok(installation.make_client(), f"{INTAKE}/accounts/passwords", body)
        return str(person["number"])

    async def assert_voided(self, installation: Installation, number: str, session: Json) -> None:
        login = await installation.http.post(f"{INTAKE}/sessions", json={"number": number, "password": CLERKS_PASSWORD})
        renewal = await installation.http.post(f"{INTAKE}/sessions/renewals", json={"renewal": session["renewal"]})
        clerk = Client(installation.http, session["token"])
        change = await installation.send(clerk, f"{INTAKE}/accounts/me/password", {"new": "the clerk is back"})
        assert (login.status_code, renewal.status_code, change.status_code) == (401, 401, 401)
        assert "password-voided" in await list_security_log(installation, session["account"])

    async def test_certificate_login_voids_it_with_its_sessions_and_address(
        self, installation: Installation, number: str
    ) -> None:
        session = await installation.operator.session(number=number, password=CLERKS_PASSWORD)
        contact = {"email": CLERKS_ADDRESS, "language": "kk"}
        await Client(installation.http, session["token"]).command(f"{INTAKE}/accounts/me/contact", contact)
        holder = await log_in_with_certificate(installation.http, number)
        await self.assert_voided(installation, number, session)
        assert (await holder.get(f"{INTAKE}/accounts/me"))["email"] is None
        assert await list_changes(holder) == [
            "password-voided",
            "address-changed",
            "counter-password-set",
            "code-issued",
        ]
        await holder.command(f"{INTAKE}/accounts/me/password", {"new": NEW_PASSWORD})
        await log_in_with_certificate(installation.http, number)
        await installation.operator.log_in(number, NEW_PASSWORD)

    async def test_first_office_voids_it(self, installation: Installation, number: str) -> None:
        session = await installation.operator.session(number=number, password=CLERKS_PASSWORD)
        grant = {"role": "head", "provider": installation.stage.provider_code}
        await installation.operator.command(f"{INTAKE}/accounts/{session['account']}/grants", grant)
        await self.assert_voided(installation, number, session)

    async def test_changing_it_does_not_lift_its_limits(self, installation: Installation, number: str) -> None:
        clerk = await installation.operator.log_in(number, CLERKS_PASSWORD)
        await clerk.command(f"{INTAKE}/accounts/me/password", {"old": CLERKS_PASSWORD, "new": NEW_PASSWORD})
        again = await installation.operator.log_in(number, NEW_PASSWORD)
        limits = [(await login.get(f"{INTAKE}/accounts/me/security"))["limited_to"] for login in (clerk, again)]
        assert limits[0]
        assert limits[0] == limits[1]


@pytest.mark.usefixtures("earlier_mail_sent")
async def test_holder_is_told_when_the_operator_sets_address_and_password(
    installation: Installation, citizen: Citizen
) -> None:
    account = (await citizen.get_own_account())["account"]
    path = f"{INTAKE}/accounts/{account}"
    await installation.operator.command(f"{path}/contact", {"email": "operator@example.kz", "language": "en"})
    await installation.operator.command(f"{path}/password", {"password": NEW_PASSWORD})
    told = sorted(text.splitlines()[0] for address, text in await citizen.read_mail() if address == OWN_ADDRESS)
    assert told == ["A new e-mail address was entered in your account.", "A new password was set for your account."]
    assert "password-set" in await list_security_log(installation, account)
    holder = await log_in_by_certificate(citizen)
    await holder.command(f"{INTAKE}/accounts/me/password", {"new": "my own once more"})
    await citizen.log_in("my own once more")


class TestPasswordFromBeforeVersionOne:
    """Karaganda's clerk has used the receipt, and entered an address that the applicant's case in Sozak now uses too."""

    DIVERTED = "diverted@example.kz"

    @pytest.fixture
    async def filing(self, newcomer: Citizen, monkeypatch: pytest.MonkeyPatch) -> ApplicationDriver:
        async def store(work: UnitOfWork, account: Account, password: str, _: tuple[str, ...]) -> None:
            await store_password(work, account, password, None)

        monkeypatch.setattr(redeeming, "_store_password_set_with_clerk_code", store)
        filing = await newcomer.register_in_karaganda()
        await newcomer.enter_receipt_code(await get_receipt(filing), CLERKS_PASSWORD)
        clerk = await newcomer.log_in(CLERKS_PASSWORD)
        await clerk.command(f"{INTAKE}/accounts/me/contact", {"email": self.DIVERTED, "language": "en"})
        assert await list_cases(clerk) == {filing.id, str(newcomer.sozak.application)}
        return filing

    async def restart_and_read_addresses(self, citizen: Citizen, filing: ApplicationDriver) -> list[str | None]:
        """Return the addresses for Karaganda and Sozak. None stands for the one in the application."""
        installation = citizen.installation
        for _ in range(2):
            await update_accounts_of_earlier_releases(installation.system.nodes["intake"])
        await installation.wait_until_consistent(filing.account)
        work = await installation.system.nodes["notification"].begin_unit_of_work()
        cases = [await load_case(work, application) for application in (filing.id, citizen.sozak.application)]
        addresses = [(await load_applicant_contact(work, case)).email for case in cases]
        return [
            None if one == case.registered.applicant.email.text else one
            for one, case in zip(addresses, cases, strict=True)
        ]

    async def replace_password(self, citizen: Citizen, filing: ApplicationDriver) -> None:
        receipt = await give_code(filing)
        await run_offer(filing, "head", "confirm-code")
        assert (await citizen.enter_receipt_code(receipt, NEW_PASSWORD)).is_success

    @pytest.mark.parametrize("is_replaced_after_1_0", [False, True])
    async def test_next_start_limits_it_and_every_such_address_to_the_clerks_office(
        self, newcomer: Citizen, filing: ApplicationDriver, monkeypatch: pytest.MonkeyPatch, is_replaced_after_1_0: bool
    ) -> None:
        if is_replaced_after_1_0:
            monkeypatch.undo()
        await self.replace_password(newcomer, filing)
        contact = {"email": OWN_ADDRESS, "language": "en"}
        await (await newcomer.log_in(NEW_PASSWORD)).command(f"{INTAKE}/accounts/me/contact", contact)
        assert await self.restart_and_read_addresses(newcomer, filing) == [OWN_ADDRESS, None]
        assert await list_cases(await newcomer.log_in(NEW_PASSWORD)) == {filing.id}
        work = await newcomer.installation.system.nodes["notification"].begin_unit_of_work()
        cases = [await load_case(work, application) for application in (filing.id, newcomer.sozak.application)]
        assert [await can_notify_applicant_online(work, case) for case in cases] == [True, False]

    async def test_address_keeps_its_own_office_when_another_office_replaces_the_password(
        self, newcomer: Citizen, filing: ApplicationDriver
    ) -> None:
        async def replace_in_sozak(work: UnitOfWork) -> str:
            account = await load_account_by_id(work, UUID(filing.account))
            scope = CounterScope(offices=("sozak-social",), key=uuid4())
            await store_password(work, account, NEW_PASSWORD, IdentifiedBy.COUNTER, scope)
            await save_account(work, account)
            return ""

        await newcomer.installation.system.nodes["intake"].execute_command(replace_in_sozak, SYSTEM_ACTOR)
        assert await self.restart_and_read_addresses(newcomer, filing) == [self.DIVERTED, None]
        assert (await newcomer.get_own_account(NEW_PASSWORD))["email"] is None

    async def test_address_is_cancelled_if_the_receipt_was_annulled(
        self, newcomer: Citizen, filing: ApplicationDriver
    ) -> None:
        async def annul(work: UnitOfWork) -> str:
            account = await load_account_by_id(work, UUID(filing.account))
            account.disown_application(UUID(filing.id))
            await save_account(work, account)
            return ""

        await newcomer.installation.system.nodes["intake"].execute_command(annul, SYSTEM_ACTOR)
        assert await self.restart_and_read_addresses(newcomer, filing) == [None, None]
        assert (await (await log_in_by_certificate(newcomer)).get(f"{INTAKE}/accounts/me"))["email"] is None

    async def test_holder_who_got_full_access_keeps_the_address(
        self, newcomer: Citizen, filing: ApplicationDriver, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        await log_in_by_certificate(newcomer)
        monkeypatch.undo()
        await self.replace_password(newcomer, filing)
        assert await self.restart_and_read_addresses(newcomer, filing) == [self.DIVERTED] * 2
