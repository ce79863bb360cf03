"""The event store on PostgreSQL, and the data kept next to it: encryption keys, documents and the access log."""
