-- When the order first appeared on a packing list or slip, or reached a warehouse's integration.
alter table customer_order add column sent_to_cellar_at timestamptz;
