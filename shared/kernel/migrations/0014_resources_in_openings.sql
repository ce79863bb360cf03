-- What was read, if a route has several resources about the same subjects, such as the pay lists of two months.
alter table openings add column resource text;
