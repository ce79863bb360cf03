"""Unit tests of the account aggregate's rules."""

from uuid import uuid4

import pytest

from services.intake.identity.account.domain import APPLICANT_ROLE_GRANT, Account
from services.intake.identity.account.refusals import (
    AccountAlreadyActivated,
    AccountErased,
    ErasureBlockedByOfficialRole,
)
from shared.contracts.personal import Personal
from shared.identity.roles import AccountRoleGrant, Role

EXECUTOR = AccountRoleGrant(role=Role.EXECUTOR, provider="karaganda-region")


def make_account() -> Account:
    person = uuid4()
    account = Account(holder="digest", account=person, number=Personal(person=person, text="900101300017"))
    account.collect_events()
    return account


class TestNewAccount:
    def test_account_stream_is_named_by_the_digest_of_its_number(self) -> None:
        assert make_account().id == "account:digest"

    def test_new_account_has_no_grants(self) -> None:
        assert make_account().access_token_grants == ()

    def test_account_opened_for_a_list_records_the_list_in_its_first_event(self) -> None:
        person, application = uuid4(), uuid4()
        number = Personal(person=person, text="900101300017")
        account = Account(holder="digest", account=person, number=number, listed_in=(application, 3))
        account.record_recipient_list_entry(application, 3)
        [opened] = account.collect_events()
        assert opened.mutate(None).list_part_by_application == {application: 3}

    def test_granting_the_same_role_twice_records_one_event(self) -> None:
        account = make_account()
        account.grant_role(EXECUTOR)
        account.grant_role(EXECUTOR)
        assert len(account.collect_events()) == 1

    def test_revoking_a_role_never_granted_changes_nothing(self) -> None:
        account = make_account()
        account.revoke_role(EXECUTOR)
        assert list(account.collect_events()) == []

    def test_setting_the_same_name_again_changes_nothing(self) -> None:
        account = make_account()
        for _ in range(2):
            account.set_name(Personal(person=account.account, text="Асқар"), "kk")
        assert len(account.collect_events()) == 1


class TestOfficialAccount:
    def test_account_with_an_official_role_cannot_be_erased(self) -> None:
        account = make_account()
        account.grant_role(EXECUTOR)
        with pytest.raises(ErasureBlockedByOfficialRole):
            account.mark_as_erased()

    def test_account_can_be_erased_after_its_role_is_revoked(self) -> None:
        account = make_account()
        account.grant_role(EXECUTOR)
        account.revoke_role(EXECUTOR)
        account.mark_as_erased()
        assert account.erased


class TestClaimedAccount:
    def test_claiming_an_account_grants_the_applicant_role(self) -> None:
        account = make_account()
        account.activate_applicant_account(uuid4())
        assert account.access_token_grants == (APPLICANT_ROLE_GRANT,)

    def test_account_cannot_be_claimed_twice(self) -> None:
        account = make_account()
        account.activate_applicant_account(uuid4())
        with pytest.raises(AccountAlreadyActivated):
            account.activate_applicant_account(uuid4())


class TestErasedAccount:
    def test_erased_account_cannot_file_an_application(self) -> None:
        account = make_account()
        account.mark_as_erased()
        with pytest.raises(AccountErased):
            account.record_filed_application(uuid4())

    def test_erased_account_has_no_grants(self) -> None:
        account = make_account()
        account.grant_role(APPLICANT_ROLE_GRANT)
        account.activate_applicant_account(uuid4())
        account.mark_as_erased()
        assert account.access_token_grants == ()

    def test_reopened_account_gets_a_new_person_id(self) -> None:
        account, person = make_account(), uuid4()
        before = account.account
        account.mark_as_erased()
        account.reopen_erased_account(person, Personal(person=person, text="900101300017"))
        assert (account.account, account.applications) == (person, ())
        assert account.account != before
