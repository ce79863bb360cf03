"""Registering a package at the counter: the receipt, immediate refusals, and correcting the clerk's typing errors."""

from typing import Any

import pytest

from tests.journeys.filing import (
    INTAKE,
    PAPER_DOCUMENTS,
    build_registration_request,
    create_registered_application,
)
from tests.journeys.installation import Installation, format_karaganda_time

APPLICATIONS = f"{INTAKE}/applications"


async def register_refused(installation: Installation, body: Any, code: str, status: int = 422) -> dict[str, Any]:
    return await installation.send_refused("clerk", APPLICATIONS, body, code=code, status=status)


class TestPackageRegistration:
    async def test_receipt_lists_documents_clerk_time_and_deadlines(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        receipt = await installation.get("clerk", f"{filing.path}/receipt")
        assert receipt["number"].startswith("KRG/2019/")
        assert receipt["received_at"] == "2019-11-25T04:00:00Z"  # 10:00 at +06:00
        assert receipt["registered_by"] == installation.get_account_id("clerk")
        assert [d["code"] for d in receipt["documents"]] == [d["code"] for d in PAPER_DOCUMENTS]
        # 20 minutes from 10:00
        assert (receipt["register_by"]["due"], receipt["register_by"]["paragraph"]) == ("2019-11-25T04:20:00Z", "§5.1")
        # 29 working days from Monday 25 November: to Fri 29 that is 4; 2 December off, 3-6: 8; 9-13: 13; 16 and 17 off,
        # 18-20: 16; 23-27: 21; 30, 31: 23; 1-3 January off, Sunday 5 worked for Friday 3: 24; 6: 25; 7 off, 8-10: 28; 13: 29
        assert receipt["total"]["due"] == "2020-01-13T12:30:00Z"
        assert receipt["code"]


class TestInvalidPackage:
    @pytest.fixture(autouse=True)
    async def set_clock_to_monday(self, installation: Installation) -> None:
        await installation.set_clock("2019-11-25 10:10")

    @pytest.mark.parametrize(
        ("language", "title"),
        [
            ("kk", "Дербес деректерді өңдеуге келісім жоқ"),
            ("ru", "Нет согласия на обработку персональных данных"),
            ("en", "There is no consent to the processing of personal data"),
        ],
    )
    async def test_error_message_uses_the_requested_language(
        self, installation: Installation, language: str, title: str
    ) -> None:
        clerk = await installation.stage.get_client("clerk")
        headers = {"Accept-Language": language}
        answer = await installation.send(
            clerk, APPLICATIONS, build_registration_request(installation.new_iin(), consent=False), headers=headers
        )
        assert (answer.headers["content-language"], answer.json()["title"]) == (language, title)


class TestDuplicatePackage:
    async def test_duplicate_package_is_refused_until_the_first_case_ends(self, installation: Installation) -> None:
        first = await create_registered_application(installation)
        number = (await first.get_details())["number"]
        problem = await register_refused(installation, build_registration_request(first.number), "same-package", 409)
        assert number in problem["detail"]
        await first.refuse()
        await first.get_cabinet_state()
        again = build_registration_request(first.number, receipt=format_karaganda_time("2019-11-26 15:00"))
        assert (await installation.send_ok("clerk", APPLICATIONS, again))["id"] != first.id


class TestRegistrationCorrection:
    async def test_registration_is_corrected_and_the_old_value_is_kept(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        correction = {
            "reason": "misspelt at the counter",
            "name": "Әлия Серікқызы",
            "project": {"amount": "2500000.00"},
        }
        await installation.send_ok("clerk", f"{filing.path}/corrections", correction)
        details = await filing.get_details()
        assert (details["applicant"]["name"], details["project"]["amount"]) == ("Әлия Серікқызы", "2500000.00")
        assert [(c["field"], c["was"], c["now"]) for c in details["corrections"]] == [
            ("applicant.name", "Алия Серікқызы", "Әлия Серікқызы"),
            ("project.amount", "3000000.00", "2500000.00"),
        ]
        state = await filing.get_cabinet_state()
        [message_text] = [m["text"] for m in state["messages"] if m["template"] == "registration-corrected"]
        assert "applicant." not in message_text
        assert await filing.get_open_steps() == ["check"]  # a correction reopens no step
