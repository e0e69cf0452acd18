-- The last moment at which customers could pay and collect. A gap in these marks is a stop.
create table shop_uptime (
    id           boolean     not null default true,
    served_until timestamptz, -- on the services' clock; null before the first mark
    marked_at    timestamptz not null default now(),
    constraint shop_uptime_pkey primary key (id),
    constraint shop_uptime_has_one_row check (id)
);
insert into shop_uptime (id) values (true);

-- A time in which a data loss or an outage kept customers from acting. It moves their deadlines.
create table past_stop (
    stopped_at timestamptz not null,
    resumed_at timestamptz not null,
    constraint past_stop_pkey primary key (stopped_at),
    constraint past_stop_ends_after_its_start check (resumed_at > stopped_at)
);
