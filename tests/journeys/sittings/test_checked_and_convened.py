"""From the document check to the roll call: what the applicant sees when a sitting is put off or has no quorum."""

from tests.journeys.filing import (
    COMMISSION,
    NOTIFICATION,
    SITTING_STARTS_AT,
    create_admitted_application,
    create_convened_sitting,
    create_registered_application,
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
        queue = await installation.get("executor", f"{NOTIFICATION}/queues/executor", limit=200)
        work = next(w for w in queue["items"] if w["application"] == filing.id)
        assert (work["step"], work["due"], work["overdue"]) == ("convene", "2019-11-27T18:30:00+06:00", False)

    async def test_refusal_ends_the_case_with_ground_and_reasons(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await filing.refuse()
        state = await filing.get_cabinet_state()
        assert state["status"]["code"] == "refused"
        assert state["result"]["ground"] == "The package of documents is incomplete"
        assert state["result"]["reasons"] == "Топтамада бизнес-жоспардың сметасы жоқ."
        await installation.send_refused("executor", f"{filing.path}/admission", {}, code="case-ended", status=409)

    async def test_no_step_can_come_before_the_one_that_it_follows(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        body = {"at": format_karaganda_time("2019-11-25 10:05")}
        problem = await installation.send_refused(
            "executor", f"{filing.path}/admission", body, code="before-its-ground", status=422
        )
        assert problem["paragraph"] == "§5.2"
        assert "10:05" in problem["detail"]  # the stated time
        assert "10:10" in problem["detail"]  # the time of the registration
        await installation.wait_until_consistent(filing.id)
        starts_at, path = format_karaganda_time(SITTING_STARTS_AT), f"{COMMISSION}/sittings"
        agenda = {"body": installation.stage.body, "starts_at": starts_at, "place": "3", "agenda": [filing.id]}
        problem = await installation.send_refused("executor", path, agenda, code="step-not-open-yet", status=409)
        assert "Checking the documents" in problem["detail"]


class TestPostponedSitting:
    async def test_postponing_to_a_date_keeps_the_application_on_the_agenda(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation)
        convened = await sitting.applications[0].get_cabinet_state()
        assert convened["sitting"]["starts_at"] == "2019-12-03T10:00:00+06:00"
        await installation.set_clock("2019-11-28 10:00")
        request = {"starts_at": format_karaganda_time("2019-12-05 10:00"), "reason": "Зал бос емес."}
        await installation.send_ok("executor", f"{sitting.path}/postponement", request)
        state = await sitting.applications[0].get_cabinet_state()
        assert state["sitting"]["starts_at"] == "2019-12-05T10:00:00+06:00"
        assert [o["step"] for o in state["open"]] == ["sit"]
        assert await sitting.applications[0].get_event_standings("ApplicationScheduled") == ["fell", "stands"]

    async def test_postponing_without_a_date_reopens_the_agenda_step(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation)
        await installation.send_ok(
            "executor", f"{sitting.path}/postponement", {"starts_at": None, "reason": "Зал бос емес."}
        )
        state = await sitting.applications[0].get_cabinet_state()
        assert ([o["step"] for o in state["open"]], state["reopened"], state["sitting"]) == (
            ["convene"],
            ["convene"],
            None,
        )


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


class TestRollCall:
    async def test_two_of_five_are_no_quorum_so_the_agenda_opens_again(self, installation: Installation) -> None:
        sitting = await (await create_convened_sitting(installation)).call_roll(("chair", "member-1"))
        details = await sitting.get_details()
        assert (details["quorum"], details["state"]) == (False, "no-quorum")
        state = await sitting.applications[0].get_cabinet_state()
        assert ([o["step"] for o in state["open"]], state["reopened"]) == (["convene"], ["convene"])
        assert "unscheduled-no-quorum" in [m["template"] for m in state["messages"]]
        await installation.send_refused(
            "secretary",
            f"{sitting.applications[0].agenda_item_api_path}/note",
            {"note": "…"},
            code="not-on-agenda",
            status=409,
        )
