"""Errors raised when a signature is not accepted, one class for each kind of failure."""

from typing import Self

from shared.refusal import Refused


class SignatureDoesNotMatchText(Refused, code="signature-broken"):
    """The digital signature is rejected, because it does not match the text that had to be signed.

    The signature or the text was altered, or the signature is for a different text.
    """

    status = 422
    field = "/signature"


class SignatureHasSeveralSigners(Refused, code="several-signers"):
    """The digital signature is rejected, because it has more than one signer. Each person must send a signature of their own."""

    status = 422
    field = "/signature"


class CertificateIssuerNotTrusted(Refused, code="chain-untrusted"):
    """The certificate was issued by an authority that this installation doesn't accept."""

    status = 422
    field = "/signature"


class CertificateExpired(Refused):
    """The digital signature is rejected, because its certificate has expired."""

    status = 422
    field = "/signature"
    param_names = ("until",)


class CertificateNotYetValid(Refused):
    """The digital signature is rejected, because its certificate is not valid yet."""

    status = 422
    field = "/signature"
    param_names = ("since",)


class CertificateRevoked(Refused):
    """The digital signature is rejected, because the certification authority has revoked its certificate."""

    status = 422
    field = "/signature"


class CertificateUnknownToAuthority(Refused, code="certificate-unknown"):
    """The certification authority answered that it never issued the certificate."""

    status = 422
    field = "/signature"


class CertificateRevocationStatusUnknown(Refused, code="revocation-unknown"):
    """The certification authority did not say whether the certificate is revoked.

    This is transient: retry the request.
    """

    status = 503
    default_retry_after = 10


class CertificateNotForSigning(Refused):
    """The certificate is for login only, or does not let its holder sign for the organisation."""

    status = 422
    field = "/signature"


class CertificateBelongsToAnotherPerson(Refused, code="other-iin"):
    """The digital signature is rejected, because its certificate belongs to someone other than the expected signer."""

    status = 422
    field = "/signature"


class CertificateOrganisationMismatch(Refused, code="other-bin"):
    """The certificate does not belong to the organisation on whose behalf the text is signed."""

    status = 422
    field = "/signature"
    param_names = ("bin",)


class SignatureNeeded(Refused):
    """This step requires a digital signature, or the client asked for the text that would be signed."""

    field = "/signature"

    def attach_text_to_sign(self, text: str, organisation: str | None) -> Self:
        """Attach the text that the user must sign to this error, and return the error.

        The text may contain personal data, so it is kept apart from the parameters of the error message.
        """
        self.text_to_sign, self.signer_bin = text, organisation
        return self


class DigitalSignaturesNotAccepted(Refused, code="signature-not-taken"):
    """This installation accepts no digital signatures, because it trusts no certification authority."""

    status = 422
    field = "/signature"
