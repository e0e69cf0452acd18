-- The next or present holidays. The row stays when they are over.
create table shop_closure (
    id         boolean primary key default true,
    closed_at  timestamptz not null,
    open_at    timestamptz not null,
    message_ko text        not null,
    message_en text        not null,
    constraint shop_closure_is_one check (id),
    constraint shop_closure_ends_later check (open_at > closed_at)
);
