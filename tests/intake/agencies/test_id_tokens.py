"""Which ID tokens of a portal's users are believed."""

import json
import time
from base64 import urlsafe_b64encode
from typing import Any

import jwt
import pytest
from joserfc.jwk import OKPKey, RSAKey

from services.intake.agencies.agency.domain import AgencySettings
from services.intake.agencies.agency.portal_keys import extract_public_signing_keys
from services.intake.agencies.token_exchange.id_token import IdTokenRefused, verify_id_token
from tests.support.identity_provider import AUDIENCE, ISSUER, IdentityProvider

IIN, BIN = "900101300017", "100140000003"
PROVIDER, OTHER_PROVIDER = IdentityProvider(), IdentityProvider()


def register(*providers: IdentityProvider, **members: str) -> AgencySettings:
    keys = extract_public_signing_keys({"keys": [p.key_set["keys"][0] | members for p in providers]})
    return AgencySettings(title="Portal", ground="Agreement", issuer=ISSUER, audience=AUDIENCE, keys=keys)


def get_refusal(token: str, portal: AgencySettings | None = None) -> str:
    with pytest.raises(IdTokenRefused) as refused:
        verify_id_token(token, portal or register(PROVIDER))
    return str(refused.value.description)


@pytest.mark.parametrize(
    "claims",
    [
        {},
        {"aud": ["other", AUDIENCE], "azp": AUDIENCE},
        {"header": {"kid": None}},
        {"sub": None, "iat": None},
        {"azp": AUDIENCE},
        *({"header": {"typ": typ}} for typ in ("jwt", "JOSE", "application/jwt", "id_token+jwt", "application/id+jwt")),
        {"given_name": "Another"},
        {"name": None, "given_name": "Асқар", "middle_name": " ", "family_name": "Бейсенов"},
    ],
)
def test_accepts_a_valid_token(claims: dict[str, Any]) -> None:
    user = verify_id_token(PROVIDER.issue_id_token(IIN, **claims), register(PROVIDER))
    assert (user.iin, user.name) == (IIN, "Асқар Бейсенов")


@pytest.mark.parametrize(
    ("claims", "reason"),
    [
        ({"iss": f"{ISSUER}/"}, "another issuer"),
        ({"iss": "https://id.example"}, "another issuer"),
        ({"aud": "citizens"}, "another audience"),
        ({"aud": None}, "claim aud"),
        ({"aud": ["other", AUDIENCE], "azp": "other"}, "another client"),
        ({"azp": "other"}, "another client"),
        ({"azp": [AUDIENCE]}, "another client"),
        *(({"header": {"typ": typ}}, "typ of another") for typ in ("at+jwt", "application/AT+JWT", "logout+jwt")),
        ({"exp": 1_600_000_000}, "has expired"),
        ({"exp": None}, "claim exp"),
        ({"exp": [1]}, "well-formed"),
        ({"nbf": 4_000_000_000}, "not valid yet"),
        ({"sub": 5}, "claim sub"),
        ({"iin": None}, "claim iin"),
        ({"iin": "900101300018"}, "claim iin"),
        ({"iin": int(IIN)}, "claim iin"),
        ({"iin": BIN}, "claim iin"),
        ({"name": None, "given_name": "A\x00B"}, "claim name"),
        ({"name": " "}, "claim name"),
        ({"name": "A\x00B"}, "claim name"),
        ({"name": "A" * 201}, "claim name"),
        ({"header": {"kid": "retired"}}, "kid that is not among"),
    ],
)
def test_names_the_defect(claims: dict[str, Any], reason: str) -> None:
    assert reason in get_refusal(PROVIDER.issue_id_token(IIN, **claims))


def test_tolerates_a_fast_clock_but_not_a_past_expiry() -> None:
    now = int(time.time())
    assert verify_id_token(PROVIDER.issue_id_token(IIN, iat=now + 30, nbf=now + 30), register(PROVIDER))
    assert "has expired" in get_refusal(PROVIDER.issue_id_token(IIN, exp=now - 1))


@pytest.mark.parametrize(("claim", "shown"), [("https://id.example.kz/uin",) * 2, ('ж"', "%D0%B6%22")])
def test_iin_is_read_only_from_the_registered_claim(claim: str, shown: str) -> None:
    portal = register(PROVIDER).model_copy(update={"iin_claim": claim})
    assert verify_id_token(PROVIDER.issue_id_token("900514400217", **{claim: IIN}), portal).iin == IIN
    assert get_refusal(PROVIDER.issue_id_token(IIN), portal) == f"The ID token has no valid claim {shown}."


@pytest.mark.filterwarnings("ignore:EdDSA is deprecated")
@pytest.mark.parametrize("curve", ["Ed25519", "Ed448"])
def test_edwards_key_takes_both_names_of_its_algorithm(curve: Any) -> None:
    key = OKPKey.generate_key(curve, auto_kid=True)
    for provider in (IdentityProvider(key, "EdDSA"), IdentityProvider(key, curve)):
        for members in ({}, {"alg": "EdDSA"}, {"alg": curve}):
            assert verify_id_token(provider.issue_id_token(IIN), register(provider, **members))
    forger = IdentityProvider(OKPKey.generate_key(curve), curve)
    assert "wrong signature" in get_refusal(forger.issue_id_token(IIN), register(provider))


def test_kid_chooses_among_several_keys() -> None:
    both = register(PROVIDER, OTHER_PROVIDER)
    assert all(verify_id_token(provider.issue_id_token(IIN), both) for provider in (PROVIDER, OTHER_PROVIDER))
    assert "needs a kid" in get_refusal(PROVIDER.issue_id_token(IIN, {"kid": None}), both)
    own_key_attached = {"kid": PROVIDER.key.kid, "jwk": OTHER_PROVIDER.key_set["keys"][0]}
    assert "wrong signature" in get_refusal(OTHER_PROVIDER.issue_id_token(IIN, own_key_attached))


def test_rsa_key_takes_any_rsa_algorithm_unless_it_names_one() -> None:
    provider = IdentityProvider(RSAKey.generate_key(2048, auto_kid=True), "PS256")
    assert verify_id_token(provider.issue_id_token(IIN), register(provider))
    assert "algorithm" in get_refusal(provider.issue_id_token(IIN), register(provider, alg="RS256"))


@pytest.mark.parametrize(
    ("algorithm", "key"),
    [("none", None), ("HS256", jwt.Key.load(PROVIDER.key_set["keys"][0]["x"], "HS256"))],
    ids=["none", "HS256"],
)
def test_refuses_unsigned_and_symmetric_tokens(algorithm: str, key: Any) -> None:
    claims = jwt.decode(PROVIDER.issue_id_token(IIN), options={"verify_signature": False})
    assert "asymmetric algorithm" in get_refusal(jwt.encode(claims, key, algorithm, {"kid": PROVIDER.key.kid}))


@pytest.mark.parametrize("header", [[], {}, {"alg": ["ES256"]}, {"alg": "ES256", "kid": {}}, {"alg": "ES256"}])
def test_refuses_malformed_tokens(header: object) -> None:
    encoded = urlsafe_b64encode(json.dumps(header).encode()).decode().rstrip("=")
    assert all(map(get_refusal, (f"{encoded}.e30.AA", encoded, "ә.ә.ә")))


def test_accepts_only_the_other_clients_that_the_operator_named() -> None:
    portal = register(PROVIDER).model_copy(update={"other_clients": ("city-app",)})
    assert verify_id_token(PROVIDER.issue_id_token(IIN, azp="city-app"), portal).iin == IIN
    assert "another client" in get_refusal(PROVIDER.issue_id_token(IIN, azp="city"), portal)
    assert "another audience" in get_refusal(PROVIDER.issue_id_token(IIN, azp="city-app", aud="city-app"), portal)
