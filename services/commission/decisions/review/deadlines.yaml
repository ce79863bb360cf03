# No bundled act states this period.
assumed: true
# The time to recalculate a benefit or to leave it unchanged, from when its review opens.
review_within: {working_days: 10}
