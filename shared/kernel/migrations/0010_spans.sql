-- Recent tracing spans. A row holds what one process recorded in about two seconds, as compressed JSON.
-- `ids` lists its trace ids, correlation ids and applications' numbers. `slow_or_failed` repeats such spans.
-- The table is unlogged, so that writing it waits for no disk. A crash of PostgreSQL empties it.
create unlogged table spans(
  at timestamptz not null default now(), size int not null, ids text not null, slow_or_failed text, content bytea not null
);
alter table spans alter content set storage external, alter ids set storage external;

grant select, insert, delete on spans to :service;
