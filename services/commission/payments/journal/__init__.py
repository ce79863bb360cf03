"""The double-entry journal of all money, the yearly statement that sums it up, and their reconciliation."""
