# No act states when an SMS is sent or retried.
assumed: true
# The hours in which an SMS is sent, on any day, in Kazakhstan's time.
from_hour: 9
until_hour: 21
# Minutes between attempts, if the gateway certainly did not take the SMS. The first pause is longer than the longest attempt.
again_after_minutes: [2, 5, 15, 60]
# Older messages get no SMS, so neither a new gateway nor a long stop sends a backlog.
newest_days: 1
