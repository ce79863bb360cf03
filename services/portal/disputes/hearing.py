"""The names of the commands that belong to a hearing: the applicant's chance to object before a refusal.

The case page shows these commands in its hearing section instead of its general list of commands.
"""

HEARING_COMMANDS = frozenset(
    {
        "object",
        "waive-hearing",
        "record-objection",
        "record-waiver",
        "record-delivery",
        "intend-refusal-again",
        "revoke-grant",
        "drop-revocation",
    }
)
