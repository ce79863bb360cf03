"""Who prepares, signs, registers and reads the result of a council's decision."""

from uuid import UUID, uuid4

import pytest

from shared.contracts.intake import ApplicationAdmitted, ExecutorAssigned
from tests.commission.office import CLERK, EXECUTOR, FARIDA, HEAD, CommissionDriver
from tests.commission.providers import Provider, copy_edition, open_provider
from tests.documents.pdf_text import extract_pdf_text
from tests.support.service_driver import get_refusal

PROJECT = {"title": "Substation", "amount": "3000000.00"}


async def decide(provider: Provider, application: UUID, votes: str) -> None:
    await provider.office.deliver_step("intake", application, "check", ApplicationAdmitted, "admitted")
    sitting = await provider.convene(application)
    await provider.record_results(sitting, {"application": application, "votes": votes, "reasons": "-"})
    await provider.sign_protocol(sitting)


@pytest.fixture(scope="module")
async def shared_result(shared_office: CommissionDriver) -> tuple[Provider, str]:
    provider = await open_provider(shared_office, copy_edition("karaganda-2019/infrastructure"), "2019-11-25 10:00")
    application = await provider.register(project=PROJECT)
    await decide(provider, application, "for")
    await shared_office.post_ok(FARIDA, f"/results/{application}")
    return provider, f"/results/{application}"


@pytest.fixture
def result(shared_result: tuple[Provider, str]) -> str:
    """The path of a prepared result. Its tests only read it or are refused."""
    provider, path = shared_result
    provider.move_officials_here()
    provider.set_clock("2019-11-25 12:00")
    return path


async def test_only_the_head_signs_and_only_the_current_documents(shared_office: CommissionDriver, result: str) -> None:
    digests = {paper["paper"]: paper["digest"] for paper in (await shared_office.get_json(CLERK, result))["papers"]}
    by_clerk = await shared_office.post(CLERK, f"{result}/signature", papers=digests)
    assert get_refusal(by_clerk) == (403, "not-your-provider")
    of_others = await shared_office.post(HEAD, f"{result}/signature", papers={**digests, "extract": "0" * 64})
    assert get_refusal(of_others) == (409, "papers-changed")


async def test_result_cannot_be_registered_before_it_is_signed(shared_office: CommissionDriver, result: str) -> None:
    assert get_refusal(await shared_office.post(CLERK, f"{result}/registration")) == (409, "step-not-open-yet")


async def test_secretary_of_another_body_cannot_read_the_result(shared_office: CommissionDriver, result: str) -> None:
    other = uuid4()
    shared_office.grants[other] = shared_office.grants[FARIDA]
    assert get_refusal(await shared_office.get(other, result)) == (403, "not-your-body")
    assert (await shared_office.get_json(FARIDA, result))["outcome"] == "granted"


async def test_result_cannot_be_prepared_twice(shared_office: CommissionDriver, result: str) -> None:
    assert get_refusal(await shared_office.post(FARIDA, result)) == (409, "already-done")


@pytest.mark.typesets
async def test_refusal_without_a_signing_step_is_signed_by_the_official_who_prepares_it(
    shared_office: CommissionDriver,
) -> None:
    office = shared_office
    provider = await open_provider(office, copy_edition("shymkent-2019/infrastructure"), "2020-02-17 10:00")
    await office.name_official(EXECUTOR, "Ерлан Сағатов")
    application = await provider.register(project=PROJECT)
    await office.deliver_step("intake", application, "assign", ExecutorAssigned, executor=EXECUTOR)
    await decide(provider, application, "against")
    await office.post_ok(EXECUTOR, f"/results/{application}")
    await office.post_ok(EXECUTOR, f"/results/{application}/issue", channel="paper")
    text = extract_pdf_text((await office.get_ok(HEAD, f"/results/{application}/papers/refusal")).content)
    assert ("Ерлан Сағатов" in text, text.count("Подписано:")) == (True, 1)
