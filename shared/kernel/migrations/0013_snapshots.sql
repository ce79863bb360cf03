-- A cache of aggregates' states, each encrypted with its person's key. `event` is the last one that it includes.
-- The table is unlogged, and backups leave its rows out.
create unlogged table snapshots(
  stream text primary key, event uuid not null, person uuid not null, code_digest text not null, sealed text not null
);
alter table snapshots alter sealed set storage external;
create index on snapshots(person);

grant select, insert, update, delete on snapshots to :service;
