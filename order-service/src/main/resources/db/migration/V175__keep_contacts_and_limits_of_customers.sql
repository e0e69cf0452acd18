-- How staff can reach a former customer. It is kept only while the shop may owe that customer money.
alter table former_customer
    add column email  text,
    add column name   text,
    add column locale text,
    add constraint former_customer_contact_is_whole check (num_nulls(email, name, locale) in (0, 3));

create index former_customer_with_contact on former_customer (customer_id) where email is not null;

-- Customers who may have more bottles in unpaid orders than the shop allows others.
create table unpaid_limit (
    customer_id uuid        primary key,
    bottles_max integer     not null,
    set_by      text        not null, -- the name of the administrator
    set_at      timestamptz not null,
    constraint unpaid_limit_is_positive check (bottles_max > 0)
);
