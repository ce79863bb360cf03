"""Finds and fills in a contract's missing requisites: each party's name, BIN, address and bank account.

A party's requisites normally come from the operator's settings. The applicant's bank account comes from the
application, unless another is entered for the contract. A value that is still missing is printed as a blank line.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from services.commission.benefits.confirmation.handlers import load_confirmation_queue
from services.commission.contract.commands import PartyRequisitesInput
from services.commission.contract.refusals import ContractAccountUnconfirmed, ContractHasBlanks, NotAContractParty
from services.commission.duties import require_not_barred_from_paying_case
from shared.case.case import Case
from shared.case.money.payment_details import get_payment_details
from shared.case.people.address import get_applicant_address
from shared.case.refusals import InvalidBankAccountNumber
from shared.case.successors import get_original_application_id
from shared.documents.published import LegalActDocumentSettings
from shared.documents.requisites import find_party_official_details
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_participant_title
from shared.procedure.kinds import APPLICANT_PARTY_CODE
from shared.tables.iban import parse_iban
from shared.texts.languages import Language
from shared.web.available_commands.fields import group_field, text_field

ContractDetailsByParty = Mapping[str, Mapping[str, str]]
DEMO_PARTY_DETAILS = {
    "bin": "000000000000",
    "address": "Үлгі / Образец",
    "signatory": "Үлгі / Образец",
    "account": "KZ000000000000000000",
}
"""Placeholder party details that a demo installation prints, so that its contracts can be signed without any setup."""


@dataclass(frozen=True)
class ContractPartyDetails:
    """The names, BINs, addresses and bank accounts of one contract's parties. `entered` holds the values entered by hand."""

    case: Case
    settings: LegalActDocumentSettings
    parties: tuple[str, ...]
    entered: ContractDetailsByParty
    is_specimen: bool

    def list_missing_details_of_party(self, party: str) -> list[str]:
        """Return the names of the party's details, such as `account`, that neither the settings nor the application
        provide.
        """
        if party == APPLICANT_PARTY_CODE:
            is_typed = "account" in self.entered.get(party, {})  # it stays in the form, so that a typo can be corrected
            is_given = get_applicant_bank_account(self.case, {}) and not is_typed
            account = [] if is_given or not self.case.procedure.asks_for_amount else ["account"]
            return [*account, "signatory"] if is_company(self.case) else account
        details = find_party_official_details(self.case.edition, party, self.settings.requisites)
        names = ("bin", "address", "account") if party == "provider" else ("name", "bin", "address", "account")
        return [name for name in names if getattr(details, name) is None]

    def list_parties_with_missing_details(self) -> tuple[str, ...]:
        if self.is_specimen:
            return ()
        return tuple(
            p for p in self.parties if set(self.list_missing_details_of_party(p)) - set(self.entered.get(p, {}))
        )

    def build_party_details_not_in_settings(self) -> ContractDetailsByParty:
        """Return the contract parties' details, such as bank accounts, that do not come from the operator's settings.

        They were entered by hand, come from the application, or are placeholders in a demo.
        """
        additions = {}
        for party in self.parties:
            values = {**(DEMO_PARTY_DETAILS if self.is_specimen else {}), **self.entered.get(party, {})}
            additions[party] = {
                name: values[name] for name in self.list_missing_details_of_party(party) if name in values
            }
        known = {
            "account": get_applicant_bank_account(self.case, self.entered),
            "address": get_applicant_address(self.case),
        }
        applicant = additions.get(APPLICANT_PARTY_CODE, {}) | {name: text for name, text in known.items() if text}
        return additions | {APPLICANT_PARTY_CODE: applicant}

    def build_missing_details_form_schema(
        self, parties: Iterable[str], optional: Iterable[str], language: Language
    ) -> dict[str, Any]:
        """Return the JSON schema of a form that asks for these parties' missing details, prefilled with earlier entries."""
        groups = {
            party: group_field(
                {name: self._build_field_schema(party, name) for name in names},
                required=names,
                title=_capitalise(getattr(get_participant_title(self.case.edition, party), language)),
            )
            for party in parties
            if (names := self.list_missing_details_of_party(party))
        }
        return group_field(groups, required=[p for p in groups if p not in optional])

    def _build_field_schema(self, party: str, name: str) -> dict[str, Any]:
        return text_field(max_length=200, default=self.entered.get(party, {}).get(name) or None)


def is_company(case: Case) -> bool:
    return case.registered.applicant.kind == "legal-entity"


def lacks_signatory(case: Case, entered: ContractDetailsByParty) -> bool:
    return is_company(case) and "signatory" not in entered.get(APPLICANT_PARTY_CODE, {})


def get_applicant_bank_account(case: Case, entered: ContractDetailsByParty) -> str | None:
    """Return the applicant's bank account: the one entered for the contract, or else the one in the application."""
    payment = get_payment_details(case)
    given = payment.iban.text if payment and payment.iban else None
    return entered.get(APPLICANT_PARTY_CODE, {}).get("account") or given


def merge_party_details(
    entered: ContractDetailsByParty, typed: Mapping[str, PartyRequisitesInput], parties: tuple[str, ...]
) -> ContractDetailsByParty:
    """Add newly `typed` details of contract parties to those `entered` earlier, and return the result.

    Raises NotAContractParty or InvalidBankAccountNumber.
    """
    merged = dict(entered)
    for party, details in typed.items():
        if party not in parties:
            raise NotAContractParty
        values = details.model_dump(exclude_none=True)
        if details.account is not None:
            values["account"] = parse_iban(details.account)
            if values["account"] is None:
                raise InvalidBankAccountNumber().attach_to_field(f"/requisites/{party}/account")
        if values:
            merged[party] = {**merged.get(party, {}), **values}
    return merged


async def require_may_enter_applicant_bank_account(
    work: UnitOfWork, case: Case, typist: UUID, typed: Mapping[str, PartyRequisitesInput]
) -> None:
    """Raise DeciderMayNotPay if an official who decided the case enters the applicant's bank account."""
    if (details := typed.get(APPLICANT_PARTY_CODE)) and details.account is not None:
        await require_not_barred_from_paying_case(work, case, typist)


def build_account_target(case: Case) -> str:
    """Return the key under which a change of the applicant's account waits in the confirmation queue."""
    return f"account:{get_original_application_id(case)}"


async def is_missing_account_queued(work: UnitOfWork, case: Case, incomplete: tuple[str, ...]) -> bool:
    """Return whether the contract lacks the applicant's account only until a second official confirms it."""
    if APPLICANT_PARTY_CODE not in incomplete:
        return False
    queue = await load_confirmation_queue(work, case.registered.provider)
    target = build_account_target(case)
    return any(entry.kind == "contract-account" and entry.target == target for entry in queue.waiting.values())


async def build_missing_party_details_error(
    work: UnitOfWork, case: Case, incomplete: tuple[str, ...]
) -> ContractHasBlanks:
    is_queued = await is_missing_account_queued(work, case, incomplete)
    refusal = ContractAccountUnconfirmed if is_queued else ContractHasBlanks
    return refusal(parties=[get_participant_title(case.edition, party) for party in incomplete])


async def require_complete_party_details(work: UnitOfWork, case: Case, incomplete: tuple[str, ...]) -> None:
    """Raise ContractHasBlanks if a contract party's details are missing."""
    if incomplete:
        raise await build_missing_party_details_error(work, case, incomplete)


def _capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]
