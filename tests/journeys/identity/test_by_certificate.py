"""An installation with `signatures: eds`: every signature uses a certificate, and documents can be verified offline."""

import re
from dataclasses import replace
from io import StringIO
from pathlib import Path

import pytest
from rich.console import Console
from typer.testing import CliRunner

from reglament.cli import app
from reglament.client.papers import SERVICES
from reglament.demo import signing
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.people import DEMO_USERS, EXPERT_USERNAMES
from reglament.embedded import demo_commands
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from shared.documents.embedded_signatures import verify_embedded_signatures
from shared.eds.evidence import DigitalSignatureEvidence
from tests.documents.pdf_text import extract_pdf_text
from tests.eds.keys import BIN
from tests.journeys.example_cases import PORTAL_CASES, play_and_compare
from tests.journeys.installation import Installation
from tests.support.variations import exhaustive_case, variations
from tests.support.whole_system import PROCEDURE

GRANT_SIGNATURE_COUNTS = {"notice": 1, "contract": 3}
SIGNATURE_COUNTS = {
    "atyrau-2019/grants": {"contract": 1},
    "atyrau-2019/infrastructure": {"extract": 1},
    "karaganda-2019/infrastructure": {"extract": 1, "cover-letter": 1},
    "karaganda-2019/innovation-projects": GRANT_SIGNATURE_COUNTS,
    "karaganda-2019/new-business-ideas": GRANT_SIGNATURE_COUNTS,
    "shymkent-2019/infrastructure": {"extract": 1},
    "shymkent-2019/innovation-projects": GRANT_SIGNATURE_COUNTS,
    "shymkent-2019/new-business-ideas": GRANT_SIGNATURE_COUNTS,
}
"""For each procedure, the documents of a granted case and the number of signatures on each."""
FROM_HOME_SAMPLE = [
    ("karaganda-2019/innovation-projects", "portal-granted"),
]


@pytest.fixture(autouse=True)
def require_certificates(installation: Installation, monkeypatch: pytest.MonkeyPatch) -> None:
    """All services share one verifier, which is frozen."""
    notary = installation.system.notary
    monkeypatch.setitem(vars(notary), "trust", replace(notary.trust, signatures="eds"))


async def prepare_example_case(installation: Installation, code: str, name: str) -> ExampleCaseDriver:
    published, example_case = load_example_case(code, name)
    stage = await installation.get_stage(code, parse_local_time(example_case.acts[0].at, published.edition.act.zone))
    return ExampleCaseDriver(stage, example_case, by_certificate=True)


async def download_signed_documents(case: ExampleCaseDriver) -> dict[str, bytes]:
    """Download the latest document of each kind that people sign."""
    by_kind = {
        paper["kind"]: (client, paper["href"])
        for client in (await case.stage.get_client("clerk"), await case.stage.get_client("secretary"))
        for service in SERVICES
        for paper in await client.get(f"/api/{service}/v1/applications/{case.application}/papers")
        if paper["kind"] not in ("receipt", "protocol-annex", "pay-list")
    }
    return {kind: (await client.file(href))[1] for kind, (client, href) in by_kind.items()}


def count_valid_signatures(papers: dict[str, bytes]) -> dict[str, int]:
    """Return the number of valid signatures on each document whose pages match its signed text."""
    by_kind = {kind: verify_embedded_signatures(paper) for kind, paper in papers.items()}
    return {kind: len(enclosed.signatures) for kind, enclosed in by_kind.items() if enclosed.covers_pages}


@pytest.mark.parametrize(("code", "name"), variations(PORTAL_CASES, always=FROM_HOME_SAMPLE), ids=str)
async def test_portal_case_matches_its_example_case_and_its_result_is_signed(
    installation: Installation, code: str, name: str
) -> None:
    case = await prepare_example_case(installation, code, name)
    await play_and_compare(case.stage.published, case.example_case, case)
    papers = await download_signed_documents(case)
    assert [kind for kind, paper in papers.items() if "без ЭЦП" in extract_pdf_text(paper)] == []
    papers.pop("protocol", None)
    assert count_valid_signatures(papers) == {
        "application": 1,
        **({"refusal": 1} if "refused" in name else SIGNATURE_COUNTS[code]),
    }
    if any(act.do == "examine" for act in case.example_case.acts):
        head = await case.stage.get_client("institute-head")
        [filed] = (await head.get(f"/api/expertise/v1/expertises/{case.application}"))["conclusions"]
        signed, _ = DigitalSignatureEvidence.model_validate(filed["eds"]).verify_at_signing_time(filed["text"])
        assert signed.certificate_holder.iin == DEMO_USERS[EXPERT_USERNAMES[0]].number


@pytest.mark.parametrize(
    ("code", "signed"),
    [
        exhaustive_case("sozak-2015/hardship", ("report", "income", "decision", "notice")),
        ("sozak-2015/memorial-days", ("decision",)),
    ],
)
async def test_reports_and_decisions_of_single_officials_are_signed(
    installation: Installation, code: str, signed: tuple[str, ...]
) -> None:
    case = await prepare_example_case(installation, code, "granted")
    await case.play_all_actions()
    assert count_valid_signatures(await download_signed_documents(case)).items() >= dict.fromkeys(signed, 1).items()


@pytest.mark.exhaustive
async def test_first_demo_case_signs_with_certificates(installation: Installation) -> None:
    """This installation accepts no other signatures, so the demo case would be interrupted otherwise."""
    terminal = StringIO()
    await demo_commands._play_initial_example_case(installation.url, installation.home, Console(file=terminal))
    assert "interrupted" not in terminal.getvalue()


@pytest.mark.exhaustive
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
