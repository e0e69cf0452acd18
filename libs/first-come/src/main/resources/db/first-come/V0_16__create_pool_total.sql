-- The sums of the counters that were removed from pool_second because they were old.
create table pool_total (
    pool_id uuid   not null references pool,
    code    text   not null,
    count   bigint not null,

    constraint pool_total_pkey primary key (pool_id, code)
);
