-- Offices and applicants list the packages that were turned away as incomplete, without scanning the event store.
create index incomplete_packages_by_time on events (at, stream) where type = 'incomplete-package.turned-away';
create index incomplete_packages_by_person on events ((data::jsonb #>> '{record,person}'))
  where type = 'incomplete-package.turned-away';
