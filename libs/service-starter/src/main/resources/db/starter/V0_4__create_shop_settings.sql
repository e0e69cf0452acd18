-- This service's copy of the settings that the merchant has saved (ADR 61). The row is missing until
-- the first change. The document is stored as it was published, with any fields of newer versions.
create table shop_settings (
    id       boolean not null default true,
    version  bigint  not null,
    document text    not null,
    constraint shop_settings_pkey primary key (id),
    constraint shop_settings_has_one_row check (id)
);
