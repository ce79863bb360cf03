# No act states when an overdue action is escalated, or to whom.
assumed: true
# The grace period after a deadline, in which a timely event may still be in transit, and the lag allowed for a source.
grace_minutes: 5
to: head
