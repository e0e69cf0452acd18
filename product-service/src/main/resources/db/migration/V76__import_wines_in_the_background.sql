-- An import of a list of wines (ADR 64). Only the newest ones are kept.
create table product_import (
    id         uuid        primary key,
    status     text        not null,
    -- Rows that add or change a wine and are still in product_import_batch, or were when it was cancelled.
    waiting    integer     not null,
    created    integer     not null default 0,
    changed    integer     not null default 0,
    unchanged  integer     not null,
    left_out   integer     not null,
    -- The rows that have faults or warnings.
    remarks    jsonb       not null,
    started_at timestamptz not null,
    ended_at   timestamptz,
    constraint product_import_status_is_known check (status in ('RUNNING', 'DONE', 'CANCELLED'))
);

create unique index product_import_one_runs on product_import (status) where status = 'RUNNING';

-- Rows that are still to be stored. The transaction that stores them deletes their batch.
create table product_import_batch (
    import_id uuid    not null references product_import (id),
    number    integer not null,
    steps     jsonb   not null,
    constraint product_import_batch_pkey primary key (import_id, number)
);
