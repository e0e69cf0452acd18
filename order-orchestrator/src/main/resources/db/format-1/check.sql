-- A saga converts while it waits for stock or for a payment, and after its end.
select count(*) || ' sagas are still running, or paused in a step'
from saga where ended_at is null and state not in ('AWAIT_STOCK', 'ORDER_COMPLETED') having count(*) > 0
union all
select count(*) || ' replies are still waiting for their sagas' from early_reply having count(*) > 0
