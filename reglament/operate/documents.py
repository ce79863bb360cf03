"""`reglament paper`: download a case's documents, render a sample, or verify an issued PDF."""

import hashlib
import re
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from reglament.operate.eds import describe_time_stamp
from reglament.operate.rest import call_api
from reglament.output import print_lines
from shared.progress import track_progress

if TYPE_CHECKING:
    from shared.eds.verification import VerifiedSignature

app = typer.Typer(no_args_is_help=True)
EXIT_CODE_DOCUMENT_NOT_GENUINE = 1
ISSUER_KEY_PATTERN = re.compile(r"[0-9A-Fa-f]{64}")


@app.command("paper")
def download_render_or_verify_document(
    of: Annotated[
        list[str],
        typer.Argument(help="Application number, or `draw ACT/PROCEDURE PAPER`, or `check FILE`.", metavar="NUMBER"),
    ],
    output: Annotated[Path, typer.Option("--output", "-o", help="Output folder, or a file for `draw`.")] = Path(),
    issuer: Annotated[
        str | None, typer.Option(help="For `check`: the expected issuer's key, from /api/intake/v1/papers/key")
    ] = None,
    crl: Annotated[
        list[Path] | None, typer.Option(help="For `check`: a revocation list that the file names but does not contain.")
    ] = None,
) -> None:
    """Download a case's documents as PDF, render a sample document, or verify an issued PDF.

    Download: reglament paper KRG/2019/000001 -o FOLDER

    Sample: reglament paper draw karaganda-2019/new-business-ideas contract -o contract.pdf

    Verify offline (exit code 1 if it is not genuine): reglament paper check contract.pdf --issuer KEY
    """
    match of:
        case ["draw", procedure, kind]:
            _write_sample_document(procedure, kind, output)
        case ["draw", *_]:
            raise typer.BadParameter(
                "give the procedure and the document: draw karaganda-2019/new-business-ideas contract"
            )
        case ["check", file]:
            _verify_document(Path(file), issuer, crl or [])
        case ["check", *_]:
            raise typer.BadParameter("give exactly one file: check contract.pdf")
        case _:
            _download_documents(" ".join(of), output)


@track_progress("Rendering the document")
def _write_sample_document(procedure: str, kind: str, output: Path) -> None:
    from reglament.law.input import load_input_or_exit
    from reglament.law.sample_document import render_sample_document

    try:
        print_lines([str(load_input_or_exit(lambda: render_sample_document(procedure, kind, output), as_json=False))])
    except OSError as error:
        raise typer.BadParameter(f"{output} can't be written: {error.strerror}") from None


def _download_documents(number: str, output: Path) -> None:
    from reglament.client.papers import fetch

    try:
        print_lines(map(str, call_api(lambda client: fetch(client, number, output), "Rendering the documents")))
    except OSError as error:
        raise typer.BadParameter(f"{error.filename} can't be written: {error.strerror}") from None


@track_progress("Checking the document")
def _verify_document(file: Path, issuer: str | None, list_files: list[Path]) -> None:
    from shared.documents.seal import PdfChangedAfterSigning, PdfSystemSignatureMissing, verify_pdf_system_signature

    if issuer is not None and not ISSUER_KEY_PATTERN.fullmatch(issuer.strip()):
        raise typer.BadParameter(
            "--issuer takes a key: 64 hexadecimal digits, as returned by /api/intake/v1/papers/key"
        )
    try:
        key = verify_pdf_system_signature(content := file.read_bytes())
    except OSError as error:
        raise typer.BadParameter(f"{file} can't be read: {error.strerror}") from None
    except PdfSystemSignatureMissing:
        problem = "It has no seal: Reglament did not issue it, another program re-saved it, or it predates seals."
    except PdfChangedAfterSigning:
        problem = "It was changed after it was issued."
    else:
        _verify_embedded_signatures(content, [*map(_read_revocation_list, list_files)])
        if issuer is None:
            typer.echo(
                f"The file is intact. To verify its issuer, get their key and pass it as --issuer. The file's key is:\n{key}"
            )
            return
        if issuer.strip().lower() == key:
            typer.echo("The file is intact and comes from this issuer.")
            return
        problem = f"The file comes from another issuer, whose key is\n{key}"
    typer.echo(problem)
    raise typer.Exit(EXIT_CODE_DOCUMENT_NOT_GENUINE)


def _read_revocation_list(path: Path) -> bytes:
    from shared.eds.der import decode_to_der

    try:
        return decode_to_der(path.read_bytes())[0]
    except OSError as error:
        raise typer.BadParameter(f"{path} can't be read: {error.strerror}") from None
    except ValueError:
        raise typer.BadParameter(f"{path} is not a revocation list") from None


def _verify_embedded_signatures(content: bytes, revocation_lists: list[bytes]) -> None:
    """Verify and print the signatures embedded in a PDF, each with the digest of its certificate authority's
    certificate.

    The digest matters because anyone can create an authority with the same name as the national one.
    """
    from shared.documents.embedded_signatures import verify_embedded_signatures
    from shared.refusal import Refused
    from shared.texts.texts import render_problem_text

    try:
        found = verify_embedded_signatures(content, revocation_lists)
    except Refused as refused:
        typer.echo(
            f"A signature in the file is invalid. {render_problem_text(refused.code(), 'en', refused.params).title}."
        )
        raise typer.Exit(EXIT_CODE_DOCUMENT_NOT_GENUINE) from None
    for signed, at in found.signatures:
        typer.echo(f"✓ {_describe_signer(signed)}, not revoked on {at:%d.%m.%Y %H:%M} UTC{describe_time_stamp(signed)}")
    for signed, at, digests in found.unconfirmed:
        typer.echo(f"? {_describe_signer(signed)}{describe_time_stamp(signed)}")
        typer.echo(
            f"  Its revocation check of {at:%d.%m.%Y %H:%M} UTC was not repeated: a list is too large for this file."
        )
        for digest in digests:
            typer.echo(f"  Pass it as --crl. The file's issuer gets it with: reglament eds crl {digest}")
    all_signed = [signed for signed, _ in found.signatures] + [signed for signed, _, _ in found.unconfirmed]
    stamp_issuers = [signed.time_stamp.issuer for signed in all_signed if signed.time_stamp]
    for authority in dict.fromkeys([*(signed.issuer for signed in all_signed), *stamp_issuers]):
        typer.echo(
            f"Certified by {authority.certificate_holder.name}, SHA-256 {hashlib.sha256(authority.der).hexdigest()}"
        )
    if all_signed and not found.covers_pages:
        typer.echo("The signatures cover only the attached text.json, not these pages. Read that file.")


def _describe_signer(signed: VerifiedSignature) -> str:
    signer = ", ".join(filter(None, (signed.certificate_holder.name, signed.certificate_holder.organisation)))
    return f"{signer}: signed by {'GOST' if signed.certificate.uses_gost_algorithm else 'RSA'}"
