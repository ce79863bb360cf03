"""Tests of the cabinet read model: independent of event order, stable across rebuilds, and free of erased personal
data.
"""

import json
import random

import pytest

from services.notification.cabinet.projections import APPLICATION_STATE_PROJECTION
from services.notification.cabinet.schemas import ApplicationStateResponse
from services.notification.notice.handlers import notify_applicant
from shared.contracts.intake import ApplicantErased
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.editions import to_published_edition
from shared.procedure.messages import MessageText
from shared.procedure.messages import load_built_in_messages as said_by_house
from shared.texts.languages import LANGUAGES, Language
from shared.web.commands import ActorContext
from tests.notification.harness import NotificationHarness
from tests.notification.story import DOCUMENT_ISSUER, ON_PAPER, CaseStory, official_caller, utc

NOW = utc(12, 9, 9)
BUILT_IN_MESSAGES = said_by_house()


class TestApprovedCase:
    @pytest.fixture(autouse=True)
    async def approved_case(self, harness: NotificationHarness, story: CaseStory) -> None:
        await harness.advance_to_approval(story)

    async def test_row_version_is_the_number_of_events(self, harness: NotificationHarness, story: CaseStory) -> None:
        row = await harness.cabinet_row(story)
        assert row is not None
        # 2 of intake, 8 of the commission, and the notice of the admission
        assert (row["version"], row["number"]) == (11, "KRG/2019/000001")

    async def test_open_step_has_its_deadline_and_explanation(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        [opened] = (await harness.cabinet_state(story, "en", NOW))["open"]
        assert (opened["step"], opened["role"], opened["role_name"]) == (
            "notify",
            "chancellery",
            "provider's chancellery",
        )
        assert (opened["since"], opened["due"]) == ("2019-12-09T10:00:00+06:00", "2019-12-10T18:30:00+06:00")
        assert (opened["paragraph"], opened["overdue"], opened["missing"]) == ("§5.7", False, [])
        assert "Due 10 December 2019, 18:30" in opened["because"]

    async def test_open_step_is_overdue_after_its_deadline_in_legal_time(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        [opened] = (await harness.cabinet_state(story, "en", utc(12, 10, 12, 31)))["open"]
        assert opened["overdue"]

    async def test_approved_case_has_six_completed_actions(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        state = await harness.cabinet_state(story)
        assert [a["code"] for a in state["actions"]] == [
            "register",
            "check",
            "convene",
            "sitting",
            "protocol",
            "signing",
        ]
        assert state["status"]["code"] == "in-progress"

    @pytest.mark.parametrize("language", LANGUAGES)
    async def test_state_matches_its_schema_in_every_language(
        self, harness: NotificationHarness, story: CaseStory, language: Language
    ) -> None:
        state = await harness.cabinet_state(story, language, NOW)
        assert (
            ApplicationStateResponse.model_validate({**state, "version": 11}).model_dump(mode="json")["number"]
            == "KRG/2019/000001"
        )

    async def test_steps_and_deadline_reasons_are_in_the_readers_language(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        state = await harness.cabinet_state(story, "ru", NOW)
        *_, notice, contract = state["way"]
        assert (notice["title"], notice["state"], notice["due"]) == (
            "Уведомление о решении",
            "now",
            "2019-12-10T18:30:00+06:00",
        )
        assert (contract["state"], contract["term"]) == ("ahead", "10 рабочих дней")
        assert (state["open"][0]["why"][0], state["open"][0]["why"][-1]) == ("Срок: 1 рабочий день", "Основание: §5.7")

    async def test_messages_are_in_the_readers_language(self, harness: NotificationHarness, story: CaseStory) -> None:
        state = await harness.cabinet_state(story, "kk", NOW)
        assert [(m["template"], m["title"]) for m in state["messages"]] == [
            ("registered", "Өтініш тіркелді"),
            ("check-admitted", "Өтініш қарауға жіберілді"),
            ("sitting-scheduled", "Өтініш отырыстың күн тәртібіне енгізілді"),
        ]
        assert state["messages"][2]["text"] == (
            "Конкурстық комиссия өтінішіңізді отырыста қарайды."
            " Отырыс уақыты – 2019\u202fж. 5 желтоқсан, 11:00, өтетін орны – каб. 12."
        )

    async def test_messages_have_the_parameters_that_their_templates_declare(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        row = await harness.cabinet_row(story)
        messages = json.loads(row["messages"] if row else "")
        param_names = {m["template"]: m["params"].keys() - {"at"} for m in messages}
        assert param_names == {
            code: {value.partition(":")[0] for value in BUILT_IN_MESSAGES[code].values} for code in param_names
        } | {
            "registered": {"number", "receipt", "due"},  # no day for the decision: the whole case has a time limit
            "check-admitted": {
                "number",
                "body",
                "protocol",
                "protocol_day",
                "reasons",
            },  # no ground: nothing was refused
        }

    async def test_each_contradiction_is_shown_with_the_reading_in_use(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        contradiction = (await harness.cabinet_state(story, "ru", NOW))["contradictions"][0]
        assert (contradiction["code"], contradiction["in_use"]) == ("sitting-result", "starts-the-protocol")
        assert [r["value"] for r in contradiction["readings"]] == ["starts-itself", "starts-the-protocol"]

    async def test_rebuild_gives_the_same_row(self, harness: NotificationHarness, story: CaseStory) -> None:
        before = await harness.cabinet_row(story)
        rebuilt = await rebuild_read_model(Projector(APPLICATION_STATE_PROJECTION, harness.store, harness.vault))
        assert rebuilt == 1
        assert dict(await harness.cabinet_row(story) or {}) == dict(before or {})

    async def test_erasure_removes_personal_data_from_the_row(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await harness.wait_until_idle()
        await story.vault.delete_key(story.person)
        erased = ApplicantErased(happened_at=NOW)
        await story.deliver(story._build_row("intake", str(story.person), 1, erased, await story.keys()))
        row = await harness.cabinet_row(story)
        assert row is not None
        stored_json = row["state"] + row["messages"]
        assert "Алия" not in stored_json
        assert "окупится" not in stored_json
        assert row["version"] == 11


class TestCustomMessageTexts:
    @pytest.fixture(autouse=True)
    async def case_with_custom_texts(self, harness: NotificationHarness, story: CaseStory) -> CaseStory:
        edition, placeholders = story.published.edition, "{number}, {due:instant}"
        words = TrilingualName(
            kk=f"Қабылданды: {placeholders}", ru=f"Принята: {placeholders}", en=f"Taken: {placeholders}"
        )
        messages = {"registered": MessageText(title=TrilingualName(kk="Хабар", ru="Весть", en="News"), text=words)}
        procedure = edition.procedure.model_copy(update={"messages": messages})
        self.custom_story = await harness.new_story()
        self.custom_story.published = to_published_edition(RegulationEdition(act=edition.act, procedure=procedure))
        await self.custom_story.publish_edition()
        await self.custom_story.register()
        return self.custom_story

    async def test_case_uses_the_message_texts_of_its_procedure(self, harness: NotificationHarness) -> None:
        [message] = (await harness.cabinet_state(self.custom_story, "en", NOW))["messages"]
        # due in the story: 10 January 2020, 12:30 UTC, 18:30 in Karaganda
        assert (message["title"], message["text"]) == ("News", "Taken: KRG/2019/000001, 10 January 2020, 18:30")
        assert "says" not in message

    async def test_other_procedures_use_the_built_in_texts(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await story.register()
        [message] = (await harness.cabinet_state(story, "en", NOW))["messages"]
        assert message["title"] == "The application is registered"


class TestContractMessage:
    """The protocol is approved on Monday 9 December.

    Under §7.7, the notice of the decision opens the contract for signing.
    """

    @pytest.fixture(autouse=True)
    async def drawn_contract(self, harness: NotificationHarness, story: CaseStory) -> None:
        await harness.advance_to_approval(story)
        await story.draw_contract()

    async def test_contract_is_not_announced_before_the_notice(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        assert "contract-drawn" not in {m["template"] for m in (await harness.cabinet_state(story))["messages"]}

    async def test_contract_is_announced_with_the_notice_with_deadline_place_and_parties(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        harness.clock.at = utc(12, 10, 5)
        await harness.node.execute_command(
            lambda work: notify_applicant(
                work, ActorContext(official_caller()), story.application, ON_PAPER, DOCUMENT_ISSUER
            ),
            SYSTEM_ACTOR,
        )
        *_, notice, contract = (await harness.cabinet_state(story, "ru", harness.clock.at))["messages"]
        assert (notice["template"], notice["at"]) == ("approve-protocol-granted", contract["at"])
        assert notice["text"] == (
            "Принято решение удовлетворить ваше заявление. Решение принял орган: Конкурсная комиссия."
            " Протокол от 5 декабря 2019\u202fг. № 7. Номер заявления: KRG/2019/000001."
        )
        # 10 working days from 9 December, 16 and 17 were holidays: Wednesday 25 December
        assert contract["text"] == (
            "Договор можно прочитать и подписать. Срок подписания истекает: 25 декабря 2019\u202fг., 18:30."
            " Где подписать: личный кабинет или канцелярия услугодателя."
            " Стороны: Акимат Карагандинской области, финансовое агентство, заявитель."
        )


class TestNoOverallDeadline:
    async def test_registration_message_omits_a_missing_overall_deadline(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        event = story.build_registration(utc(11, 25, 4) - utc(11, 25, 4)).model_copy(update={"total_due": None})
        await story.vault.create_key(story.person)
        await story.add_event("intake", event)
        [message] = (await harness.cabinet_state(story, "ru", NOW))["messages"]
        assert message["text"] == (
            "Мы приняли ваши документы 25 ноября 2019\u202fг., 10:00. Номер вашего заявления – KRG/2019/000001."
        )


class TestEventOrder:
    async def test_state_does_not_depend_on_the_order_of_arrival(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        harness.clock.at = NOW
        await story.register()
        await story.admit()
        await harness.wait_until_idle()  # the notice of the admission is written here
        story.hold_back_events = True
        rows = [await story.schedule(), await story.hold_sitting(), await story.decide(), await story.draw_protocol()]
        expected = (await story.load_case("commission")).progress
        random.Random(7).shuffle(rows)
        for row in rows:
            await story.deliver(row)
            await harness.wait_until_idle()
        state = await harness.cabinet_state(story)
        assert [o["step"] for o in state["open"]] == [o.step.code for o in expected.open_steps] == ["sign-protocol"]
        assert {e["standing"] for e in state["timeline"]} == {"stands"}


class TestRefusal:
    async def test_refusal_shows_its_ground_and_reasons(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await story.refuse()
        state = await harness.cabinet_state(story, "ru", NOW)
        assert state["status"] == {"code": "refused", "title": "Отказано"}
        assert state["result"]["ground"] == "Представлен неполный пакет документов"
        assert state["messages"][-1]["text"] == (
            "Вам отказано в оказании государственной услуги. Номер заявления: KRG/2019/000001."
            " Основание: Представлен неполный пакет документов. Причины: Бизнес-план пуст."
        )
        assert state["open"] == []

    async def test_refusal_reasons_are_shown_as_erased_after_erasure(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await story.register()
        await story.refuse()
        await harness.wait_until_idle()
        await story.vault.delete_key(story.person)
        await rebuild_read_model(harness.node.read_model_projectors[0])
        state = await harness.cabinet_state(story, "kk", NOW)
        assert state["messages"][-1]["text"].endswith("Себептері: жойылған")


class TestCorrectedRegistration:
    async def test_the_corrected_values_are_shown(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await story.correct_registration("applicant.name", "Алия Сериковна")
        await story.correct_registration("project.title", "Кондитерская")
        state = await harness.cabinet_state(story)
        assert (state["applicant"]["name"], state["project"]["title"]) == ("Алия Сериковна", "Кондитерская")

    async def test_simultaneous_corrections_give_one_message_naming_all_fields(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await story.register()
        await story.correct_registration("applicant.name", "Алия Сериковна")
        await story.correct_registration("project.title", "Кондитерская")
        [_, message] = (await harness.cabinet_state(story, "ru", NOW))["messages"]
        assert message["text"].endswith("Исправлено: имя или название, название проекта.")


class TestWithdrawalRequest:
    async def test_withdrawal_request_is_shown_as_pending_until_answered(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await story.register()
        await story.admit()
        await story.schedule()
        request = await story.request_withdrawal(utc(12, 2, 5))
        assert (await harness.cabinet_state(story))["withdrawal"] == {
            "status": "asked",
            "asked_at": "2019-12-02T11:00:00+06:00",
        }
        await story.accept_withdrawal(request, utc(12, 2, 5, 1))
        state = await harness.cabinet_state(story)
        assert (state["withdrawal"], state["status"]["code"]) == (None, "withdrawn")
        assert state["messages"][-1]["template"] == "withdrawal-granted"

    async def test_declined_withdrawal_gets_a_message_even_after_the_case_ended(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await harness.advance_to_approval(story, "refused")
        request = await story.request_withdrawal(utc(12, 9, 5))
        await harness.node.execute_command(
            lambda work: notify_applicant(
                work, ActorContext(official_caller()), story.application, ON_PAPER, DOCUMENT_ISSUER
            ),
            SYSTEM_ACTOR,
        )
        await harness.wait_until_idle()
        await story.decline_withdrawal(request, utc(12, 9, 9, 1))
        state = await harness.cabinet_state(story, "en", utc(12, 9, 10))
        assert (state["status"]["code"], state["messages"][-1]["template"]) == ("refused", "withdrawal-declined")
        assert state["messages"][-1]["text"].startswith("Requested at: 9 December 2019, 11:00.")


class TestClosedCase:
    async def test_closing_reason_is_shown_until_erasure(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await story.close_case(utc(11, 26, 9), "Заявитель не пришёл.")
        assert (await harness.cabinet_state(story, "ru", NOW))["messages"][-1]["text"].endswith("Заявитель не пришёл.")
        await story.vault.delete_key(story.person)
        await rebuild_read_model(harness.node.read_model_projectors[0])
        assert (await harness.cabinet_state(story, "ru", NOW))["messages"][-1]["text"].endswith("Причина: удалено")
