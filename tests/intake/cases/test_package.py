"""Unit tests of the rule that a package is in at most one open application."""

from uuid import uuid4

import pytest

from services.intake.cases.application.commands import SubmittedDocumentInput
from services.intake.cases.application.package import DocumentPackage, compute_document_package_digest
from services.intake.cases.application.refusals import SameDocumentsAlreadyFiled

BUSINESS_PLAN = SubmittedDocumentInput(code="business-plan", digest="a" * 64)
APPLICATION_FORM = SubmittedDocumentInput(code="application-form", sheets=2)


def digest_of_package(
    *documents: SubmittedDocumentInput, number: str = "900101300017", procedure: str = "act/ideas"
) -> str:
    return compute_document_package_digest(b"secret", number, procedure, documents)


class TestPackageDigest:
    def test_package_digest_ignores_order_and_duplicates(self) -> None:
        assert (
            digest_of_package(BUSINESS_PLAN, APPLICATION_FORM)
            == digest_of_package(APPLICATION_FORM, BUSINESS_PLAN)
            == digest_of_package(APPLICATION_FORM, BUSINESS_PLAN, APPLICATION_FORM)
        )

    def test_package_digest_depends_on_documents_applicant_and_procedure(self) -> None:
        more_sheets = APPLICATION_FORM.model_copy(update={"sheets": 3})
        others = [
            digest_of_package(BUSINESS_PLAN),
            digest_of_package(BUSINESS_PLAN, more_sheets),
            digest_of_package(BUSINESS_PLAN, APPLICATION_FORM, number="900101800019"),
            digest_of_package(BUSINESS_PLAN, APPLICATION_FORM, procedure="act/innovation"),
        ]
        assert len({digest_of_package(BUSINESS_PLAN, APPLICATION_FORM), *others}) == 5

    def test_package_digest_depends_on_the_benefit_of_a_list(self) -> None:
        lists = [
            compute_document_package_digest(b"secret", "120440000014", "act/days", [APPLICATION_FORM], benefit_code)
            for benefit_code in (None, "war", "widowed")
        ]
        assert len(set(lists)) == 3


class TestPackageInUse:
    def test_package_in_use_is_refused_with_the_open_applications_number(self) -> None:
        package = DocumentPackage(
            package=digest_of_package(BUSINESS_PLAN), application=uuid4(), number="KRG/2019/000001"
        )
        with pytest.raises(SameDocumentsAlreadyFiled) as refused:
            package.require_previous_case_ended(ended=False)
        assert refused.value.params == {"number": "KRG/2019/000001"}

    def test_package_can_be_reused_after_its_case_has_ended(self) -> None:
        package, second = (
            DocumentPackage(package=digest_of_package(BUSINESS_PLAN), application=uuid4(), number="KRG/2019/000001"),
            uuid4(),
        )
        package.require_previous_case_ended(ended=True)
        package.assign_to_application(second, "KRG/2019/000002")
        assert (package.application, package.number) == (second, "KRG/2019/000002")
