# How long an entry of the security log is kept. Each entry stores its own end date, so a change here affects only new ones.
retention:
  years: 3
  source: Government decree 832 of 20 December 2016 (unified ICT and information security requirements), item 38
  assumed: true  # The item is known only from citations; its text was not checked.
