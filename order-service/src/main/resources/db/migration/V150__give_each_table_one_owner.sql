-- The marks of forgotten addresses belong to fulfilment, which must not write orders.
create table forgotten_address (
    order_id    uuid primary key references customer_order (id) on delete cascade,
    customer_id uuid not null
);
create index forgotten_address_customer on forgotten_address (customer_id);
insert into forgotten_address select id, customer_id from customer_order where address_forgotten;
alter table customer_order drop column address_forgotten;

-- The row always exists from now on. It has no times while no holiday is planned.
alter table shop_closure rename to holiday_plan;
alter table holiday_plan alter column closed_at drop not null, alter column open_at drop not null;
insert into holiday_plan (message_ko, message_en) values ('', '') on conflict do nothing;

-- How an order came to be placed: see OrderOrigin.
alter table customer_order add column origin text not null default 'CHECKOUT';
update customer_order
set origin = case
    when placed_by is not null then 'STAFF'
    when exists (select from place where reference = customer_order.id)
        then case when_out_of_stock when 'RESERVE' then 'QUEUE' else 'ADMISSION' end
    else coalesce((select case action when 'TAKEN' then 'SHARE' when 'GIVEN' then 'STAFF' end
                   from allocation_log where order_id = customer_order.id), 'WISH')
    end
where placed_by is not null or event_id is not null or id in (select order_id from wish);

-- All that the SQL of sales may know about orders. The order of a wish that staff have granted draws
-- from the stock, so it has no event_id. An order that has ended keeps its units until its saga has
-- ended, too, which clears due_at.
drop view event_order;
create view sale_order as
select id, event_id, customer_id, status, payment_due_at,
       status = 'PENDING' as is_undecided,
       status in ('PENDING', 'RESERVED', 'NOTPAYED', 'PAYING') as is_unpaid,
       status in ('SHIPPING', 'DELIVERED', 'COLLECTED') as has_left,
       status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') as is_ended,
       status = 'CANCELLED' as is_cancelled,
       status in ('NOTPAYED', 'PREPARING', 'READY')
           or status = 'PENDING' and cancel_reason is null as is_cancellable,
       status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') or due_at is not null as has_units
from customer_order
where event_id is not null or origin = 'WISH';
