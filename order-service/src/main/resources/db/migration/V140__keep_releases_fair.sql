alter table sale_event
    add column lottery_seconds  bigint,      -- null: one second
    add column confirmed_before timestamptz, -- null, and not bought_before: open to all accounts
    add column bought_before    boolean not null default false,
    add column reviewed         boolean not null default false;

-- What the orders of a reviewed release are compared by. Each value is a hash that includes the event.
create table order_review (
    order_id      uuid primary key references customer_order,
    event_id      uuid    not null,
    customer_id   uuid    not null,
    mailbox       text,
    phone         text,
    address       text,
    card          text,
    card_is_known boolean not null default false, -- the provider has answered, perhaps without a card
    paid          boolean not null default false, -- and not cancelled since
    due_at        timestamptz,                    -- when it is compared with the others next
    revision      bigint  not null default 0,     -- one more for each change of the order
    cleared_by    text,                           -- the member of staff who let it go
    created_at    timestamptz not null
);

create index order_review_due on order_review (due_at) where due_at is not null;
create index order_review_event on order_review (event_id);
