-- Stock, its claims, its ledger and the supplier's deliveries.

insert into stock (
    product_id, on_hand, held, waiting, backorder_seq, open_units, for_sale, on_sale_at, had_earmark, version,
    missing, short_orders, shortage_version)
select
    product_id, on_hand, held, waiting, queue_seq, open_units, for_sale, on_sale_at, had_earmark, version,
    missing, short_orders, shortage_version
from format_1.stock;

insert into stock_hold (
    order_id, product_id, customer_id, sale_id, command_id, quantity, state,
    title, unit_price, expires_at, backorder_seq, wait_until, hold_after_backorder, announced_position,
    reason, available, restocked, written_off, sent, sent_at, order_version, created_at, updated_at)
select
    order_id, product_id, customer_id, sale_id, command_id, quantity,
    case state when 'WAITING' then 'BACKORDERED'
               when 'REFUSED' then 'REJECTED'
               when 'TAKEN' then 'SOLD_AT_POS'
               else state end,
    title, unit_price, expires_at, queue_seq, wait_until, hold_when_served, announced_position,
    reason, available, given_back, written_off, sent, sent_at, order_version, created_at, updated_at
from format_1.stock_hold
order by updated_at; -- for the BRIN index

insert into stock_allotment (
    sale_id, command_id, state, product_id, quantity, price, remaining, available,
    returned, written_off, taken, restored, written_off_elsewhere, promised, promised_at, created_at, updated_at)
select
    sale_id, command_id, case state when 'REFUSED' then 'REJECTED' else state end,
    product_id, quantity, price, rest, available,
    given_back, written_off, taken, restored, written_off_elsewhere, promised, promised_at, created_at, updated_at
from format_1.stock_allotment;

insert into stock_earmark (sale_id, product_id, command_id, version, requested, units, behind)
select sale_id, product_id, command_id, version, wanted, units, behind
from format_1.stock_earmark;

insert into offer_item (sale_id, offer_id)
select sale_id, offer_id
from format_1.offer_item;

-- The ids stay, because checkpoints refer to them. The reference of a delivery's movement is what the
-- audit finds it by, and what keeps a repeated notice from being counted again.
insert into stock_movement (id, product_id, kind, quantity, reference, reason, at, recorded_by)
overriding system value
select m.id, m.product_id, case m.kind when 'COUNTER' then 'POS' else m.kind end, m.quantity,
       coalesce('supplier/' || d.id, m.reference), m.reason, m.at, m.recorded_by
from format_1.stock_movement m
left join format_1.factory_delivery d
       on m.kind = 'RECEIVED' and m.product_id = d.product_id and m.reference = 'factory/' || d.id
order by m.id; -- for the BRIN index

select setval(pg_get_serial_sequence('stock_movement', 'id'), max(id)) from stock_movement;

insert into stock_ledger_checkpoint (product_id, through_id, movements, units)
select product_id, through_id, movements, units
from format_1.stock_ledger_checkpoint;

insert into stock_report (product_id, kind, reference, quantity, at)
select product_id, kind, reference, quantity, at
from format_1.stock_report;

insert into replenishment (
    id, product_id, quantity, delivered, status, attempts, last_error, next_attempt_at, created_at, updated_at)
select id, product_id, quantity, delivered, status, attempts, last_error, next_attempt_at, created_at, updated_at
from format_1.replenishment;

insert into supplier_delivery (id, product_id, quantity, replenishment_id, at)
select id, product_id, quantity, replenishment_id, at
from format_1.factory_delivery;
