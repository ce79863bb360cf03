"""Access tokens identify the caller for a short time."""

from datetime import UTC, datetime, timedelta
from uuid import UUID

import jwt
import pytest

from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import (
    Caller,
    CallerLacksRoleInCommissionOrCouncil,
    CallerLacksRoleInGovernmentOffice,
    TokenExpired,
    TokenInvalid,
    create_key_pair,
    issue_token,
    load_private_key,
    load_public_key,
    verify_token,
)

ACCOUNT = UUID("5b1c1f6e-0000-4000-8000-000000000001")
BODY = UUID("5b1c1f6e-0000-4000-8000-000000000002")
GRANTS = (AccountRoleGrant(role=Role.EXECUTOR, provider="karaganda"), AccountRoleGrant(role=Role.SECRETARY, body=BODY))

PRIVATE_PEM, PUBLIC_PEM = create_key_pair()
KEY = load_private_key(PRIVATE_PEM)
PUBLIC_KEY = load_public_key(PUBLIC_PEM)


def build_token(lifetime: timedelta) -> str:
    return issue_token(KEY, account=ACCOUNT, grants=GRANTS, language="kk", lifetime=lifetime)


def build_caller() -> Caller:
    return verify_token(PUBLIC_KEY, build_token(timedelta(minutes=5)))


class TestIssuedToken:
    def test_token_carries_account_grants_and_language(self) -> None:
        assert (build_caller().account, build_caller().grants, build_caller().language) == (ACCOUNT, GRANTS, "kk")

    def test_token_carries_its_expiry(self) -> None:
        assert build_caller().expires_at > datetime.now(UTC)

    def test_expired_token_is_refused(self) -> None:
        with pytest.raises(TokenExpired):
            verify_token(PUBLIC_KEY, build_token(-timedelta(seconds=1)))

    def test_token_is_invalid_under_another_key(self) -> None:
        with pytest.raises(TokenInvalid):
            verify_token(load_public_key(create_key_pair()[1]), build_token(timedelta(minutes=5)))

    def test_tampered_token_is_invalid(self) -> None:
        header, claims, signature = build_token(timedelta(minutes=5)).split(".")
        other = "A" if claims[10] != "A" else "B"
        with pytest.raises(TokenInvalid):
            verify_token(PUBLIC_KEY, ".".join((header, claims[:10] + other + claims[11:], signature)))


class TestInvalidToken:
    @pytest.mark.parametrize("text", ["", "x", "a.b.c", "ж.ж.ж"])
    def test_text_that_is_not_a_token_is_refused(self, text: str) -> None:
        with pytest.raises(TokenInvalid):
            verify_token(PUBLIC_KEY, text)

    def test_an_unsigned_token_is_refused(self) -> None:
        claims = jwt.decode(build_token(timedelta(minutes=5)), options={"verify_signature": False})
        with pytest.raises(TokenInvalid):
            verify_token(PUBLIC_KEY, jwt.encode(claims, None, algorithm="none"))

    def test_token_with_unknown_role_is_refused(self) -> None:
        claims = jwt.decode(build_token(timedelta(minutes=5)), options={"verify_signature": False})
        claims["grants"] = [{"role": "emperor"}]
        with pytest.raises(TokenInvalid):
            verify_token(PUBLIC_KEY, jwt.encode(claims, jwt.Key.load(KEY, "EdDSA")))

    def test_token_without_expiry_is_refused(self) -> None:
        claims = jwt.decode(build_token(timedelta(minutes=5)), options={"verify_signature": False})
        del claims["exp"]
        with pytest.raises(TokenInvalid):
            verify_token(PUBLIC_KEY, jwt.encode(claims, jwt.Key.load(KEY, "EdDSA")))


class TestCallerRoles:
    def test_caller_has_roles_for_granted_provider_and_body(self) -> None:
        assert build_caller().has_role(Role.EXECUTOR)
        assert build_caller().has_role(Role.EXECUTOR, provider="karaganda")
        assert build_caller().has_role(Role.SECRETARY, body=BODY)

    def test_caller_has_no_roles_for_other_providers_or_bodies(self) -> None:
        assert not build_caller().has_role(Role.EXECUTOR, provider="shymkent")
        assert not build_caller().has_role(Role.SECRETARY, body=ACCOUNT)
        assert not build_caller().has_role(Role.SECRETARY, provider="karaganda")
        assert not build_caller().has_role(Role.HEAD)

    def test_requiring_a_granted_role_passes(self) -> None:
        build_caller().require_service_provider_role(Role.EXECUTOR, provider="karaganda")
        build_caller().require_commission_or_council_role(Role.SECRETARY, body=BODY)

    def test_requiring_role_for_another_provider_is_refused(self) -> None:
        with pytest.raises(CallerLacksRoleInGovernmentOffice):
            build_caller().require_service_provider_role(Role.EXECUTOR, provider="shymkent")

    def test_requiring_role_in_another_body_is_refused(self) -> None:
        with pytest.raises(CallerLacksRoleInCommissionOrCouncil):
            build_caller().require_commission_or_council_role(Role.SECRETARY, body=ACCOUNT)


class TestLoadKey:
    def test_public_key_cannot_be_loaded_as_private_key(self) -> None:
        with pytest.raises(ValueError, match=r".*"):
            load_private_key(PUBLIC_PEM)
