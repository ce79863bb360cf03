"""Read and write ASN.1 DER data, keeping the original bytes of parsed values instead of encoding them again.

Never call asn1crypto's `dump()` on a value that was parsed. Version 1.5.1 takes every length that ends in the byte
0x80 for an indefinite length and encodes the value anew. That changes signed bytes, and fails for GOST keys.
"""

import re
from base64 import b64decode
from codecs import BOM_UTF8
from collections.abc import Iterator
from typing import Any, NamedTuple

from asn1crypto import core, parser
from cryptography.exceptions import UnsupportedAlgorithm

SEQUENCE_TAG = 0x30
SET_TAG = 0x31
LONG_LENGTH_FLAG = 0x80
HIGH_BIT_BY_BYTE_VALUE = bytes(byte >> 7 for byte in range(256))
MAX_CONSECUTIVE_BYTES_WITH_HIGH_BIT = 4096
PEM_BLOCK_PATTERN = re.compile(rb"BEGIN [A-Z0-9 ]{1,64}-{4,5}([^-]*)-{4}")
ASN1_PARSE_ERRORS = (
    ValueError,
    TypeError,
    LookupError,
    AttributeError,
    ArithmeticError,
    RecursionError,
    UnsupportedAlgorithm,
)
"""The exceptions that parsing malformed ASN.1 data can raise."""


class DerElement(NamedTuple):
    """The position of one value in DER data: its header begins at `start`, and its contents at `contents_start`."""

    tag: int
    start: int
    contents_start: int
    end: int


def load_asn1(kind: Any, der: bytes) -> Any:
    """Parse the bytes, lazily, as this asn1crypto type. Raise ValueError if they could take long to parse.

    The numbers in tags and OIDs go on for as long as their bytes have the high bit set, and asn1crypto needs quadratic
    time for them.
    """
    if b"\1" * MAX_CONSECUTIVE_BYTES_WITH_HIGH_BIT in der.translate(HIGH_BIT_BY_BYTE_VALUE):
        raise ValueError("a tag or an OID may be too long")
    return kind.load(der, strict=True)


def get_original_der_bytes(value: Any) -> bytes:
    """Return the DER of a parsed value, with its contents exactly as they were read."""
    if isinstance(value, core.Choice):
        return get_original_der_bytes(value.chosen)
    return bytes(parser.emit(value.class_, value.method, value.tag, value.contents))


def encode_der(tag: int, *parts: bytes) -> bytes:
    """Return the DER encoding of an ASN.1 value that has this one-byte tag and the concatenated parts as its contents."""
    return bytes(parser.emit(tag >> 6, tag >> 5 & 1, tag & 0x1F, b"".join(parts)))


def iterate_der_elements(der: bytes, parent: DerElement | None = None) -> Iterator[DerElement]:
    """Yield the DER-encoded ASN.1 values that are direct children of `parent`, or the top-level values.

    Raise ValueError if one does not fit.

    Unlike asn1crypto, this copies no bytes, so it suits revocation lists of many megabytes.
    """
    start, limit = (parent.contents_start, parent.end) if parent else (0, len(der))
    while start < limit:
        contents_start = start + 2
        if contents_start > limit or (length := der[start + 1]) == LONG_LENGTH_FLAG:
            raise ValueError("a DER value has no length")
        if length > LONG_LENGTH_FLAG:
            contents_start += length - LONG_LENGTH_FLAG
            length = int.from_bytes(der[start + 2 : contents_start])
        if (end := contents_start + length) > limit:
            raise ValueError("a DER value is cut short")
        yield DerElement(der[start], start, contents_start, end)
        start = end


def join_octet_strings(encoded: bytes) -> bytes:
    """Decode consecutive ASN.1 octet strings and return their joined contents.

    BER may split each string into nested parts, of definite or indefinite length.
    """
    parts = []
    while encoded:
        _, is_constructed, _, header, contents, trailer = parser.parse(encoded)
        parts.append(join_octet_strings(contents) if is_constructed else contents)
        encoded = encoded[len(header) + len(contents) + len(trailer) :]
    return b"".join(parts)


def decode_to_der(content: bytes) -> list[bytes]:
    """Return the DER objects in DER, PEM or bare base64 content, with or without a byte order mark.

    The result is never empty. Raise ValueError if the content cannot be decoded.
    """
    if content.startswith(bytes([SEQUENCE_TAG])):
        return [content]
    blocks = [b64decode(block) for block in PEM_BLOCK_PATTERN.findall(content)]
    return blocks or [b64decode(b"".join(content.removeprefix(BOM_UTF8).split()), validate=True)]
