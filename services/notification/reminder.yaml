# No act requires a reminder before a long time limit ends.
assumed: true
# Only time limits of at least this many working days get a reminder, this many calendar days before the deadline.
from_working_days: 20
days_before: 7
# The time limits of complaints and payments are short. Their reminder comes in the morning, this many working days before the last day.
beside_steps_working_days_before: 1
# A recipient is reminded once, during this many last days of a recurring benefit or a right.
benefit_end_days_before: 31
# A notice becomes a clerk's task if its e-mail or SMS has no outcome after this many working hours.
hand_over_after: {hours: 4}
