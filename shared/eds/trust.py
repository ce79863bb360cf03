"""The trusted certification authorities and the signature policy, read from the file that REGLAMENT_EDS names.

    signatures: either
    roots: [root_gost_2022.cer]
    issuers: [nca_gost_2022.cer]
    ocsp: http://ocsp.pki.gov.kz/

The certificates are in the same folder, as PEM or DER. Without this file, a signature is only a recorded action of the
logged-in account.
"""

import asyncio
import os
from collections.abc import Awaitable, Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import cache, partial
from pathlib import Path
from ssl import SSLContext
from typing import Annotated, Literal

import httpx
from pydantic import AfterValidator, BeforeValidator, Field, HttpUrl

from shared.eds.certificates import ASN1_PARSE_ERRORS, Certificate
from shared.eds.refusals import CertificateRevocationStatusUnknown
from shared.procedure.basics import RegulationModel
from shared.procedure.editions import InvalidRegulation, RegulationFileFault, read_regulation_file
from shared.tls import allow_self_made_certificate_authority

SignaturePolicy = Literal["recorded", "either", "eds"]
"""The policy for signing steps.

"recorded" only records the logged-in account. "eds" requires a digital signature with a certificate. "either" lets the
user choose.
"""
OcspClient = Callable[[bytes], Awaitable[bytes]]
"""Sends an OCSP request to a certification authority and returns the response.

Raises CertificateRevocationStatusUnknown on failure.
"""
DEMO_EXTENSION_OID = "2.25.166314705202637987793591768852030435089"
"""The extension that marks demonstration certificates, so that a real installation can reject them."""
OCSP_TIMEOUT_SECONDS = 10.0


def _validate_url(text: str) -> str:
    """Return the text, or raise ValueError if it is not an HTTP URL."""
    try:
        HttpUrl(text)
    except ValueError:
        raise ValueError("this is not a URL; write it as http://ocsp.pki.gov.kz/") from None
    return text


FileNames = Annotated[
    tuple[str, ...], BeforeValidator(lambda value: [value] if isinstance(value, str) else value), Field(min_length=1)
]


class SignatureTrustConfigFile(RegulationModel):
    signatures: SignaturePolicy
    roots: FileNames
    issuers: FileNames
    ocsp: Annotated[str, AfterValidator(_validate_url)]


@dataclass(frozen=True)
class SignatureTrustConfig:
    """The signature policy and the trusted certification authorities.

    A user's certificate must be issued by one of `issuers`. Each issuer must be certified by one of `roots`.
    """

    signatures: SignaturePolicy
    issuers: tuple[Certificate, ...]
    query_ocsp: OcspClient
    roots: tuple[Certificate, ...] = ()


async def raise_ocsp_unavailable(_: bytes) -> bytes:
    raise CertificateRevocationStatusUnknown


EMPTY_TRUST_CONFIG = SignatureTrustConfig("recorded", (), raise_ocsp_unavailable)


def load_trust_config() -> SignatureTrustConfig:
    """Load the file that REGLAMENT_EDS names, or trust no authority if it is unset.

    Raise InvalidRegulation if it is invalid.
    """
    path = os.environ.get("REGLAMENT_EDS", "")
    return read_trust_config_file(Path(path)) if path else EMPTY_TRUST_CONFIG


def read_trust_config_file(path: Path) -> SignatureTrustConfig:
    """Read and validate a trust file and its certificates. Raise InvalidRegulation if they are invalid."""
    config = read_regulation_file(path, SignatureTrustConfigFile)
    roots, issuers = (
        tuple(certificate for name in names for certificate in _read_certificates(path.parent / name))
        for names in (config.roots, config.issuers)
    )
    if faults := [*_find_trust_config_errors(path, roots, issuers)]:
        raise InvalidRegulation(faults)
    return SignatureTrustConfig(config.signatures, issuers, partial(_post_ocsp_request, config.ocsp), roots)


def _read_certificates(path: Path) -> list[Certificate]:
    """Return the certificates in a file. Raise InvalidRegulation if it cannot be read or parsed."""
    try:
        return Certificate.parse_certificate_file(path.read_bytes())
    except OSError as error:
        raise InvalidRegulation([RegulationFileFault(path, None, "", f"can't be read: {error.strerror}")]) from None
    except ValueError as error:
        raise InvalidRegulation([RegulationFileFault(path, None, "", str(error))]) from None


def _find_trust_config_errors(
    path: Path, roots: Iterable[Certificate], issuers: Iterable[Certificate]
) -> Iterator[RegulationFileFault]:
    for certificate in dict.fromkeys((*roots, *issuers)):
        if certificate.has_extension(DEMO_EXTENSION_OID):
            message = (
                f"{certificate.certificate_holder.name} belongs to a demonstration, where anybody can sign as anybody"
            )
            yield RegulationFileFault(path, None, "issuers", message)
    for issuer in issuers:
        if not issuer.parsed_certificate.ca:
            yield RegulationFileFault(
                path,
                None,
                "issuers",
                f"{issuer.certificate_holder.name} is not a certification authority: it can't issue certificates",
            )
        if not any(_is_issued_by_root_certificate(root, issuer) for root in roots):
            yield RegulationFileFault(
                path, None, "issuers", f"none of the roots certifies {issuer.certificate_holder.name}"
            )


def _is_issued_by_root_certificate(root: Certificate, issuer: Certificate) -> bool:
    try:
        return root.is_issuer_of(issuer)
    except ASN1_PARSE_ERRORS:
        return False


async def _post_ocsp_request(address: str, ocsp_request: bytes) -> bytes:
    """Send an OCSP request and return the response's body.

    Raise CertificateRevocationStatusUnknown on an HTTP error or a timeout.
    """
    headers = {"Content-Type": "application/ocsp-request"}
    try:
        # Using the office's proxy is safe: the response is signed and the request contains no personal data.
        async with (
            asyncio.timeout(OCSP_TIMEOUT_SECONDS),
            httpx.AsyncClient(verify=_ssl_context(), timeout=OCSP_TIMEOUT_SECONDS, trust_env=True) as http,
        ):
            response = await http.post(address, content=ocsp_request, headers=headers)
            return response.raise_for_status().content
    except (httpx.HTTPError, httpx.InvalidURL, TimeoutError) as error:
        raise CertificateRevocationStatusUnknown from error


@cache
def _ssl_context() -> SSLContext:
    """Return a shared SSL context, because creating one takes longer than the request itself."""
    return allow_self_made_certificate_authority(httpx.create_ssl_context())
