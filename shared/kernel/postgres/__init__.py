"""PostgreSQL access: connections, the connection pool and text collation."""
