-- A column of its own, because an order can be in doubt while it is on hold for another reason, and
-- because the previous version could not read another value of `hold`.
alter table customer_order add column in_doubt boolean not null default false;

create index customer_order_in_doubt on customer_order (id) where in_doubt;

alter table payment_difference
    add column reference    text, -- the provider's id of a payment that is unknown here
    add column acknowledged boolean not null default false;
