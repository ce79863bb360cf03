-- Copy the earlier changes of rights from the events to the security log. Their source address is not known.
insert into security_log(id, at, keep_until, kind, actor, subject, details)
select e.id, e.at, e.at + interval '1096 days', kinds.kind, (e.meta::jsonb ->> 'account')::uuid,
  (select (opened.data::jsonb ->> 'account')::uuid from events opened
    where opened.stream = e.stream and opened.version < e.version and opened.type in ('account.opened', 'account.opened-anew')
    order by opened.version desc limit 1),
  jsonb_strip_nulls(case kinds.kind
    when 'code-issued' then jsonb_build_object('provider', e.meta::jsonb -> 'provider', 'application', e.data::jsonb -> 'application')
    else coalesce(e.data::jsonb -> 'grant', '{}') end)
from events e join (values
  ('account.granted', 'role-granted'), ('account.revoked', 'role-revoked'), ('account.password-set', 'password-set'),
  ('account.password-code-given', 'code-issued'), ('account.erased', 'account-erased')
) kinds(type, kind) using (type)
where e.at > now() - interval '1096 days';

-- The outbox of the revocation list. Triggers fill it in the transaction that ends a session or changes an account.
create table pending_revocations(
  id bigint generated always as identity primary key, account uuid not null, ended_session uuid, lost_grant jsonb
);
grant select, insert, update, delete on pending_revocations to :service;

-- A session that was last renewed more than an hour ago has no valid access token.
create function queue_session_revocation() returns trigger language plpgsql as $$
begin
  insert into public.pending_revocations(account, ended_session) values (old.account, old.id);
  return null;
end $$;
create trigger session_ended after delete on sessions
  for each row when (old.used > now() - interval '1 hour') execute function queue_session_revocation();

create function queue_account_revocation() returns trigger language plpgsql as $$
begin
  insert into public.pending_revocations(account, lost_grant)
    values (new.subject, case new.kind when 'role-revoked' then new.details end);
  return null;
end $$;
create trigger rights_reduced after insert on security_log
  for each row when (new.kind in ('role-revoked', 'password-set', 'password-voided', 'account-erased'))
  execute function queue_account_revocation();
