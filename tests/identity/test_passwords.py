"""Passwords, one-time codes and keyed digests."""

import hmac
from uuid import UUID

import pytest
from hypothesis import given
from hypothesis import strategies as st

from shared.identity import passwords
from shared.identity.digests import compute_keyed_digest, derive_one_time_code, is_same_one_time_code
from shared.identity.passwords import hash_password, verify_password

SECRET = b"a secret of this installation"
APPLICATION = UUID("5b1c1f6e-0000-4000-8000-000000000003")
PRODUCTION_HASHER = passwords._HASHER


@pytest.fixture(autouse=True)
def production_hashing(monkeypatch: pytest.MonkeyPatch) -> None:
    """Use the production hashing parameters instead of the fast ones that all other tests use."""
    monkeypatch.setattr(passwords, "_HASHER", PRODUCTION_HASHER)


class TestPasswordHash:
    async def test_the_same_password_matches(self) -> None:
        assert await verify_password(await hash_password("құпия сөз"), "құпия сөз")

    async def test_different_password_does_not_match(self) -> None:
        assert not await verify_password(await hash_password("құпия сөз"), "Құпия сөз")

    async def test_hash_is_slow_argon2id_with_a_new_salt_each_time(self) -> None:
        first, second = await hash_password("x"), await hash_password("x")
        assert first.startswith("$argon2id$v=19$m=47104,t=1,p=1$")
        assert first != second


class TestMissingHash:
    async def test_unknown_account_matches_no_password(self) -> None:
        assert not await verify_password(None, "")

    async def test_a_broken_hash_matches_nothing(self) -> None:
        assert not await verify_password("not a hash", "x")


class TestOneTimeCode:
    def test_one_time_code_is_deterministic(self) -> None:
        assert derive_one_time_code(SECRET, APPLICATION) == derive_one_time_code(SECRET, APPLICATION)

    def test_one_time_code_depends_on_application_and_secret(self) -> None:
        code = derive_one_time_code(SECRET, APPLICATION)
        assert code != derive_one_time_code(SECRET, UUID(int=1))
        assert code != derive_one_time_code(b"another", APPLICATION)

    def test_one_time_code_has_sixty_five_bits_in_three_groups(self) -> None:
        # 13 letters of an alphabet of 32: 13 · 5 bits
        assert [len(group) for group in derive_one_time_code(SECRET, APPLICATION).split("-")] == [5, 5, 3]

    @given(st.uuids())
    def test_one_time_code_has_no_ambiguous_letters(self, application: UUID) -> None:
        assert not set(derive_one_time_code(SECRET, application)) & set("ILOU")

    def test_code_comparison_ignores_case_separators_and_look_alikes(self) -> None:
        assert is_same_one_time_code(" 7k3q dmоxRt–9ав ", "7K3QD-M0XRT-9AB")  # with Cyrillic о, а, в

    def test_code_with_a_different_letter_does_not_match(self) -> None:
        assert not is_same_one_time_code("7K3QD-M0XRT-9AC", "7K3QD-M0XRT-9AB")


class TestKeyedDigest:
    def test_keyed_digest_depends_on_part_boundaries(self) -> None:
        assert compute_keyed_digest(SECRET, "ab", "c") != compute_keyed_digest(SECRET, "a", "bc")

    def test_keyed_digest_depends_on_the_secret(self) -> None:
        assert compute_keyed_digest(SECRET, "a") != compute_keyed_digest(b"another", "a")

    def test_keyed_digest_is_hmac_sha256_of_length_prefixed_parts(self) -> None:
        framed = bytes.fromhex("0000000000000001 61 0000000000000002 d3 99")
        assert compute_keyed_digest(SECRET, "a", "ә") == hmac.digest(SECRET, framed, "sha256").hex()
