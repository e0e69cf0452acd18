-- Orders, and what staff and customers have done with them. The functions format_1.renamed,
-- format_1.offered_methods and format_1.settings come from the starter's script.
--
-- A new column that is not named here keeps its default. Jackson needs a value for every primitive, so
-- JSON gets one for each new primitive component.

create function format_1.status(status text) returns text
language sql immutable
return case status when 'RESERVED' then 'BACKORDERED' else status end;

create function format_1.cancel_reason(reason text) returns text
language sql immutable
return case reason when 'COUPON_REJECTED' then 'PROMO_CODE_REJECTED'
                   when 'SOLD_AT_COUNTER' then 'SOLD_AT_POS'
                   else reason end;

-- Converts a JSON array of LineItem.
create function format_1.lines(lines jsonb) returns jsonb
language sql immutable strict
return (select coalesce(jsonb_agg(format_1.renamed(line, 'shownPrice', 'expectedPrice') || '{"saving": 0}'
                                  order by position), '[]')
        from jsonb_array_elements(lines) with ordinality as element (line, position));

create function format_1.bill(bill jsonb) returns jsonb
language sql immutable strict
return bill || jsonb_build_object('lines', format_1.lines(bill -> 'lines'));

-- Converts a BillingBasis.Line or a LotOutcome.
create function format_1.removed_units(counts jsonb) returns jsonb
language sql immutable
return format_1.renamed(format_1.renamed(counts, 'shopsFault', 'removedByShop'), 'givenUp', 'refundedOnRequest');

create function format_1.basis(basis jsonb) returns jsonb
language sql immutable strict
return format_1.renamed(format_1.renamed(basis, 'couponMinimum', 'promoCodeMinimum'),
                        'couponLapsed', 'promoCodeLapsed')
    || (select jsonb_build_object('lines', coalesce(jsonb_agg(format_1.removed_units(line) order by position), '[]'))
        from jsonb_array_elements(basis -> 'lines') with ordinality as element (line, position));

-- Every collection needed its code.
create function format_1.pickup(pickup jsonb) returns jsonb
language sql immutable
return case when jsonb_typeof(pickup -> 'collection') = 'object'
    then jsonb_set(pickup, '{collection,withoutCode}', 'false') else pickup end;

create function format_1.offline_payment(payment jsonb) returns jsonb
language sql immutable strict
return format_1.renamed(payment - 'counter', 'way', 'method')
    || jsonb_build_object(
        'pendingPickup', format_1.pickup(payment -> 'counter'),
        'entries', (select coalesce(jsonb_agg(
                        case entry ->> 'kind' when 'GIVEN_BACK' then entry || '{"kind": "REPAID"}' else entry end
                        order by position), '[]')
                    from jsonb_array_elements(payment -> 'entries') with ordinality as element (entry, position)));

-- Integrations and read models have cursors into the change feed, so every row keeps its numbers.
select setval('customer_order_number', last_value, is_called) from format_1.customer_order_number;
select setval('change_number', last_value, is_called) from format_1.change_number;

alter table customer_order disable trigger user;

insert into customer_order (
    id, number, customer_id, origin, sale_id, replaces, reinstates, reinstated_as, placed_at, placed_by,
    placed_by_name, when_out_of_stock, wait_until, minimum_bottles, unattended_payment_seconds, traceparent,
    terms_version, confirmed_age, delivery_rate, vat_percent, vat_zone, is_export, withdrawal_days,
    lines, promo_code, subtotal, discount, delivery_cost, total, basis, kept_for_box, refunded, units_kept,
    status, reason, position, payment_due_at, is_customer_at_provider, grace_ends_at, notified_at,
    outcome_at,
    offline_payment, money_balance, is_reopened, is_corrected, deadline_counts_from,
    cancel_reason, cancel_note, cancel_message,
    payment_hold, held_for_review, is_short, in_doubt, held_for_withdrawal,
    due_at, saga_version, version, updated_at, change_number,
    fulfilment, erased_country, address_changed_at, contents_changed_at, box_id, packed_at, carrier, parcels,
    shipped_at,
    withdrawn_numbers, pickup, received_at)
select
    id, number, customer_id,
    case origin when 'QUEUE' then 'WAITLIST' when 'WISH' then 'ALLOCATION_REQUEST' else origin end,
    sale_id, replaces, reinstates, reinstated_as, placed_at, placed_by, placed_by_name,
    case when_out_of_stock when 'RESERVE' then 'BACKORDER' else when_out_of_stock end,
    wait_until, minimum_bottles, reservation_seconds, traceparent,
    terms_version, confirmed_age, delivery_rate, vat_percent, vat_zone, is_export, withdrawal_days,
    format_1.lines(lines), coupon_code, subtotal, discount, delivery_cost, total, format_1.basis(basis),
    kept_for_box, refunded, units_kept,
    format_1.status(status), format_1.cancel_reason(reason), position, payment_due_at, is_at_provider,
    grace_ends_at, told_at,
    -- The start of a payment was not stored. It was no later than its capture and its deadline.
    case when origin = 'BALLOT' and status <> 'NOTPAYED' then
        coalesce((select least(captured_at, authorize_until) from format_1.payment
                  where order_id = stored.id and captured_at is not null), updated_at) end,
    format_1.offline_payment(direct_payment), money_balance, is_reopened, is_corrected, deadline_counts_from,
    format_1.cancel_reason(cancel_reason), cancel_note, cancel_message,
    nullif(hold, 'REVIEW'), hold is not distinct from 'REVIEW', is_short, in_doubt,
    -- An order is in the shop with an open return if its shipment was undone.
    status in ('PREPARING', 'READY')
        and id in (select order_id from format_1.withdrawal where withdrawal.status = 'REQUESTED'),
    due_at, saga_version, version, updated_at, change_number,
    fulfilment, erased_country, address_changed_at, contents_changed_at, box_id, packed_at, carrier, parcels,
    -- A shipment of 1.0.0 has no time. The reports of 1.2.0 use the nearest earlier one.
    case when shipped_at is null and carrier is not null
        then coalesce(packed_at, (select captured_at from format_1.payment where order_id = stored.id), updated_at)
        else shipped_at end,
    withdrawn_numbers, format_1.pickup(pickup), received_at
from format_1.customer_order as stored;

alter table customer_order enable trigger user;

insert into order_adjustment (id, order_id, order_version, removed, bill_before, bill_after, amount, retained,
    repriced, reason, message, requested_at, stock_settled_at, due_at)
select id, order_id, order_version, format_1.lines(removed), format_1.bill(bill_before),
    format_1.bill(bill_after), amount, retained, repriced, reason, message, requested_at, stock_settled_at, due_at
from format_1.order_reduction;

insert into withdrawal (id, order_id, product_id, name, quantity, status, requested_at, settled_at,
    refunded_in_advance, deduction, reason)
select id, order_id, product_id, name, quantity, status, requested_at, settled_at,
    refunded_in_advance, deduction, reason
from format_1.withdrawal;

insert into staff_action (order_id, number, at, staff_id, staff_name, subject, status) overriding system value
select order_id, number, at, staff_id, staff_name,
    case subject when 'RETURN' then 'WITHDRAWAL' else subject end, format_1.status(status)
from format_1.staff_action;

select setval(pg_get_serial_sequence('staff_action', 'number'), max(number)) from staff_action;

insert into shortage (product_id, version, orders) select product_id, version, orders from format_1.shortage;

-- An order knows its customer.
insert into hidden_address (order_id) select order_id from format_1.forgotten_address;

-- Customers. A guest keeps its ID in user-service, and so its orders.

insert into former_customer (customer_id, deleted_at, email, name, locale)
select customer_id, left_at, email, name, locale from format_1.former_customer;

-- Only user-service can hash a mailbox, and sends the hash with the account's next change.
insert into account_block (customer_id, version, ended_at)
select customer_id, version, ended_at from format_1.account_block;

insert into unpaid_limit (customer_id, bottles_max, set_by, set_at)
select customer_id, bottles_max, set_by, set_at from format_1.unpaid_limit;

-- Read models

insert into pack_size (product_id, bottles, version) select product_id, bottles, version from format_1.pack_size;

update projection_cursor set change_number = (select change_number from format_1.projection_cursor);

insert into ordered_title (product_id, title) select product_id, title from format_1.ordered_title;

insert into customer_spending (customer_id, test, spent, last_order_at)
select customer_id, test, spent, last_order_at from format_1.customer_spending;
