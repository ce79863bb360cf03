-- Failed attempts to log in, for at most a day. Each column is a keyed digest under which the attempt is counted.
create table failed_attempts(
  id bigint generated always as identity primary key, client text not null, target text not null, source text not null,
  at timestamptz not null default now()
);
create index failed_attempts_by_client on failed_attempts (client);
create index failed_attempts_by_target on failed_attempts (target);
create index failed_attempts_by_source on failed_attempts (source);
create index failed_attempts_by_time on failed_attempts (at);

-- Keyed digests of the addresses from which an account's holder has logged in.
create table known_sources(
  account uuid not null, source text not null, seen timestamptz not null default now(), primary key (account, source)
);

-- How the session's holder logged in. Sessions of earlier releases count as opened by password.
alter table sessions add column way text not null default 'password';

grant select, insert, delete on failed_attempts to :service;
grant select, insert, update, delete on known_sources to :service;
