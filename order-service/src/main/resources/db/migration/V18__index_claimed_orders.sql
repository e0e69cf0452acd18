drop index concurrently if exists customer_order_claimed_from;
create index concurrently customer_order_claimed_from on customer_order (claimed_from)
    where claimed_from is not null;
