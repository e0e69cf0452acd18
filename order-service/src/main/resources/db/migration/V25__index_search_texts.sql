drop index concurrently if exists billing_address_search;
create index concurrently billing_address_search on billing_address
    using gin (suffixes(search_text)) with (gin_pending_list_limit = 128);

drop index concurrently if exists billing_address_unfolded;
create index concurrently billing_address_unfolded on billing_address (order_id)
    where search_text is null;

drop index concurrently if exists customer_order_recipient;
drop index concurrently if exists customer_order_phone;
create index concurrently customer_order_phone on customer_order
    using gin (suffixes(translate(fulfilment #>> '{address,phone}', '+() .-/', '')))
    with (gin_pending_list_limit = 128)
    where status not in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING', 'PREPARING');
