"""Errors for commands on a sitting or its protocol."""

from shared.refusal import Forbidden, Refused


class SittingStartNotInFuture(Refused, code="sitting-not-ahead"):
    """The sitting cannot be scheduled for this time, because its start must be in the future."""

    status = 422
    field = "/starts_at"
    param_names = ("starts_at",)


class DecidingBodyHasNoChair(Refused, code="body-without-chair"):
    """A sitting cannot be scheduled for a day on which the commission or council has no chair to preside."""


class VotingRulesDiffer(Refused, code="rules-differ"):
    """These applications cannot share one sitting, because their procedures have different voting rules."""


class ApplicationNotOnAgenda(Refused, code="not-on-agenda"):
    """The request concerns an application that is not, or is no longer, on this sitting's agenda."""


class CannotMoveToSameSitting(Refused, code="same-sitting"):
    """An application cannot be moved to the sitting that already has it on the agenda."""

    status = 422
    field = "/sitting"


class SittingDidNotTakePlace(Refused, code="sitting-over"):
    """Nothing more can be recorded for the sitting, because it was cancelled, postponed without a date or had no quorum."""


class SittingAlreadyStarted(Refused, code="roll-call-held"):
    """The sitting has begun, so its agenda, date and roll call are fixed. Use a correction to fix a mistake."""


class AgendaItemAlreadyDecided(Refused, code="item-decided"):
    """The agenda item cannot be changed or voted on, because its vote is already closed."""


class SittingNotStartedYet(Refused, code="sitting-not-begun"):
    """Attendance cannot be recorded before the sitting's start time that was announced to the members."""

    is_temporary = True
    param_names = ("starts_at",)


class StatedTimeBeforeRollCall(Refused, code="before-roll-call"):
    """The discussion of an agenda item cannot be recorded with a time that is earlier than the sitting's roll call."""

    status = 422
    field = "/at"
    param_names = ("at",)


class NotADecidingBodyMember(Refused, code="not-member"):
    """A named person is not a member of the commission or council on the day of the sitting."""


class AttendanceNotRecordedYet(Refused, code="no-roll-call"):
    """The sitting cannot proceed, because its roll call (attendance check) has not been held yet."""


class NoQuorum(Refused):
    """The agenda item cannot be discussed or decided, because too few members take part in it to form a quorum."""

    param_names = ("members", "present")


class AgendaItemNotDiscussed(Refused, code="not-discussed"):
    """Members cannot vote on an agenda item before its discussion has been recorded."""

    is_temporary = True


class MemberAbsentFromSitting(Refused, code="not-present"):
    """A member who was absent at the roll call cannot vote."""


class MemberExcludedFromVote(Refused, code="recused-from-item"):
    """A member who is recused from an item cannot vote on it."""


class MemberAlreadyVoted(Refused, code="voted-already"):
    """A member cannot vote twice on one agenda item. The secretary can correct a mistaken vote, and the correction is visible."""


class AbstentionNotAllowed(Refused):
    """The rules of this commission or council allow only votes for and against, not abstentions."""


class ExpertConclusionChanged(Refused, code="conclusion-changed"):
    """The experts corrected their conclusion after the item was discussed, so the votes refer to the earlier
    version.
    """


class VotesMissing(Refused):
    """The vote cannot be closed because some present members have not voted.

    The secretary can list those members in the `silent` field. They then count as abstaining.
    """

    is_temporary = True
    param_names = ("missing",)


class AllMembersExcludedFromVote(Refused, code="nobody-may-vote"):
    """All present members are recused from this item, so it must go to another sitting."""


class NewDecisionReasonsRequired(Refused, code="reasons-needed"):
    """A correction that reverses the commission's decision on an application is refused unless it gives new reasons."""

    status = 422
    field = "/reasons"


class AgendaItemsStillUndecided(Refused, code="items-undecided"):
    """A protocol can be drafted only when every agenda item is decided or removed."""

    is_temporary = True
    param_names = ("undecided",)


class NoAgendaItemDecided(Refused, code="nothing-decided"):
    """No agenda item was decided at this sitting, so no protocol (minutes) can be drafted."""


class SittingProtocolNotDrafted(Refused, code="no-protocol"):
    """The sitting's protocol (minutes) cannot be read or signed, because it is not drafted or a correction has reopened it."""


class ProtocolTextChanged(Refused):
    """The sitting's protocol (minutes) cannot be signed, because the digest in the request does not match its current text."""


class NotAProtocolSigner(Forbidden, code="not-signer"):
    """The person is not one of those who must sign the sitting's protocol (minutes).

    This includes the presiding member, who approves the protocol after the others have signed.
    """


class MemberAlreadySignedProtocol(Refused, code="signed-already"):
    """The member has already signed the protocol, so a refusal to sign cannot be recorded."""


class DissentAfterSignature(Refused):
    """The member has signed the protocol in Reglament, and a dissenting opinion cannot be added or changed afterwards."""


class SignaturesMissing(Refused):
    """The chair cannot approve the protocol yet: every signer must first sign or be recorded as not signing."""

    is_temporary = True
    param_names = ("missing",)


class NotThePresidingMember(Forbidden, code="not-presiding"):
    """Only the member who presided at the sitting can approve the protocol."""


class ProtocolAlreadyApproved(Refused, code="protocol-final"):
    """The sitting's record can no longer be changed, because its protocol (minutes) is approved."""


class SecretaryIsParty(Refused):
    """The secretary is a party to a case on the agenda, and so cannot keep the sitting's record."""

    status = 422
    param_names = ("number",)


class NobodyMayPreside(Refused):
    """The sitting cannot take this case, because everybody who could sign or approve its protocol has a conflict of interest."""

    status = 422
    param_names = ("numbers",)


class LaterStepReliesOnSitting(Refused):
    """The sitting's record cannot be changed, because an application's next step already relies on it."""

    param_names = ("number",)


class DecisionReasonsRequired(Refused):
    """The result of an agenda item cannot be recorded without reasons. Only a unanimous grant gets a standard text."""

    status = 422
    field = "/reasons"


class ItemListedTwice(Refused):
    """The sitting's results cannot be recorded, because they list the same application twice."""

    status = 422
    field = "/items"


class DeferredItemHasVotes(Refused):
    """The sitting's results cannot be recorded, because they both defer an agenda item and give votes on it."""

    status = 422
    field = "/deferred"


class ProtocolNotFinal(Refused):
    """The application cannot be sent back to the commission yet: the protocol is not final, so the commission can still vote
    again.
    """


class PaperSignaturesNotAccepted(Refused):
    """The operator requires an electronic signature of every official, so a protocol cannot be signed on paper."""


class ItemsNotHeardYet(Refused, code="not-heard-yet"):
    """The protocol cannot become final while the applicants whom it refuses still have time to object."""

    is_temporary = True
    param_names = ("numbers", "refuse_from")

    @classmethod
    def text_key(cls) -> str:
        return "items-not-heard-yet"


class ItemsNotAnnounced(Refused, code="not-heard-yet"):
    """The sitting's protocol cannot become final, because applicants whom it refuses have not been told and invited to object."""

    is_temporary = True
    param_names = ("numbers",)

    @classmethod
    def text_key(cls) -> str:
        return "items-not-announced"


class ItemsWithUnansweredObjections(Refused, code="objection-not-answered"):
    """The sitting's protocol cannot become final until the commission has answered each objection of a refused applicant."""

    is_temporary = True
    param_names = ("numbers",)

    @classmethod
    def text_key(cls) -> str:
        return "items-with-unanswered-objections"


class NoPaperSignatureNamed(Refused):
    """The scan of a protocol was sent without naming anybody who signed it, and without marking it as approved."""

    status = 422
    field = "/members"


class ProtocolNeedsNoApproval(Refused):
    """In this procedure the signatures make the protocol final, so no approval can be recorded."""

    status = 422
    field = "/approved"


class ProtocolNotSignedOnPaper(Refused):
    """A file cannot be added to the scan of the sitting's protocol, because no signature on paper is recorded."""


class ApproverIsBarred(Refused):
    """The member who must approve the protocol may not do so, because they are a party to one of its cases or checked one."""


class RefusalGroundRequired(Refused):
    """The commission's refusal cannot be recorded without a legal ground, because the law requires one."""

    status = 422
    field = "/ground"


class ItemsWithoutGround(Refused, code="refusal-ground-required"):
    """The refusals of the cases with these `numbers` name no legal ground, so they can neither be announced nor become
    final.
    """

    param_names = ("numbers",)

    @classmethod
    def text_key(cls) -> str:
        return "items-without-ground"
