"""TLS client settings that accept the same certificates on every supported Python version."""

import ssl


def allow_self_made_certificate_authority(context: ssl.SSLContext) -> ssl.SSLContext:
    """Turn off the strict X.509 format checks that Python enables from 3.13 on, and return the context.

    They reject a certificate authority made by a plain `openssl req -x509`, because it has no key usage extension.
    Offices use such authorities. The certificate chain, its validity period and the host name are still verified.
    """
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context
