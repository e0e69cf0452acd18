alter table withdrawal
    add column refunded_in_advance boolean not null default false, -- and the bottles are not back yet
    add column deduction           bigint  not null default 0,
    add constraint withdrawal_in_advance_is_refunded
        check (status = 'REFUNDED' or not refunded_in_advance);

create index withdrawal_refunded_in_advance on withdrawal (id) where refunded_in_advance;

-- By how much the rest became dearer, because it no longer reached its thresholds.
alter table order_reduction add column repriced bigint not null default 0;

-- Orders from before this migration have no thresholds, and keep their terms when they shrink.
alter table customer_order
    add column thresholds          jsonb,
    add column contents_changed_at timestamptz, -- until staff have compared the box with the order
    add column replaces            uuid;        -- the order whose bottles it sends again

create index customer_order_replaces on customer_order (replaces) where replaces is not null;

-- A box that was filled before one of these reductions may still have the removed bottles.
update customer_order
set contents_changed_at = reduced.at
from (select order_id, max(requested_at) as at
      from order_reduction
      where removed <> '[]' and amount > 0
      group by order_id) as reduced
where reduced.order_id = customer_order.id and status in ('PREPARING', 'READY')
  and (packed_at is null or packed_at < reduced.at);
