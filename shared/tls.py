"""TLS client settings that accept an office's own certificate authority."""

import ssl


def allow_self_made_certificate_authority(context: ssl.SSLContext) -> ssl.SSLContext:
    """Turn off Python's strict X.509 format checks, and return the context.

    They reject a certificate authority made by a plain `openssl req -x509`, because it has no key usage extension.
    Offices use such authorities. The certificate chain, its validity period and the host name are still verified.
    """
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context
