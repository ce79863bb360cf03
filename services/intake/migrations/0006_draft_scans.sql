-- Scans that came for a draft and that no application is known to name. `seen`: when one came, or was last looked at.
create table draft_scans(
  account uuid not null, digest text not null, seen timestamptz not null default now(), primary key (account, digest)
);
create index draft_scans_seen on draft_scans (seen);

grant select, insert, update, delete on draft_scans to :service;
