"""Tests of an agency's rules and of the validation of its settings, without a database."""

from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any

import pytest
from cryptography.hazmat.primitives.asymmetric import rsa
from jwt.algorithms import ECAlgorithm, RSAAlgorithm
from pydantic import ValidationError

from services.intake.agencies.agency import refusals
from services.intake.agencies.agency.commands import AddAgency, ChangeAgency
from services.intake.agencies.agency.credentials import derive_client_secret, is_valid_client_secret
from services.intake.agencies.agency.domain import Agency, validate_agency_settings
from tests.intake.agencies.sample_settings import HOOK, PRIVATE_KEY, PUBLIC_JWK, SECRET
from tests.support.agencies import DEFAULT_SETTINGS

NOW = datetime(2026, 3, 2, 9, tzinfo=UTC)
PORTAL = {"rights": ["portal"], "issuer": "https://id.example.kz", "audience": "egov", "keys": {"keys": [PUBLIC_JWK]}}


def parse_command(**fields: Any) -> AddAgency:
    return AddAgency.model_validate({"name": "treasury", "rights": ["cases"], **DEFAULT_SETTINGS, **fields})


def make_agency(**fields: Any) -> Agency:
    return Agency("treasury", parse_command(**fields).build_settings(), NOW)


def change(agency: Agency, **fields: Any) -> None:
    agency.change_settings(ChangeAgency.model_validate(fields).apply_to(agency.settings))


class TestSecrets:
    def test_former_secrets_hold_for_one_day(self) -> None:
        agency = make_agency()
        agency.renew_secrets(NOW)
        assert agency.list_valid_secret_generations(NOW + timedelta(hours=23, minutes=59)) == [2, 1]
        assert agency.list_valid_secret_generations(NOW + timedelta(hours=24)) == [2]

    def test_second_renewal_revokes_the_first_secrets_at_once(self) -> None:
        agency = make_agency()
        for _ in range(2):
            agency.renew_secrets(datetime.now(UTC))
        presented = [derive_client_secret(SECRET, "treasury", generation) for generation in (1, 2, 3, 4)]
        assert [is_valid_client_secret(SECRET, agency, secret) for secret in presented] == [False, True, True, False]

    def test_ended_agency_has_no_secrets_and_cannot_be_changed(self) -> None:
        agency = make_agency()
        agency.end_access(NOW)
        assert agency.list_valid_secret_generations(NOW) == []
        for command in (partial(agency.renew_secrets, NOW), agency.resume_hook, partial(change, agency, title="Other")):
            with pytest.raises(refusals.AgencyEnded):
                command()

    def test_retry_returns_secrets_only_for_five_minutes(self) -> None:
        agency = make_agency()
        agency.require_secrets_just_issued(1, NOW + timedelta(minutes=5))
        with pytest.raises(refusals.AgencySecretsAlreadyIssued):
            agency.require_secrets_just_issued(1, NOW + timedelta(minutes=6))


class TestChanges:
    def test_pause_ends_with_a_new_address_but_not_with_another_change(self) -> None:
        agency = make_agency(hook=HOOK)
        agency.pause_hook(HOOK, NOW)
        change(agency, title="Other", ground=None)
        assert (agency.is_hook_paused, agency.settings.hook) == (True, HOOK)
        change(agency, hook=f"{HOOK}/2")
        agency.pause_hook(HOOK, NOW)  # a late answer from the former address
        assert not agency.is_hook_paused

    def test_lost_right_takes_its_settings_with_it(self) -> None:
        agency = make_agency(**PORTAL | {"rights": ["portal", "answers"], "questions": ["alive"]})
        change(agency, rights=["cases"])
        assert agency.settings == make_agency().settings

    def test_only_an_older_portal_stays_without_procedures(self) -> None:
        agency = make_agency(**PORTAL)
        with pytest.raises(refusals.AgencyNeedsProcedure):
            change(agency, procedures=[])
        agency.settings = agency.settings.model_copy(update={"procedures": ()})
        change(agency, audience="other")
        assert (agency.settings.audience, agency.settings.procedures) == ("other", ())

    def test_question_cannot_be_added_without_its_right(self) -> None:
        with pytest.raises(refusals.AnswersRightAndQuestionsGoTogether):
            change(make_agency(), questions=["alive"])


@pytest.mark.parametrize(
    ("fields", "refusal"),
    [
        ({"procedures": []}, refusals.AgencyNeedsProcedure),
        ({"rights": ["answers"]}, refusals.AnswersRightAndQuestionsGoTogether),
        ({"iin_claim": "uin"}, refusals.PortalRightAndSettingsGoTogether),
        (PORTAL | {"procedures": []}, refusals.AgencyNeedsProcedure),
        (PORTAL | {"audience": None}, refusals.PortalRightAndSettingsGoTogether),
        (PORTAL | {"rights": ["cases"]}, refusals.PortalRightAndSettingsGoTogether),
    ],
)
def test_incoherent_settings_are_refused(fields: dict[str, Any], refusal: type[Exception]) -> None:
    with pytest.raises(refusal):
        validate_agency_settings(parse_command(**fields).build_settings())


def test_only_a_portals_signing_keys_are_kept() -> None:
    published = [PUBLIC_JWK | {"x5c": ["AAAA"]}, {"kty": "RSA", "use": "enc", "alg": "RSA-OAEP"}]
    settings = parse_command(**PORTAL | {"keys": {"keys": published}}).build_settings()
    validate_agency_settings(settings)
    assert settings.keys == {"keys": [PUBLIC_JWK]}


@pytest.mark.parametrize("url", [HOOK, "http://127.0.0.1:9000/a?b=c", "http://localhost/", "http://[::1]:9000"])
def test_hook_may_be_https_or_on_the_loopback(url: str) -> None:
    assert parse_command(hook=url).hook == url


INVALID_VALUES: dict[str, list[Any]] = {
    "name": ["", "Treasury", "7th", "a.b", "a_b", "қазына", "a" * 64, "treasury\n", "admin", "intake"],
    "ground": ["", "  ", "a\x00b", "x" * 501],
    "rights": [[], ["everything"]],
    "questions": [["married"]],
    "hook": [
        *("http://treasury.example.kz", "http://127.0.0.1.example.kz", "ftp://127.0.0.1", "treasury.example.kz"),
        *("https://", "https://user:word@example.kz", "https://user@example.kz", "https://example.kz/#part"),
        *("https://a b.example.kz", "https://example.kz:0", "https://example.kz:70000", "https://xn--", "https://[::1"),
    ],
    "keys": [
        *({}, {"keys": []}, {"keys": "x"}, {"keys": [1]}, {"keys": [{}]}, {"keys": [{"kty": "oct", "k": "AAAA"}]}),
        {"keys": [ECAlgorithm.to_jwk(PRIVATE_KEY, as_dict=True)]},
        {"keys": [RSAAlgorithm.to_jwk(rsa.RSAPublicNumbers(65537, 2**1023 + 1).public_key(), as_dict=True)]},
        *({"keys": [PUBLIC_JWK | member]} for member in ({"alg": "none"}, {"alg": "HS256"}, {"x": "AA"}, {"kid": 7})),
    ],
}


@pytest.mark.parametrize("host", ["a..test", ".", "a.test,", "https://a.test", "$HOST", "*.test", "a" * 64 + ".test"])
def test_hook_with_a_malformed_host_is_refused(host: str) -> None:
    with pytest.raises(ValidationError, match="invalid-agency-url"):
        parse_command(hook=f"https://{host}/events")


def test_pasted_text_loses_what_cannot_be_seen() -> None:
    command = parse_command(title="\ufeffTax\u202e\r\n\x1boffice ", hook=f" {HOOK}\u200b")
    assert (command.title, command.hook) == ("Tax office", HOOK)
    for ground in ("\u200b", "\x1c"):
        with pytest.raises(ValidationError, match="at least 1"):
            parse_command(ground=ground)


@pytest.mark.parametrize("field", INVALID_VALUES)
def test_invalid_value_is_refused_at_its_field(field: str) -> None:
    for value in INVALID_VALUES[field]:
        with pytest.raises(ValidationError) as refused:
            parse_command(**{field: value})
        assert {error["loc"][0] for error in refused.value.errors()} == {field}, value
