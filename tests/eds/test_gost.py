"""Tests of Streebog against its standard's example, and of GOST verification against another program's signature."""

import pytest

from shared.eds import gost
from shared.eds.streebog import compute_streebog_hash, compute_streebog_hash_in_python

KEY = bytes.fromhex(
    "02d654d4e1ad728e7b6848e0329e5e6b8b4d89e4a203a77468a50ee56681d3006233aac52279b8896d3180ad80b499d616432b6d8537f4bf9ab5bd02000f0d94"
    "f791b54120bcb212c34641567002988fe86cb7d104267de7b9922ecbebbaebd9c735069c5c4423c34f338657c746bd515c47532e191405c1f4f2eefbfb4a2296"
)
SIGNATURE = bytes.fromhex(
    "406ba3acc85b4e420a746944fa6b32b275a74f6149b6333545686866c430f04e5a35de2b7afedf3e442418720dd48bc894fbaa2f0a86eb62fb08bb9acdf7efe8"
    "37bace5eff18c3e6f3867e002b38f5eb8c190bf78846abd3e02925e184410dbf07fb7dd939567ae08c1498ce4a933996c657b500d66a997cd7277ca97bf3fb80"
)
TEXT = "Қол қойылған мәтін".encode()


def test_streebog_matches_the_standards_first_example() -> None:
    """The example is from RFC 6986, section 10.1.1, with its bytes reversed into file order."""
    assert compute_streebog_hash(b"0123456789" * 6 + b"012").hex() == (
        "1b54d01a4af5b9d5cc3d86d68d285462b19abc2475222f35c085122be4ba1ffa00ad30f8767b3a82384c6574f024c311e2a481332b08ef7f41797891c1646f48"
    )


def test_gost_signature_made_by_another_program_is_valid() -> None:
    assert gost.verify_gost_signature(KEY, TEXT, SIGNATURE)


@pytest.mark.parametrize(
    ("key", "text", "signature"),
    [
        (KEY, TEXT + b".", SIGNATURE),
        (KEY, TEXT, SIGNATURE[:-1] + b"\0"),
        (KEY[::-1], TEXT, SIGNATURE),
        (KEY, TEXT, bytes(128)),
        (KEY, TEXT, SIGNATURE[:64]),
    ],
    ids=["another text", "another number", "no point of the curve", "nothing", "half of it"],
)
def test_altered_key_text_or_signature_is_invalid(key: bytes, text: bytes, signature: bytes) -> None:
    assert not gost.verify_gost_signature(key, text, signature)


def test_streebog_in_python_agrees_with_the_systems_library() -> None:
    contents = [bytes(range(size)) for size in (0, 1, 63, 64, 65, 200)] + [b"\xff" * 192]
    assert [*map(compute_streebog_hash_in_python, contents)] == [*map(compute_streebog_hash, contents)]


def test_base_point_times_the_group_order_minus_one_is_its_negative() -> None:
    x, y, _ = gost.CURVE_BASE_POINT
    assert gost.multiply_base_point(gost.CURVE_GROUP_ORDER - 1) == (x, gost.CURVE_FIELD_PRIME - y, 1)
