-- Finds the published editions without reading every event.
create index editions on events(at, subject) where type = 'EditionPublished';
