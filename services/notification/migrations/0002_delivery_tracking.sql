-- The last event from before deliveries were recorded, if there is one. An ended case's older notices are nobody's task.
create table delivery_tracking(since timestamptz not null);
grant select on delivery_tracking to :service;
insert into delivery_tracking select max(at) from events having count(*) > 0;
