alter table customer_order
    add column units_withdrawn integer not null default 0; -- in its open returns

update customer_order
set units_withdrawn = requested.units
from (select order_id, sum(quantity) as units
      from withdrawal
      where status = 'REQUESTED'
      group by order_id) as requested
where requested.order_id = customer_order.id;

-- A statement that arrived before the payment started no return.
update customer_order
set held_for_withdrawal = true
where status in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING', 'PREPARING', 'READY')
  and id in (select order_id from withdrawal_statement where status = 'OPEN')
  and not exists (select from withdrawal where order_id = customer_order.id);
