"""An installation with `signatures: eds`: every signature is a certificate's, and whoever holds a paper checks it offline."""

import re
from collections.abc import AsyncIterator
from dataclasses import replace
from io import StringIO
from pathlib import Path
from typing import Any

import pytest
import pytest_asyncio
from rich.console import Console
from typer.testing import CliRunner

from reglament.cli import app
from reglament.client.papers import SERVICES
from reglament.demo import signing
from reglament.demo.authority import DemonstrationAuthority
from reglament.demo.driver import Driver
from reglament.demo.people import EXPERTS, PEOPLE
from reglament.demo.worked_case import instant
from reglament.demo.worked_cases import load
from reglament.embedded import running
from shared.eds.evidence import Evidence
from shared.eds.notary import Notary
from shared.papers.enclosed import enclosed_in
from tests.eds.keys import BIN
from tests.journeys.conftest import PROCEDURE, installed
from tests.journeys.test_worked_cases import FROM_HOME, plays
from tests.journeys.town import Town
from tests.papers.reading import words
from tests.support.variations import variations

pytestmark = pytest.mark.server

GRANT = {"notice": 1, "contract": 3}
SIGNED = {
    "atyrau-2019/grants": {"contract": 1},
    "atyrau-2019/infrastructure": {"extract": 1},
    "karaganda-2019/infrastructure": {"extract": 1, "cover-letter": 1},
    "karaganda-2019/innovation-projects": GRANT,
    "karaganda-2019/new-business-ideas": GRANT,
    "shymkent-2019/infrastructure": {"extract": 1},
    "shymkent-2019/innovation-projects": GRANT,
    "shymkent-2019/new-business-ideas": GRANT,
}
"""What comes back when it is granted, and with how many signatures."""
FROM_HOME_SAMPLE = [
    ("karaganda-2019/infrastructure", "portal-granted"),
    ("karaganda-2019/innovation-projects", "portal-granted"),
    ("karaganda-2019/new-business-ideas", "portal-refused"),
]


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def town(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Town]:
    def strict(clock: Any, secret: bytes) -> Notary:
        return Notary(replace(DemonstrationAuthority(secret, clock).trust, signatures="eds"))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("reglament.embedded.system.notary_for", strict)
        async with installed("embedded", None, tmp_path_factory.mktemp("certified")) as town:
            yield town


async def begun(town: Town, code: str, name: str) -> Driver:
    published, worked = load(code, name)
    stage = await town.stage_of(code, instant(worked.acts[0].at, published.edition.act.zone))
    return Driver(stage, worked, by_certificate=True)


async def papers_of(case: Driver) -> dict[str, bytes]:
    """Of each kind that people sign the last."""
    found = {
        paper["kind"]: (client, paper["href"])
        for client in (await case.stage.as_("clerk"), await case.stage.as_("secretary"))
        for service in SERVICES
        for paper in await client.get(f"/api/{service}/v1/applications/{case.application}/papers")
        if paper["kind"] not in ("receipt", "protocol-annex", "pay-list")
    }
    return {kind: (await client.file(href))[1] for kind, (client, href) in found.items()}


def signatures_of(papers: dict[str, bytes]) -> dict[str, int]:
    """How many hold, of these very pages."""
    found = {kind: enclosed_in(paper) for kind, paper in papers.items()}
    return {kind: len(one.signatures) for kind, one in found.items() if one.names_pages}


@pytest.mark.parametrize(("code", "name"), variations(FROM_HOME, always=FROM_HOME_SAMPLE), ids=str)
async def test_a_case_from_home_comes_out_as_worked_and_its_result_is_signed(town: Town, code: str, name: str) -> None:
    case = await begun(town, code, name)
    await plays(case.stage.published, case.worked, case)
    papers = await papers_of(case)
    assert [kind for kind, paper in papers.items() if "без ЭЦП" in words(paper)] == []
    papers.pop("protocol", None)
    assert signatures_of(papers) == {"application": 1, **({"refusal": 1} if "refused" in name else SIGNED[code])}
    if any(act.do == "examine" for act in case.worked.acts):
        head = await case.stage.as_("institute-head")
        [filed] = (await head.get(f"/api/expertise/v1/expertises/{case.application}"))["conclusions"]
        signed, _ = Evidence.model_validate(filed["eds"]).as_of_its_day(filed["text"])
        assert signed.holder.iin == PEOPLE[EXPERTS[0]].number


@pytest.mark.parametrize(
    ("code", "signed"),
    [("sozak-2015/hardship", ("report", "income", "decision", "notice")), ("sozak-2015/memorial-days", ("decision",))],
)
async def test_what_an_official_finds_or_decides_alone_is_signed(
    town: Town, code: str, signed: tuple[str, ...]
) -> None:
    case = await begun(town, code, "granted")
    await case.play()
    assert signatures_of(await papers_of(case)).items() >= dict.fromkeys(signed, 1).items()


async def test_the_case_that_a_new_demonstration_shows_is_signed_by_certificates(town: Town) -> None:
    """Here nothing else is taken, so it would be interrupted."""
    terminal = StringIO()
    await running._show_first(town.url, town.home, Console(file=terminal))
    assert "interrupted" not in terminal.getvalue()


async def test_counter_and_portal_give_the_same_facts_cabinet_and_papers(town: Town) -> None:
    """But for the application, which is a paper of ours only where it was filled in here."""
    _, worked = load(PROCEDURE, "portal-refused")
    cases = [
        Driver(town.stage, worked.model_copy(update={"channel": way}), by_certificate=True)
        for way in ("paper", "portal")
    ]
    told = []
    for case in cases:
        state = await case.play()
        await town.settled(case.application)
        known, papers = await town.case("intake", case.application), await papers_of(case)
        steps = sorted(
            (f.body.name(), f.step.step, f.step.outcome, f"{f.at:%F %R}") for f in known.facts.values() if f.step
        )
        filed = known.registered.project, [document.code for document in known.registered.documents]
        shown = state["status"]["code"], [(one["code"], one["due_at"][:16]) for one in state["actions"]]
        refusal = re.sub(r"[0-9A-Za-f/-]{12,}", "", words(papers["refusal"]))  # without numbers, codes, digests
        told.append((steps, filed, shown, papers.keys() - {"application"}, refusal))
    assert told[0] == told[1]


async def test_each_signs_with_the_own_key_what_they_send_and_the_papers_show_it(
    town: Town, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    case = await begun(town, PROCEDURE, "granted")
    (tmp_path / "r.yaml").write_text(f"providers: {{{case.stage.provider}: {{provider: {{bin: '{BIN}'}}}}}}")
    monkeypatch.setenv("REGLAMENT_REQUISITES", str(tmp_path / "r.yaml"))
    for act in case.worked.acts:
        await town.at(act.at)
        if act.do == "sign-protocol":
            await _the_deputy_dissents(town, case)
            continue
        if act.party == "provider":
            await _the_head_takes_a_private_key(town, case)
        await case.act(act)
    papers = await papers_of(case)
    assert signatures_of(papers) == {"protocol": len(case.present), "notice": 1, "contract": 2}
    assert "ЭЦП; с особым мнением" in words(papers["protocol"])
    assert "на бумаге; скан" in words(papers["contract"])
    (tmp_path / "contract.pdf").write_bytes(papers["contract"])
    checked = CliRunner().invoke(app, ["paper", "check", str(tmp_path / "contract.pdf")])
    assert checked.exit_code == 0
    assert not enclosed_in(papers["contract"].replace(b"%PDF-1.7", b"%PDF-1.6", 1)).names_pages
    assert (
        f"✓ {PEOPLE['head'].name.upper()}, «Көрсетілім» ЖШС: signed by GOST, not revoked on 12.12.2019"
        in checked.output
    )


async def _the_deputy_dissents(town: Town, case: Driver) -> None:
    at, deputy = f"/api/commission/v1/sittings/{case.sitting}/protocol", await case.stage.as_("deputy")
    protocol, path = await deputy.get(at), f"{at}/signatures"
    said = {"digest": protocol["digest"]}
    assert (await town.refused(deputy, path, said, code="signature-needed", status=409))["text"] == protocol["text"]
    anothers = await signing.signed(deputy, PEOPLE["chair"].number, path, said)
    await town.refused(deputy, path, anothers, code="other-iin", status=422)
    own = await signing.signed(deputy, PEOPLE["deputy"].number, path, {**said, "dissent": "Келіспеймін."})
    await town.refused(deputy, path, {**own, "dissent": "Келісемін."}, code="signature-broken", status=422)
    for _ in range(2):
        await town.do(deputy, path, own)
    for member in {signer["member"] for signer in protocol["signers"]} - {case.stage.accounts["deputy"]}:
        await case.answer(member, protocol["digest"])


async def _the_head_takes_a_private_key(town: Town, case: Driver) -> None:
    at, head = f"/api/commission/v1/contracts/{case.application}", await case.stage.as_("head")
    contract = await head.get(at)
    signature = await signing.signature(town.http, contract["text"], iin=PEOPLE["head"].number)
    said = {"party": "provider", "digest": contract["digest"], "signature": signature}
    assert BIN in (await town.refused(head, f"{at}/signatures", said, code="other-bin", status=422))["detail"]
