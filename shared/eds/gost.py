"""Verification of 512-bit GOST 34.10-2015 signatures, as used by Kazakh certificates.

The curve is id-tc26-gost-3410-12-512-paramSetA and the hash is Streebog. Numbers and the digest are little-endian.
Points use Jacobian coordinates (x/z², y/z³), which avoids most divisions.
"""

from functools import cache
from itertools import accumulate
from typing import NamedTuple

from shared.eds.streebog import compute_streebog_hash

CURVE_FIELD_PRIME = 2**512 - 569
CURVE_GROUP_ORDER = int("F" * 62 + "FF27E69532F48D89116FF22B8D4E0560609B4B38ABFAD2B85DCACDB1411F10B275", 16)
CURVE_INTEGER_SIZE_BYTES = 64


class EllipticCurvePoint(NamedTuple):
    """A curve point in Jacobian coordinates. `z` is 0 for the point at infinity."""

    x: int
    y: int
    z: int = 1

    @property
    def affine_point(self) -> EllipticCurvePoint:
        """The same point in affine coordinates, that is, with `z` equal to 1."""
        inverse = pow(self.z, -1, CURVE_FIELD_PRIME)
        return EllipticCurvePoint(self.x * inverse**2 % CURVE_FIELD_PRIME, self.y * inverse**3 % CURVE_FIELD_PRIME)


POINT_AT_INFINITY = EllipticCurvePoint(0, 1, 0)
CURVE_BASE_POINT = EllipticCurvePoint(
    3,
    int(
        "7503CFE87A836AE3A61B8816E25450E6CE5E1C93ACF1ABC1778064FDCBEFA921"
        "DF1626BE4FD036E93D75E6A50E3A41E98028FE5FC235F5B889A589CB5215F2A4",
        16,
    ),
)
CURVE_COEFFICIENT_B = (CURVE_BASE_POINT.y**2 - CURVE_BASE_POINT.x**3 + 3 * CURVE_BASE_POINT.x) % CURVE_FIELD_PRIME
"""The coefficient b of the curve equation. The coefficient a is -3."""


def verify_gost_signature(key: bytes, content: bytes, signature: bytes) -> bool:
    """Return whether the signature of this content is valid for the public key, given as two coordinates."""
    if not len(key) == len(signature) == 2 * CURVE_INTEGER_SIZE_BYTES:
        return False
    (x, y), (r, s) = decode_little_endian_integer_pair(key), decode_little_endian_integer_pair(signature)
    on_curve = (
        x < CURVE_FIELD_PRIME
        and y < CURVE_FIELD_PRIME
        and (y * y - x**3 + 3 * x - CURVE_COEFFICIENT_B) % CURVE_FIELD_PRIME == 0
    )
    if not (on_curve and 0 < r < CURVE_GROUP_ORDER and 0 < s < CURVE_GROUP_ORDER):
        return False
    inverse = pow(digest_to_curve_scalar(content), -1, CURVE_GROUP_ORDER)
    result = _multiply_and_add_curve_points(
        s * inverse % CURVE_GROUP_ORDER, CURVE_BASE_POINT, -r * inverse % CURVE_GROUP_ORDER, EllipticCurvePoint(x, y)
    )
    return result.z != 0 and result.affine_point.x % CURVE_GROUP_ORDER == r


def decode_little_endian_integer_pair(pair: bytes) -> tuple[int, int]:
    return int.from_bytes(pair[:CURVE_INTEGER_SIZE_BYTES], "little"), int.from_bytes(
        pair[CURVE_INTEGER_SIZE_BYTES:], "little"
    )


def digest_to_curve_scalar(content: bytes) -> int:
    """Return the content's Streebog digest as the non-zero integer that is signed."""
    return int.from_bytes(compute_streebog_hash(content), "little") % CURVE_GROUP_ORDER or 1


def multiply_base_point(scalar: int) -> EllipticCurvePoint:
    """Return `scalar * CURVE_BASE_POINT` in affine coordinates, by adding one precomputed point per hex digit.

    Only demonstrations may sign with it, because its running time reveals information about the scalar.
    """
    result = POINT_AT_INFINITY
    for multiples in _list_base_point_multiples():
        scalar, digit = divmod(scalar, 16)
        result = _add_curve_points(result, multiples[digit])
    return result.affine_point


@cache
def _list_base_point_multiples() -> list[list[EllipticCurvePoint]]:
    """Return a table that holds `digit * 16**position * CURVE_BASE_POINT` at `[position][digit]`."""
    table, unit = [], CURVE_BASE_POINT
    for _ in range(2 * CURVE_INTEGER_SIZE_BYTES):
        *multiples, unit = accumulate([unit] * 16, _add_curve_points, initial=POINT_AT_INFINITY)
        table.append(multiples)
    return table


def _multiply_and_add_curve_points(
    scalar: int, point: EllipticCurvePoint, other_scalar: int, other_point: EllipticCurvePoint
) -> EllipticCurvePoint:
    """Return `scalar * point + other_scalar * other_point`, computed in one pass from the highest bit."""
    addends, result = (POINT_AT_INFINITY, point, other_point, _add_curve_points(point, other_point)), POINT_AT_INFINITY
    for bit in reversed(range(max(scalar.bit_length(), other_scalar.bit_length()))):
        result = _add_curve_points(
            _double_curve_point(result), addends[(scalar >> bit & 1) + 2 * (other_scalar >> bit & 1)]
        )
    return result


def _double_curve_point(point: EllipticCurvePoint) -> EllipticCurvePoint:
    x, y, z = point
    if not y * z:
        return POINT_AT_INFINITY
    square = y * y % CURVE_FIELD_PRIME
    scaled_x, slope = 4 * x * square, 3 * (x - z * z) * (x + z * z)
    new_x = (slope * slope - 2 * scaled_x) % CURVE_FIELD_PRIME
    return EllipticCurvePoint(
        new_x, (slope * (scaled_x - new_x) - 8 * square * square) % CURVE_FIELD_PRIME, 2 * y * z % CURVE_FIELD_PRIME
    )


def _add_curve_points(point: EllipticCurvePoint, other: EllipticCurvePoint) -> EllipticCurvePoint:
    if not (point.z and other.z):
        return point if point.z else other
    square, other_square = point.z**2 % CURVE_FIELD_PRIME, other.z**2 % CURVE_FIELD_PRIME
    x, y = point.x * other_square % CURVE_FIELD_PRIME, point.y * other.z * other_square % CURVE_FIELD_PRIME
    run, rise = (other.x * square - x) % CURVE_FIELD_PRIME, (other.y * point.z * square - y) % CURVE_FIELD_PRIME
    if not run:
        return POINT_AT_INFINITY if rise else _double_curve_point(point)
    run_square = run * run % CURVE_FIELD_PRIME
    cube, scaled_x = run * run_square % CURVE_FIELD_PRIME, x * run_square
    new_x = (rise * rise - cube - 2 * scaled_x) % CURVE_FIELD_PRIME
    return EllipticCurvePoint(
        new_x, (rise * (scaled_x - new_x) - y * cube) % CURVE_FIELD_PRIME, point.z * other.z * run % CURVE_FIELD_PRIME
    )
