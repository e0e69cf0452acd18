-- Tracking numbers of shipments that were withdrawn, so that an old file does not ship them again.
alter table customer_order add column withdrawn_numbers jsonb;
