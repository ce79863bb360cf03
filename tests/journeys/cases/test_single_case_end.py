"""Concurrent commands in two disconnected services, one of which ends the case, must result in exactly one end.

While the links are cut, no service sees another's new events. Afterwards every service and the cabinet derive the same
end from the events.
"""

import asyncio
from contextlib import AbstractAsyncContextManager
from datetime import datetime

import pytest

from tests.journeys.filing import (
    ApplicationDriver,
    create_approved_sitting,
    create_convened_sitting,
    create_decided_sitting,
    create_discussed_sitting,
    create_registered_application,
    take_granted_application,
)
from tests.journeys.installation import CASE_SERVICES, Installation, Json
from tests.journeys.transports import ALSO_OVER_KAFKA_IF_EXHAUSTIVE


async def assert_single_end(installation: Installation, filing: ApplicationDriver) -> str:
    """Assert that the same event ended the case in every service and in the cabinet, and return that event's name."""
    state: Json = await filing.get_cabinet_state()
    assert state["result"], [(e["event"], e["standing"]) for e in state["timeline"]]
    cabinet_end = {
        (state["result"]["event"], state["result"]["outcome"], datetime.fromisoformat(state["result"]["at"]))
    }
    cases = [await installation.load_case(service, filing.id) for service in CASE_SERVICES]
    ends = [case.progress.ended for case in cases if case.progress.ended]
    assert len(ends) == len(cases)
    assert len({end.ending_event.id for end in ends}) == 1
    assert {(e.ending_event.name, e.outcome, e.at.replace(microsecond=0)) for e in ends} == cabinet_end
    assert [case.progress.open_steps for case in cases] == [()] * len(cases)
    explicit_ends = [f for f in cases[0].events.values() if f.body.ends and f not in cases[0].progress.late_events]
    assert len(explicit_ends) <= 1
    return str(state["result"]["event"])


def cut_links(installation: Installation) -> AbstractAsyncContextManager[None]:
    return installation.system.links.cut()


class TestApplicationRefusedByIntake:
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_refusal_racing_with_a_withdrawal_ends_the_case_once(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await installation.wait_until_consistent(filing.id)
        await installation.set_clock("2019-11-26 15:00")
        refusal = {"ground": "incomplete-package", "reasons": "Смета жоқ."}
        executor = await installation.stage.get_client("executor")
        async with cut_links(installation):
            answers = await asyncio.gather(
                installation.send(executor, f"{filing.path}/refusal", refusal),
                installation.send(filing.applicant, f"{filing.path}/withdrawal", {}),
            )
        # a refusal ends the case only on notification, so a request after it is recorded and declined
        assert (answers[0].status_code in (200, 409), answers[1].status_code) == (True, 200)
        refused = answers[0].status_code == 200
        assert await assert_single_end(installation, filing) == (
            "ApplicantNotified" if refused else "ApplicationWithdrawn"
        )

    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_refused_application_cannot_be_scheduled_while_links_are_cut(
        self, installation: Installation
    ) -> None:
        filing = await create_registered_application(installation)
        await installation.wait_until_consistent(filing.id)
        async with cut_links(installation):
            await filing.refuse()
            agenda = {"body": installation.stage.body, "starts_at": "2019-12-03T10:00:00+06:00", "place": "3"}
            body = {**agenda, "agenda": [filing.id]}
            path = "/api/commission/v1/sittings"
            await installation.send_refused("executor", path, body, code="step-not-open-yet", status=409)
        assert await assert_single_end(installation, filing) == "ApplicantNotified"


class TestApplicationWithdrawnByIntake:
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_withdrawal_racing_with_the_admission_ends_the_case_once(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await installation.wait_until_consistent(filing.id)
        await installation.set_clock("2019-11-26 15:00")
        executor = await installation.stage.get_client("executor")
        async with cut_links(installation):
            await asyncio.gather(
                installation.send(executor, f"{filing.path}/admission", {}),
                installation.send(filing.applicant, f"{filing.path}/withdrawal", {}),
            )
        # granted by intake before the admission, or by the commission after it
        assert await assert_single_end(installation, filing) == "ApplicationWithdrawn"


class TestApplicationWithdrawnByTheCommission:
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_withdrawal_that_arrives_before_the_vote_closes_ends_the_case(
        self, installation: Installation
    ) -> None:
        sitting = await create_discussed_sitting(installation)
        filing = sitting.applications[0]
        await installation.wait_until_consistent(filing.id)
        async with cut_links(installation):
            await filing.withdraw()
            await sitting.vote(dict.fromkeys(sitting.present, "for"))
        assert await assert_single_end(installation, filing) == "ApplicationWithdrawn"

    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_withdrawal_that_arrives_after_the_vote_closed_is_declined(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation)
        filing = sitting.applications[0]
        await sitting.vote(dict.fromkeys(sitting.present, "for"))
        await installation.wait_until_consistent(filing.id)
        async with cut_links(installation):
            await filing.withdraw()
            await sitting.decide()
        # the order in the custodian's event store decides; the applicant learns of the option to decline the contract
        state = await filing.get_cabinet_state()
        templates = [m["template"] for m in state["messages"]]
        assert (state["result"], "withdrawal-declined-contract" in templates) == (None, True)
        offers = await filing.applicant.get(f"{filing.path}/commands")
        assert [bool(offer["caution"]) for offer in offers if offer["name"] == "withdraw"] == [True]
        await sitting.draft_protocol()
        await sitting.sign("member-1", "member-2")
        await sitting.approve()
        for is_told in (False, True):
            if is_told:
                await filing.notify_applicant()
            before = await filing.get_open_steps()
            await filing.withdraw()
            assert await filing.get_open_steps() == before
        case = await installation.load_case("intake", filing.id)
        assert [event.name for event in case.events.values()].count("WithdrawalDeclined") == 3
        await installation.send_ok(filing.applicant, f"{filing.contract_path}/decline", {})
        assert await assert_single_end(installation, filing) == "ContractDeclined"

    @pytest.mark.exhaustive
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_withdrawal_racing_with_a_registration_correction_ends_the_case_once(
        self, installation: Installation
    ) -> None:
        filing = (await create_convened_sitting(installation)).applications[0]
        await installation.wait_until_consistent(filing.id)
        await filing.withdraw()
        async with cut_links(installation):
            await installation.send(
                await installation.stage.get_client("clerk"),
                f"{filing.path}/corrections",
                {"reason": "misspelt", "name": "Әлия"},
            )
        assert await assert_single_end(installation, filing) == "ApplicationWithdrawn"


class TestApplicantNotifiedOfARefusal:
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_refusal_notice_racing_with_a_withdrawal_ends_the_case_once(self, installation: Installation) -> None:
        sitting = await create_approved_sitting(installation, "against")
        [filing] = sitting.applications
        await installation.wait_until_consistent(filing.id)
        async with cut_links(installation):
            await filing.notify_applicant()
            await filing.withdraw()
        assert await assert_single_end(installation, filing) == "ApplicantNotified"
        state = await filing.get_cabinet_state()
        assert (state["status"]["code"], state["open"]) == ("refused", [])
        assert state["result"]["protocol"] == (await sitting.get_protocol())["number"]
        assert state["result"]["reasons"] == "Шарттарға сәйкестігі талқыланды."
        await installation.send_refused("head", filing.contract_path, method="GET", code="not-found", status=404)


class TestContractDeclined:
    @pytest.mark.exhaustive
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_declined_contract_racing_with_a_withdrawal_ends_the_case_once(
        self, installation: Installation
    ) -> None:
        filing = await take_granted_application(installation)
        await installation.wait_until_consistent(filing.id)
        async with cut_links(installation):
            await installation.send_ok(filing.applicant, f"{filing.contract_path}/decline", {})
            await installation.send_ok("clerk", f"{filing.path}/withdrawal", {})
        assert await assert_single_end(installation, filing) == "ContractDeclined"

    @pytest.mark.exhaustive
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_decline_racing_with_the_last_signature_ends_the_case_once(self, installation: Installation) -> None:
        filing = await take_granted_application(installation)
        for party in ("provider", "applicant"):
            await filing.sign_contract(party)
        await installation.wait_until_consistent(filing.id)
        request = {"party": "financial-agency", "digest": (await filing.get_contract())["digest"]}
        agency = await installation.stage.get_client("agency")
        async with cut_links(installation):
            answers = await asyncio.gather(
                installation.send(filing.applicant, f"{filing.contract_path}/decline", {}),
                installation.send(agency, f"{filing.contract_path}/signatures", request),
            )
        assert sorted(a.status_code for a in answers) == [200, 409]
        declined = answers[0].status_code == 200
        assert await assert_single_end(installation, filing) == ("ContractDeclined" if declined else "ContractSigned")


class TestContractSigned:
    @pytest.mark.exhaustive
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_last_signature_racing_with_a_withdrawal_ends_the_case_once(self, installation: Installation) -> None:
        filing = await take_granted_application(installation)
        for party in ("provider", "financial-agency"):
            await filing.sign_contract(party)
        await installation.wait_until_consistent(filing.id)
        async with cut_links(installation):
            await filing.sign_contract("applicant")
            await filing.withdraw()
        assert await assert_single_end(installation, filing) == "ContractSigned"


class TestCaseClosed:
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_closure_racing_with_signature_and_withdrawal_ends_the_case_once(
        self, installation: Installation
    ) -> None:
        filing = await take_granted_application(installation)
        for party in ("provider", "applicant"):
            await filing.sign_contract(party)
        await installation.wait_until_consistent(filing.id)
        await installation.set_clock("2019-12-25 09:00")
        request = {"party": "financial-agency", "digest": (await filing.get_contract())["digest"]}
        agency, head = await installation.stage.get_client("agency"), await installation.stage.get_client("head")
        async with cut_links(installation):
            answers = await asyncio.gather(
                installation.send(head, f"{filing.contract_path}/closure", {"reason": "Мерзімі өтті."}),
                installation.send(agency, f"{filing.contract_path}/signatures", request),
                installation.send(filing.applicant, f"{filing.path}/withdrawal", {}),
            )
        assert [a.status_code for a in answers[:2]].count(200) == 1
        closed = answers[0].status_code == 200
        assert await assert_single_end(installation, filing) == ("CaseClosed" if closed else "ContractSigned")


class TestDecisionThatDoesNotEndTheCase:
    @pytest.mark.exhaustive
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_withdrawal_requested_while_links_are_cut_is_answered_once(self, installation: Installation) -> None:
        sitting = await create_decided_sitting(installation)
        filing = sitting.applications[0]
        await installation.wait_until_consistent(filing.id)
        async with cut_links(installation):
            await filing.withdraw()
            await filing.withdraw()
            await sitting.draft_protocol()
        await filing.get_cabinet_state()
        case = await installation.load_case("intake", filing.id)
        names = sorted(f.name for f in case.events.values() if f.name.startswith("Withdrawal"))
        assert names == ["WithdrawalDeclined", "WithdrawalRequested"]
        assert case.progress.ended is None
