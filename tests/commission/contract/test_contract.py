"""The grant contract: three parties sign one text, in any order."""

import hashlib
from datetime import UTC, datetime, timedelta
from itertools import permutations
from uuid import UUID

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.commission.contract.domain import GrantContract, GrantContractTerms
from services.commission.contract.refusals import (
    ApplicationNotFiledOnPaper,
    CannotSignForAnotherParty,
    ContractAlreadyDeclinedOrClosed,
    ContractAlreadyInForce,
    ContractTextChanged,
    NotAContractParty,
    SigningDeadlineNotPassed,
)
from shared.contracts.canonical import digest_of
from shared.contracts.personal import Personal

HEAD, AGENCY, APPLICANT, CLERK = (UUID(int=n) for n in range(1, 5))
NOW = datetime(2019, 12, 20, 10, tzinfo=UTC)
DUE = datetime(2020, 1, 9, 12, 30, tzinfo=UTC)
CLOSING_REASON = Personal(person=APPLICANT, text="unsigned")
SIGNERS = {"provider": HEAD, "financial-agency": AGENCY, "applicant": APPLICANT}


def build_contract(channel: str = "portal", parties: tuple[str, ...] = tuple(SIGNERS)) -> GrantContract:
    terms = GrantContractTerms(
        application=UUID(int=7),
        number="KRG/2019/1",
        parties=parties,
        amount="3000000.00",
        protocol_number="1/2019",
        protocol_digest="a" * 64,
        edition="b" * 64,
    )
    return GrantContract(terms, terms.text_to_sign, digest_of(terms.text_to_sign), channel, APPLICANT, NOW)  # type: ignore[arg-type]


def sign(contract: GrantContract, party: str) -> None:
    contract.sign_contract_as_party(party, SIGNERS[party], contract.digest, NOW)


def collect_event_names(contract: GrantContract) -> list[str]:
    return [type(e).__name__ for e in contract.collect_events()]


class TestDraftedContract:
    def test_contract_keeps_its_original_text_if_the_format_changes(self) -> None:
        terms = build_contract().terms
        contract = GrantContract(
            terms, "as it was worded then", digest_of("as it was worded then"), "portal", APPLICANT, NOW
        )
        assert contract.text == "as it was worded then"

    def test_contract_text_is_canonical_json(self) -> None:
        # keys sorted, no blanks; a reader recomputes SHA-256 over exactly this
        contract = build_contract()
        assert contract.text.startswith('{"amount":"3000000.00","application":"00000000-')
        assert contract.digest == hashlib.sha256(contract.text.encode()).hexdigest()

    def test_different_amount_gives_a_different_digest(self) -> None:
        terms = build_contract().terms
        assert digest_of(terms.model_copy(update={"amount": "3000001.00"}).text_to_sign) != digest_of(
            terms.text_to_sign
        )

    def test_a_signature_over_another_text_is_refused(self) -> None:
        with pytest.raises(ContractTextChanged):
            build_contract().sign_contract_as_party("provider", HEAD, "0" * 64, NOW)

    def test_nobody_but_the_applicant_signs_for_the_applicant(self) -> None:
        contract = build_contract()
        with pytest.raises(CannotSignForAnotherParty):
            contract.sign_contract_as_party("applicant", HEAD, contract.digest, NOW)

    def test_a_party_that_the_procedure_does_not_name_is_refused(self) -> None:
        contract = build_contract(parties=("provider", "applicant"))
        with pytest.raises(NotAContractParty):
            sign(contract, "financial-agency")

    def test_the_national_institute_signs_where_it_is_a_party(self) -> None:
        contract = build_contract(parties=("provider", "national-institute", "applicant"))
        contract.sign_contract_as_party("national-institute", AGENCY, contract.digest, NOW)
        assert set(contract.signatures) == {"national-institute"}

    def test_paper_signature_is_refused_for_a_portal_applicant(self) -> None:
        contract = build_contract("portal")
        with pytest.raises(ApplicationNotFiledOnPaper):
            contract.record_paper_signature(CLERK, "c" * 64, contract.digest, NOW)

    def test_the_chancellery_records_a_paper_applicants_signature_with_the_scan(self) -> None:
        contract = build_contract("paper")
        contract.record_paper_signature(CLERK, "c" * 64, contract.digest, NOW)
        assert contract.signatures["applicant"].scan == "c" * 64


class TestContractWithOneSignature:
    def test_same_party_signing_again_changes_nothing(self) -> None:
        contract = build_contract()
        sign(contract, "provider")
        contract.collect_events()
        sign(contract, "provider")
        assert not contract.collect_events()

    def test_the_same_person_does_not_sign_for_a_second_party(self) -> None:
        contract = build_contract()
        sign(contract, "provider")
        with pytest.raises(CannotSignForAnotherParty):
            contract.sign_contract_as_party("financial-agency", HEAD, contract.digest, NOW)


class TestHeadActingAsClerk:
    @pytest.mark.parametrize("paper_first", [True, False])
    def test_head_can_both_sign_and_record_the_applicants_paper_signature(self, paper_first: bool) -> None:
        contract = build_contract("paper")
        if paper_first:
            contract.record_paper_signature(HEAD, "c" * 64, contract.digest, NOW)
        sign(contract, "provider")
        contract.record_paper_signature(HEAD, "c" * 64, contract.digest, NOW)
        assert set(contract.signatures) == {"provider", "applicant"}


class TestContractWithTwoSignatures:
    @pytest.mark.parametrize("order", tuple(permutations(SIGNERS)))
    def test_third_signature_brings_the_contract_into_force(self, order: tuple[str, ...]) -> None:
        contract = build_contract()
        sign(contract, order[0])
        sign(contract, order[1])
        assert not contract.in_force
        sign(contract, order[2])
        assert contract.in_force
        assert collect_event_names(contract) == [
            "ContractDrafted",
            "SignedByParty",
            "SignedByParty",
            "SignedByParty",
            "ContractCameIntoForce",
        ]

    def test_the_applicant_may_still_decline(self) -> None:
        contract = build_contract()
        sign(contract, "provider")
        sign(contract, "financial-agency")
        contract.decline_contract_as_applicant(
            APPLICANT, Personal(person=APPLICANT, text="found another investor"), NOW
        )
        assert contract.end_state == "declined"
        with pytest.raises(ContractAlreadyDeclinedOrClosed):
            sign(contract, "applicant")

    def test_the_chancellery_records_that_a_paper_applicant_declined(self) -> None:
        contract = build_contract("paper")
        contract.record_contract_declined_in_person(Personal(person=APPLICANT, text="found another investor"), NOW)
        assert contract.end_state == "declined"

    def test_portal_applicant_cannot_decline_at_the_counter(self) -> None:
        with pytest.raises(ApplicationNotFiledOnPaper):
            build_contract("portal").record_contract_declined_in_person(None, NOW)

    def test_only_the_applicant_can_decline(self) -> None:
        with pytest.raises(CannotSignForAnotherParty):
            build_contract().decline_contract_as_applicant(HEAD, None, NOW)

    def test_declining_again_changes_nothing(self) -> None:
        contract = build_contract()
        contract.decline_contract_as_applicant(APPLICANT, None, NOW)
        contract.collect_events()
        contract.decline_contract_as_applicant(APPLICANT, None, NOW)
        assert not contract.collect_events()


class TestContractInForce:
    @pytest.fixture
    def contract(self) -> GrantContract:
        contract = build_contract()
        for party in SIGNERS:
            sign(contract, party)
        contract.collect_events()
        return contract

    def test_contract_in_force_cannot_be_declined(self, contract: GrantContract) -> None:
        with pytest.raises(ContractAlreadyInForce):
            contract.decline_contract_as_applicant(APPLICANT, None, NOW)

    def test_contract_in_force_cannot_be_closed(self, contract: GrantContract) -> None:
        with pytest.raises(ContractAlreadyInForce):
            contract.close_unsigned_contract(CLOSING_REASON, DUE, DUE + timedelta(seconds=1))

    def test_a_repeated_signature_changes_nothing(self, contract: GrantContract) -> None:
        sign(contract, "applicant")
        assert not contract.collect_events()


class TestContractUnsignedAtDeadline:
    def test_contract_cannot_be_closed_exactly_at_the_deadline(self) -> None:
        with pytest.raises(SigningDeadlineNotPassed) as refused:
            build_contract().close_unsigned_contract(CLOSING_REASON, DUE, DUE)
        assert refused.value.params["due"] == DUE

    def test_contract_can_be_closed_after_the_deadline(self) -> None:
        contract = build_contract()
        contract.close_unsigned_contract(CLOSING_REASON, DUE, DUE + timedelta(seconds=1))
        assert contract.end_state == "closed"

    def test_overdue_contract_can_be_signed_until_it_is_closed(self) -> None:
        contract = build_contract()
        contract.sign_contract_as_party("provider", HEAD, contract.digest, DUE + timedelta(days=3))
        assert set(contract.signatures) == {"provider"}

    def test_closed_contract_cannot_be_declined(self) -> None:
        contract = build_contract()
        contract.close_unsigned_contract(CLOSING_REASON, DUE, DUE + timedelta(days=1))
        with pytest.raises(ContractAlreadyDeclinedOrClosed):
            contract.decline_contract_as_applicant(APPLICANT, None, DUE + timedelta(days=2))


@given(st.lists(st.sampled_from(tuple(SIGNERS)), max_size=8))
def test_contract_is_in_force_exactly_when_all_parties_have_signed(order: list[str]) -> None:
    contract = build_contract()
    for party in order:
        sign(contract, party)
    assert contract.in_force == (set(order) == set(SIGNERS))
    assert collect_event_names(contract).count("SignedByParty") == len(set(order))
