-- The history of the merchant's settings (ADR 61). The settings in force are in shop_settings.
create table settings_change (
    version         bigint      not null,
    section         text        not null,
    value_before    jsonb,
    value_after     jsonb       not null,
    changed_by      uuid        not null,
    changed_by_name text        not null,
    changed_at      timestamptz not null,
    constraint settings_change_pkey primary key (version)
);

-- A picture is named after its content. It is never deleted, because the history and mails that
-- were sent may refer to it.
create table shop_picture (
    name    text  not null,
    type    text  not null,
    content bytea not null,
    constraint shop_picture_pkey primary key (name)
);

-- A shop that has sold before stays open, whatever its properties say.
insert into shop_settings (version, document)
select 1, '{"version":1,"opening":{"open":true}}'
where exists (select 1 from customer_order);
