"""Tests of registering an application for an IIN that is known under another name."""

import pytest

from tests.intake.intake_client import IntakeClient, applicant_body, package_body


@pytest.mark.parametrize("confirmation", [{"same_person": True}, pytest.param({}, marks=pytest.mark.exhaustive)])
async def test_other_name_is_refused_on_request_until_it_is_confirmed(
    counter: IntakeClient, confirmation: dict[str, bool]
) -> None:
    first = package_body(applicant=applicant_body(name="Үлгіова Гүлнар"), same_person=False)
    assert (await counter.post("/applications", first)).is_success
    documents = [{**document, "sheets": 77} for document in first["documents"]]
    second = package_body(applicant=applicant_body(name="Образцов Пётр"), documents=documents)
    [error] = (await counter.post("/applications", second | {"same_person": False})).json()["errors"]
    assert (error["pointer"], error["code"]) == ("/applicant/name", "name-not-confirmed")
    assert (await counter.post("/applications", second | confirmation)).is_success
