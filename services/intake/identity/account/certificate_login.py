"""Login by certificate: the user signs a single-use challenge that only this installation can issue.

A challenge is stored only after it comes back signed, so requesting challenges uses no storage.
"""

import hmac
import json
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import uuid4

from services.intake.identity.account import accounts
from services.intake.identity.account.attempt_limiter import record_failed_certificate_login
from services.intake.identity.account.commands import LogInByCertificate
from services.intake.identity.account.refusals import LoginChallengeNoLongerValid
from shared.address import get_public_base_url
from shared.contracts.canonical import canonical
from shared.contracts.common import instant
from shared.eds.certificates import CertificateHolder
from shared.eds.command_signer import require_certificate_matches_account
from shared.eds.notary import SignatureVerifier
from shared.identity.digests import compute_iin_or_bin_digest, compute_keyed_digest
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Refused

LOGIN_CHALLENGE_LIFETIME = timedelta(minutes=5)
MARK_LOGIN_CHALLENGE_USED_SQL = "insert into challenges(once) values($1) on conflict do nothing returning once"
DELETE_OLD_LOGIN_CHALLENGES_SQL = "delete from challenges where at < now() - 2 * $1::interval"


def create_login_challenge_text(secret: bytes) -> str:
    """Return a new challenge text. Its `seal` field is a keyed digest that proves this installation issued it."""
    payload = {"address": get_public_base_url() or "", "log-in": str(uuid4()), "at": instant(datetime.now(UTC))}
    return canonical({**payload, "seal": _compute_login_challenge_mac(secret, payload)})


async def verify_signed_challenge(
    work: UnitOfWork, notary: SignatureVerifier, secret: bytes, command: LogInByCertificate
) -> tuple[str, str]:
    """Verify a signed challenge and return the signer's IIN or BIN and name.

    Raise LoginChallengeNoLongerValid if the challenge is invalid, expired or used, or a signature refusal if the signature is
    invalid. A refusal is recorded in the security log.
    """
    try:
        return await _verify_challenge_and_identify_signer(work, notary, secret, command)
    except Refused as refusal:
        account = await accounts.find_account_by_iin_or_bin(work, secret, command.number) if command.number else None
        await record_failed_certificate_login(work.store.pool, secret, account.account if account else None, refusal)
        raise


async def _verify_challenge_and_identify_signer(
    work: UnitOfWork, notary: SignatureVerifier, secret: bytes, command: LogInByCertificate
) -> tuple[str, str]:
    nonce = _validate_challenge_and_get_nonce(secret, command.text)
    signed = await notary.verify_signature(command.text, command.signature, work.now)
    holder = signed.certificate_holder
    number = command.number or await _choose_default_login_iin_or_bin(work, secret, holder)
    require_certificate_matches_account(holder, secret, compute_iin_or_bin_digest(secret, number))
    await notary.collect_signature_evidence(signed, work.now, work.store.pool)
    await work.store.pool.execute(DELETE_OLD_LOGIN_CHALLENGES_SQL, LOGIN_CHALLENGE_LIFETIME)
    if not await work.store.pool.fetchval(MARK_LOGIN_CHALLENGE_USED_SQL, nonce):
        raise LoginChallengeNoLongerValid
    return number, _format_certificate_holder_name(holder, number)


async def _choose_default_login_iin_or_bin(work: UnitOfWork, secret: bytes, holder: CertificateHolder) -> str:
    """Choose whether a certificate logs in as the person (IIN) or as their organisation (BIN), and return that number.

    This default applies when the login request names no number. The organisation is chosen if the person may sign for
    it and holds no official role in this installation.
    """
    account = await accounts.find_account_by_iin_or_bin(work, secret, holder.iin) if holder.iin else None
    organisation = holder.bin if holder.signs_for_organisation and not (account and account.official_roles) else None
    return organisation or holder.iin or ""


def _format_certificate_holder_name(holder: CertificateHolder, number: str) -> str:
    """Return the organisation's name, or the person's name in title case, because certificates use capitals."""
    return holder.organisation or holder.name if number == holder.bin else holder.name.title()


def _validate_challenge_and_get_nonce(secret: bytes, text: str) -> str:
    """Return the challenge's nonce. Raise LoginChallengeNoLongerValid if the challenge is malformed, forged or expired."""
    try:
        payload: dict[str, Any] = json.loads(text)
        mac, nonce, issued_at = payload.pop("seal"), str(payload["log-in"]), datetime.fromisoformat(payload["at"])
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise LoginChallengeNoLongerValid from error
    if not hmac.compare_digest(str(mac).encode(), _compute_login_challenge_mac(secret, payload).encode()):
        raise LoginChallengeNoLongerValid
    if datetime.now(UTC) > issued_at + LOGIN_CHALLENGE_LIFETIME:
        raise LoginChallengeNoLongerValid
    return nonce


def _compute_login_challenge_mac(secret: bytes, payload: dict[str, Any]) -> str:
    return compute_keyed_digest(secret, "challenge", canonical(payload))
