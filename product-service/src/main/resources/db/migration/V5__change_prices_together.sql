-- Module prices

-- A change of many prices. It begins as a preview, and its lines keep the prices that were previewed.
create table price_change (
    id         uuid        primary key,
    rule       jsonb       not null, -- a PriceRule
    created_at timestamptz not null,
    created_by text        not null, -- the name of the member of staff, like applied_by and undone_by
    applied_at timestamptz,
    applied_by text,
    undone_at  timestamptz,
    undone_by  text,
    constraint price_change_is_applied_before_undone check (undone_at is null or applied_at is not null)
);

-- One wine as the preview has found it. There is no reference to product, because staff may delete
-- the wine.
create table price_change_line (
    change_id  uuid    not null references price_change (id) on delete cascade,
    product_id uuid    not null,
    position   integer not null, -- in the order of the wines' names
    title      jsonb   not null, -- by language
    bottle_ml  integer not null,
    pack_size  integer not null,
    old_price  bigint  not null,
    new_price  bigint,           -- null if the rule gives the wine no other price
    outcome    text    not null,
    constraint price_change_line_pkey primary key (change_id, product_id),
    constraint price_change_line_price_is_positive check (new_price > 0),
    constraint price_change_line_outcome_is_known
        check (outcome in ('PLANNED', 'UNCHANGED', 'TOO_LOW', 'TOO_HIGH', 'APPLIED', 'CHANGED_MEANWHILE',
                           'UNDONE', 'KEPT'))
);
