-- Finds the applications of one person by their pseudonym, to learn whether that person's data was erased.
create index applications_by_mark on events ((data::jsonb #>> '{applicant,mark}')) where type = 'ApplicationRegistered';
