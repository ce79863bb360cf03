# A backup of the vault holds the keys of people who may be erased later, so an older backup than this needs a confirmation.
# A demonstration's people are invented, so its backups never expire.
vault_days: {value: 30, assumed: true}
