-- The tables of pools, in the database of each service that admits customers first come, first served (ADR 21).

-- A pool of units that people get in the order in which they arrive. Redis decides the
-- admissions; these tables are the source of truth.
create table pool (
    pool_id      uuid primary key,
    has_waitlist boolean not null,
    -- The arrivals that the entry queue lets in each second; 0 if there is no entry queue.
    rate         integer not null,
    opens_at     timestamptz not null,
    closes_at    timestamptz,
    state        text not null default 'OPEN',
    pause_reason text,
    -- It rises each time that Redis is rebuilt. What Redis admitted in an earlier epoch is rejected.
    epoch        integer not null default 1,
    constraint pool_state_is_known check (state in ('OPEN', 'PAUSED', 'CLOSED', 'SETTLED')),
    constraint pool_rate_is_not_negative check (rate >= 0)
);

create index pool_unsettled on pool (pool_id) where state <> 'SETTLED';

-- One kind of units in a pool, such as one wine. It changes only while its pool's row is locked.
create table pool_item (
    item_id    uuid primary key,
    pool_id    uuid not null references pool,
    -- Its position in the pool, from 0.
    item       integer not null,
    quantity   bigint not null,
    -- The units of the admissions that are ADMITTED or SOLD.
    taken      bigint not null default 0,
    -- By how much a cut has left taken above quantity. It falls as those admissions end.
    overdrawn  bigint not null default 0,
    per_person integer not null,
    -- An OPEN item is paused and closed with its pool.
    state      text not null default 'OPEN',
    constraint pool_item_once_per_position unique (pool_id, item),
    constraint pool_item_state_is_known check (state in ('OPEN', 'CLOSED', 'SETTLED')),
    constraint pool_item_taken_within_quantity check (taken >= 0 and taken <= quantity + overdrawn),
    constraint pool_item_per_person_is_positive check (per_person > 0)
);

-- A person's admission to one item of a pool, from the arrival on. Those that were admitted
-- together have the same reference and number.
create table admission (
    -- Rows are inserted while their pool's row is locked. A foreign key would look it up again for
    -- each of the thousands who join a waitlist at once.
    pool_id uuid not null,
    item   integer not null default 0,
    ticket bigint not null,
    person uuid not null,
    reference uuid not null,
    request text,
    quantity integer not null,
    state  text not null,
    number bigint,
    from_waitlist boolean not null,
    arrived_at timestamptz not null,
    admitted_at timestamptz,
    ended_at timestamptz,
    -- The reason of a rejection, or the name under which the end of the admission is counted.
    code   text,
    -- The pool's epoch when this admission ended; null once the end is applied in Redis.
    unsynced_epoch integer,
    -- The units that a person who accepts fewer has requested; 0 if the person takes all or none.
    up_to  integer not null default 0,
    -- The units that the admission has released while it kept the others.
    released_units integer not null default 0,
    -- The part of released_units that is applied in Redis.
    synced_released_units integer not null default 0,
    constraint admission_pkey primary key (pool_id, ticket),
    constraint admission_once_per_reference unique (reference, item),
    constraint admission_state_is_known check (
        state in ('WAITLISTED', 'ADMITTED', 'SOLD', 'LEFT', 'RELEASED', 'REJECTED')),
    constraint admission_quantity_is_positive check (quantity > 0),
    constraint admission_released_units_within_quantity check (synced_released_units between 0 and released_units and released_units <= quantity)
);

create unique index admission_number on admission (pool_id, number, item) where number is not null;
create unique index admission_one_live_per_person on admission (pool_id, person, item) where state in ('WAITLISTED', 'ADMITTED');
create index admission_unsynced on admission (pool_id, ticket) where unsynced_epoch is not null;
create index admission_waitlisted on admission (pool_id, ticket) where state = 'WAITLISTED';

-- The request counters of one second.
create table pool_second (
    pool_id uuid not null references pool,
    at      timestamptz not null,
    code    text not null,
    count   bigint not null,
    constraint pool_second_pkey primary key (pool_id, at, code)
);

-- Deleted accounts that still have to be removed from the waitlists of all pools.
create table account_deletion (
    person uuid        primary key,
    due_at timestamptz not null
);

-- The secret that orders the people who come before an opening. It is made when a sale is planned,
-- which may be long before its pool exists, and never changes.
create table lottery (
    pool_id uuid primary key,
    secret  text not null
);

-- The sums of the counters that were removed from pool_second because they were old.
create table pool_total (
    pool_id uuid   not null references pool,
    code    text   not null,
    count   bigint not null,

    constraint pool_total_pkey primary key (pool_id, code)
);

-- A person's lot in the lottery of one opening. It is stored before it is confirmed to the person, and
-- Redis is rebuilt from it.
create table lot (
    pool_id   uuid        not null references pool,
    person    uuid        not null,
    draw_at   timestamptz not null,
    -- The lower hash is drawn first. It follows from the lottery's secret.
    hash      text        not null collate "C",
    -- The positions of the items that it requests.
    items     integer[]   not null,
    -- The row of admission that the lot may become has this reference.
    reference uuid        not null,
    state     text        not null,
    -- The request that the draw decides, as enter.lua has encoded it.
    arrival   text        not null,
    -- Changes can be stored out of order. The one with the higher epoch and version holds.
    epoch     integer     not null,
    version   bigint      not null,

    constraint lot_pkey primary key (pool_id, person, draw_at),
    constraint lot_state_is_known check (state in ('UNDRAWN', 'DRAWN', 'LEFT'))
);

create index lot_in_order on lot (pool_id, draw_at, hash);
