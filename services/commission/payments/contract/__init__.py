"""The money of a contract in force: its account, payments, returns and repayments."""
