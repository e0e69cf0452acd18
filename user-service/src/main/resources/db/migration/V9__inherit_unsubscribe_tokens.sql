-- An account that takes a subscriber's address keeps the unsubscribe links in that subscriber's emails working.
create table inherited_unsubscribe_token (
    token       text primary key,
    customer_id uuid not null references user_account (id) on delete cascade
);

create index inherited_unsubscribe_token_customer on inherited_unsubscribe_token (customer_id);
