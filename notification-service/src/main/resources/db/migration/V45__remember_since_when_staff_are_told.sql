-- An address is told only of the orders that are paid after it was added. The hour is for orders whose
-- messages are still on their way during the update.
alter table new_order_recipient add column since timestamptz not null default now() - interval '1 hour';
alter table new_order_recipient alter column since set default now();
