-- The columns that the merchant chose for an import, which are used again for the next file with the
-- same titles (ADR 63). The table stays empty in a service that imports no files.
create table column_choice (
    layout      text        not null,
    titles_hash text        not null,
    -- Each field with the number of its column, as in 'name:2,price:5'.
    columns     text        not null,
    chosen_at   timestamptz not null,
    constraint column_choice_pkey primary key (layout, titles_hash)
);
