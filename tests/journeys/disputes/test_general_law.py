"""The general law in whole cases of 2026. The dates are worked out from articles 91 and 92 of the Code."""

import json
import re
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

import pytest

from reglament.client.client import Client
from services.notification.mail.notices import compose_email_to_applicant
from services.notification.settings import MailSettings
from shared.case.disputes.complaint_period import find_contestable_decision
from shared.contracts.intake import ActPapersPublished
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.published import build_subject_id_for_legal_act
from shared.documents.templates import BUILT_IN_TEMPLATES_DIR
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.procedure.editions import PublishedEdition
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.disputes.short_cases import (
    REGISTRATION,
)
from tests.journeys.downloads import download_case_file
from tests.journeys.installation import Installation
from tests.journeys.other_procedures import EXTRACT_ACTS, StepwiseDriver
from tests.journeys.paper_sittings import hold_sittings_on_paper
from tests.journeys.successors import build_heard_refusal
from tests.support.law_today import HARDSHIP_ACTS, build_grant, build_hardship, build_short_hardship, prepare_case

HIGHER_BODY = {"kk": "Облыстық басқарма", "ru": "Областное управление", "en": "The region's department"}
HEARD_REFUSAL = build_heard_refusal("not-as-required")
GRANT = {"do": "determine", "at": "2026-03-11 10:00", "outcome": "granted", "what": "low-income"}
NOTICE = {"do": "notify", "at": "2026-03-12 10:00"}


async def publish_papers(work: UnitOfWork, published: PublishedEdition, templates: dict[str, str]) -> str:
    provider, subject = (
        published.edition.procedure.provider.code,
        build_subject_id_for_legal_act(published.edition.act.code),
    )
    owner, text = derive_provider_encryption_key_id(provider), json.dumps({"complaints": {"to": HIGHER_BODY}})
    await work.load_stream_version_before_append(subject)
    await work.load_person_keys([owner])
    requisites = {provider: Personal(person=owner, text=text)}
    work.record_integration_event(
        subject, ActPapersPublished(happened_at=work.now, templates=templates, requisites=requisites)
    )
    return subject


async def prepare_with_papers(
    installation: Installation,
    published: PublishedEdition,
    *acts: dict[str, Any],
    templates: dict[str, str] | None = None,
) -> StepwiseDriver:
    """Publish the higher body and these templates, in place of the earlier ones, and return a driver for a new case."""
    case = await prepare_case(installation, published, acts)
    publish = partial(publish_papers, published=published, templates=templates or {})
    await installation.system.nodes["intake"].execute_command(publish, SYSTEM_ACTOR)
    await installation.wait_until_consistent(build_subject_id_for_legal_act(published.edition.act.code))
    return case


async def play_decision(
    installation: Installation, *acts: dict[str, Any], templates: dict[str, str] | None = None
) -> StepwiseDriver:
    published = build_short_hardship("law")
    case = await prepare_with_papers(installation, published, REGISTRATION, *acts, NOTICE, templates=templates)
    await case.play_all_actions()
    await installation.wait_until_consistent(case.application)
    return case


async def list_documents(applicant: Client, case: StepwiseDriver) -> dict[str, str]:
    paths = [f"/api/{api}/v1/applications/{case.application}/papers" for api in ("commission", "cabinet")]
    return {document["kind"]: document["href"] for path in paths for document in await applicant.get(path)}


async def read_pdf(installation: Installation, reader: Client, href: str) -> str:
    response = await installation.send(reader, href, method="GET")
    assert response.status_code == 200, response.text
    return extract_pdf_text(response.content)


@pytest.fixture(scope="module")
async def refused_case(installation: Installation) -> StepwiseDriver:
    """A case that was refused after a sitting and a message from its applicant. Its tests only read it."""
    case = await prepare_with_papers(installation, build_hardship("law"), *HARDSHIP_ACTS, *HEARD_REFUSAL, NOTICE)
    hold_sittings_on_paper(case)
    await case.play_until("sign-protocol")
    path = f"/api/intake/v1/applications/{case.application}/messages"
    await installation.send_ok(await case.get_applicant_client(), path, {"text": "Қашан шешесіздер?"})
    await case.play_all_actions()
    await installation.wait_until_consistent(case.application)
    return case


@pytest.mark.typesets
async def test_refusal_names_its_ground_and_says_where_and_by_when_to_complain(
    installation: Installation, refused_case: StepwiseDriver
) -> None:
    case = refused_case
    applicant = await case.get_applicant_client()
    href = await list_documents(applicant, case)
    for kind, last_day in (("refusal", "11.06.2026"), ("notice", "12.06.2026")):
        text = await read_pdf(installation, applicant, href[kind])
        for expected in ("не отвечают требованиям", "статья 19-1, пункт 2, подпункт 2", HIGHER_BODY["ru"], last_day):
            assert expected in text, kind
    work = await installation.system.nodes["notification"].begin_unit_of_work()
    notice = UUID(href["notice"].split("/")[-2])
    email = await compose_email_to_applicant(work, MailSettings(host="127.0.0.1"), case.application, notice)
    assert email is not None
    for expected in ("19-1-бап", HIGHER_BODY["kk"], "12.06.2026"):
        assert expected in email.get_content()
    remedies = (await applicant.get(f"/api/intake/v1/applications/{case.application}"))["remedies"]
    assert remedies["complain_by"] == "2026-06-12"
    assert HIGHER_BODY[applicant.language] in remedies["higher_body"]
    assert "Жақтап – 5" in await read_pdf(installation, applicant, href["protocol-annex"])
    assert "protocol" not in href
    files = await download_case_file(installation, applicant, case)
    titles = [name[3:] for name in files]
    for expected in ("Refusal with its reasons.pdf", "Part of the protocol about this case.pdf", "Receipt.pdf"):
        assert expected in titles
    assert (
        files[next(name for name in files if "Refusal" in name)]
        == (await installation.send(applicant, href["refusal"], method="GET")).content
    )


@pytest.mark.parametrize(
    ("kind", "call", "last_day"),
    [
        ("refusal", "// #remedies()", "2026-09-14"),
        ("notice", "", "2026-09-14"),
        ("refusal", "#remedies()", "2026-06-12"),
    ],
)
@pytest.mark.typesets
async def test_own_template_without_the_note_gives_six_months(
    installation: Installation, kind: str, call: str, last_day: str
) -> None:
    built_in = (BUILT_IN_TEMPLATES_DIR / f"{kind}.typ").read_text()
    template, count = re.subn(r"^#.*closing\(\).*$", call, built_in, flags=re.MULTILINE)
    assert count == 1
    case = await play_decision(installation, *HEARD_REFUSAL, templates={f"papers/{kind}.typ": template})
    shown = await (await case.get_applicant_client()).get(f"/api/intake/v1/applications/{case.application}")
    assert shown["remedies"]["complain_by"] == last_day


@pytest.mark.typesets
async def test_grant_and_its_stop_say_how_to_complain(installation: Installation) -> None:
    case = await play_decision(installation, GRANT)
    applicant = await case.get_applicant_client()
    href = await list_documents(applicant, case)
    for kind in ("decision", "notice"):
        text = await read_pdf(installation, applicant, href[kind])
        assert HIGHER_BODY["ru"] in text
        assert "обратиться снова" not in text
    stop = {"ground": "moved-away", "since": "2026-03-12"}
    executor = await case.stage.get_client("executor")
    await installation.send_ok(executor, f"/api/commission/v1/entitlements/{case.application}/stop", stop)
    await installation.wait_until_consistent(case.application)
    messages = (await applicant.get(f"/api/cabinet/v1/applications/{case.application}"))["messages"]
    assert "12.06.2026" in next(message["text"] for message in messages if message["template"] == "grant-stopped")


@pytest.mark.typesets
async def test_chancellery_passes_up_a_file_without_the_whole_protocol_or_the_login_code(
    installation: Installation, refused_case: StepwiseDriver
) -> None:
    case = refused_case
    clerk, path = await case.stage.get_client("clerk"), f"/api/intake/v1/applications/{case.application}"
    files = await download_case_file(installation, clerk, case)
    pdfs = {name[3:]: content for name, content in files.items() if name.endswith(".pdf")}
    assert "Protocol.pdf" not in pdfs
    assert "Annex to the protocol.pdf" in pdfs
    assert "Қашан шешесіздер?" in extract_pdf_text(pdfs["Messages and objections.pdf"])
    assert files["00 Index.html"].decode().count("<a href") == len(files) - 1
    listed = await clerk.get(f"{path}/papers", scope="file")
    assert f"{path}/receipt/paper?for_file=true" in [document["href"] for document in listed]


@pytest.mark.exhaustive
@pytest.mark.parametrize(
    ("votes", "kind"), [({"in_favour": 5}, "extract"), ({"in_favour": 1, "against": 4}, "refusal")]
)
@pytest.mark.typesets
async def test_result_of_a_council_says_how_to_complain(
    installation: Installation, votes: dict[str, int], kind: str
) -> None:
    """The result is prepared on Friday 29 November 2024 and issued on Tuesday 3 December."""
    acts = json.loads(json.dumps(EXTRACT_ACTS).replace("2019", "2024"))
    acts = [act | votes if act["do"] == "decide" else act for act in acts]
    case = await prepare_case(installation, build_grant("council", "infrastructure"), acts)
    await case.play_all_actions()
    await installation.wait_until_consistent(case.application)
    applicant = await case.get_applicant_client()
    assert "28.02.2025" in await read_pdf(installation, applicant, (await list_documents(applicant, case))[kind])
    decision = find_contestable_decision(await installation.load_case("intake", case.application))
    assert decision
    assert decision.explains_complaint
    assert decision.told_at
    assert decision.told_at.date() == date(2024, 12, 3)
