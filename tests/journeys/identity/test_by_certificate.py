"""An installation with `signatures: eds`: every signature uses a certificate, and documents can be verified offline."""

import re
from io import StringIO
from pathlib import Path

import pytest
from rich.console import Console
from typer.testing import CliRunner

from reglament.cli import app
from reglament.demo import signing
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.people import DEMO_USERS
from reglament.embedded import demo_commands
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from shared.documents.embedded_signatures import verify_embedded_signatures
from tests.documents.pdf_text import extract_pdf_text
from tests.eds.keys import BIN
from tests.journeys.example_cases import PORTAL_CASES, play_and_compare
from tests.journeys.identity.signed_documents import (
    assert_portal_case_is_signed,
    count_valid_signatures,
    download_signed_documents,
    require_certificates,
)
from tests.journeys.installation import Installation
from tests.journeys.social_assistance import play_acts
from tests.support.variations import exhaustive_case
from tests.support.whole_system import PROCEDURE


@pytest.fixture(autouse=True)
def certificates_only(installation: Installation, monkeypatch: pytest.MonkeyPatch) -> None:
    require_certificates(installation, monkeypatch)


async def prepare_example_case(installation: Installation, code: str, name: str) -> ExampleCaseDriver:
    published, example_case = load_example_case(code, name)
    stage = await installation.get_stage(code, parse_local_time(example_case.acts[0].at, published.edition.act.zone))
    return ExampleCaseDriver(stage, example_case, by_certificate=True)


@pytest.mark.exhaustive
@pytest.mark.parametrize(("code", "name"), PORTAL_CASES, ids=str)
@pytest.mark.typesets
async def test_portal_case_matches_its_example_case_and_its_result_is_signed(
    installation: Installation, code: str, name: str
) -> None:
    """In CI, `test_sensitive_data.py` checks one of these cases before it erases the applicant."""
    case = await prepare_example_case(installation, code, name)
    await play_and_compare(case.stage.published, case.example_case, case)
    await assert_portal_case_is_signed(case, name)


@pytest.mark.parametrize(
    ("code", "signed"),
    [
        exhaustive_case("sozak-2015/hardship", ("report", "income", "decision", "notice")),
        ("sozak-2015/memorial-days", ("decision",)),
    ],
)
@pytest.mark.typesets
async def test_reports_and_decisions_of_single_officials_are_signed(
    installation: Installation, code: str, signed: tuple[str, ...]
) -> None:
    case = await prepare_example_case(installation, code, "granted")
    await case.play_all_actions()
    assert count_valid_signatures(await download_signed_documents(case)).items() >= dict.fromkeys(signed, 1).items()


@pytest.mark.typesets
async def test_home_visit_and_income_reports_are_signed(installation: Installation) -> None:
    case = await prepare_example_case(installation, "sozak-2015/hardship", "granted")
    await play_acts(case, until="convene")
    executor = await case.stage.get_client("executor")
    papers = await executor.get(f"/api/expertise/v1/applications/{case.application}/papers")
    reports = {paper["kind"]: (await executor.file(paper["href"]))[1] for paper in papers}
    assert count_valid_signatures(reports) == {"report": 1, "income": 1}


async def test_first_demo_case_signs_with_certificates_and_is_printed_to_its_end(installation: Installation) -> None:
    """This installation accepts no other signatures, so the demo case would be interrupted otherwise."""
    terminal = StringIO()
    await demo_commands._play_initial_example_case(installation.url, installation.home, Console(file=terminal))
    printed = terminal.getvalue().strip()
    assert "06.12.2019 10:00  ✓ " in printed  # the chair approves the protocol
    assert printed.endswith("The contract is concluded")


@pytest.mark.exhaustive
@pytest.mark.typesets
async def test_counter_and_portal_give_the_same_events_cabinet_and_documents(installation: Installation) -> None:
    """The only difference is the application form, which we generate only if it was filled in on the portal."""
    _, example_case = load_example_case(PROCEDURE, "portal-refused")
    cases = [
        ExampleCaseDriver(installation.stage, example_case.model_copy(update={"channel": way}), by_certificate=True)
        for way in ("paper", "portal")
    ]
    results = []
    for case in cases:
        state = await case.play_all_actions()
        await installation.wait_until_consistent(case.application)
        loaded_case, papers = (
            await installation.load_case("intake", case.application),
            await download_signed_documents(case),
        )
        steps = sorted(
            (f.body.name(), f.step.step, f.step.outcome, f"{f.at:%F %R}") for f in loaded_case.events.values() if f.step
        )
        filed = loaded_case.registered.project, [document.code for document in loaded_case.registered.documents]
        cabinet_summary = (
            state["status"]["code"],
            [(action["code"], action["due_at"][:16]) for action in state["actions"]],
        )
        refusal = re.sub(
            r"[0-9A-Za-f/-]{12,}", "", extract_pdf_text(papers["refusal"])
        )  # without numbers, codes, digests
        results.append((steps, filed, cabinet_summary, papers.keys() - {"application"}, refusal))
    assert results[0] == results[1]


@pytest.mark.typesets
async def test_signers_must_use_their_own_key_and_documents_show_signatures(
    installation: Installation, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    case = await prepare_example_case(installation, PROCEDURE, "granted")
    (tmp_path / "r.yaml").write_text(f"providers: {{{case.stage.provider_code}: {{provider: {{bin: '{BIN}'}}}}}}")
    monkeypatch.setenv("REGLAMENT_REQUISITES", str(tmp_path / "r.yaml"))
    for act in case.example_case.acts:
        await installation.set_clock(act.at)
        if act.do == "sign-protocol":
            await _sign_protocol_with_dissent(installation, case)
            continue
        if act.party == "provider":
            await _check_head_cannot_use_personal_key(installation, case)
        await case.perform_action(act)
    papers = await download_signed_documents(case)
    assert count_valid_signatures(papers) == {"protocol": len(case.present), "notice": 1, "contract": 2}
    assert "ЭЦП; с особым мнением" in extract_pdf_text(papers["protocol"])
    assert "на бумаге; скан" in extract_pdf_text(papers["contract"])
    (tmp_path / "contract.pdf").write_bytes(papers["contract"])
    checked = CliRunner().invoke(app, ["paper", "check", str(tmp_path / "contract.pdf")])
    assert checked.exit_code == 0
    assert not verify_embedded_signatures(papers["contract"].replace(b"%PDF-1.7", b"%PDF-1.6", 1)).covers_pages
    assert (
        f"✓ {DEMO_USERS['head'].name.upper()}, «Көрсетілім» ЖШС: signed by GOST, not revoked on 12.12.2019"
        in checked.output
    )


async def _sign_protocol_with_dissent(installation: Installation, case: ExampleCaseDriver) -> None:
    at, deputy = f"/api/commission/v1/sittings/{case.sitting}/protocol", await case.stage.get_client("deputy")
    protocol, path = await deputy.get(at), f"{at}/signatures"
    request = {"digest": protocol["digest"]}
    assert (await installation.send_refused(deputy, path, request, code="signature-needed", status=409))[
        "text"
    ] == protocol["text"]
    signed_by_chair = await signing.add_signature(deputy, DEMO_USERS["chair"].number, path, request)
    await installation.send_refused(deputy, path, signed_by_chair, code="other-iin", status=422)
    signed_by_deputy = await signing.add_signature(
        deputy, DEMO_USERS["deputy"].number, path, {**request, "dissent": "Келіспеймін."}
    )
    await installation.send_refused(
        deputy, path, {**signed_by_deputy, "dissent": "Келісемін."}, code="signature-broken", status=422
    )
    for _ in range(2):
        await installation.send_ok(deputy, path, signed_by_deputy)
    for member in {signer["member"] for signer in protocol["signers"]} - {case.stage.accounts["deputy"]}:
        await case.sittings.sign_or_record_absence(member, protocol["digest"])


async def _check_head_cannot_use_personal_key(installation: Installation, case: ExampleCaseDriver) -> None:
    at, head = f"/api/commission/v1/contracts/{case.application}", await case.stage.get_client("head")
    contract = await head.get(at)
    signature = await signing.request_signature(installation.http, contract["text"], iin=DEMO_USERS["head"].number)
    request = {"party": "provider", "digest": contract["digest"], "signature": signature}
    assert (
        BIN
        in (await installation.send_refused(head, f"{at}/signatures", request, code="other-bin", status=422))["detail"]
    )
