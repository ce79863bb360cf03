# No act states how an e-mailed notice is retried.
assumed: true
# Minutes between attempts. After the last attempt the e-mail is abandoned.
# The first pause is longer than the longest attempt, so that no other process sends the same e-mail meanwhile.
again_after_minutes: [15, 30, 60, 240, 720]
# Older notices are not e-mailed, so an installation that gets a mail server later sends only recent ones.
newest_days: 7
