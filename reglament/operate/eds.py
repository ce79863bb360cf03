"""`reglament eds`: test the digital signature configuration before anyone signs with it."""

import os
from collections.abc import AsyncIterator
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from reglament.output import JsonOutputOption, print_result

if TYPE_CHECKING:
    from shared.eds.trust import SignatureTrustConfig

app = typer.Typer(no_args_is_help=True)
EXIT_CHECK_FAILED = 1


@app.callback()
def eds() -> None:
    """Check the setup of electronic digital signatures (EDS)."""


@app.command()
def check(
    file: Annotated[Path | None, typer.Argument(help="Path of eds.yaml. Default: REGLAMENT_EDS.")] = None,
    signed: Annotated[Path | None, typer.Option(help="Any file that you have signed.")] = None,
    signature: Annotated[Path | None, typer.Option(help="Your detached CMS signature of that file.")] = None,
    as_json: JsonOutputOption = False,
) -> None:
    """Check the trusted certificate authorities and their revocation service. Exit code 1 if a check fails.

    To test your own certificate too, sign any file with a detached signature and run:

    reglament eds check eds.yaml --signed a.txt --signature a.txt.cms
    """
    import asyncio

    path = file or Path(os.environ.get("REGLAMENT_EDS") or "eds.yaml")
    if (signed is None) != (signature is None):
        raise typer.BadParameter("--signed and --signature must be given together")
    try:
        own_signature = (signed.read_bytes(), signature.read_bytes()) if signed and signature else None
    except OSError as error:
        raise typer.BadParameter(f"{error.filename} can't be read: {error.strerror}") from None

    async def collect_results() -> list[dict[str, Any]]:
        return [
            {"what": subject, "holds": passed, "says": message}
            async for subject, passed, message in _run_signature_setup_checks(path, own_signature)
        ]

    verdicts = asyncio.run(collect_results())
    lines = [f"{'✓' if v['holds'] else '✗'} {v['what']}: {v['says']}" for v in verdicts]
    if own_signature is None and verdicts[0]["holds"]:
        lines.append(
            "– your signature: not tested; pass --signed and --signature to check that this authority covers your keys"
        )
    print_result(verdicts, as_json, lambda _: "\n".join(lines))
    if not all(v["holds"] for v in verdicts):
        raise typer.Exit(EXIT_CHECK_FAILED)


async def _run_signature_setup_checks(
    path: Path, own_signature: tuple[bytes, bytes] | None
) -> AsyncIterator[tuple[str, bool, str]]:
    """Check the digital signature setup, and yield (what was checked, passed, message) for each check.

    `own_signature` is a file together with the operator's signature of it.
    """
    from shared.eds.trust import read_trust_config_file
    from shared.procedure.editions import InvalidRegulation

    try:
        trust = read_trust_config_file(path)
    except InvalidRegulation as invalid:
        yield "authorities", False, str(invalid)
        return
    names = ", ".join(issuer.certificate_holder.name for issuer in trust.issuers)
    yield "authorities", True, f"{names}; signatures: {trust.signatures}"
    for certificate in dict.fromkeys((*trust.roots, *trust.issuers)):
        if not certificate.is_valid_at(datetime.now(UTC)):
            yield (
                certificate.certificate_holder.name,
                False,
                "its certificate is valid only from {:%d.%m.%Y} to {:%d.%m.%Y}".format(*certificate.validity_period),
            )
    yield "revocation", *(await _check_ocsp(trust))
    if own_signature:
        yield "your signature", *(await _check_operator_test_signature(trust, *own_signature))


async def _check_ocsp(trust: "SignatureTrustConfig") -> tuple[bool, str]:
    from httpx import HTTPStatusError

    from shared.eds.refusals import CertificateRevocationStatusUnknown
    from shared.eds.verification import build_ocsp_request, is_ocsp_response

    issuer = trust.issuers[0]
    try:
        is_valid_response = is_ocsp_response(await trust.query_ocsp(build_ocsp_request(issuer, issuer)))
    except CertificateRevocationStatusUnknown as unknown:
        if isinstance(cause := unknown.__cause__, HTTPStatusError):
            return False, f"the `ocsp` address responds with HTTP {cause.response.status_code}"
        return False, "the `ocsp` address does not respond"
    return (
        is_valid_response,
        "the authority answers" if is_valid_response else "the `ocsp` address is not an OCSP responder",
    )


async def _check_operator_test_signature(
    trust: "SignatureTrustConfig", signed: bytes, signature: bytes
) -> tuple[bool, str]:
    from shared.eds.notary import SignatureVerifier
    from shared.eds.refusals import SignatureDoesNotMatchText
    from shared.refusal import Refused
    from shared.texts.texts import render_problem_text

    try:
        notary, now = SignatureVerifier(trust), datetime.now(UTC)
        found = await notary.verify_signature(signed, signature, now)
        await notary.collect_signature_evidence(found, now)
    except SignatureDoesNotMatchText:
        return False, "it is not a CMS signature of the file given as --signed"
    except Refused as refused:
        text = render_problem_text(refused.code(), "en", refused.params)
        return False, " ".join(filter(None, (f"{text.title}.", text.detail, text.fix)))
    return True, ", ".join(filter(None, (found.certificate_holder.name, found.certificate_holder.organisation)))
