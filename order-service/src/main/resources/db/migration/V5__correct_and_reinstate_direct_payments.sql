-- See ADR 98.
alter table customer_order
    add column is_reopened   boolean not null default false, -- its payment was withdrawn, and its stock stays committed
    add column is_corrected  boolean not null default false, -- it counts as paid, and the books have taken its sale back
    add column reinstates    uuid, -- the lapsed order whose late money it got
    add column reinstated_as uuid;

-- The payments that staff had recorded by mistake. Each row is a payment and its correction in the
-- books, because the order's row in `payment` is used for its next attempt. Rows are only added.
create table withdrawn_payment (
    order_id     uuid        not null references customer_order (id),
    paid_at      timestamptz not null,
    withdrawn_at timestamptz not null,
    amount       bigint      not null,
    way          text        not null,
    bill         jsonb       not null,
    country      text
);

create index withdrawn_payment_order on withdrawn_payment (order_id);

-- A CORRECTION takes the sale of an order back that cannot be reopened. A PAYMENT, whose amount is
-- negative, books it again. All rows passed the narrower check, so they need not be read.
alter table returned_money
    drop constraint returned_money_kind_is_known,
    add constraint returned_money_kind_is_known
        check (kind in ('REFUND', 'REFUND_BY_STAFF', 'CHARGEBACK', 'CORRECTION', 'PAYMENT')) not valid;

-- What the provider has charged for an order that was paid at pick-up or by transfer.
create table second_payment (
    order_id uuid        primary key references customer_order (id),
    amount   bigint      not null,
    is_left  boolean     not null, -- the provider cannot refund it
    found_at timestamptz not null
);

-- Both views get the column is_reopened.
create or replace view sale_order as
select id, item.sale_id, customer_order.sale_id as offer_id, customer_id, status, payment_due_at,
       (line ->> 'quantity')::integer as quantity,
       status = 'PENDING' as is_undecided,
       case when origin = 'BALLOT' and status = 'NOTPAYED' and told_at is null
            then placed_at end as untold_since,
       status in ('PENDING', 'RESERVED', 'NOTPAYED', 'PAYING') as is_unpaid,
       status in ('SHIPPING', 'DELIVERED', 'COLLECTED') as has_left,
       status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') as is_ended,
       status = 'CANCELLED' as is_cancelled,
       status in ('NOTPAYED', 'PREPARING', 'READY')
           or status = 'PENDING' and cancel_reason is null as is_cancellable,
       status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') or due_at is not null as has_units,
       case when status = 'CANCELLED' and due_at is null
            then coalesce((line ->> 'writtenOff')::integer, 0)
            else 0 end as written_off,
       (units_kept ->> (line_number::integer - 1))::integer as units_kept,
       is_reopened
from customer_order
cross join jsonb_array_elements(lines) with ordinality as ordered (line, line_number)
left join (select id as sale_id, offer_id from sale) as item
    on item.offer_id = customer_order.sale_id
   and item.sale_id = coalesce((line ->> 'itemId')::uuid, customer_order.sale_id)
where customer_order.sale_id is not null or origin = 'WISH';

create or replace view won_order as
select id, coalesce((line ->> 'itemId')::uuid, sale_id) as sale_id, status, reason, placed_at, updated_at,
       (line ->> 'quantity')::integer as quantity,
       case when status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') then 0
            else (line ->> 'quantity')::integer end as held,
       status in ('PREPARING', 'READY', 'SHIPPING', 'DELIVERED', 'COLLECTED') as is_paid,
       coalesce((line ->> 'writtenOff')::integer, 0) as written_off,
       coalesce((basis -> 'lines' -> (line_number::integer - 1) ->> 'shopsFault')::integer, 0) as shops_fault,
       coalesce((basis -> 'lines' -> (line_number::integer - 1) ->> 'givenUp')::integer, 0) as given_up,
       is_reopened
from customer_order
cross join jsonb_array_elements(lines) with ordinality as ordered (line, line_number)
where origin = 'BALLOT';

-- Version 1.0.0 cannot end or pay a reopened order, and cannot read a correction.
insert into version_guard (migration, description, query)
values ('V5__correct_and_reinstate_direct_payments.sql',
        'corrections of payments at pick-up or by transfer',
        $$select from withdrawn_payment
          union all select from returned_money where kind = 'CORRECTION'$$);
