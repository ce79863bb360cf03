-- The database itself looks after the tables of `reglament prepare-upgrade`, because the serving release may not know them.
-- That command runs this file if it is not applied yet, so every statement can be repeated.
create or replace function discard_preparation() returns void language plpgsql as $$
declare found_table regclass;
begin
  drop table if exists views.preparation, views.preparation_erased, views.preparation_pending;
  for found_table in select oid from pg_class
    where relnamespace = to_regnamespace('views') and relkind = 'r' and starts_with(relname, 'prepared_')
  loop
    execute format('drop table %s', found_table);
  end loop;
  delete from public.views where starts_with(name, 'prepared_');
end $$;

-- Deletes the subjects that hold an erased person's data, and leaves them for the next start. `among` is null for all.
create or replace function delete_erased_from_preparation(among text[]) returns void language plpgsql as $$
declare
  persons uuid[] = array(select person from views.preparation_erased);
  model record;
begin
  for model in select * from views.preparation where persons <> '{}' loop
    execute format(
      'with gone as (delete from views.%1$I where subject = any($1::text[] || array('
      '  select subject from views.%1$I where %2$s = any($1) and ($2 is null or subject = any($2)))) returning subject)'
      ' insert into views.preparation_pending select distinct $3, subject from gone',
      'prepared_' || model.name, coalesce(quote_ident(model.person_column), 'null::uuid')
    ) using persons, among, model.name;
  end loop;
end $$;

-- A failure must not reach the serving release. The next start repeats the erasure, and the next watermark the expiry.
create or replace function look_after_preparation() returns trigger language plpgsql as $$
begin
  if to_regclass('views.preparation') is null then
    return null;
  end if;
  begin
    if tg_table_name = 'events' then
      if exists(select from added where type = 'ApplicantErased') then
        insert into views.preparation_erased select subject::uuid from added where type = 'ApplicantErased';
        perform public.delete_erased_from_preparation(null);
      end if;
    elsif exists(select from views.preparation where expires_at < now()) then
      lock table views.preparation nowait;
      perform public.discard_preparation();
    end if;
  exception when others then
    raise warning 'the prepared read models were not updated: %', sqlstate;
  end;
  return null;
end $$;

grant execute on function discard_preparation, delete_erased_from_preparation to :service;
-- A condition on `type` in the trigger itself would forbid changing that column's collation.
create or replace trigger erase_from_preparation after insert on events
  referencing new table as added execute function look_after_preparation();
-- A running installation writes its watermarks every few seconds, even when it is idle.
create or replace trigger expire_preparation after insert on watermarks execute function look_after_preparation();
