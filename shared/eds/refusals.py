"""Why a signature doesn't count: one class for each way in which a check fails."""

from typing import Self

from shared.refusal import Refused


class SignatureBroken(Refused):
    """The signature isn't one of this text: one of them was changed on the way, or it signs another."""

    status = 422
    field = "/signature"


class ChainUntrusted(Refused):
    """The certificate was issued by an authority that this installation doesn't accept."""

    status = 422
    field = "/signature"


class CertificateExpired(Refused):
    """The certificate's term is over."""

    status = 422
    field = "/signature"
    param_names = ("until",)


class CertificateNotYetValid(Refused):
    """The certificate's term hasn't begun."""

    status = 422
    field = "/signature"
    param_names = ("since",)


class CertificateRevoked(Refused):
    """The authority has revoked the certificate."""

    status = 422
    field = "/signature"


class RevocationUnknown(Refused):
    """The authority doesn't say whether the certificate was revoked; nobody is refused for that, it is asked again."""

    status = 503
    default_retry_after = 10


class CertificateNotForSigning(Refused):
    """The certificate is for log-in alone, or doesn't let its holder sign for the organisation."""

    status = 422
    field = "/signature"


class OtherIin(Refused):
    """The certificate is somebody else's."""

    status = 422
    field = "/signature"


class OtherBin(Refused):
    """The certificate isn't that of the organisation for which is signed."""

    status = 422
    field = "/signature"
    param_names = ("bin",)


class SignatureNeeded(Refused):
    """This installation takes such a step with an electronic signature alone, or somebody asked what would be signed."""

    field = "/signature"

    def with_text(self, text: str, organisation: str | None) -> Self:
        """The text may name people, so it is no parameter."""
        self.text_to_sign, self.signer_bin = text, organisation
        return self


class SignatureNotTaken(Refused):
    """This installation takes no electronic signatures: it accepts no authority."""

    status = 422
    field = "/signature"
