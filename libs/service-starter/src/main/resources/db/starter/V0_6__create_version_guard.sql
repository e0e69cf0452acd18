-- A migration adds a row here if older versions would mishandle the data that it makes possible
-- (ADR 68). A version that lacks that migration refuses to start while such data exist.
create table version_guard (
    -- The version of the migration, as Flyway writes it: '0.7' or '205'.
    migration   text        not null,
    -- Completes the sentence "The database has ...".
    description text        not null,
    -- A query that returns a row if such data exist.
    query       text        not null,
    added_at    timestamptz not null default now(),
    constraint version_guard_pkey primary key (migration)
);
