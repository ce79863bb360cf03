-- Copy the earlier appointments and removals from the events to the security log. Their source address is not known.
insert into security_log(id, at, keep_until, kind, actor, subject, details)
select e.id, e.at, e.at + interval '1096 days', case e.type when 'body.appointed' then 'seat-granted' else 'seat-revoked' end,
  (e.meta::jsonb ->> 'account')::uuid, (e.data::jsonb ->> 'account')::uuid,
  jsonb_build_object(
    'seat', e.data::jsonb -> 'seat', 'day', coalesce(e.data::jsonb -> 'since', e.data::jsonb -> 'until'),
    'provider', formed.data::jsonb -> 'provider', 'body', formed.data::jsonb -> 'body')
from events e join events formed on formed.stream = e.stream and formed.version = 1
where e.type in ('body.appointed', 'body.relieved') and e.at > now() - interval '1096 days';
