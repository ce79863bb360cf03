-- A backup reads the documents of one day of upload at a time.
create index documents_by_time on documents(at);
