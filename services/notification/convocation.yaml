# No act requires that members are reminded of a sitting.
assumed: true
# Hours before the sitting at which a reminder goes to the members who were invited earlier than that.
remind_hours_before: 24
# Minutes for which a changed agenda must stay the same before members are told, so that ten added items make one letter.
agenda_settles_minutes: 30
