-- An order that waits for a Kafka message cannot convert. Whatever waits for a customer, for staff, for
-- the payment provider's refund or for a time has a timer, and continues afterwards.
select count(*) || ' orders are still being placed'
from customer_order where status = 'PENDING' having count(*) > 0
union all
select count(*) || ' orders are still being paid'
from customer_order where status = 'PAYING' having count(*) > 0
union all
select count(*) || ' ended orders are still releasing their stock'
from customer_order
where status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') and due_at is not null having count(*) > 0
union all
select count(*) || ' partial cancellations or refunds are still adjusting the stock'
from order_reduction where due_at is not null having count(*) > 0
union all
-- Such a list has no receipt or no outcome file, and the remaining steps need both.
select count(*) || ' ballots whose list closed under version 1.0.0 have to end first'
from ballot
where step <> 'DONE' and progress #>> '{list,hash}' is not null
  and (outcomes is null or progress #>> '{list,receipt}' is null)
having count(*) > 0
