-- Finds the lists of benefit recipients that name a person, without reading the lists.
create index events_listed_people on events
  using gin (jsonb_path_query_array(data::jsonb, '$.people[*].person') jsonb_path_ops) with (fastupdate = off)
  where type = 'PeopleListed';
