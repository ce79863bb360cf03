"""Unit tests of the application aggregate's rules and of project form validation."""

from datetime import UTC, datetime
from uuid import UUID, uuid4

import pytest

from services.intake.cases.application.domain import Application
from services.intake.cases.application.project import build_stored_form_answers, check_form_answers
from services.intake.cases.application.refusals import RegistrationFieldNotFound
from services.intake.cases.application.registration import (
    StoredApplicant,
    StoredApplicationRegistration,
    StoredFiledDocument,
    StoredFormAnswers,
)
from shared.contracts.personal import Personal
from shared.procedure.editions import PublishedEdition

EVENT_TIME = datetime(2019, 11, 26, 4, tzinfo=UTC)
PERSON = uuid4()


def make_application() -> Application:
    personal_fields = {
        name: Personal(person=PERSON, text=text)
        for name, text in {
            "number": "900101300017",
            "name": "Асқар",
            "phone": "+77015550123",
            "email": "a@b.kz",
        }.items()
    }
    application = Application(
        application=uuid4(),
        registration=StoredApplicationRegistration(
            happened_at=EVENT_TIME,
            number="KRG/2019/000001",
            edition="0" * 64,
            procedure="karaganda-2019/new-business-ideas",
            provider="karaganda-region",
            channel="paper",
            applicant=StoredApplicant(
                kind="entrepreneur", account=PERSON, person=PERSON, language="kk", **personal_fields
            ),
            project=StoredFormAnswers(title="Наубайхана", kind_of_activity="Нан пісіру", amount="3000000.00"),
            documents=(
                StoredFiledDocument(code="business-plan", digest="a" * 64),
                StoredFiledDocument(code="identity", sheets=1),
            ),
        ),
        consent=True,
    )
    application.collect_events()
    return application


def collect_event_names(application: Application) -> list[str]:
    return [type(event).__name__ for event in application.collect_events()]


class TestRegisteredApplication:
    def test_admitting_records_an_admitted_event(self) -> None:
        application = make_application()
        application.admit_application("check", EVENT_TIME, None)
        assert collect_event_names(application) == ["AdmittedAfterDocumentCheck"]

    def test_correction_records_the_old_and_new_value(self) -> None:
        application = make_application()
        application.correct_registration_field("applicant.name", "Асқар Бейсенов", "misspelt", EVENT_TIME)
        [corrected] = application.collect_events()
        assert isinstance(corrected, Application.RegistrationFieldCorrected)
        assert (corrected.was.text, corrected.now.text) == ("Асқар", "Асқар Бейсенов")
        assert application.fields["applicant.name"] == "Асқар Бейсенов"

    def test_correcting_to_the_current_value_records_nothing(self) -> None:
        application = make_application()
        application.correct_registration_field("project.title", "Наубайхана", "misspelt", EVENT_TIME)
        assert collect_event_names(application) == []

    def test_absent_field_cannot_be_corrected(self) -> None:
        with pytest.raises(RegistrationFieldNotFound):
            make_application().correct_registration_field("representative.name", "Дана", "misspelt", EVENT_TIME)

    def test_second_withdrawal_request_is_ignored_while_the_first_is_pending(self) -> None:
        application = make_application()
        application.request_withdrawal("cabinet", EVENT_TIME, already_pending=False)
        application.request_withdrawal("cabinet", EVENT_TIME, already_pending=True)
        assert collect_event_names(application) == ["ApplicantAskedToWithdraw"]

    def test_application_keeps_the_digests_of_its_scans(self) -> None:
        assert make_application().digests == ("a" * 64,)


class TestExecutorReassignment:
    def test_assigning_the_same_executor_again_changes_nothing(self) -> None:
        executor = uuid4()
        application = self._make_assigned_application(executor)
        application.assign_executor(executor, EVENT_TIME)
        assert collect_event_names(application) == []

    def test_open_assignment_step_may_name_the_same_executor_again(self) -> None:
        executor = uuid4()
        application = self._make_assigned_application(executor)
        application.assign_executor(executor, EVENT_TIME, step_is_open=True)
        assert collect_event_names(application) == ["ExecutorAppointed"]

    def _make_assigned_application(self, executor: UUID) -> Application:
        application = make_application()
        application.assign_executor(executor, EVENT_TIME)
        application.collect_events()
        return application


class TestProjectFormValidation:
    def test_amount_must_be_numeric_even_if_the_form_has_no_rule_for_it(
        self, procedures: dict[str, PublishedEdition]
    ) -> None:
        procedure = procedures["karaganda-2019/infrastructure"].edition.procedure
        open_to_all = procedure.form.model_copy(update={"project": {"required": ["title", "amount"]}})
        answers = {"title": "Наубайхана", "amount": "many"}
        [refusal] = check_form_answers(procedure.model_copy(update={"form": open_to_all}), answers)
        assert [(pointer, rule) for pointer, rule, _ in refusal.schema_violations] == [("/project/amount", "pattern")]

    def test_procedure_specific_form_fields_are_stored(self, procedures: dict[str, PublishedEdition]) -> None:
        procedure = procedures["karaganda-2019/infrastructure"].edition.procedure
        answers = {"title": "Су құбыры", "object": "Су құбыры, 3 км", "amount": "100.50"}
        assert list(check_form_answers(procedure, answers)) == []
        project = build_stored_form_answers(answers)
        assert (project.kind_of_activity, project.other) == (None, {"object": "Су құбыры, 3 км"})
        assert project.as_flat_form_answers() == answers

    @pytest.mark.parametrize("amount", ["0", "-1", "1.5", "a million", "1e6"])
    def test_an_amount_is_tenge_with_two_decimals_or_none(
        self, procedures: dict[str, PublishedEdition], amount: str
    ) -> None:
        procedure = procedures["karaganda-2019/new-business-ideas"].edition.procedure
        [refusal] = check_form_answers(procedure, {"title": "a", "kind_of_activity": "b", "amount": amount})
        assert [(pointer, rule) for pointer, rule, _ in refusal.schema_violations] == [("/project/amount", "pattern")]

    def test_form_error_lists_each_missing_field(self, procedures: dict[str, PublishedEdition]) -> None:
        procedure = procedures["karaganda-2019/new-business-ideas"].edition.procedure
        [refusal] = check_form_answers(procedure, {"title": "a"})
        missing = {(pointer, rule) for pointer, rule, _ in refusal.schema_violations}
        assert missing == {("/project/amount", "required"), ("/project/kind_of_activity", "required")}
