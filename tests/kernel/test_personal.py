"""Personal fields are encrypted with one key per person, and become unreadable forever when that key is deleted."""

from uuid import UUID, uuid4

import asyncpg
import pytest
from pydantic_core import PydanticSerializationError

from deploy.postgres.embedded import EmbeddedPostgres
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyRing, KeyVault, find_person_ids_in_encrypted_values
from tests.kernel.samples import Loan, LoanOpened, begin_loan_work, open_loan, renew_loan

NAME = "Асан Үсенов"
SELECT_ALL_TEXT_SQL = "select string_agg(e::text, ' ') from events e"


async def create_person(vault: KeyVault) -> UUID:
    person = uuid4()
    await vault.create_key(person)
    return person


async def lend_to_person(store: EventStore, vault: KeyVault, person: UUID) -> None:
    work = begin_loan_work(store, vault)
    await work.load_person_keys([person])
    await open_loan(work, "abai", Personal(person=person, text=NAME))
    await work.commit()


async def read_borrower_names(work: UnitOfWork) -> tuple[str | None, str | None]:
    """Return the borrower's name as read from the domain events and from the integration event."""
    loan = await work.load_aggregate(Loan, "loan:abai")
    [opened, *_] = await work.load_events("abai")
    public = work.parse_event(LoanOpened, opened)
    assert loan.borrower is not None
    assert public.borrower is not None
    return loan.borrower.text, public.borrower.text


class TestEncryptedPersonalField:
    async def test_name_is_readable_with_the_key(self, store: EventStore, vault: KeyVault) -> None:
        await lend_to_person(store, vault, await create_person(vault))
        assert await read_borrower_names(begin_loan_work(store, vault)) == (NAME, NAME)

    async def test_database_file_does_not_contain_the_name(
        self, store: EventStore, vault: KeyVault, postgres: EmbeddedPostgres
    ) -> None:
        await lend_to_person(store, vault, await create_person(vault))
        admin = await asyncpg.connect(postgres.build_database_dsn(store.dsn.split("/")[3].split("?")[0]))
        await admin.execute("checkpoint")
        path = await admin.fetchval("select pg_relation_filepath('events')")
        content = await admin.fetchval("select pg_read_binary_file($1)", path)
        await admin.close()
        assert b"loan.opened" in content  # it is the right file
        assert NAME.encode() not in content
        assert "Үсенов".encode() not in content

    async def test_name_has_no_text_without_the_key(self, store: EventStore, vault: KeyVault) -> None:
        person = await create_person(vault)
        await lend_to_person(store, vault, person)
        [opened] = await store.read_integration_events_for_subjects(["abai"])
        event = LoanOpened.model_validate_json(opened.data, context=KeyRing({}))
        assert event.borrower == Personal(person=person, text=None)

    async def test_same_name_is_encrypted_differently_each_time(self, vault: KeyVault) -> None:
        person = await create_person(vault)
        keys = await vault.load_keys([person])
        assert keys.seal(person, NAME) != keys.seal(person, NAME)

    async def test_another_persons_key_cannot_decrypt_the_name(self, vault: KeyVault) -> None:
        one, two = await create_person(vault), await create_person(vault)
        keys = await vault.load_keys([one, two])
        assert keys.open(two, keys.seal(one, NAME)) is None


class TestDeletedKey:
    async def test_events_still_load_without_the_erased_name(self, store: EventStore, vault: KeyVault) -> None:
        person = await create_person(vault)
        await lend_to_person(store, vault, person)
        await vault.delete_key(person)
        assert await read_borrower_names(begin_loan_work(store, vault)) == (None, None)

    async def test_commands_that_need_no_name_work_after_erasure(self, store: EventStore, vault: KeyVault) -> None:
        person = await create_person(vault)
        await lend_to_person(store, vault, person)
        await vault.delete_key(person)
        work = begin_loan_work(store, vault)
        await renew_loan(work, "abai")
        await work.commit()
        assert (await begin_loan_work(store, vault).load_aggregate(Loan, "loan:abai")).days == 21

    async def test_new_key_does_not_restore_erased_name(self, store: EventStore, vault: KeyVault) -> None:
        person = await create_person(vault)
        await lend_to_person(store, vault, person)
        await vault.delete_key(person)
        await vault.create_key(person)
        assert await read_borrower_names(begin_loan_work(store, vault)) == (None, None)

    async def test_writing_erased_persons_data_is_refused(self, store: EventStore, vault: KeyVault) -> None:
        person = await create_person(vault)
        await vault.delete_key(person)
        with pytest.raises(PydanticSerializationError, match="NoKeys"):
            await lend_to_person(store, vault, person)

    async def test_erased_name_cannot_be_serialized_again(self, vault: KeyVault) -> None:
        person = await create_person(vault)
        with pytest.raises(PydanticSerializationError, match="NoKeys"):
            Personal(person=person, text=None).model_dump_json(context=await vault.load_keys([person]))


class TestWithoutTheVault:
    def test_writing_personal_field_without_vault_is_refused(self) -> None:
        with pytest.raises(PydanticSerializationError, match="NoKeys"):
            Personal(person=uuid4(), text=NAME).model_dump_json()

    def test_writing_without_the_persons_key_is_refused(self) -> None:
        with pytest.raises(PydanticSerializationError, match="NoKeys"):
            Personal(person=uuid4(), text=NAME).model_dump_json(context=KeyRing({}))


class TestPersonKey:
    async def test_creating_a_key_again_keeps_the_first(self, vault: KeyVault) -> None:
        person = await create_person(vault)
        encrypted = (await vault.load_keys([person])).seal(person, NAME)
        await vault.create_key(person)
        assert (await vault.load_keys([person])).open(person, encrypted) == NAME

    async def test_key_encrypts_document_bytes(self, vault: KeyVault) -> None:
        person = await create_person(vault)
        keys = await vault.load_keys([person])
        encrypted = keys.encrypt_bytes(person, b"%PDF")
        assert b"%PDF" not in encrypted
        assert keys.decrypt_bytes(person, encrypted) == b"%PDF"
        assert KeyRing({}).decrypt_bytes(person, encrypted) is None


class TestExtractPersonIds:
    async def test_person_ids_are_extracted_from_encrypted_values(self, vault: KeyVault) -> None:
        person = await create_person(vault)
        encrypted = Personal(person=person, text=NAME).model_dump_json(context=await vault.load_keys([person]))
        assert find_person_ids_in_encrypted_values([f'{{"a": {encrypted}, "b": [{encrypted}]}}', "{}"]) == {person}

    def test_malformed_person_id_is_ignored(self) -> None:
        assert (
            find_person_ids_in_encrypted_values(['{"person": "------------------------------------", "sealed": ""}'])
            == set()
        )
