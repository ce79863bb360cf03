"""The experts' filed conclusion, its documents and its readers."""

import json
from typing import Any
from unittest.mock import AsyncMock

import pytest

from services.expertise import conclusion_reading
from shared.contracts.intake import ActPapersPublished
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.published import build_subject_id_for_legal_act
from tests.documents.pdf_text import extract_pdf_text
from tests.expertise.driver import EXECUTOR, HEAD, INSTITUTE_HEAD, ExpertiseDriver


async def publish_requisites(expertise: ExpertiseDriver, parties: dict[str, Any]) -> None:
    text = Personal(person=derive_provider_encryption_key_id(expertise.provider), text=json.dumps(parties))
    await expertise.vault.create_key(text.person)
    event = ActPapersPublished(happened_at=expertise.clock.at, templates={}, requisites={expertise.provider: text})
    await expertise.deliver_event("intake", build_subject_id_for_legal_act("shymkent-2019"), event, text.person)


async def test_filed_conclusion_text_matches_its_digest(expertise: ExpertiseDriver) -> None:
    application = await expertise.create_concluded_project()
    [conclusion] = (await expertise.get_json(INSTITUTE_HEAD, f"/expertises/{application}"))["conclusions"]
    assert (conclusion["number"], conclusion["intact"], conclusion["corrects"]) == (1, True, None)


@pytest.mark.typesets
async def test_letterhead_keeps_the_institutes_name_at_signing(expertise: ExpertiseDriver) -> None:
    await publish_requisites(expertise, {"national-institute": {"name": dict.fromkeys(("kk", "ru", "en"), "QAZTECH")}})
    application = await expertise.create_concluded_project()
    await publish_requisites(expertise, {})
    for paper in ("paper", "copy/paper"):
        response = await expertise.get_ok(HEAD, f"/applications/{application}/conclusions/1/{paper}")
        assert "QAZTECH" in extract_pdf_text(response.content)


async def test_applicant_cannot_read_the_conclusion_before_the_decision(expertise: ExpertiseDriver) -> None:
    applicant = application = await expertise.create_concluded_project()
    for listing in ("conclusions", "papers"):
        assert await expertise.get_json(applicant, f"/applications/{application}/{listing}") == []


async def test_archive_leaves_out_a_conclusion_whose_author_was_not_warned(
    expertise: ExpertiseDriver, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = f"/applications/{await expertise.create_concluded_project()}/papers"
    monkeypatch.setattr(conclusion_reading, "_was_written_for_applicant", AsyncMock(return_value=False))
    assert [paper["kind"] for paper in await expertise.get_json(EXECUTOR, path)] == ["conclusion"]
    assert await expertise.get_json(EXECUTOR, f"{path}?scope=file") == []
