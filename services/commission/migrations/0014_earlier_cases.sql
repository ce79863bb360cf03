-- The providers that worked without separate duties until this upgrade. Their earlier cases could get stuck under them.
-- A new installation has none.
create table earlier_cases(provider text primary key, until timestamptz not null);
grant select on earlier_cases to :service;
insert into earlier_cases
select provider, now()
from (select distinct data::json ->> 'provider' as provider from events where type = 'ApplicationRegistered') known
where not coalesce((
  select (data::json ->> 'on')::boolean from events
  where subject = 'policies' and data::json ->> 'provider' = provider and data::json ->> 'policy' = 'separate-duties'
  order by version desc limit 1
), false);
