-- The tables that the database of every service has.

-- The transactional outbox: messages are written with the change that causes them. A row is leased
-- to the process that wrote it, which sends it right after its commit and deletes it; what is still
-- here when the lease is over was left by a crash or an outage, and any instance may send it.
-- leased_until has no index, because every sweep reads the whole table to measure the backlog.
create table outbox (
    id           bigint generated always as identity primary key,
    message_id   text        not null,
    topic        text        not null,
    message_key  text        not null,
    type         text        not null,
    traceparent  text,
    payload      bytea       not null,
    created_at   timestamptz not null,
    leased_until timestamptz not null,
    attempts     integer     not null default 0,
    last_error   text
);

-- The response to a create request, stored in the transaction that creates the resource.
create table idempotency_key (
    person      text        not null,
    key         text        not null,
    fingerprint bytea       not null,
    status      integer     not null,
    location    text,
    body        text        not null,
    created_at  timestamptz not null,
    constraint idempotency_key_pkey primary key (person, key)
);

create index idempotency_key_created_at on idempotency_key (created_at);

-- The records that consumers could not handle, copied from their dead-letter topics. A record is
-- identified by its offset and its timestamp, because offsets are reused after a broker loses data.
create table dead_letter (
    id               uuid        not null,
    topic            text        not null,
    consumer         text        not null,
    record_partition integer     not null,
    record_offset    bigint      not null,
    record_sent_at   timestamptz not null,
    message_key      text,
    message_id       text,
    type             text,
    headers          json        not null,
    payload          bytea,
    error            text        not null,
    attempts         integer     not null,
    dead_lettered_at timestamptz not null,
    status           text        not null,
    constraint dead_letter_pkey primary key (id),
    constraint dead_letter_once_per_record
        unique (topic, consumer, record_partition, record_offset, record_sent_at),
    constraint dead_letter_status_is_known check (status in ('WAITING', 'REDRIVEN', 'DISCARDED'))
);

create index dead_letter_dead_lettered_at on dead_letter (dead_lettered_at, id);
create index dead_letter_waiting on dead_letter (topic, consumer) where status = 'WAITING';

-- The operator actions on dead letters; a redrive that failed again has an error.
create table dead_letter_action (
    id             bigint generated always as identity,
    dead_letter_id uuid        not null,
    kind           text        not null,
    actor          text        not null,
    at             timestamptz not null,
    reason         text,
    error          text,
    constraint dead_letter_action_pkey primary key (id),
    constraint dead_letter_action_dead_letter_id_fkey foreign key (dead_letter_id) references dead_letter (id)
        on delete cascade,
    constraint dead_letter_action_kind_is_known check (kind in ('REDRIVE', 'DISCARD')),
    constraint dead_letter_action_discard_has_a_reason check ((kind = 'DISCARD') = (reason is not null))
);

create index dead_letter_action_dead_letter on dead_letter_action (dead_letter_id);

-- This service's read model of the settings that the merchant has saved (ADR 61). The row is missing until
-- the first change. The document is stored as it was published, with any fields of newer versions.
create table shop_settings (
    id       boolean not null default true,
    version  bigint  not null,
    document text    not null,
    constraint shop_settings_pkey primary key (id),
    constraint shop_settings_is_one_row check (id)
);

-- The columns that the merchant chose for an import, which are used again for the next file with the
-- same titles (ADR 63). The table stays empty in a service that imports no files.
create table column_choice (
    layout      text        not null,
    titles_hash text        not null,
    -- Each field with the number of its column, as in 'name:2,price:5'.
    columns     text        not null,
    chosen_at   timestamptz not null,
    constraint column_choice_pkey primary key (layout, titles_hash)
);

-- A migration adds a row here if older versions would mishandle the data that it makes possible
-- (ADR 68). A version that lacks that migration refuses to start while such data exist.
create table version_guard (
    -- The name of the migration's file, such as 'V2__add_holidays.sql'.
    migration   text        not null,
    -- Completes the sentence "The database has ...".
    description text        not null,
    -- A query that returns a row if such data exist.
    query       text        not null,
    added_at    timestamptz not null default now(),
    constraint version_guard_pkey primary key (migration)
);

-- The next three tables let a service notice that its database has lost committed transactions (ADR 68).

-- Distinguishes this database and its replicas from any other one.
create table database_identity (
    id         uuid        not null default gen_random_uuid(),
    created_at timestamptz not null default now(),
    constraint database_identity_pkey primary key (id)
);
insert into database_identity default values;

-- Each instance writes only its own rows, so no other instance can make up for a lost number.
create table database_heartbeat (
    instance   uuid        not null,
    writer     text        not null,
    number     bigint      not null,
    written_at timestamptz not null default now(),
    constraint database_heartbeat_pkey primary key (instance, writer)
);

create table database_data_loss (
    id          uuid        not null default gen_random_uuid(),
    lost_after  timestamptz not null,
    noticed_at  timestamptz not null default now(),
    resolved_at timestamptz,
    resolved_by text,
    reason      text,
    constraint database_data_loss_pkey primary key (id),
    constraint database_data_loss_resolved_has_a_reason check (num_nulls(resolved_at, resolved_by, reason) in (0, 3))
);
create unique index database_data_loss_one_open on database_data_loss ((true)) where resolved_at is null;

-- Opens a data loss, or widens the open one. A service passes the time of the heartbeat that it misses. After
-- a restore, an operator calls it without an argument.
create function record_data_loss(lost_heartbeat_at timestamptz default 'infinity') returns void
language sql as $$
    insert into database_data_loss (lost_after)
    select coalesce(max(written_at), (select created_at from database_identity))
    from database_heartbeat
    where written_at < lost_heartbeat_at
    on conflict ((true)) where resolved_at is null do update
    set lost_after = least(database_data_loss.lost_after, excluded.lost_after),
        noticed_at = excluded.noticed_at
$$;

-- The records of each partition that a consumer has handled and replied to (ADR 70). Unlike the offsets
-- in Kafka, these rows go back in time together with the effects of the records.
create table handled_offsets (
    consumer         text           not null,
    topic            text           not null,
    record_partition integer        not null,
    offsets          int8multirange not null,
    -- The newest timestamp of these records. A record that is newer is not one of them, whatever its offset.
    newest_sent_at   timestamptz    not null,

    constraint handled_offsets_pkey primary key (consumer, topic, record_partition)
) with (fillfactor = 50);
