"""Projections: define read models, keep them up to date and rebuild them from the event store."""
