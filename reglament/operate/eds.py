"""Electronic signatures: whether an operator's file for them works, before anybody signs."""

import os
from collections.abc import AsyncIterator
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from reglament.output import AsJson, say

if TYPE_CHECKING:
    from shared.eds.trust import Trust

app = typer.Typer(no_args_is_help=True)
FAILS = 1


@app.callback()
def eds() -> None:
    """Electronic signatures (EDS)."""


@app.command()
def check(
    file: Annotated[Path | None, typer.Argument(help="eds.yaml; else the one that REGLAMENT_EDS names")] = None,
    signed: Annotated[Path | None, typer.Option(help="Any file that you have signed")] = None,
    signature: Annotated[Path | None, typer.Option(help="Your signature of it: CMS in a file beside it")] = None,
    as_json: AsJson = False,
) -> None:
    """Whether the authorities are in order, answer about revocation, and vouch for a certificate of your own. Exit 1: something
    fails.

    For the last, sign any file, so that the signature lies beside it:
    reglament eds check eds.yaml --signed a.txt --signature a.txt.cms
    """
    import asyncio

    path = file or Path(os.environ.get("REGLAMENT_EDS") or "eds.yaml")
    if (signed is None) != (signature is None):
        raise typer.BadParameter("--signed and --signature go together")
    try:
        own = (signed.read_bytes(), signature.read_bytes()) if signed and signature else None
    except OSError as error:
        raise typer.BadParameter(f"{error.filename} can't be read: {error.strerror}") from None

    async def found() -> list[dict[str, Any]]:
        return [{"what": what, "holds": holds, "says": says} async for what, holds, says in _tried(path, own)]

    verdicts = asyncio.run(found())
    lines = [f"{'✓' if v['holds'] else '✗'} {v['what']}: {v['says']}" for v in verdicts]
    if own is None and verdicts[0]["holds"]:
        lines.append(
            "– your signature: not tried; only --signed and --signature show that this authority answers for your keys"
        )
    say(verdicts, as_json, lambda _: "\n".join(lines))
    if not all(v["holds"] for v in verdicts):
        raise typer.Exit(FAILS)


async def _tried(path: Path, own: tuple[bytes, bytes] | None) -> AsyncIterator[tuple[str, bool, str]]:
    """`own`: a file and the operator's signature of it."""
    from shared.eds.trust import read_trust
    from shared.procedure.editions import InvalidRegulation

    try:
        trust = read_trust(path)
    except InvalidRegulation as wrong:
        yield "authorities", False, str(wrong)
        return
    names = ", ".join(issuer.holder.name for issuer in trust.issuers)
    yield "authorities", True, f"{names}; signatures: {trust.signatures}"
    for one in dict.fromkeys((*trust.roots, *trust.issuers)):
        if not one.in_term(datetime.now(UTC)):
            yield one.holder.name, False, "its certificate holds only from {:%d.%m.%Y} to {:%d.%m.%Y}".format(*one.term)
    yield "revocation", *(await _asked(trust))
    if own:
        yield "your signature", *(await _attested(trust, *own))


async def _asked(trust: "Trust") -> tuple[bool, str]:
    from httpx import HTTPStatusError

    from shared.eds.check import is_an_answer, question_about
    from shared.eds.refusals import RevocationUnknown

    issuer = trust.issuers[0]
    try:
        answers = is_an_answer(await trust.ask(question_about(issuer, issuer)))
    except RevocationUnknown as unknown:
        if isinstance(cause := unknown.__cause__, HTTPStatusError):
            return False, f"the address that `ocsp` names answers with HTTP {cause.response.status_code}"
        return False, "nobody answers at the address that `ocsp` names"
    return answers, "the authority answers" if answers else "what answers at `ocsp` is no authority"


async def _attested(trust: "Trust", signed: bytes, signature: bytes) -> tuple[bool, str]:
    from shared.eds.notary import Notary
    from shared.eds.refusals import SignatureBroken
    from shared.refusal import Refused
    from shared.texts.texts import problem_text

    try:
        notary, now = Notary(trust), datetime.now(UTC)
        found = await notary.read(signed, signature, now)
        await notary.prove(found, now)
    except SignatureBroken:
        return False, "it isn't a signature (CMS) of the file that --signed names"
    except Refused as refused:
        told = problem_text(refused.code(), "en", refused.params)
        return False, " ".join(filter(None, (f"{told.title}.", told.detail, told.fix)))
    return True, ", ".join(filter(None, (found.holder.name, found.holder.organisation)))
