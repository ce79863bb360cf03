# No act requires that members are reminded of a sitting.
assumed: true
# Hours before the sitting at which a reminder goes to the members who were invited earlier than that.
remind_hours_before: 24
