"""Compare the names in a form or a list with the names under which the same IINs are already known.

A wholly different name usually means that another person's IIN was entered.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from uuid import UUID

from services.intake.identity.account.accounts import account_stream_id
from services.intake.identity.account.domain import Account
from services.intake.identity.account.refusals import NameDiffersInForm
from shared.case.loading import load_case
from shared.contracts.people import PeopleListed, part_of
from shared.identity.names import can_be_same_person
from shared.identity.number import is_bin
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import raise_combined_request_errors
from shared.web.available_commands.fields import checkbox_field

_OUTCOMES_OF_UNTRUSTED_RECIPIENT_LISTS = ("withdrawn", "refused")
"""The case outcomes after which a list of recipients is no longer trusted as a source of people's names.

Wrong names may be the reason why the list was withdrawn or refused.
"""
NAME_CONFIRMATION_FIELD_SCHEMA = checkbox_field(is_optional=True, shown_after=NameDiffersInForm)
"""The form schema of the checkbox `same_person`, which confirms that a differing name belongs to the same person.

A page hides the checkbox and sends false until the request fails with NameDiffersInForm.
"""


class SubmittedNameChecker:
    """Compares submitted names with the names already stored for the same IINs, in accounts and in lists of recipients.

    The work is split into steps that each fit into one unit of work. `differing` holds the result: the IINs that have a
    stored name, where the submitted name matches neither the account nor the person's latest list.
    """

    def __init__(self, secret: bytes) -> None:
        self._secret = secret
        self._is_list_discarded: dict[UUID, bool] = {}
        self.differing = set[str]()
        self.names_by_list_batch: dict[str, dict[str, str]] = defaultdict(dict)

    async def compare_with_accounts(self, work: UnitOfWork, names_by_iin: Mapping[str, str]) -> None:
        """Compare each submitted name with the name in the person's account.

        If the account does not confirm the name and the person is on a list of recipients, add the person to
        `names_by_list_batch`, so that the name can be compared with that list later.
        """
        streams = {number: account_stream_id(self._secret, number) for number in names_by_iin}
        await work.prefetch_events((), streams.values())
        for number, name in names_by_iin.items():
            account = await work.find_aggregate(Account, streams[number])
            if account is None or account.erased:
                continue
            if account.name and account.name.text:
                if can_be_same_person(name, account.name.text):
                    continue
                self.differing.add(number)
            if batch := await self._find_latest_recipient_list_batch(work, account):
                self.names_by_list_batch[batch][number] = name

    async def compare_with_recipient_list_batch(self, work: UnitOfWork, batch: str) -> None:
        names_by_iin = self.names_by_list_batch[batch]
        rows = (row for row in await work.load_events(batch) if row.type == PeopleListed.name())
        for listed in (person for row in rows for person in work.parse_event(PeopleListed, row).people):
            if (number := listed.number.text or "") in names_by_iin:
                agrees = can_be_same_person(names_by_iin[number], listed.name.text or "")
                (self.differing.discard if agrees else self.differing.add)(number)

    async def _find_latest_recipient_list_batch(self, work: UnitOfWork, account: Account) -> str | None:
        for application, part in reversed(account.list_part_by_application.items()):
            if application not in self._is_list_discarded:
                ended = (await load_case(work, application)).progress.ended
                self._is_list_discarded[application] = bool(
                    ended and ended.outcome in _OUTCOMES_OF_UNTRUSTED_RECIPIENT_LISTS
                )
            if not self._is_list_discarded[application]:
                return part_of(application, part)
        return None


async def require_names_match_those_stored_for_iins(
    work: UnitOfWork, secret: bytes, people: Sequence[tuple[str, str, str]]
) -> None:
    """Raise NameDiffersInForm for each person, given as (JSON pointer, IIN, name), who is known under another name."""
    comparison = SubmittedNameChecker(secret)
    await comparison.compare_with_accounts(work, {number: name for _, number, name in people if not is_bin(number)})
    for batch in comparison.names_by_list_batch:
        await comparison.compare_with_recipient_list_batch(work, batch)
    raise_combined_request_errors(
        NameDiffersInForm().attach_to_field(pointer) for pointer, number, _ in people if number in comparison.differing
    )
