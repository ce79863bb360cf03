-- A backup reads the documents of one day of upload at a time.
create index documents_by_time on documents(at);

-- A dump without its documents leaves this table out too, and `reglament restore` creates it. Any other restore stops at the
-- view, and names the table, instead of losing the documents silently.
create table restore_with_reglament_1_2_or_later();
create view restore_guard as select from restore_with_reglament_1_2_or_later;
