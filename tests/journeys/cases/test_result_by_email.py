"""An applicant who asks for it gets the very file of the result by e-mail (Karaganda §13.6)."""

import pytest

from reglament.demo.login import log_in_with_certificate
from services.notification.mail.notices import compose_email_to_applicant
from services.notification.mail.result_rules import get_result_mail_state, list_case_events_of_type
from shared.contracts.result_mail import ResultCopyOrdered
from shared.documents import result_copies
from tests.journeys.downloads import download
from tests.journeys.filing import (
    CABINET,
    INTAKE,
    NOTIFICATION,
    create_registered_application,
)
from tests.journeys.installation import Installation, parse_karaganda_time
from tests.journeys.result_mail import (
    MAIL_SETTINGS,
    build_result_mail_path,
    compose_result_email,
    list_attachments,
    mail_server,  # noqa: F401 - a fixture
)
from tests.journeys.successors import Chain, build_heard_refusal
from tests.journeys.transports import ALSO_OVER_KAFKA_IF_EXHAUSTIVE
from tests.support import law_today

REGISTRATION = {"do": "register", "at": "2026-03-02 10:10"}


@ALSO_OVER_KAFKA_IF_EXHAUSTIVE
@pytest.mark.usefixtures("mail_server")
async def test_refusal_is_attached_as_it_is_downloaded(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(result_copies, "MAX_FILE_BYTES_PER_EVENT", 9000)
    filing = await create_registered_application(installation)
    await installation.wait_until_consistent(filing.id)
    await installation.send_ok(filing.applicant, build_result_mail_path(filing.id), {})
    channels = f"{CABINET}/applications/{filing.id}/channels"
    assert (await filing.applicant.get(channels))["result_by_email"] == "asked"
    await filing.refuse()
    mail = await compose_result_email(installation, filing.id)
    assert mail["To"] == "aliya@example.kz"
    assert list_attachments(mail) == {"refusal": await download(filing.applicant, f"{filing.path}/refusal/paper")}

    # An order that is still unsent after a week has failed.
    case = await installation.load_case("notification", filing.id)
    days = ("2019-12-03 14:00", "2019-12-03 16:00")
    assert [get_result_mail_state(case, parse_karaganda_time(day)) for day in days] == ["sending", "failed"]


@pytest.mark.usefixtures("mail_server")
class TestOtherResults:
    async def test_result_over_the_limit_is_not_attached(
        self, installation: Installation, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(result_copies, "MAX_MAILED_RESULT_MEGABYTES", 0)
        filing = await create_registered_application(installation)
        await filing.refuse()
        await installation.wait_until_consistent(filing.id)
        await installation.send_ok(filing.applicant, build_result_mail_path(filing.id), {})
        mail = await compose_result_email(installation, filing.id)
        assert "2 МБ-тан асатындықтан" in mail.get_content()

    async def test_request_that_was_taken_back_orders_nothing(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await installation.wait_until_consistent(filing.id)
        for wanted in (True, False):
            await installation.send_ok(filing.applicant, build_result_mail_path(filing.id), {"wanted": wanted})
        await filing.refuse()
        await installation.wait_until_consistent(filing.id)
        assert (await filing.applicant.get(f"{CABINET}/applications/{filing.id}/channels"))[
            "result_by_email"
        ] == "not-asked"

    async def test_refusal_that_is_cancelled_before_the_email_leaves_is_not_sent(
        self, installation: Installation
    ) -> None:
        chain = Chain(
            installation, await law_today.prepare_case(installation, law_today.build_short_hardship(), [REGISTRATION])
        )
        await chain.play(REGISTRATION, *build_heard_refusal(), {"do": "notify", "at": "2026-03-12 10:00"})
        refused = chain.application
        await installation.wait_until_consistent(refused)
        await installation.send_ok(await chain.driver.get_applicant_client(), build_result_mail_path(refused), {})
        assert list_attachments(await compose_result_email(installation, refused))
        await chain.cancel_refusal("2026-05-13 11:00")
        await installation.wait_until_consistent(refused)
        case = await installation.load_case("notification", refused)
        [order] = list_case_events_of_type(case, ResultCopyOrdered)
        work = await installation.system.nodes["notification"].begin_unit_of_work()
        assert await compose_email_to_applicant(work, MAIL_SETTINGS, refused, order.id) is None
        assert get_result_mail_state(case, work.now) == "not-asked"

    async def test_clerk_sees_only_the_address_of_the_application_in_full(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)

        async def get_shown_address() -> str:
            await installation.wait_until_consistent(filing.id)
            [command] = await installation.get("clerk", f"{NOTIFICATION}/applications/{filing.id}/commands")
            return str(command["says"][0]["value"])

        assert await get_shown_address() == "aliya@example.kz"
        contact = {"email": "serik@post.example", "language": "kk"}
        applicant = await log_in_with_certificate(installation.http, filing.number)
        await installation.send_ok(applicant, f"{INTAKE}/accounts/me/contact", contact)
        await installation.wait_until_consistent(filing.account)
        assert await get_shown_address() == "s•••@post.example"

    async def test_withdrawn_case_has_no_result(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await filing.withdraw()
        await installation.wait_until_consistent(filing.id)
        await installation.send_refused(
            filing.applicant, build_result_mail_path(filing.id), {}, code="no-result-to-mail", status=409
        )


async def test_request_needs_a_mail_server(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    await installation.wait_until_consistent(filing.id)
    await installation.send_refused(
        filing.applicant, build_result_mail_path(filing.id), {}, code="no-mail-server", status=409
    )
