"""Tests of how intake publishes procedures and calendars."""

import json
from pathlib import Path

import pytest

from services.intake.main import publish_calendars, publish_editions
from shared.calendar import rules
from shared.calendar.calendar import get_calendar_data_version
from shared.procedure.editions import load_all_editions
from tests.intake.intake_client import IDEAS_PROCEDURE, IntakeClient

COUNT_EDITIONS_SQL = "select count(*) from events where type = 'EditionPublished'"


class TestWhenEditionsArePublished:
    async def test_publishing_the_same_editions_again_changes_nothing(self, counter: IntakeClient) -> None:
        before = await counter.node.store.pool.fetchval(COUNT_EDITIONS_SQL)
        await publish_editions(counter.node, load_all_editions().values())
        assert await counter.node.store.pool.fetchval(COUNT_EDITIONS_SQL) == before == len(load_all_editions())

    async def test_anyone_reads_a_procedure_with_its_contradictions(self, counter: IntakeClient) -> None:
        data = (await counter.client.get(f"/api/intake/v1/procedures/{IDEAS_PROCEDURE}")).json()
        assert data["edition"] == load_all_editions()[IDEAS_PROCEDURE].digest
        assert data["in_force"] is True
        assert "contract-start" in [c["code"] for c in data["procedure"]["contradictions"]]

    async def test_procedure_list_shows_what_is_in_force_on_a_given_day(self, counter: IntakeClient) -> None:
        # In force from 10 August 2019.
        lines = (await counter.client.get("/api/intake/v1/procedures", params={"on": "2019-08-09"})).json()
        assert {line["in_force"] for line in lines if line["code"] == IDEAS_PROCEDURE} == {False}

    async def test_procedure_list_has_short_name_provider_and_total_time_limit(self, counter: IntakeClient) -> None:
        lines = (await counter.client.get("/api/intake/v1/procedures")).json()
        (line,) = [line for line in lines if line["code"] == IDEAS_PROCEDURE]
        values = [line[name]["ru"] for name in ("short", "provider_title", "total")]
        assert values == ["Грант на новую бизнес-идею", "Акимат Карагандинской области", "29 рабочих дней"]

    async def test_procedure_details_list_documents_and_steps(self, counter: IntakeClient) -> None:
        data = (await counter.client.get(f"/api/intake/v1/procedures/{IDEAS_PROCEDURE}")).json()
        power_of_attorney = next(d for d in data["documents"] if d["code"] == "power-of-attorney")
        assert (power_of_attorney["required"], power_of_attorney["hint"]["ru"]) == (
            False,
            "Если документы сдаёт не сам заявитель",
        )
        values = {name: data["steps"][1][name] for name in ("who", "term", "paragraph")}
        assert (values["who"]["en"], values["term"]["en"], values["paragraph"]) == (
            "executor",
            "2 working days",
            "§5.2",
        )

    async def test_unknown_procedure_returns_404(self, counter: IntakeClient) -> None:
        assert (await counter.client.get("/api/intake/v1/procedures/karaganda-2019/none")).status_code == 404


class TestWhenCalendarsArePublished:
    async def publish_and_read_events(self, counter: IntakeClient) -> list[dict[str, object]]:
        await publish_calendars(counter.node)
        rows = await counter.node.store.read_stream("intake:kz-2015")
        return [json.loads(row.data) for row in rows]

    async def test_calendar_release_is_published_once(self, counter: IntakeClient) -> None:
        [calendar_event] = await self.publish_and_read_events(counter)
        assert (calendar_event["release"], calendar_event["replaces"], calendar_event["corrected"]) == (
            get_calendar_data_version("kz-2015"),
            None,
            {},
        )
        assert await self.publish_and_read_events(counter) == [calendar_event]

    async def test_calendar_changes_are_published_with_their_sources(
        self, counter: IntakeClient, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
    ) -> None:
        [first] = await self.publish_and_read_events(counter)
        overlay = tmp_path / "calendar.yaml"
        overlay.write_text(
            "kz-2015: {revision: 2, confirmed: {2025: {until: 2025-12-31, source: no. 1}},"
            " corrections: [{day: 2025-01-03, working: false, source: no. 2}]}"
        )
        changed = rules.apply_calendar_overlay_file(rules.load_all_calendar_rules(), overlay)
        for module in ("services.intake.regulations.edition.calendars", "shared.calendar.calendar"):
            monkeypatch.setattr(f"{module}.get_calendar_rules", changed.__getitem__)
        _, calendar_event = await self.publish_and_read_events(counter)
        assert (calendar_event["release"], calendar_event["replaces"]) == (
            get_calendar_data_version("kz-2015"),
            first["release"],
        )
        assert (calendar_event["confirmed"], calendar_event["corrected"]) == (
            {"2025": "no. 1"},
            {"2025-01-03": "no. 2"},
        )
