-- What orders offer to sales about the orders for allocation requests, which have one line. Those
-- that staff grant after a release has closed draw from the stock, so sale_order lacks them.
create view granted_order as
select id, status, placed_at, payment_due_at,
       coalesce((lines -> 0 ->> 'quantity')::integer, 0) as quantity,
       status in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING') as is_unpaid,
       status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') as is_ended
from customer_order
where origin = 'ALLOCATION_REQUEST';
