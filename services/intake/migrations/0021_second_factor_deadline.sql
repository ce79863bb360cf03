-- Until when the officials of an upgraded installation can set up a second factor with their password alone.
create table second_factor_deadline(at timestamptz not null);
grant select on second_factor_deadline to :service;
insert into second_factor_deadline select now() + interval '30 days' where exists (select from events);
