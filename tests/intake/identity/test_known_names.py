"""Tests of registering an application for an IIN that is known under another name."""

from tests.intake.intake_client import IntakeClient, applicant_body, package_body


async def test_other_name_is_refused_until_it_is_confirmed(counter: IntakeClient) -> None:
    first = package_body(applicant=applicant_body(name="Үлгіова Гүлнар"))
    assert (await counter.post("/applications", first)).is_success
    documents = [{**document, "sheets": 77} for document in first["documents"]]
    second = package_body(applicant=applicant_body(name="Образцов Пётр"), documents=documents)
    [error] = (await counter.post("/applications", second)).json()["errors"]
    assert (error["pointer"], error["code"]) == ("/applicant/name", "name-not-confirmed")
    assert (await counter.post("/applications", second | {"same_person": True})).is_success
