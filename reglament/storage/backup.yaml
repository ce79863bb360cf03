# A backup of the vault holds the keys of people who may be erased later, so a backup older than this is not restored.
# A demonstration's people are invented, so its backups never expire.
vault_days: {value: 30, assumed: true}
