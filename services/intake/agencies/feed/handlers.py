"""The command handler with which the operator retries a dead-lettered subject, such as a case, in the agencies' feed."""

from services.intake.agencies.feed.domain import FeedRetries
from shared.kernel.commands.unit_of_work import UnitOfWork


async def request_retry(work: UnitOfWork, subject: str) -> str:
    """Record a retry event, which makes the feed compute the rows of a dead-lettered subject, such as a case, again."""
    if retries := await work.find_aggregate(FeedRetries, FeedRetries.create_id(subject)):
        retries.request_retry()
    work.save_aggregate(retries or FeedRetries(subject))
    return subject
