"""CMS signed data with one signer: the format of both a signature and a time stamp."""

from dataclasses import dataclass
from typing import Any

from asn1crypto import cms, parser

from shared.eds.certificates import Certificate, compute_digest, get_hash_algorithm_name
from shared.eds.der import SET_TAG, encode_der, get_original_der_bytes, join_octet_strings, load_asn1
from shared.eds.refusals import SignatureHasSeveralSigners


@dataclass(frozen=True)
class SignedData:
    """A CMS SignedData structure that is parsed but not verified.

    Any method or property may raise one of `ASN1_PARSE_ERRORS`.
    """

    body: Any
    signer_info: Any
    certificate: Certificate

    @classmethod
    def parse_der(cls, der: bytes) -> SignedData:
        """Parse signed data and find its signer's certificate. Raise SignatureHasSeveralSigners if there are more."""
        body = load_asn1(cms.ContentInfo, der)["content"]
        if len(body["signer_infos"]) > 1:
            raise SignatureHasSeveralSigners
        [signer_info] = body["signer_infos"]
        return cls(body, signer_info, _find_signer_certificate(body["certificates"], signer_info["sid"]))

    @property
    def content_type(self) -> str:
        return str(self.body["encap_content_info"]["content_type"].native)

    @property
    def attached_content(self) -> bytes | None:
        """The content that the signed data carries, or None if the signature is detached."""
        fields = self.body["encap_content_info"].contents
        after_content_type = fields[parser.peek(fields) :]
        return join_octet_strings(after_content_type) if after_content_type else None

    @property
    def signature_value(self) -> bytes:
        return bytes(self.signer_info["signature"].native)

    def is_signature_of(self, content: bytes) -> bool:
        """Return whether the certificate's key signed this content, and no other content or content type is declared."""
        info = self.signer_info
        [digest] = find_cms_attribute_values(info["signed_attrs"], "message_digest")
        hash_name = get_hash_algorithm_name(info["signature_algorithm"], info["digest_algorithm"]["algorithm"].native)
        signed_types = [each.native for each in find_cms_attribute_values(info["signed_attrs"], "content_type")]
        return (
            (signed_types or ["data"]) == [self.content_type]
            and self.attached_content in (None, content)
            and digest.native == compute_digest(content, self.certificate.choose_hash_algorithm(hash_name))
            and self.certificate.verify_signature(
                encode_der(SET_TAG, info["signed_attrs"].contents), self.signature_value, hash_name
            )
        )


def find_cms_attribute_values(attributes: Any, name: str) -> list[Any]:
    """Return the values of all CMS attributes with this name. The values of other attributes are not parsed."""
    return [value for entry in attributes if entry["type"].native == name for value in entry["values"]]


def _find_signer_certificate(embedded: Any, signer_id: Any) -> Certificate:
    for entry in embedded:
        candidate = Certificate(get_original_der_bytes(entry))
        if signer_id.name == "issuer_and_serial_number":
            matches = (
                candidate.serial_number == signer_id.chosen["serial_number"].native
                and candidate.parsed_certificate.issuer == signer_id.chosen["issuer"]
            )
        else:
            matches = candidate.read_extension("key_identifier") == signer_id.native
        if matches:
            return candidate
    raise ValueError("the signer's certificate is missing")
