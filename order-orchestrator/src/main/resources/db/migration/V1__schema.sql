-- The tables of order-orchestrator, grouped by the module that owns them.

-- Module saga

-- What was ordered. It never changes, so it is kept out of the row that each step rewrites. It is
-- written and archived together with its saga.
create table saga_order (
    order_id     uuid  not null,
    order_placed jsonb not null,

    constraint saga_order_pkey primary key (order_id)
);

-- One row for each order. What operators search for and what the polling job needs are columns, and the
-- rest is in data.
--
-- The WAL of an update omits the row's unchanged prefix and suffix if the new version fits on the same
-- page. So the columns that rarely change come first, and the fillfactor leaves room for a batch to
-- update all sagas of a page after they have doubled in size (ADR 115).
create table saga (
    order_id           uuid        not null,
    created_at         timestamptz not null,
    definition_version integer     not null, -- a saga ends with the steps that it began with
    reservation        jsonb,                -- null until the stock is reserved

    updated_at         timestamptz not null,
    order_version      bigint      not null,
    version            bigint      not null,
    due_at             timestamptz,          -- when the polling job acts; null if the saga only waits
    ended_at           timestamptz,
    attempts           integer     not null, -- of the pending command
    paused             boolean     not null,
    state              text        not null,
    reason             text,                 -- why the order is cancelled
    data               jsonb       not null,

    constraint saga_pkey primary key (order_id)
) with (fillfactor = 25);

-- An in-flight saga has a due_at or is paused, so these two indexes count the open sagas
-- without reading the others.
create index saga_due_at on saga (due_at) where due_at is not null;
create index saga_paused on saga (order_id) where paused;

-- These find the sagas that have ended in the last hour, and those that have changed since the last
-- audit. Rows are written in the order of time, so BRIN indexes suffice, and updates stay heap-only.
create index saga_ended_at on saga using brin (ended_at)
    with (pages_per_range = 32, autosummarize = on);
create index saga_updated_at on saga using brin (updated_at)
    with (pages_per_range = 32, autosummarize = on);

-- One row for each thing that happened, for the customer's timeline and the operator's page. It is
-- written together with its saga, and has no foreign key, which would cost a lookup for each row.
create table saga_log (
    id             bigint      generated always as identity,
    order_id       uuid        not null,
    at             timestamptz not null,
    kind           text        not null,
    state          text        not null,
    step           text,
    direction      text,
    attempt        integer,
    reason         text,
    note           text,
    actor          text,
    message_type   text,
    -- Without its orderId. Also without addresses, because it is retained after the account is deleted.
    message        jsonb,

    -- The first attempt of a command, and the outcome after a reply, are logged in the row of the entry
    -- that caused them (ADR 115).
    sent_step      text,
    sent_direction text,
    sent_outcome   boolean     not null,

    constraint saga_log_pkey primary key (order_id, id)
);

-- What stays of a saga that ended long ago, and of its log: enough to show the order's timeline, to
-- recognise late messages, and to cancel or refund the order (ADR 70). A saga is here or in saga.
create table archived_saga (
    order_id           uuid        not null,
    definition_version integer     not null,
    state              text        not null,
    reason             text,
    order_version      bigint      not null,
    version            bigint      not null,
    order_placed       jsonb       not null,
    reservation        jsonb,
    data               jsonb       not null,
    created_at         timestamptz not null,
    updated_at         timestamptz not null,
    ended_at           timestamptz not null,
    -- An array of the log entries from which the timeline is made, with the field names of saga_log.
    timeline           jsonb       not null,

    constraint archived_saga_pkey primary key (order_id)
);

-- Replies whose sagas were not visible when they arrived. They are parked to unblock the poll.
create table early_reply (
    order_id    uuid        not null,
    message_id  text        not null,
    sent_at     timestamptz not null, -- the time that it has waited is counted from here
    traceparent text,
    type        text        not null,
    reply       jsonb       not null,

    constraint early_reply_pkey primary key (order_id, message_id)
);

-- Module repair

-- Orders that have an event in Kafka, and whose sagas this database has lost. Kafka retains records
-- only for some days, so the event is copied here until a repair has recreated the saga.
create table lost_saga (
    order_id     uuid  not null,
    order_placed jsonb not null,

    constraint lost_saga_pkey primary key (order_id)
);

-- Module audit

-- Each kind checks at least what those before it check, so greatest() joins two of them.
create type audit_kind as enum ('SCHEDULED', 'CHANGES', 'EVERYTHING');

-- The last audit of the whole shop, the one that runs, and the next one. The instance that has the
-- lease runs the audit; if that instance dies, another one begins it again.
create table shop_audit (
    id            boolean     not null default true,
    ran_at        timestamptz, -- null before the first audit
    checked_until timestamptz, -- all earlier changes have been checked; if null, all is checked next

    due_at        timestamptz not null, -- of the next scheduled audit
    is_awaited    boolean     not null default false, -- by an operator, so no release postpones it
    requested     audit_kind,  -- by an operator, and not begun yet

    running       audit_kind,  -- begun, and not finished yet
    lease         uuid,
    leased_until  timestamptz not null default '-infinity', -- or the end of the last run
    percent       integer     not null default 0,

    constraint shop_audit_pkey primary key (id),
    constraint shop_audit_is_one_row check (id)
);

-- The first audit waits, because the other services are only just starting.
insert into shop_audit (due_at) values (clock_timestamp() + interval '1 minute');

-- The result of each rule in the last audit.
create table shop_audit_check (
    position integer not null,
    rule     text    not null,
    holds    boolean not null,
    detail   text    not null,

    constraint shop_audit_check_pkey primary key (position)
);

-- One row for each violation of a rule, from the audit that finds it to the one that no longer does.
-- The row is retained afterwards, because it records what operators have decided.
create table audit_finding (
    id              uuid        not null,
    rule            text        not null, -- the name of an AuditRule
    subject         uuid        not null, -- the rule determines whether this is an order, a wine or a sale
    detail          text        not null,
    found_at        timestamptz not null,
    acknowledged_at timestamptz,
    acknowledged_by text,
    reason          text,
    repaired_at     timestamptz,          -- of the last repair that was run
    repaired_by     text,
    repair          text,
    resolved_at     timestamptz,

    constraint audit_finding_pkey primary key (id),
    constraint audit_finding_acknowledged_has_a_reason
        check (num_nulls(acknowledged_at, acknowledged_by, reason) in (0, 3))
);

create unique index audit_finding_one_unresolved on audit_finding (rule, subject)
    where resolved_at is null;

-- Module databases

-- The latest report of the Compose container `backup`, which overwrites this row every minute (ADR 125).
create table backup_status (
    id                boolean     not null default true,
    created_at        timestamptz not null default now(), -- replaces a missing time, so that a new shop is not stale at once
    reported_at       timestamptz,
    last_backup_at    timestamptz, -- the end of the newest base backup in the repository that is furthest behind
    archived_until    timestamptz, -- when the last WAL segment reached all repositories
    disk_used_percent integer,     -- the fuller of the database's and the backups' file systems

    constraint backup_status_pkey primary key (id),
    constraint backup_status_is_one_row check (id)
);

insert into backup_status default values;
