-- The accounts for which a clerk of an office has asked for a second official's confirmation.
create index accounts_by_counter_request on events ((data::jsonb ->> 'office')) where type = 'account.counter-asked';

-- A password from a counter sees only the drafts that were started with it, so each such password has its own draft of a procedure.
-- `counter_password`: the key of that password's scope; null for a draft that was started after a full login.
alter table drafts add column counter_password uuid;
alter table drafts drop constraint drafts_account_procedure_key;
alter table drafts add unique nulls not distinct (account, procedure, counter_password);
