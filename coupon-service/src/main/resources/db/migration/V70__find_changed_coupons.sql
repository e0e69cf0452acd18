-- The regular audit asks which rows have changed lately. A BRIN index answers that, and costs a write
-- next to nothing.
create index redemption_updated_at on redemption using brin (updated_at)
    with (pages_per_range = 32, autosummarize = on);
create index coupon_assigned_at on coupon using brin (assigned_at)
    with (pages_per_range = 32, autosummarize = on);
create index coupon_given_back_at on coupon (given_back_at) where given_back_at is not null;
