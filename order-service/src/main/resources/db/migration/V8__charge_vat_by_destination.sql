-- See ADR 104.
alter table customer_order
    add column vat_zone       text, -- the zone whose rate vat_percent is; null for the shop's own rate
    add column is_export      boolean not null default false,
    add column erased_country text, -- of its address, once that is erased
    add column shipped_at     timestamptz; -- null for the shipments of version 1.0.0

alter table withdrawn_payment
    add column vat_percent numeric,
    add column vat_zone    text,
    add column is_export   boolean not null default false;

update withdrawn_payment set vat_percent = customer_order.vat_percent
from customer_order where id = order_id;

-- The bookings of an order are replayed in the sequence of these numbers, which are drawn while the
-- order is locked. Times would not do, because the clocks of two instances can differ.
create sequence booking_number;

-- Earlier rows stay without a number, so that the table is not rewritten.
alter table returned_money add column number bigint;
alter table returned_money alter column number set default nextval('booking_number');

-- The country and the rate that a paid order had until its address changed. Rows are only added.
create table destination_change (
    number      bigint      primary key default nextval('booking_number'),
    order_id    uuid        not null references customer_order (id),
    paid_at     timestamptz not null, -- of its payment, which may have been withdrawn since
    at          timestamptz not null,
    country     text,
    vat_percent numeric,
    vat_zone    text,
    is_export   boolean     not null,
    is_rebooked boolean     not null -- the sale has moved to another rate or another country's VAT
);

create index destination_change_order on destination_change (order_id);
create index destination_change_at on destination_change (at);

-- Version 1.0.0 would book the shop's rate in every zone, and all of an order at its last rate.
insert into version_guard (migration, description, query)
values ('V8__charge_vat_by_destination.sql',
        'a delivery zone with VAT of its own, or a paid order whose rate of VAT has changed',
        $$select from shop_settings
          where jsonb_path_exists(document::jsonb, 'lax $.delivery.zones[*].vat.kind')
          union all select from destination_change join customer_order on id = order_id
                    where destination_change.vat_percent is distinct from customer_order.vat_percent$$);
