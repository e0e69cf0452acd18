-- Lets a service notice that its database has lost committed transactions (ADR 68).

-- Tells this database and its copies from any other one.
create table database_identity (
    id         uuid        not null default gen_random_uuid(),
    created_at timestamptz not null default now(),
    constraint database_identity_pkey primary key (id)
);
insert into database_identity default values;

-- Each instance writes only its own rows, so no other instance can make up for a lost number.
create table database_mark (
    instance  uuid        not null,
    writer    text        not null,
    number    bigint      not null,
    marked_at timestamptz not null default now(),
    constraint database_mark_pkey primary key (instance, writer)
);

create table database_rewind (
    id          uuid        not null default gen_random_uuid(),
    lost_after  timestamptz not null,
    noticed_at  timestamptz not null default now(),
    resolved_at timestamptz,
    resolved_by text,
    reason      text,
    constraint database_rewind_pkey primary key (id),
    constraint database_rewind_resolved_with_reason check (num_nulls(resolved_at, resolved_by, reason) in (0, 3))
);
create unique index database_rewind_one_open on database_rewind ((true)) where resolved_at is null;

-- Opens a rewind, or widens the open one. A service passes the time of the mark that it misses. After
-- a restore, an operator calls it without an argument.
create function record_rewind(lost_mark_at timestamptz default 'infinity') returns void
language sql as $$
    insert into database_rewind (lost_after)
    select coalesce(max(marked_at), (select created_at from database_identity))
    from database_mark
    where marked_at < lost_mark_at
    on conflict ((true)) where resolved_at is null do update
    set lost_after = least(database_rewind.lost_after, excluded.lost_after),
        noticed_at = excluded.noticed_at
$$;

insert into version_guard (migration, description, query)
values ('0.7', 'a rewind that is not resolved', 'select from database_rewind where resolved_at is null');
