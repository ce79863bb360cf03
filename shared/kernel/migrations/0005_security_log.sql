-- The security log: logins, refusals and changes of rights. It holds account ids, but no name and no IIN.
create table security_log(
  id uuid primary key, at timestamptz not null, keep_until timestamptz not null, kind text not null,
  actor uuid, subject uuid, source inet, way text, details jsonb not null, correlation uuid
);
create index security_log_by_time on security_log(at, id);
create index security_log_by_kind on security_log(kind, at, id);
create index security_log_by_actor on security_log(actor, at, id) where actor is not null;
create index security_log_by_subject on security_log(subject, at, id) where subject is not null;
create index security_log_by_expiry on security_log(keep_until);

-- The service can delete entries only through this function, which runs as the table's owner.
create function delete_expired_security_log_entries() returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as 'delete from public.security_log where keep_until < now()';
revoke all on function delete_expired_security_log_entries() from public;

grant select, insert on security_log to :service;
grant execute on function delete_expired_security_log_entries() to :service;
