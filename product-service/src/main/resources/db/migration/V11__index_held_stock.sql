drop index concurrently if exists stock_hold_held;
create index concurrently stock_hold_held on stock_hold (product_id, updated_at) where state = 'HELD';
