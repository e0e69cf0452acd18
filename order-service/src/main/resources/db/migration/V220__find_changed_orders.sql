-- The regular audit asks which rows have changed lately. A BRIN index answers that, and costs a write
-- next to nothing.
create index customer_order_updated_at on customer_order using brin (updated_at)
    with (pages_per_range = 32, autosummarize = on);
