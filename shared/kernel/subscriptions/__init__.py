"""Subscriptions to the event store: checkpoints, notifications, event handlers (reactions), and deferred or failed
events.
"""
