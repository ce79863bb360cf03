"""Subscriptions to the event store: checkpoints, notifications, reactions, and deferred or dead-lettered events."""
