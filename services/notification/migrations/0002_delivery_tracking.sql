-- When this installation began to record deliveries. An ended case's older notices are nobody's task.
create table delivery_tracking(since timestamptz not null);
insert into delivery_tracking select coalesce(max(at), '-infinity') from events;
