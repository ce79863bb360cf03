"""The commands that are available during a sitting and on its protocol, with their choices."""

from collections.abc import Container, Iterable, Iterator, Mapping
from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.grant_budget.available_commands import DRY_RUN_BENEFIT_PLACEHOLDERS
from services.commission.sitting import api, handlers
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaItem
from services.commission.sitting.model.voting import MemberVoteChoice
from services.commission.sitting.protocol import api as protocol_api
from services.commission.sitting.protocol.corrections import (
    correct_decision_reasons,
    correct_discussion_note,
    correct_roll_call,
    correct_vote,
    reopen_vote,
)
from services.commission.sitting.protocol.handlers import (
    approve_protocol,
    draft_protocol,
    record_member_did_not_sign,
    sign_protocol,
)
from shared.web.available_commands.fields import PAPER_SIGNATURE_SCHEMA, group_field, list_field, text_field
from shared.web.available_commands.offer import CandidateCommand

MAX_TEXT_CHARACTERS = 8000
NamesById = Mapping[UUID, str]


def offer_member_commands(sitting: Sitting, items: Iterable[AgendaItem], account: UUID) -> Iterator[CandidateCommand]:
    """Yield the commands for a member of a commission or council: vote, recuse, sign the protocol and approve it."""
    composition = sitting.roll.composition if sitting.roll else sitting.composition
    for item in items if account in composition.members else ():
        yield from _offer_voting_commands(sitting, item, account)
    if protocol := sitting.protocol:
        path_params, digest = {"sitting": sitting.sitting}, {"digest": protocol.digest}
        answer, documents = protocol.answers.get(account), list(iter_protocol_and_annex_links(sitting))
        if account in protocol.signers and not (answer and answer.signed):
            step = None if answer else "sign-protocol"  # a member recorded as not signing may still sign
            yield CandidateCommand(
                "sign-protocol",
                sign_protocol,
                path_params,
                digest,
                step_kind=step,
                documents_to_sign=documents,
            )
        elif answer and answer.scans and not answer.dissent:  # the secretary recorded this signature from paper
            yield CandidateCommand(
                "add-dissent",
                sign_protocol,
                path_params,
                digest,
                schema={"dissent": text_field(max_length=MAX_TEXT_CHARACTERS, send_blank=True)},
                documents_to_sign=documents,
            )
        if account == protocol.approver:
            yield CandidateCommand(
                "approve-protocol",
                approve_protocol,
                path_params,
                digest,
                step_kind="approve-protocol",
                documents_to_sign=documents,
            )


def iter_protocol_and_annex_links(sitting: Sitting) -> Iterator[tuple[str, str]]:
    """Yield the kind and URL of each document that is signed: the protocol and one annex per application."""
    sitting_url = f"{COMMISSION_API_PREFIX}/sittings/{sitting.sitting}"
    yield "protocol", f"{sitting_url}/protocol/paper"
    for item in sitting.active_agenda_items:
        yield "protocol-annex", f"{sitting_url}/items/{item.application}/paper"


def offer_secretary_commands(
    sitting: Sitting,
    items: Iterable[AgendaItem],
    names: NamesById,
    titles: NamesById,
    benefit_choices: Mapping[UUID, Mapping[str, str]],
    without_account: Container[UUID],
) -> Iterator[CandidateCommand]:
    """Yield the commands for the secretary of a commission or council.

    `names` are the members' names and `titles` the titles of the agenda items. `benefit_choices` are the benefits that
    can be proposed for each application.
    """
    path_params = {"sitting": sitting.sitting}
    composition = sitting.roll.composition if sitting.roll else sitting.composition
    members = {str(m): names[m] for m in composition.members}
    if sitting.roll is None:
        present = {"present": members}
        yield CandidateCommand(
            "call-roll",
            handlers.record_roll_call,
            path_params,
            choices=present,
            step_kind="sit",
            example={"present": list(members)},
        )
        return
    for item in items:
        yield from _offer_discuss_and_close_vote_commands(
            sitting, item, names, benefit_choices.get(item.application, {})
        )
    if sitting.protocol is None:
        yield CandidateCommand("draw-protocol", draft_protocol, path_params, step_kind="draw-protocol")
    else:
        yield from _offer_commands_that_record_signatures(sitting, names, without_account)
    yield _offer_roll_call_correction(sitting, members, titles)


def _offer_commands_that_record_signatures(
    sitting: Sitting, names: NamesById, without_account: Container[UUID]
) -> Iterator[CandidateCommand]:
    protocol, path_params = sitting.drafted_protocol, {"sitting": sitting.sitting}
    if unanswered := {str(m): names[m] for m in protocol.pending_signers}:
        yield _offer_to_record_paper_signatures(sitting, unanswered, names)
        yield CandidateCommand(
            "record-not-signed", record_member_did_not_sign, path_params, choices={"member": unanswered}
        )
    elif protocol.approver:
        yield _offer_to_record_paper_approval(sitting, names[protocol.approver], protocol.approver in without_account)


def _offer_to_record_paper_signatures(
    sitting: Sitting, unanswered: Mapping[str, str], names: NamesById
) -> CandidateCommand:
    """Return the command that records signatures on a printed protocol. The members who attended are preselected."""
    protocol = sitting.drafted_protocol
    present = [str(member) for member in sitting.roll_call.present if str(member) in unanswered]
    return CandidateCommand(
        "record-paper-signatures",
        protocol_api.record_paper_signatures,
        {"sitting": sitting.sitting},
        {"digest": protocol.digest, **({} if protocol.approver else {"approved": False})},
        choices={"members": unanswered, "dissenting": unanswered},
        step_kind="sign-protocol",
        schema={
            "members": list_field(min_items=1, default=present, suggested=True),
            **PAPER_SIGNATURE_SCHEMA,
        },
        summary_values={"approver": names[protocol.approver]} if protocol.approver else {},
    )


def offer_to_add_protocol_scan(sitting: Sitting) -> CandidateCommand:
    return CandidateCommand(
        "add-protocol-scan",
        protocol_api.add_protocol_scan,
        {"sitting": sitting.sitting},
        {"digest": sitting.drafted_protocol.digest},
        schema=PAPER_SIGNATURE_SCHEMA,
    )


def _offer_to_record_paper_approval(sitting: Sitting, approver_name: str, is_own_step: bool) -> CandidateCommand:
    """Return the command with which the secretary records that the protocol was approved on paper.

    If `is_own_step` is true, the approver has no account, so the command is shown as the secretary's task.
    """
    return CandidateCommand(
        "record-paper-approval",
        protocol_api.record_paper_signatures,
        {"sitting": sitting.sitting},
        {"digest": sitting.drafted_protocol.digest, "members": [], "dissenting": [], "approved": True},
        step_kind="approve-protocol" if is_own_step else None,
        example={"approved": True},  # a dry run sends only the required fields
        schema=PAPER_SIGNATURE_SCHEMA,
        summary_values={"approver": approver_name},
    )


def _offer_roll_call_correction(sitting: Sitting, members: Mapping[str, str], titles: NamesById) -> CandidateCommand:
    """Return the command that corrects the attendance record.

    It has a field for each decided agenda item, to give new reasons if the correction reverses that decision.
    """
    path_params = {"sitting": sitting.sitting}
    decided = {
        str(i.application): text_field(max_length=MAX_TEXT_CHARACTERS, title=titles[i.application])
        for i in sitting.active_agenda_items
        if i.vote_count and not sitting.terms.competition
    }
    reasons = {"reasons": group_field(decided)} if decided else {}
    return CandidateCommand(
        "correct-roll-call",
        correct_roll_call,
        path_params,
        choices={"present": members},
        schema=reasons,
        present_values={"present": [str(member) for member in sitting.roll.present] if sitting.roll else []},
    )


def _offer_voting_commands(sitting: Sitting, item: AgendaItem, account: UUID) -> Iterator[CandidateCommand]:
    path_params, item_id = {"sitting": sitting.sitting, "application": item.application}, str(item.application)
    if item.vote_count is None and account not in item.votes:
        if sitting.roll and not sitting.terms.competition:
            yield CandidateCommand("vote", handlers.vote_on_agenda_item, path_params, step_kind="decide", item=item_id)
        yield CandidateCommand("recuse", api.record_recusal, {**path_params, "member": account}, item=item_id)


def _offer_discuss_and_close_vote_commands(
    sitting: Sitting, item: AgendaItem, names: NamesById, benefit_choices: Mapping[str, str]
) -> Iterator[CandidateCommand]:
    path_params, item_id = {"sitting": sitting.sitting, "application": item.application}, str(item.application)
    if item.note is None:
        step_kind = None if sitting.terms.competition else "sit"  # closing a ranking notes every discussion
        yield CandidateCommand(
            "discuss", handlers.record_agenda_item_discussion, path_params, step_kind=step_kind, item=item_id
        )
    elif item.vote_count is None and not sitting.terms.competition:
        if benefit_choices and not item.votes:
            yield CandidateCommand(
                "propose-help",
                handlers.propose_benefit,
                path_params,
                preset_fields={"sum": None},
                omitted_fields=("reason",),
                choices={"what": benefit_choices},
                schema={"what": text_field()},
                example=DRY_RUN_BENEFIT_PLACEHOLDERS if len(benefit_choices) > 1 else {},
                step_kind=None if item.proposed else "decide",  # once there is a proposal, the next step is to vote
                item=item_id,
            )
        silent = {str(m): names[m] for m in sitting.list_voters(item) if m not in item.votes}
        ask_for_silent = bool(silent) and sitting.terms.rules.abstention
        yield CandidateCommand(
            "close-vote",
            handlers.close_vote,
            path_params,
            preset_fields={"conclusion": item.conclusion} | ({} if ask_for_silent else {"silent": []}),
            choices={"silent": silent} if ask_for_silent else {},
            step_kind=None if ask_for_silent else "decide",  # the vote can be closed, but the next step is to vote
            example={"silent": list(silent)} if ask_for_silent else {},
            item=item_id,
            schema={"silent": list_field(min_items=len(silent))} if ask_for_silent else {},
            summary_values=_group_voter_names_by_vote(item, names),
        )


def offer_agenda_item_corrections(sitting: Sitting, item: AgendaItem, names: NamesById) -> Iterator[CandidateCommand]:
    """Yield the secretary's commands that correct the note, a vote or the reasons of one item, or reopen its vote."""
    path_params, item_id = {"sitting": sitting.sitting, "application": item.application}, str(item.application)
    if item.note:
        yield CandidateCommand(
            "correct-note",
            correct_discussion_note,
            path_params,
            item=item_id,
            present_values={"note": item.note.text},
        )
    if item.votes:
        voters = {str(m): names[m] for m in sitting.list_voters(item)}
        member, choice = next(iter(item.votes.items()))
        example = {
            "member": str(member),
            "choice": MemberVoteChoice.AGAINST if choice == MemberVoteChoice.FOR else MemberVoteChoice.FOR,
        }
        yield CandidateCommand(
            "correct-vote",
            correct_vote,
            path_params,
            choices={"member": voters},
            example=example,
            item=item_id,
            summary_values=_group_voter_names_by_vote(item, names),
        )
        yield CandidateCommand("vote-again", reopen_vote, path_params, item=item_id)
    if item.vote_count:
        reasons = {"reasons": item.reasons and item.reasons.text}
        yield CandidateCommand(
            "correct-reasons", correct_decision_reasons, path_params, item=item_id, present_values=reasons
        )


def _group_voter_names_by_vote(item: AgendaItem, names: NamesById) -> dict[str, tuple[str, ...]]:
    return {c: voted for c in MemberVoteChoice if (voted := tuple(names[m] for m, v in item.votes.items() if v == c))}
