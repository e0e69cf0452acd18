-- An endpoint is suspended while a data loss is newer than its confirmed_at. Both have the database's time.
alter table webhook_endpoint
    add column confirmed_at        timestamptz not null default now(),
    add column suspension_reported boolean     not null default false;
