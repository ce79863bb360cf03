"""From the document check to the start of the sitting: agenda, convocations, postponing, cancelling, moving, new
members.
"""

from tests.journeys.filing import (
    COMMISSION,
    NOTIFICATION,
    SITTING_STARTS_AT,
    appoint,
    convene_sitting,
    create_admitted_application,
    create_convened_sitting,
    create_registered_application,
    form_separate_body,
)
from tests.journeys.installation import Installation, format_karaganda_time


class TestDocumentCheck:
    async def test_admission_opens_the_agenda_step_and_sends_a_notice(self, installation: Installation) -> None:
        filing = await create_admitted_application(installation)
        state = await filing.get_cabinet_state()
        # one working day from the check, Tuesday 26: Wednesday 27
        open_steps = [(o["step"], o["role"], o["due"], o["paragraph"]) for o in state["open"]]
        assert open_steps == [("convene", "executor", "2019-11-27T18:30:00+06:00", "§5.3")]
        notice = next(e for e in state["timeline"] if e["event"] == "ApplicantNotified")
        assert (notice["role"], notice["outcome"], notice["paragraph"]) == ("system", "admitted", "§5.2")

    async def test_refusal_ends_the_case_with_ground_and_reasons(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await filing.refuse()
        state = await filing.get_cabinet_state()
        assert state["status"]["code"] == "refused"
        assert state["result"]["ground"] == "The package of documents is incomplete"
        assert state["result"]["reasons"] == "Топтамада бизнес-жоспардың сметасы жоқ."
        await installation.send_refused("executor", f"{filing.path}/admission", {}, code="case-ended", status=409)

    async def test_check_dated_before_the_registration_is_refused(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        body = {"at": format_karaganda_time("2019-11-25 10:05")}
        problem = await installation.send_refused(
            "executor", f"{filing.path}/admission", body, code="before-its-ground", status=422
        )
        assert problem["paragraph"] == "§5.2"
        assert "10:05" in problem["detail"]  # the stated time
        assert "10:10" in problem["detail"]  # the time of the registration

    async def test_application_cannot_be_scheduled_before_the_check(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        agenda = {
            "body": installation.stage.body,
            "starts_at": format_karaganda_time(SITTING_STARTS_AT),
            "place": "3",
            "agenda": [filing.id],
        }
        path = f"{COMMISSION}/sittings"
        await filing.get_cabinet_state()
        problem = await installation.send_refused("executor", path, agenda, code="step-not-open-yet", status=409)
        assert "Checking the documents" in problem["detail"]


class TestConvening:
    async def test_one_sitting_takes_several_applications(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation, 3)
        details = await sitting.get_details()
        assert [i["application"] for i in details["items"]] == [f.id for f in sitting.applications]
        assert details["state"] == "scheduled"
        for filing in sitting.applications:
            state = await filing.get_cabinet_state()
            assert state["sitting"]["starts_at"] == "2019-12-03T10:00:00+06:00"
            assert [o["step"] for o in state["open"]] == ["sit"]

    async def test_member_is_invited_and_reminded_the_day_before(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation)
        await installation.wait_until_consistent(sitting.id)

        async def get_letter_templates() -> list[str]:
            read = await installation.get("member-1", f"{NOTIFICATION}/letters", limit=200)
            return [x["template"] for x in read["items"] if x["sitting"] == sitting.id]

        await installation.set_clock("2019-12-02 09:59")
        assert await get_letter_templates() == ["convocation"]
        await installation.set_clock("2019-12-02 10:00")
        assert await get_letter_templates() == ["convocation-reminder", "convocation"]

    async def test_sitting_in_the_past_is_refused(self, installation: Installation) -> None:
        filing = await create_admitted_application(installation)
        agenda = {
            "body": installation.stage.body,
            "starts_at": format_karaganda_time("2019-11-26 09:00"),
            "place": "3",
            "agenda": [filing.id],
        }
        await installation.send_refused(
            "executor", f"{COMMISSION}/sittings", agenda, code="sitting-not-ahead", status=422
        )


class TestPostponedSitting:
    async def test_postponing_to_a_date_keeps_the_application_on_the_agenda(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation)
        await installation.set_clock("2019-11-28 10:00")
        request = {"starts_at": format_karaganda_time("2019-12-05 10:00"), "reason": "Зал бос емес."}
        await installation.send_ok("executor", f"{sitting.path}/postponement", request)
        state = await sitting.applications[0].get_cabinet_state()
        assert state["sitting"]["starts_at"] == "2019-12-05T10:00:00+06:00"
        assert [o["step"] for o in state["open"]] == ["sit"]
        assert await sitting.applications[0].get_event_standings("ApplicationScheduled") == ["fell", "stands"]

    async def test_postponing_without_a_date_reopens_the_agenda_step(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation)
        await installation.set_clock("2019-11-28 10:00")
        await installation.send_ok(
            "executor", f"{sitting.path}/postponement", {"starts_at": None, "reason": "Зал бос емес."}
        )
        state = await sitting.applications[0].get_cabinet_state()
        assert ([o["step"] for o in state["open"]], state["reopened"], state["sitting"]) == (
            ["convene"],
            ["convene"],
            None,
        )
        again = await convene_sitting(installation, *sitting.applications, at="2019-11-28 11:00")
        assert await again.applications[0].get_open_steps() == ["sit"]
        roll = {"present": [installation.get_account_id("chair")]}
        await installation.send_refused("secretary", f"{sitting.path}/roll-call", roll, code="sitting-over", status=409)


class TestCancelledSitting:
    async def test_cancelling_reopens_the_agenda_step_of_every_application(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation, 2)
        await installation.send_ok("executor", f"{sitting.path}/cancellation", {"reason": "Қарантин."})
        for filing in sitting.applications:
            state = await filing.get_cabinet_state()
            assert [o["step"] for o in state["open"]] == ["convene"]
            assert "unscheduled-cancelled" in [m["template"] for m in state["messages"]]
            undone = [e["standing"] for e in state["timeline"] if e["event"] == "ApplicationUnscheduled"]
            assert undone == ["undid"]
        assert (await sitting.get_details())["state"] == "cancelled"


class TestItemLeavesAgenda:
    async def test_removing_an_item_reopens_only_that_application(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation, 2)
        off, stays = sitting.applications
        await installation.send_ok("executor", f"{off.agenda_item_api_path}/removal")
        assert (await off.get_open_steps(), await stays.get_open_steps()) == (["convene"], ["sit"])

    async def test_moving_an_item_voids_the_steps_of_the_first_sitting(self, installation: Installation) -> None:
        first, second = await create_convened_sitting(installation), await create_convened_sitting(installation)
        moved = first.applications[0]
        await first.call_roll()
        await first.discuss()
        assert await moved.get_open_steps() == ["decide"]
        await installation.send_ok("executor", f"{moved.agenda_item_api_path}/transfer", {"sitting": second.id})
        state = await moved.get_cabinet_state()
        assert ([o["step"] for o in state["open"]], state["reopened"]) == (["sit"], ["sit"])
        assert state["sitting"]["id"] == second.id
        assert await moved.get_event_standings("SittingHeld") == ["fell"]
        assert await moved.get_event_standings("ApplicationScheduled") == ["fell", "stands"]


class TestNewMember:
    async def test_new_member_is_invited_at_once_and_no_step_reopens(self, installation: Installation) -> None:
        body = await form_separate_body(installation, ["chair", "member-1"])
        sitting = await create_convened_sitting(installation, body=body)
        before = (await sitting.applications[0].get_cabinet_state())["version"]
        await appoint(installation, body, "member-3", since="2019-11-28")
        details = await sitting.get_details()
        assert installation.get_account_id("member-3") in details["composition"]["members"]
        assert (await installation.get("member-3", f"{COMMISSION}/convocations/{sitting.id}"))["read"]
        state = await sitting.applications[0].get_cabinet_state()
        assert (state["version"], [o["step"] for o in state["open"]], state["reopened"]) == (before, ["sit"], [])

    async def test_member_appointed_after_the_sittings_day_is_not_invited(self, installation: Installation) -> None:
        body = await form_separate_body(installation, ["chair", "member-1"])
        sitting = await create_convened_sitting(installation, body=body)
        await appoint(installation, body, "member-3", since="2019-12-04")
        assert installation.get_account_id("member-3") not in (await sitting.get_details())["composition"]["members"]


class TestTheQueues:
    async def test_show_what_is_open_to_the_role_that_has_to_do_it(self, installation: Installation) -> None:
        filing = await create_admitted_application(installation)
        await filing.get_cabinet_state()
        queue = await installation.get("executor", f"{NOTIFICATION}/queues/executor", limit=200)
        work = next(w for w in queue["items"] if w["application"] == filing.id)
        assert (work["step"], work["due"], work["overdue"]) == ("convene", "2019-11-27T18:30:00+06:00", False)
