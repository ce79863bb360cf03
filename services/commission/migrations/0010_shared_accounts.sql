-- The keyed digests of the bank accounts that the review of payments has seen for several people. The review checks each
-- against its read model, so a digest that is no longer shared does no harm.
create table shared_accounts(provider text not null, account uuid not null, primary key (provider, account));
grant select, insert on shared_accounts to :service;

-- Runs after each insert into that read model. The lock lets the concurrent parts of a rebuild see each other's rows.
create function note_shared_accounts() returns trigger language plpgsql as $$
begin
  perform pg_advisory_xact_lock(7162048, tg_relid::int);
  execute format(
    'insert into public.shared_accounts select distinct provider, account from added where account is not null'
    ' and (select true from %s known where known.account = added.account and known.person <> added.person limit 1)'
    ' on conflict do nothing', tg_relid::regclass);
  return null;
end $$;
grant execute on function note_shared_accounts to :service;

drop index payment_details;
