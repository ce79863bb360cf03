-- Finds the accounts whose cabinet was opened, to publish that for accounts of earlier releases.
create index accounts_with_cabinet on events (stream) where type = 'account.claimed';
