-- The official roles that the reader held, each as `role` or `role@provider`. Earlier entries have none.
alter table openings add column roles text[];
