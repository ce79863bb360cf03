# No act requires a reminder before a long time limit ends.
assumed: true
# Only time limits of at least this many working days get a reminder, this many calendar days before the deadline.
from_working_days: 20
days_before: 7
