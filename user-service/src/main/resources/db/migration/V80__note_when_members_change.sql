-- When the last event about each member was published. The audit compares the members that have changed
-- with the copies of other services, also those that were deleted.
create table member_change (
    id         uuid        primary key,
    changed_at timestamptz not null
);

create index member_change_changed_at on member_change (changed_at);

-- When the order became known. It is null for earlier orders.
alter table order_units add column noted_at timestamptz;
alter table order_units alter column noted_at set default now();
