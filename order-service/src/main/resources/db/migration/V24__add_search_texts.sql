-- The recipients of deliveries, for the customer search. OrderProjectionJob copies the names, and
-- RecipientFoldingJob fills search_text where it is null.
create table order_recipient (
    order_id    uuid primary key,
    name        text not null,
    search_text text
);

insert into order_recipient (order_id, name)
select id, fulfilment #>> '{address,recipient}' from customer_order
where fulfilment #>> '{address,recipient}' is not null;

create index order_recipient_search on order_recipient
    using gin (suffixes(search_text)) with (gin_pending_list_limit = 128);
create index order_recipient_unfolded on order_recipient (order_id) where search_text is null;

-- The folded company. CompanyFoldingJob fills it where it is null.
alter table billing_address add column search_text text;
