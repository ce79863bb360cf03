-- The providers that counted the time to complain from a notice's sending until this upgrade. A new installation has none.
create table old_notices(provider text primary key, until timestamptz not null);
grant select on old_notices to :service;
insert into old_notices
select provider, now()
from (select distinct data::json ->> 'provider' as provider from events where type = 'ApplicationRegistered') known
where not coalesce((
  select (data::json ->> 'on')::boolean from events
  where subject = 'policies' and data::json ->> 'provider' = provider and data::json ->> 'policy' = 'delivery'
  order by version desc limit 1
), false);
