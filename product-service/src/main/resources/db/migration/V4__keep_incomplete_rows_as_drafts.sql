-- A row of an import that lacks something which every wine needs (ADR 102). Version 1.0.0 may ignore
-- this table, because such a row is not a product yet.
create table product_import_draft (
    id        uuid  primary key, -- the id that its wine will have
    import_id uuid  references product_import (id) on delete set null,
    step      jsonb not null,    -- an ImportStep
    photos    jsonb not null,    -- the addresses, which are downloaded once it is a wine
    remarks   jsonb not null     -- its faults name the fields that it lacks
);

create index product_import_draft_by_import on product_import_draft (import_id);
