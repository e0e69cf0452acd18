-- The regular audit asks which rows have changed lately. A BRIN index answers that, and costs a write
-- next to nothing.
create index saga_updated_at on saga using brin (updated_at)
    with (pages_per_range = 32, autosummarize = on);

-- Everything that changed before this time has been checked. Without it, all is checked next time.
alter table shop_audit add column checked_until timestamptz;
