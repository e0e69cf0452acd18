-- What stays of a saga that ended long ago, and of its log: enough to show the order's timeline, to
-- recognise late messages, and to cancel or refund the order (ADR 70). A saga is here or in saga.
create table archived_saga (
    order_id           uuid        not null,
    customer_id        uuid        not null,
    definition_version integer     not null,
    state              text        not null,
    reason             text,
    order_version      bigint      not null,
    version            bigint      not null,
    order_placed       jsonb       not null,
    data               jsonb       not null,
    created_at         timestamptz not null,
    updated_at         timestamptz not null,
    ended_at           timestamptz not null,
    -- An array of the log entries from which the timeline is made, with the field names of saga_log.
    timeline           jsonb       not null,

    constraint archived_saga_pk primary key (order_id)
);

-- An earlier version would show no timeline for these orders, and could not refund them.
insert into version_guard (migration, description, query)
values ('95', 'archived sagas', 'select from archived_saga');
