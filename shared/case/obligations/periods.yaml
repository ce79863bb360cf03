# No bundled act states these periods.
assumed: true
# The recipient is asked for a report this many days before its last day.
remind_days_before: 30
# The recipient has at least this long after that request, and after a report is returned.
report_within: {working_days: 10}
# The executor's time to accept or return a report.
review_within: {working_days: 10}
# The time to return a demanded sum, unless the obligation has its own `repay_within`.
repay_within: {days: 30}
