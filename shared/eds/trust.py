"""The trusted certification authorities and the signature policy, read from the file that REGLAMENT_EDS names.

    signatures: either
    roots: [root_gost_2022.cer]
    issuers: [nca_gost_2022.cer]
    ocsp: http://ocsp.pki.gov.kz/
    crls: [{base: nca_gost_2022.crl, delta: nca_d_gost_2022.crl}]

The certificates are in the same folder, as PEM or DER. Without this file, a signature is only a recorded action of the
logged-in account.
"""

import hashlib
import os
from collections.abc import Awaitable, Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Annotated, Literal, Self

from pydantic import AfterValidator, BeforeValidator, Field, HttpUrl, model_validator

from shared.eds.certificates import Certificate
from shared.eds.der import ASN1_PARSE_ERRORS
from shared.eds.download import post_ocsp_request
from shared.eds.refusals import CertificateRevocationStatusUnknown
from shared.eds.revocation_list_sources import RevocationListSource, RevocationListSources
from shared.procedure.basics import RegulationModel
from shared.procedure.editions import InvalidRegulation, RegulationFileFault, read_regulation_file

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
PRODUCTION_ROOT_CERTIFICATE_DIGESTS = frozenset(
    {
        "af77725f8328bb24f89d81da3acdf7cee4324248538b7ba2cd2a860517fb9dca",
        "9ba06354b626641715182e4d07c9dbaa1777720fa795d03174ffc68876535dcd",
    }
)
"""The SHA-256 of the production roots that NCALayer itself trusts: GOST of 2022 and RSA of 2020."""


def _validate_url(text: str) -> str:
    """Return the text, or raise ValueError if it is not an HTTP URL."""
    try:
        HttpUrl(text)
    except ValueError:
        raise ValueError("this is not a URL; write it like http://ocsp.pki.gov.kz/") from None
    return text


FileNames = Annotated[
    tuple[str, ...], BeforeValidator(lambda value: [value] if isinstance(value, str) else value), Field(min_length=1)
]


RevocationListLocation = Annotated[
    str, Field(min_length=1), AfterValidator(lambda text: _validate_url(text) if "://" in text else text)
]


class RevocationListLocations(RegulationModel):
    """The files or URLs of one issuer's revocation lists."""

    base: RevocationListLocation
    delta: RevocationListLocation | None = None


class SignatureTrustConfigFile(RegulationModel):
    signatures: SignaturePolicy
    roots: FileNames
    issuers: FileNames
    ocsp: Annotated[str, AfterValidator(_validate_url)] | None = None
    crls: tuple[RevocationListLocations, ...] = ()

    @model_validator(mode="after")
    def _require_revocation_source(self) -> Self:
        if not (self.ocsp or self.crls):
            raise ValueError("give `ocsp`, `crls` or both: without them, nobody can tell whether a key is revoked")
        return self


@dataclass(frozen=True)
class SignatureTrustConfig:
    """The signature policy and the trusted certification authorities.

    A user's certificate must be issued by one of `issuers`. Each issuer must be certified by one of `roots`.
    `query_ocsp` is `raise_ocsp_unavailable` if only revocation lists are configured.
    """

    signatures: SignaturePolicy
    issuers: tuple[Certificate, ...]
    query_ocsp: OcspClient
    roots: tuple[Certificate, ...] = ()
    revocation_lists: tuple[RevocationListSources, ...] = ()

    @property
    def trusts_only_production_roots(self) -> bool:
        """Whether all trusted roots are the state's production roots, which the signing application NCALayer knows.

        Only then can NCALayer check a user's key before signing with it.
        """
        digests = {hashlib.sha256(root.der).hexdigest() for root in self.roots}
        return bool(digests) and digests <= PRODUCTION_ROOT_CERTIFICATE_DIGESTS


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
    query_ocsp = partial(post_ocsp_request, config.ocsp) if config.ocsp else raise_ocsp_unavailable
    sources = tuple(_build_revocation_list_sources(path.parent, each, issuers) for each in config.crls)
    return SignatureTrustConfig(config.signatures, issuers, query_ocsp, roots, sources)


def _build_revocation_list_sources(
    folder: Path, locations: RevocationListLocations, issuers: tuple[Certificate, ...]
) -> RevocationListSources:
    return tuple(
        RevocationListSource(location if "://" in location else folder / location, issuers, is_delta)
        for location, is_delta in ((locations.base, False), (locations.delta, True))
        if location
    )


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
        if DEMO_EXTENSION_OID in certificate.extension_oids:
            message = (
                f"{certificate.certificate_holder.name} belongs to a demonstration, where anybody can sign as anybody"
            )
            yield RegulationFileFault(path, None, "issuers", message)
    for issuer in issuers:
        if not issuer.is_certification_authority:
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
