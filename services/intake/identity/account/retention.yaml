# How long after a person's last case has ended their data must be kept before it can be erased. No act states this.
after_last_case: {years: 5}
assumed: true
