-- The regular audit asks which rows have changed lately. A BRIN index answers that, and costs a write
-- next to nothing.
create index stock_hold_updated_at on stock_hold using brin (updated_at)
    with (pages_per_range = 32, autosummarize = on);
create index stock_movement_at on stock_movement using brin (at)
    with (pages_per_range = 32, autosummarize = on);

-- It then adds up what orders have bought of each product that has changed.
create index stock_hold_sold on stock_hold (product_id) where state in ('COMMITTED', 'RETURNED');
