-- Module apikey

-- A suspended key is an orphaned one that has expired at once, and can still be adopted.
alter table api_key add column suspended boolean not null default false;

-- Module restore

-- The data losses after which all access was ended. A further loss moves noticed_at of the open one.
create table handled_data_loss (
    id         uuid primary key,
    noticed_at timestamptz not null
);

-- The accounts that Compose's restore has changed or deleted, until they are published. That script creates the
-- table if it restores an older version's database.
create table if not exists restored_account (
    customer_id uuid primary key,
    version     bigint not null,
    email       text   not null,
    name        text   not null,
    locale      text   not null
);
