"""`reglament eds`: test the digital signature configuration before anyone signs with it."""

import os
import re
from collections.abc import AsyncIterator
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from reglament.operate.rest import call_api
from reglament.output import JsonOutputOption, print_lines, print_result

if TYPE_CHECKING:
    from reglament.client.client import Client
    from shared.eds.revocation_list_sources import RevocationListSource
    from shared.eds.trust import SignatureTrustConfig
    from shared.eds.verification import VerifiedSignature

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
    """Check the trusted certificate authorities and their revocation service and lists. Exit code 1 if a check fails.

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


@app.command("crl")
def download_archived_revocation_list(
    sha256: Annotated[str, typer.Argument(help="The list's digest, as `reglament paper check` prints it.")],
    output: Annotated[Path, typer.Option("--output", "-o", help="Output folder.")] = Path(),
) -> None:
    """Download a revocation list that confirmed a signature, but is too large to be embedded in the signed document."""
    if not re.fullmatch("[0-9a-f]{64}", sha256):
        raise typer.BadParameter("give the 64 hexadecimal digits that `reglament paper check` prints")
    content = call_api(lambda client: _fetch_archived_revocation_list(client, sha256), "Downloading the list")
    if content is None:
        raise typer.BadParameter("this installation has no revocation list with that digest")
    try:
        output.mkdir(parents=True, exist_ok=True)
        (path := output / f"{sha256}.crl").write_bytes(content)
    except OSError as error:
        raise typer.BadParameter(f"{error.filename} can't be written: {error.strerror}") from None
    print_lines([str(path)])


async def _fetch_archived_revocation_list(client: Client, sha256: str) -> bytes | None:
    from http import HTTPStatus

    from reglament.client.client import Answered
    from reglament.client.papers import SERVICES

    for service in SERVICES:
        try:
            return (await client.file(f"/api/{service}/v1/checks/revocation-lists/{sha256}"))[1]
        except Answered as answer:
            if answer.status != HTTPStatus.NOT_FOUND:
                raise
    return None


def describe_time_stamp(signed: VerifiedSignature) -> str:
    """Describe a signature's time stamp, as a suffix for a line of output. Return an empty string if there is no time stamp."""
    if stamp := signed.time_stamp:
        return f"; time stamp of {stamp.at:%d.%m.%Y %H:%M} UTC by {stamp.service.certificate_holder.name}"
    return "; its time stamp could not be verified" if signed.has_time_stamp else ""


async def _run_signature_setup_checks(
    path: Path, own_signature: tuple[bytes, bytes] | None
) -> AsyncIterator[tuple[str, bool, str]]:
    """Check the digital signature setup, and yield (what was checked, passed, message) for each check.

    `own_signature` is a file together with the operator's signature of it.
    """
    from shared.eds.trust import raise_ocsp_unavailable, read_trust_config_file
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
    if has_ocsp := trust.query_ocsp is not raise_ocsp_unavailable:
        yield "revocation", *(await _check_ocsp(trust))
    async for result in _check_revocation_lists(trust, must_cover_all_issuers=not has_ocsp):
        yield result
    if own_signature:
        yield "your signature", *(await _check_operator_test_signature(trust, *own_signature))


async def _check_ocsp(trust: SignatureTrustConfig) -> tuple[bool, str]:
    from shared.eds.ocsp import build_ocsp_request, read_ocsp_response_status
    from shared.eds.refusals import CertificateRevocationStatusUnknown

    for issuer in trust.issuers:
        try:
            status = read_ocsp_response_status(await trust.query_ocsp(build_ocsp_request(issuer, issuer)))
        except CertificateRevocationStatusUnknown as unknown:
            return False, f"the `ocsp` address {unknown.__cause__}"
        if status is None:
            return False, "the `ocsp` address is not an OCSP responder"
        if status != "successful":
            return False, f"the authority refuses a request about {issuer.certificate_holder.name}: {status}"
    return True, "the authority answers"


async def _check_revocation_lists(
    trust: SignatureTrustConfig, must_cover_all_issuers: bool
) -> AsyncIterator[tuple[str, bool, str]]:
    for sources in trust.revocation_lists:
        for source in sources:
            await source.refresh()
            yield str(source.location), *_check_loaded_revocation_list(source, sources[0])
    covered = {base.latest.issuer for base, *_ in trust.revocation_lists if base.latest}
    for issuer in trust.issuers:
        if must_cover_all_issuers and issuer not in covered:
            yield issuer.certificate_holder.name, False, "it has no revocation list, and `ocsp` is not set"


def _check_loaded_revocation_list(source: RevocationListSource, base: RevocationListSource) -> tuple[bool, str]:
    from shared.eds.streebog import load_nettle_library

    if (found := source.latest) is None:
        return False, source.problem or "it holds no list"
    term = f"from {found.this_update:%d.%m.%Y %H:%M} to {found.next_update:%d.%m.%Y %H:%M} UTC"
    if not found.is_current_at(datetime.now(UTC)):
        return False, f"it is valid only {term}"
    if source.is_delta and base.latest and not base.latest.is_compatible_with_delta_list(found):
        return False, "it does not continue the `base` list"
    is_slow = found.issuer.uses_gost_algorithm and not source.is_delta and load_nettle_library() is None
    advice = "; install the Nettle library (libnettle8), or each new list takes 2 seconds per MB" if is_slow else ""
    return True, f"list of {found.issuer.certificate_holder.name}, valid {term}{advice}"


async def _check_operator_test_signature(
    trust: SignatureTrustConfig, signed: bytes, signature: bytes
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
    signer = ", ".join(filter(None, (found.certificate_holder.name, found.certificate_holder.organisation)))
    return True, signer + describe_time_stamp(found)
