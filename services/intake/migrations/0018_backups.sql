-- One row for each full backup that was completed. `reglament backup` writes it as the administrator.
create table backups(taken_at timestamptz primary key, is_encrypted boolean not null);

grant select on backups to :service;
