"""Response schemas for sittings, convocations and protocols."""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.body.access import load_deciding_body
from services.commission.body.domain import DecidingBody, DecidingBodyMembership
from services.commission.projections import CommissionCaseEntry, query_body_titles, query_commission_case_entries
from services.commission.sitting.conclusions import list_expert_conclusion_versions
from services.commission.sitting.merits import MeritsResponse, calculate_merits
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.protocol_text import build_protocol_content, build_protocol_json_to_sign
from services.commission.sitting.model.state import AgendaItem
from services.commission.sitting.model.voting import MemberVoteChoice, VoteCountResult
from services.commission.sitting.projections import SittingSummary
from services.commission.sitting.tenge import (
    convert_to_tenge,
    describe_calculated_proposal,
    load_monthly_calculation_index_by_act,
)
from shared.case.case import Case
from shared.case.checklist import ChecklistResponse, build_checklist_response
from shared.case.loading import load_case
from shared.case.money.benefit_texts import describe_benefit_proposal, describe_proposed_sum
from shared.contracts.canonical import digest_of
from shared.contracts.expertise import ExpertiseCorrected
from shared.contracts.personal import Personal
from shared.contracts.schema_names import published_as
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.codes import AgendaItemStateCode, CommissionSittingState

PersonalText = str | None
"""Personal text, or None if the person was erased."""


@published_as("Convocation")
class SittingInvitationResponse(BaseModel):
    """A member's invitation to a sitting, with evidence of whether it was delivered and read."""

    sitting: UUID
    body: UUID
    starts_at: AwareDatetime
    place: str
    agenda: list[UUID]
    state: CommissionSittingState
    delivered: bool
    read: bool


@published_as("SittingListed")
class SittingListItem(BaseModel):
    """One row of the list of sittings. `state` has the same values as in SittingResponse."""

    id: UUID
    body: UUID
    starts_at: AwareDatetime
    place: str
    agenda: list[UUID]
    state: CommissionSittingState = Field(examples=["scheduled"])
    number: str = Field(examples=["3/2019"])
    title: str | None = Field(description="The body's title", examples=["Конкурстық комиссия"])


class AgendaItemFinding(BaseModel):
    """The current result of a check on the application, such as a home visit or an income test."""

    title: str
    outcome: str = Field(examples=["positive"])
    text: PersonalText
    income_per_head: str | None = Field(description="Monthly, in tenge; only an income test has it")
    income_limit: str | None
    counts_other_family: bool = Field(description="Whether the household changed after the income was calculated")


class ProposedBenefitResponse(BaseModel):
    """The benefit that a commission votes on.

    `payment` uses the monthly calculation index (MCI) of the sitting's day. The sum that is granted later may differ,
    because it uses the index of the day of the grant.
    """

    what: str = Field(examples=["hardship"])
    count: str = Field(description="It is 1 if a formula fixes the amount", examples=["100"])
    payment: str | None = Field(description="One payment in tenge, if the benefit is money", examples=["198200.00"])
    every: str | None = Field(description="How often it is paid, unless it is paid once", examples=["month"])


@published_as("ItemShown")
class AgendaItemResponse(BaseModel):
    """An application on a sitting's agenda. `off` says why it was removed, if it was.

    Voting is open: every reader of the sitting sees each vote as it is cast.
    """

    application: UUID
    number: str | None = Field(examples=["KRG/2019/000001"])
    title: str | None = Field(description="The project's title", examples=["Наубайхана"])
    amount: str | None = Field(description="The requested amount in tenge", examples=["3000000.00"])
    sum: str | None = Field(description="The sum in tenge that is voted on, if the procedure has no benefits")
    state: AgendaItemStateCode = Field(description="ahead, voting, granted, refused, or as `off`")
    state_name: str = Field(examples=["Дауыс беру жүріп жатыр"])
    voters: list[UUID] = Field(description="Who may vote on it: present, and not recused")
    off: str | None
    recused: dict[UUID, PersonalText]
    note: PersonalText
    proposed: str | None = Field(description="The proposed benefit or sum, in words", examples=["60 АЕК"])
    discussed_at: AwareDatetime | None
    votes: dict[UUID, MemberVoteChoice]
    count: VoteCountResult | None
    points: str | None = Field(description="In a competition whose ranking is closed", examples=["14.67"])
    place: int | None
    reasons: PersonalText
    ground: str | None = Field(description="The code of a refusal's legal ground", examples=["conditions-not-met"])
    decided_at: AwareDatetime | None
    applicant: PersonalText
    settlement: str | None
    findings: list[AgendaItemFinding]
    checklist: ChecklistResponse | None = Field(None, description="Only if the check's questions were answered")
    conclusion: str | None = Field(description="The digest of the experts' conclusion that the members saw")
    recommended: bool | None = Field(description="Whether that conclusion recommends support")
    merits: MeritsResponse | None = Field(None, description="With the verdict of the latest conclusion")
    is_excluded: bool = Field(description="Whether the body has excluded it from the competition, on `ground`")
    benefit: ProposedBenefitResponse | None
    revote_reason: str | None = Field(description="Why the vote was last reopened")
    referral_reason: PersonalText = Field(description="Why the application was last sent back to the body")
    sent_back: bool = Field(
        description="Whether it was sent back after this sitting, so that this vote no longer counts"
    )


@published_as("AnswerShown")
class ProtocolSignerStatusResponse(BaseModel):
    """Whether one signer has signed a sitting's protocol (minutes) or was recorded as not signing.

    If `signed` is false and there is no `reason`, the signer has not responded yet.
    """

    member: UUID
    name: PersonalText
    signed: bool
    dissent: PersonalText
    reason: PersonalText
    scans: list[str] = Field(description="For a signature on paper, the digests of the scan's files")
    entered_by: PersonalText = Field(description="For a signature on paper, the name of the secretary who recorded it")


class ProtocolScanResponse(BaseModel):
    """One file of the scan of a protocol that was signed on paper."""

    digest: str
    added_at: AwareDatetime | None = Field(description="Set if the file was added after the signatures")
    added_by: PersonalText = Field(description="The name of the secretary who added it then")


@published_as("SittingShown")
class SittingResponse(BaseModel):
    """One sitting of a commission or council. Send its `version` in the If-Match header of commands.

    The values of `state` are:

    - `scheduled` or `begun`: the sitting is planned or under way.
    - `recorded`: a protocol (minutes) is drafted.
    - `approved`: the protocol is approved.
    - `signed`: the protocol is signed and needs no approval.
    - `cancelled`, `postponed` or `no-quorum`: the sitting ended early.
    """

    id: UUID
    body: UUID
    number: str = Field(examples=["3/2019"])
    starts_at: AwareDatetime
    place: str
    state: CommissionSittingState
    composition: DecidingBodyMembership
    delivered: list[UUID]
    read: list[UUID]
    present: list[UUID] | None
    quorum: bool | None
    state_name: str = Field(examples=["Өтіп жатыр"])
    title: str | None = Field(description="The body's title", examples=["Конкурстық комиссия"])
    names: dict[UUID, PersonalText] = Field(description="The names for the account ids in this response")
    items: list[AgendaItemResponse]
    signers: list[ProtocolSignerStatusResponse] = Field(description="Empty until the protocol is drafted")
    approval: ProtocolSignerStatusResponse | None = Field(description="Set if a drafted protocol needs an approval")
    scans: list[ProtocolScanResponse] = Field(description="Empty unless the protocol was signed on paper")
    without_account: list[UUID] = Field(description="The members who have no account, and so get no invitation")
    abstention: bool = Field(description="Whether the members may abstain")
    call: str | None = Field(description="Set if the sitting ranks this call by points instead of voting")
    version: int


@published_as("ProtocolShown")
class SittingProtocolResponse(BaseModel):
    """A sitting's protocol. The signers sign `text`, byte for byte; `content` holds the same as structured data.

    `intact` says whether `text` still matches the digest. It is false once personal data in it was erased.
    """

    sitting: UUID
    number: str
    digest: str
    text: str
    intact: bool
    content: dict[str, Any]
    signers: list[ProtocolSignerStatusResponse]
    approver: UUID | None
    approved: bool
    approval: ProtocolSignerStatusResponse | None = Field(description="The approver's signature, if one is needed")
    version: int


@published_as("ConclusionShown")
class ExpertConclusionVersionResponse(BaseModel):
    """A version of the experts' conclusion on an application.

    - `seen`: true for the version that was current when the commission discussed the application. Before the
      discussion, it is true for the version that was current when the application was put on the agenda.
    - `later`: true if this version arrived after the version marked `seen`.
    """

    number: int
    digest: str
    recommended: bool
    points: dict[str, int]
    words: str | None = Field(description="The experts' text; null after erasure")
    reason: str | None = Field(description="Why there is a later version")
    seen: bool
    later: bool


async def load_sitting_response(
    work: UnitOfWork, sitting: Sitting, body: DecidingBody, language: Language
) -> SittingResponse:
    cases = await query_commission_case_entries(work.store, sitting.items)
    acts = [case.summary["act"] for case in cases.values() if case.summary["gives"]]
    day = sitting.to_local_date(sitting.starts_at)
    index_by_act = await load_monthly_calculation_index_by_act(work, acts, day)
    response = build_sitting_response(sitting, body, cases, language, index_by_act)
    merits = await calculate_merits(work, (case.summary for case in cases.values()), language)
    for item in response.items:
        item.merits = merits.get(item.application)
        if item.benefit and cases[item.application].summary["gives"][item.benefit.what]["unit"] == "calculated":
            case, proposed = await load_case(work, item.application), sitting.items[item.application].proposed
            if texts := await describe_calculated_proposal(work, case, proposed, day):
                item.proposed = texts[language]
    return response


def build_sitting_response(
    sitting: Sitting,
    body: DecidingBody,
    cases: Mapping[UUID, CommissionCaseEntry],
    language: Language,
    index_by_act: Mapping[str, Decimal],
) -> SittingResponse:
    """Build the response for one sitting. `cases` holds the docket entries of the applications on its agenda."""
    roll, title = sitting.roll, next((case.summary["body"] for case in cases.values()), None)
    return SittingResponse(
        id=sitting.sitting,
        body=sitting.body,
        number=body.sittings[sitting.sitting].number,
        starts_at=sitting.terms.to_local_time(sitting.starts_at),
        place=sitting.place,
        state=sitting.state,
        composition=roll.composition if roll else sitting.composition,
        delivered=sorted(sitting.delivered_to),
        read=sorted(sitting.read_by),
        present=list(roll.present) if roll else None,
        quorum=roll.quorum if roll else None,
        state_name=get_display_name_for_code("sitting-states", sitting.state, language),
        title=title and title[language],
        names={account: name.text for account, name in body.names.items()},
        items=[
            _build_agenda_item_response(sitting, item, cases.get(item.application), language, index_by_act)
            for item in sitting.items.values()
        ],
        signers=[
            _build_protocol_signer_status_response(sitting, body, member)
            for member in (sitting.protocol.signers if sitting.protocol else ())
        ],
        approval=_build_protocol_approval_response(sitting, body),
        scans=_build_protocol_scan_responses(sitting, body),
        without_account=_list_members_without_account(sitting, body),
        abstention=sitting.terms.rules.abstention,
        call=sitting.terms.competition.call if sitting.terms.competition else None,
        version=sitting.version,
    )


async def load_sitting_list_entries(
    work: UnitOfWork, sittings: Sequence[SittingSummary], language: Language
) -> list[SittingListItem]:
    titles = await query_body_titles(work.store, [sitting.first_application for sitting in sittings], language)
    return [
        SittingListItem(
            number=(await load_deciding_body(work, sitting.body)).sittings[sitting.sitting].number,
            title=titles.get(sitting.first_application),
            id=sitting.sitting,
            body=sitting.body,
            starts_at=sitting.starts_at,
            place=sitting.place,
            agenda=sitting.agenda,
            state=sitting.state,
        )
        for sitting in sittings
    ]


def build_invitation_response(sitting: SittingSummary, member: UUID) -> SittingInvitationResponse:
    return SittingInvitationResponse(
        sitting=sitting.sitting,
        body=sitting.body,
        starts_at=sitting.starts_at,
        place=sitting.place,
        agenda=sitting.agenda,
        state=sitting.state,
        delivered=member in sitting.delivered_to,
        read=member in sitting.read_by,
    )


def build_protocol_response(sitting: Sitting, body: DecidingBody) -> SittingProtocolResponse:
    """Build the response for a sitting's protocol. Raises SittingProtocolNotDrafted if none is drafted."""
    protocol = sitting.drafted_protocol
    signed_text = build_protocol_json_to_sign(sitting, protocol)
    return SittingProtocolResponse(
        sitting=sitting.sitting,
        number=protocol.number,
        digest=protocol.digest,
        text=signed_text,
        intact=digest_of(signed_text) == protocol.digest,
        content=build_protocol_content(sitting, protocol),
        signers=[_build_protocol_signer_status_response(sitting, body, member) for member in protocol.signers],
        approver=protocol.approver,
        approved=protocol.is_approved,
        approval=_build_protocol_approval_response(sitting, body),
        version=sitting.version,
    )


def build_expert_conclusion_responses(case: Case, item: AgendaItem) -> list[ExpertConclusionVersionResponse]:
    filed = list_expert_conclusion_versions(case)
    seen_index = next((index for index, version in enumerate(filed) if version.digest == item.conclusion), None)
    return [
        ExpertConclusionVersionResponse(
            number=index + 1,
            digest=version.digest,
            recommended=version.recommended,
            points=version.points,
            words=version.recommendations.text,
            reason=version.reason if isinstance(version, ExpertiseCorrected) else None,
            seen=index == seen_index,
            later=seen_index is not None and index > seen_index,
        )
        for index, version in enumerate(filed)
    ]


def _build_agenda_item_response(
    sitting: Sitting,
    item: AgendaItem,
    case: CommissionCaseEntry | None,
    language: Language,
    index_by_act: Mapping[str, Decimal],
) -> AgendaItemResponse:
    summary: dict[str, Any] = case.summary if case else {}
    state = item.removal_reason or (item.vote_count.outcome if item.vote_count else "voting" if item.note else "ahead")
    return AgendaItemResponse(
        application=item.application,
        **{name: summary.get(name) for name in ("number", "amount")},
        title=summary.get("about"),
        sum=item.sum or summary.get("amount"),
        state=state,
        state_name=get_display_name_for_code("item-states", state, language),
        voters=sitting.list_voters(item) if sitting.roll else [],
        off=item.removal_reason,
        recused={member: _unwrap_personal_text(reason) for member, reason in item.recused.items()},
        note=_unwrap_personal_text(item.note),
        proposed=_describe_proposed_benefit_or_sum(item, summary, language),
        discussed_at=item.discussed_at,
        votes=item.votes,
        count=item.vote_count,
        points=item.standing.score.rounded if item.standing else None,
        place=item.standing.place if item.standing else None,
        reasons=_unwrap_personal_text(item.reasons),
        ground=item.ground,
        decided_at=item.decided_at,
        applicant=summary.get("applicant"),
        settlement=(summary.get("settlement") or {}).get(language),
        findings=[AgendaItemFinding(**{**f, "title": f["title"][language]}) for f in summary.get("findings", ())],
        checklist=build_checklist_response(summary.get("checklist"), language),
        conclusion=item.conclusion,
        recommended=summary.get("recommended", {}).get(item.conclusion),
        benefit=_build_proposed_benefit_response(item, summary, index_by_act),
        is_excluded=item.is_excluded,
        revote_reason=item.revote_reason,
        referral_reason=summary.get("referral_reason"),
        sent_back=item.is_sent_back,
    )


def _build_proposed_benefit_response(
    item: AgendaItem, summary: dict[str, Any], index_by_act: Mapping[str, Decimal]
) -> ProposedBenefitResponse | None:
    definition = summary["gives"].get(item.proposed.what) if item.proposed and summary else None
    if item.proposed is None or definition is None:
        return None
    payment = convert_to_tenge(item.proposed.count, definition["unit"], index_by_act.get(summary["act"]))
    return ProposedBenefitResponse(**item.proposed.model_dump(), payment=payment, every=definition["every"])


def _describe_proposed_benefit_or_sum(item: AgendaItem, summary: dict[str, Any], language: Language) -> str | None:
    if item.sum:
        return describe_proposed_sum(item.sum, language)
    definition = summary["gives"].get(item.proposed.what) if item.proposed and summary else None
    if item.proposed is None or definition is None:
        return None
    return describe_benefit_proposal(definition["title"], definition["unit"], item.proposed.count)[language]


def _list_members_without_account(sitting: Sitting, body: DecidingBody) -> list[UUID]:
    composition = sitting.roll.composition if sitting.roll else sitting.composition
    return [member for member in composition.members if member in body.without_account]


def _build_protocol_scan_responses(sitting: Sitting, body: DecidingBody) -> list[ProtocolScanResponse]:
    return [
        ProtocolScanResponse(
            digest=digest,
            added_at=sitting.terms.to_local_time(addition.at) if addition else None,
            added_by=_unwrap_personal_text(body.names.get(addition.by)) if addition else None,
        )
        for digest, addition in (sitting.protocol.scans.items() if sitting.protocol else ())
    ]


def _build_protocol_approval_response(sitting: Sitting, body: DecidingBody) -> ProtocolSignerStatusResponse | None:
    approver = sitting.protocol.approver if sitting.protocol else None
    return _build_protocol_signer_status_response(sitting, body, approver) if approver else None


def _build_protocol_signer_status_response(
    sitting: Sitting, body: DecidingBody, member: UUID
) -> ProtocolSignerStatusResponse:
    answer = sitting.drafted_protocol.answers_with_approval.get(member)
    return ProtocolSignerStatusResponse(
        member=member,
        name=_unwrap_personal_text(body.names.get(member)),
        signed=bool(answer and answer.signed),
        dissent=_unwrap_personal_text(answer.dissent) if answer else None,
        reason=_unwrap_personal_text(answer.reason) if answer else None,
        scans=list(answer.scans) if answer else [],
        entered_by=_unwrap_personal_text(body.names.get(answer.entered_by)) if answer and answer.entered_by else None,
    )


def _unwrap_personal_text(value: Personal | None) -> PersonalText:
    return value.text if value else None
