-- The tables of order-service, by the module that owns them (ADR 54). Amounts are in minor units.

-- Module orders

create sequence customer_order_number as integer;
-- last_value has to be a number that no new order can get: see lock_order_numbers.
select setval('customer_order_number', 1);

-- Orders. Lines are never queried without their order, so they are embedded in it. A batch updates
-- all rows of a page together, so each needs room for a second version (ADR 118).
create table customer_order (
    -- How it was placed.
    id                   uuid        primary key,
    number               integer     not null default nextval('customer_order_number'),
    customer_id          uuid        not null, -- changes once if a guest's order is claimed
    origin               text        not null default 'CHECKOUT', -- see OrderOrigin
    sale_id              uuid,       -- the offer from whose allotments it draws
    replaces             uuid,       -- the order whose bottles it sends again
    reinstates           uuid,       -- the lapsed order whose late money it got (ADR 98)
    reinstated_as        uuid,
    placed_at            timestamptz not null,
    placed_by            uuid,       -- the member of staff who placed it for its customer
    placed_by_name       text,
    when_out_of_stock    text        not null,
    wait_until           timestamptz not null,
    minimum_bottles      integer     not null default 0, -- that its sale demands
    unattended_payment_seconds bigint,     -- the time to pay if the customer may be away; null for the shop's
    traceparent          text,       -- of the sampled trace in which it was placed
    gift_message         text,       -- printed on the packing slip

    -- The merchant's terms and settings at that time.
    terms_version        text,
    confirmed_age        integer, -- the customer has confirmed being at least this old
    delivery_rate        jsonb       not null, -- of its zone only; see DeliveryRate
    vat_percent          numeric,
    vat_zone             text,       -- the zone whose rate vat_percent is; null for the shop's own rate
    is_export            boolean     not null default false, -- see ADR 104
    withdrawal_days      integer     not null,

    -- Its bill.
    lines                jsonb       not null,
    promo_code           text,
    mailbox_hash         text,       -- by which uses of the promo code are counted; see Checkout
    price_request        jsonb,      -- see PriceRequest
    subtotal             bigint      not null default 0,
    discount             bigint      not null default 0,
    delivery_cost        bigint      not null default 0,
    total                bigint      not null default 0,
    basis                jsonb,      -- the facts from which the bill is computed; see BillingBasis
    kept_for_box         bigint      not null default 0, -- of a cancelled order, for the delivery of its box
    refunded             boolean     not null default false, -- in full, after dispatch
    units_kept           jsonb,      -- out of the stock, for each line; null until product-service has settled an adjustment

    -- Its progress.
    status               text        not null,
    reason               text,
    position             integer,    -- in the backorder queue
    payment_due_at       timestamptz,
    is_customer_at_provider boolean not null default false, -- see GracePeriod
    grace_ends_at        timestamptz,
    notified_at          timestamptz, -- when the winner of a ballot was emailed
    outcome_at           timestamptz, -- of a ballot order; see note_won_order_outcome
    offline_payment      jsonb,      -- if it is paid at pick-up or by transfer; see OfflinePayment
    money_balance        bigint      not null default 0, -- of that payment: a surplus, or missing if negative
    is_reopened          boolean     not null default false, -- its payment was withdrawn, and its stock stays committed
    is_corrected         boolean     not null default false, -- it counts as paid, and its sale is reversed in the accounts
    deadline_counts_from timestamptz, -- closed days from then on have yet to move its deadline
    cancel_reason        text,       -- of a cancellation that waits for the saga, or has a staff note or message
    cancel_note          text,       -- for staff
    cancel_message       text,       -- for the customer
    payment_hold         text,       -- why its payment blocks fulfilment; other holds have their own columns
    held_for_review      boolean     not null default false,
    held_for_blocked_mailbox boolean not null default false,
    is_short             boolean     not null default false, -- a row of shortage names it
    in_doubt             boolean     not null default false,
    held_for_withdrawal  boolean     not null default false,
    claimed_at           timestamptz, -- when an account claimed it from a guest
    due_at               timestamptz, -- when its timer fires
    saga_version         bigint      not null default 0, -- of the last outcome that it has applied
    version              bigint      not null,
    updated_at           timestamptz not null,
    change_number        bigint      not null, -- see number_change

    -- Its fulfilment.
    fulfilment           jsonb,      -- what the customer has chosen; null if the shop decides
    erased_country       text,       -- of its address, once that is erased
    address_changed_at   timestamptz, -- after the payment
    contents_changed_at  timestamptz, -- until staff have compared the box with the order
    box_id               uuid,       -- the first of the orders that travel together
    packed_at            timestamptz,
    carrier              text,
    parcels              jsonb,
    shipped_at           timestamptz, -- when its first parcel was recorded
    withdrawn_numbers    jsonb,      -- of withdrawn shipments, so that an old file does not ship them again
    pickup               jsonb,      -- its stay in a store
    received_at          timestamptz, -- when it was delivered or collected

    constraint customer_order_status_is_known
        check (status in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING', 'PREPARING', 'SHIPPING',
                          'DELIVERED', 'READY', 'COLLECTED', 'STOCK_OUT', 'TIMEOUT', 'CANCELLED')),
    constraint customer_order_ended_has_a_reason
        check (status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') or reason is not null),
    constraint customer_order_to_pay_has_a_deadline
        check (status <> 'NOTPAYED' or payment_due_at is not null),
    constraint customer_order_amounts_add_up
        check (discount between 0 and subtotal and delivery_cost >= 0
               and total = subtotal - discount + delivery_cost),
    constraint customer_order_shipment_is_whole check ((carrier is null) = (parcels is null)),
    constraint customer_order_shipped_has_a_shipment
        check (status not in ('SHIPPING', 'DELIVERED') or carrier is not null),
    constraint customer_order_received_has_its_time
        check (status not in ('DELIVERED', 'COLLECTED') or received_at is not null),
    constraint customer_order_in_store_has_a_pickup
        check (status not in ('READY', 'COLLECTED') or pickup is not null)
) with (fillfactor = 50);

create index customer_order_customer on customer_order (customer_id, id desc);
create index customer_order_due_at on customer_order (due_at) where due_at is not null;
create index customer_order_sale on customer_order (sale_id) where sale_id is not null;
create index customer_order_replaces on customer_order (replaces) where replaces is not null;
create index customer_order_box on customer_order (box_id) where box_id is not null;
create index customer_order_offline_payment on customer_order (status) where offline_payment is not null;
create index customer_order_unbalanced on customer_order (number) where money_balance <> 0;
create index customer_order_in_doubt on customer_order (id) where in_doubt;

-- The scheduled audit queries recently changed rows. A BRIN index supports that, and adds almost no
-- write cost.
create index customer_order_updated_at on customer_order using brin (updated_at)
    with (pages_per_range = 32, autosummarize = on);

-- The tracking numbers of an order in capitals, without the spaces and hyphens that labels print.
create function plain_tracking_numbers(parcels jsonb) returns jsonb
    language sql immutable
    return translate(upper(jsonb_path_query_array(parcels, '$[*].trackingNumber ? (@ like_regex "^[0-9A-Za-z -]+$")')::text),
                     ' -', '')::jsonb;

create index customer_order_tracking_numbers on customer_order using gin (plain_tracking_numbers(parcels))
    where parcels is not null;

-- Staff read all orders in the order in which they were stored, with keyset pagination. Ids do not
-- have that order: an order from the waitlist of a release has the id of the customer's admission.
create index customer_order_stored on customer_order (number, id);
create index customer_order_status on customer_order (status, number, id);

-- A transaction that stores orders holds a lock named after the last number before its own. Readers
-- see in pg_locks which numbers may still appear, and do not read past them. The trigger runs before
-- the statement takes its numbers.
create function lock_order_numbers() returns trigger language plpgsql as $$
begin
    perform pg_advisory_xact_lock_shared(60, last_value::integer) from customer_order_number;
    return null;
end $$;

create trigger customer_order_numbers before insert on customer_order
    for each statement execute function lock_order_numbers();

-- The money that staff have recorded for offline payments; see MoneyEntry.
create view money_entry as
select customer_order.id as order_id, entry.id, entry.kind, entry.means, entry.amount,
       entry."by" as recorded_by, entry."at" as recorded_at,
       entry."withdrawnBy" as withdrawn_by, entry."withdrawnAt" as withdrawn_at
from customer_order
cross join jsonb_to_recordset(offline_payment -> 'entries')
    as entry (id uuid, kind text, means text, amount bigint, "by" text, "at" timestamptz,
              "withdrawnBy" text, "withdrawnAt" timestamptz)
where offline_payment is not null;

-- An order's payment, from its first attempt, and when its next step is due.
create table payment (
    order_id        uuid        primary key,
    amount          bigint      not null,
    status          text        not null,
    attempt         integer     not null, -- part of the provider's idempotency key
    token           text,       -- the payment token; cleared after use
    authorize_until timestamptz not null, -- the order's deadline
    captured_at     timestamptz,
    due_at          timestamptz, -- of its next step; null if nothing is to be done
    failures        integer     not null default 0, -- of the provider since the last progress
    last_error      text,
    change_number   bigint      not null, -- see number_change
    updated_at      timestamptz not null,
    refunded        bigint      not null default 0, -- by partial refunds
    reference       text,       -- the provider's id; null until the provider has sent it
    test            boolean     not null default false, -- made in trial mode
    method          text        not null default 'PROVIDER', -- see PaymentMethod
    constraint payment_order_id_fkey foreign key (order_id) references customer_order (id),
    constraint payment_status_is_known
        check (status in ('AUTHORIZING', 'FAILED', 'AUTHORIZED', 'CAPTURING', 'CAPTURED', 'RETURNING',
                          'RETURNED')),
    constraint payment_amount_is_not_negative check (amount >= 0),
    constraint payment_to_authorize_has_a_token check (status <> 'AUTHORIZING' or token is not null),
    constraint payment_captured_has_its_time check (status <> 'CAPTURED' or captured_at is not null),
    -- An offline payment is due only to close an earlier attempt at the provider. An authorised payment
    -- keeps its lease (ADR 118).
    constraint payment_in_flight_is_due
        check (method <> 'PROVIDER' or status = 'AUTHORIZED'
               or (status in ('AUTHORIZING', 'CAPTURING', 'RETURNING')) = (due_at is not null)),
    constraint payment_refunded_within_amount check (refunded between 0 and amount)
) with (fillfactor = 50);

create index payment_due_at on payment (due_at) where due_at is not null;

-- Rows are written in the order of time, and BRIN indexes keep their updates heap-only.
create index payment_updated_at on payment using brin (updated_at) with (autosummarize = on);
create index payment_captured_at on payment using brin (captured_at) with (autosummarize = on);

-- How often a customer got more time to pay an order, and the last request for it.
create table payment_extension (
    order_id       uuid        not null,
    number         integer     not null, -- of the last request; part of its command's id
    granted        integer     not null,
    status         text        not null, -- of the last request
    payment_due_at timestamptz not null, -- the deadline in the last request
    constraint payment_extension_pkey primary key (order_id),
    constraint payment_extension_order_id_fkey foreign key (order_id) references customer_order (id),
    constraint payment_extension_status_is_known check (status in ('REQUESTED', 'GRANTED', 'REJECTED')),
    constraint payment_extension_granted_within_number check (granted between 0 and number)
);

-- Partial cancellations and refunds: the lines, money or both removed from an order.
create table order_adjustment (
    id               uuid        primary key, -- also names the refund at the payment provider
    order_id         uuid        not null references customer_order (id),
    order_version    bigint      not null, -- of the order after it
    removed          jsonb       not null,
    bill_before      jsonb       not null,
    bill_after       jsonb       not null,
    amount           bigint      not null, -- to be refunded
    retained         bigint      not null, -- what the removed lines had cost and is not refunded
    repriced         bigint      not null default 0, -- the price increase of the remaining lines
    reason           text,       -- for staff
    message          text,       -- for the customer
    requested_at     timestamptz not null,
    stock_settled_at timestamptz,
    due_at           timestamptz, -- when its event is resent; null if it is settled
    constraint order_adjustment_amount_is_not_negative check (amount >= 0)
);

create index order_adjustment_order on order_adjustment (order_id, id);
create index order_adjustment_due_at on order_adjustment (due_at) where due_at is not null;

-- Refunds of captured payments.
create table refund (
    id            uuid        primary key, -- of its adjustment, or of the order that has ended
    order_id      uuid        not null references customer_order (id),
    amount        bigint      not null,
    state         text        not null,
    attempt       integer     not null,
    error         text,
    settlement    text,       -- how staff paid it
    settled_by    text,
    requested_at  timestamptz not null,
    since         timestamptz not null, -- when it got its state, or its attempt began
    due_at        timestamptz,
    change_number bigint      not null, -- see number_change
    constraint refund_amount_is_positive check (amount > 0),
    constraint refund_in_flight_is_due
        check (state not in ('REQUESTED', 'ACCEPTED', 'HELD') or due_at is not null),
    constraint refund_settled_has_a_settlement check ((state = 'SETTLED') = (settlement is not null))
);

create index refund_order on refund (order_id);
create index refund_due_at on refund (due_at) where due_at is not null;
create index refund_open on refund (requested_at, id)
    where state in ('REQUESTED', 'ACCEPTED', 'HELD', 'FAILED', 'DUE');

-- The change feed for integrations (ADR 89). Each change of an order, its payment or one of its
-- refunds gets the next number.
create sequence change_number;
select setval('change_number', 1);

-- Like lock_order_numbers, a transaction first takes a lock that is named after the last number before
-- its own. The two keys of that lock are 1000 plus the number's high bits, and its low 31 bits.
create function number_change() returns trigger language plpgsql as $$
begin
    if current_setting('winemall.has_change_lock', true) is distinct from 'yes' then
        perform pg_advisory_xact_lock_shared(1000 + (last_value >> 31)::integer,
                                             (last_value & 2147483647)::integer),
                set_config('winemall.has_change_lock', 'yes', true)
        from change_number;
    end if;
    new.change_number := nextval('change_number');
    return new;
end $$;

-- A change number is indexed, and so prevents a HOT update. The intermediate steps of a payment get
-- none: the payment is due, and its result, retry or timeout is numbered (ADR 118).
create trigger customer_order_added before insert on customer_order
    for each row execute function number_change();
create trigger customer_order_changed before update on customer_order for each row
    when (not (old.status = 'PAYING' and new.status = 'PAYING'
               and old.due_at is null and new.due_at is null))
    execute function number_change();

-- Leases, and provider polls that find nothing new, do not count as changes.
create trigger payment_added before insert on payment for each row execute function number_change();
create trigger payment_changed before update on payment for each row
    when ((old.amount, old.captured_at) is distinct from (new.amount, new.captured_at)
          or (old.status, old.reference, old.updated_at)
                 is distinct from (new.status, new.reference, new.updated_at)
             and (new.status in ('AUTHORIZING', 'AUTHORIZED', 'CAPTURING')
                  and old.due_at = new.due_at) is not true)
    execute function number_change();
create trigger refund_added before insert on refund for each row execute function number_change();
create trigger refund_changed before update on refund for each row
    when ((old.state, old.amount, old.settlement, old.since)
          is distinct from (new.state, new.amount, new.settlement, new.since))
    execute function number_change();

create index customer_order_change on customer_order (change_number);
create index payment_change on payment (change_number);
create index refund_change on refund (change_number);

-- The paid orders that lack bottles of a wine, as product-service last reported them.
create table shortage (
    product_id uuid   primary key,
    version    bigint not null,
    orders     uuid[] not null
);

-- Which member of staff, or which API key, has changed an order.
create table staff_action (
    order_id   uuid        not null references customer_order (id) on delete cascade,
    number     bigint generated always as identity,
    at         timestamptz not null,
    staff_id   uuid        not null,
    staff_name text        not null,
    subject    text        not null, -- see StaffAction
    status     text        not null, -- of the order afterwards
    primary key (order_id, number)
);

-- Staff notes on an order. Customers never see them.
create table order_note (
    order_id   uuid        not null references customer_order (id) on delete cascade,
    number     bigint generated always as identity,
    at         timestamptz not null,
    staff_name text        not null,
    text       text        not null,
    primary key (order_id, number)
);

-- Writes by staff and API keys in all services; see StaffInvolvementRepository. There is no foreign
-- key: it would lock the order after the bank transfers, which reverses the lock order.
create table staff_involvement (
    subject_id uuid        not null, -- an order, or a customer
    at         timestamptz not null,
    constraint staff_involvement_pkey primary key (subject_id, at)
);

-- The disputes of payments, as the payment provider reports them.
create table dispute (
    order_id   uuid        not null references customer_order (id),
    id         text        not null,
    status     text        not null,
    amount     bigint      not null,
    reason     text        not null,
    respond_by timestamptz,
    opened_at  timestamptz not null,
    decided_by text,       -- the member of staff who recorded the decision
    primary key (order_id, id)
);

-- The bookings of an order are replayed in the sequence of these numbers, which are drawn while the
-- order is locked. Times would not do, because the clocks of two instances can differ.
create sequence booking_number;

-- The ledger of money returned to customers. It is append-only, so the accounts of a month that is
-- over stay as they were: a refund that fails later gets a second, negative row.
create table returned_money (
    number        bigint      not null default nextval('booking_number'),
    at            timestamptz not null,
    order_id      uuid        not null,
    kind          text        not null,
    amount        bigint      not null,
    change_number bigint      not null, -- see number_change
    -- A CORRECTION reverses the sale of an order that cannot be reopened. A PAYMENT, whose amount
    -- is negative, books it again.
    constraint returned_money_kind_is_known
        check (kind in ('REFUND', 'REFUND_BY_STAFF', 'CHARGEBACK', 'CORRECTION', 'PAYMENT'))
);

create index returned_money_at on returned_money (at);
create index returned_money_order on returned_money (order_id);
create index returned_money_change on returned_money (change_number);

-- A chargeback may change nothing but this table, and the change feed has to include it.
create trigger returned_money_added before insert on returned_money
    for each row execute function number_change();

-- The payments that staff had recorded by mistake. Each row is a payment and its correction in the
-- books, because the order's row in `payment` is used for its next attempt. The table is
-- append-only.
create table withdrawn_payment (
    order_id     uuid        not null references customer_order (id),
    paid_at      timestamptz not null,
    withdrawn_at timestamptz not null,
    amount       bigint      not null,
    method       text        not null,
    bill         jsonb       not null,
    country      text,
    vat_percent  numeric,
    vat_zone     text,
    is_export    boolean     not null
);

create index withdrawn_payment_order on withdrawn_payment (order_id);

-- The country and the rate that a paid order had until its address changed. The table is
-- append-only.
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

-- What the provider has charged for an order that was paid at pick-up or by transfer.
create table duplicate_payment (
    order_id      uuid        primary key references customer_order (id),
    amount        bigint      not null,
    is_unrefunded boolean     not null, -- the provider cannot refund it
    found_at      timestamptz not null
);

-- Returns (withdrawals, in consumer law).
create table withdrawal (
    id                  uuid        primary key,
    order_id            uuid        not null references customer_order (id),
    product_id          uuid        not null,
    name                text        not null,
    quantity            integer     not null,
    status              text        not null,
    requested_at        timestamptz not null,
    settled_at          timestamptz,
    refunded_in_advance boolean     not null default false, -- and the bottles are not received yet
    deduction           bigint      not null default 0,
    reason              text        not null default 'CHANGED_MIND', -- see WithdrawalReason
    late                boolean     not null default false, -- requested after the withdrawal period; staff may decline it
    constraint withdrawal_quantity_is_positive check (quantity > 0),
    constraint withdrawal_status_is_known check (status in ('REQUESTED', 'REFUNDED', 'ENDED')),
    constraint withdrawal_settled_has_its_time
        check ((status = 'REQUESTED') = (settled_at is null)),
    constraint withdrawal_in_advance_is_refunded
        check (status = 'REFUNDED' or not refunded_in_advance)
);

create index withdrawal_order on withdrawal (order_id, id);
create index withdrawal_status on withdrawal (status, id);
create index withdrawal_refunded_in_advance on withdrawal (id) where refunded_in_advance;

-- Customers who deleted their accounts. Their contact is kept only while the shop may owe them money.
create table former_customer (
    customer_id uuid        primary key,
    deleted_at  timestamptz not null,
    email       text,
    name        text,
    locale      text,
    constraint former_customer_contact_is_whole check (num_nulls(email, name, locale) in (0, 3))
);

create index former_customer_with_contact on former_customer (customer_id) where email is not null;

-- The last time that staff have blocked a customer's account, copied from user-service's events.
create table account_block (
    customer_id  uuid primary key,
    version      bigint not null, -- of the user
    ended_at     timestamptz,     -- null while the account is blocked, and -infinity if it never was
    mailbox_hash text            -- null unless the account is blocked
);

create index account_block_mailbox_hash on account_block (mailbox_hash) where mailbox_hash is not null;

-- The client networks of the recent orders of unconfirmed customers, who share their limits (ADR 113).
create table order_network (
    order_id  uuid        primary key,
    network   text        not null, -- see ClientNetwork
    placed_at timestamptz not null
);

create index order_network_network on order_network (network);

-- The guest orders that an account with the same confirmed email address has declined to claim.
create table declined_guest_order (
    customer_id uuid not null, -- the account, not the guest
    order_id    uuid not null,
    constraint declined_guest_order_pkey primary key (customer_id, order_id)
);

-- Customers who may have more bottles in unpaid orders than the shop allows others.
create table unpaid_limit (
    customer_id uuid        primary key,
    bottles_max integer     not null,
    set_by      text        not null, -- the name of the administrator
    set_at      timestamptz not null,
    constraint unpaid_limit_bottles_max_is_positive check (bottles_max > 0)
);

-- A read model of product-service's pack sizes. A wine without a row is sold in single bottles.
-- Goods have 0 bottles.
create table pack_size (
    product_id uuid    primary key,
    bottles    integer not null,
    version    bigint  not null,
    constraint pack_size_bottles_are_not_negative check (bottles >= 0)
);

-- Order search (ADR 119)

-- Read models that OrderProjectionJob fills from the change feed.
create table projection_cursor (
    id            boolean primary key default true,
    change_number bigint  not null, -- the last change that the read models include
    constraint projection_cursor_is_one_row check (id)
);

insert into projection_cursor (change_number) values (0);

-- Every title under which a wine was ordered, in lower case.
create table ordered_title (
    product_id uuid not null,
    title      text not null,
    constraint ordered_title_pkey primary key (product_id, title)
);

-- The sort keys of the customer list.
create table customer_spending (
    customer_id   uuid        not null,
    test          boolean     not null, -- see payment.test
    spent         bigint      not null,
    last_order_at timestamptz not null,
    constraint customer_spending_pkey primary key (customer_id, test)
);

create index customer_spending_spent on customer_spending (test, spent desc, customer_id);
create index customer_spending_last_order_at on customer_spending (test, last_order_at desc, customer_id);

-- The keys by which OrderSearchSql finds an order: its number, its promo code, the IDs of its
-- wines, and the ends of its tracking numbers. PL/pgSQL keeps its plans between statements.
create function order_search_keys(id uuid, promo_code text, lines jsonb, parcels jsonb)
    returns text[] language plpgsql immutable as $$
declare
    keys text[] := array[right(id::text, 8), lower(promo_code)];
begin
    for i in 0 .. jsonb_array_length(lines) - 1 loop
        keys := keys || (lines -> i ->> 'productId');
    end loop;
    for i in 0 .. coalesce(jsonb_array_length(parcels), 0) - 1 loop
        keys := keys || right(translate(lower(parcels -> i ->> 'trackingNumber'), ' -./', ''), 9);
    end loop;
    return array_remove(keys, null);
end
$$;

-- A substring is a prefix of a suffix, so a GIN index on suffixes(text) finds the candidates for
-- containing(part). Unlike pg_trgm, this also works for parts of one or two characters, such as
-- Korean names. The suffixes are truncated, so a query must recheck the candidates.
create function suffixes(whole text) returns tsvector language sql immutable strict
    return array_to_tsvector(array(
        select substr(whole, start, 16) from generate_series(1, length(whole)) as start));

-- The cast of the vector to text quotes the part.
create function containing(part text) returns tsquery language sql immutable strict
    return (array_to_tsvector(array[left(part, 16)])::text || ':*')::tsquery;

-- No status change of an order is HOT, so each index costs an entry per status. The search indexes
-- therefore leave out the early statuses, whose few orders are found by status.
create index customer_order_placed_at on customer_order (placed_at) include (number)
    where status not in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING');

create index customer_order_refunded on customer_order (number, id) where refunded;

-- Every search reads the whole pending list, so it is kept short.
create index customer_order_search on customer_order
    using gin (order_search_keys(id, promo_code, lines, parcels))
    with (gin_pending_list_limit = 128)
    where status not in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING');

create index customer_order_recipient on customer_order
    using gin (suffixes(replace(lower(fulfilment #>> '{address,recipient}'), ' ', '')),
               suffixes(translate(fulfilment #>> '{address,phone}', '+() .-/', '')))
    with (gin_pending_list_limit = 128)
    where status not in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING', 'PREPARING');

-- The orders whose addresses are no longer offered for new orders.
create table hidden_address (
    order_id uuid primary key references customer_order (id) on delete cascade
);

-- Module sales

-- Releases and allocations (ADR 55). The id is also that of the allotment in product-service. The
-- pools and admissions of releases are in the tables of libs/first-come.
create table sale (
    -- Its plan.
    id                     uuid        not null,
    kind                   text        not null default 'RELEASE',
    name                   text        not null,
    product_id             uuid        not null,
    quantity               integer     not null,
    price                  bigint,     -- of one unit; null for the list price, until that is known
    starts_at              timestamptz not null,
    ends_at                timestamptz not null,
    payment_window_seconds bigint,     -- for customers who may be away; null for the shop's
    payment_methods        jsonb,      -- null for the shop's methods
    leftover               text        not null default 'SALE',
    target_release_id      uuid        references sale (id), -- the release that gets the rest
    target_release_item_id uuid        references sale (id), -- its item of the same wine

    -- The wines of one offer have a row each, and the first row gives the offer its id.
    offer_id               uuid        not null references sale (id),
    item_position          integer     not null default 0,
    minimum_bottles        integer     not null default 0,
    ballot_terms           jsonb,      -- see BallotTerms

    -- How a release admits its customers.
    per_customer           integer     not null,
    has_waitlist           boolean     not null,
    arrivals_per_second    integer,
    tiers                  jsonb,      -- who can enter from when on; null if all can from the start
    lottery_seconds        bigint,     -- null for one second
    confirmed_before       timestamptz, -- null, and not bought_before: open to all accounts
    bought_before          boolean     not null default false,
    reviewed               boolean     not null default false,

    -- The offers of an allocation.
    offer_message          text,
    offered_at             timestamptz,
    offers_count_from      timestamptz, -- closed days from then on have yet to move its end
    reminded               boolean     not null default false,

    -- Its progress.
    status                 text        not null,
    opens_at               timestamptz not null, -- earlier than planned if it is opened by hand
    ticket                 bigint      not null default 0, -- of its last notice to a customer
    due_at                 timestamptz, -- when its timer fires
    created_at             timestamptz not null,
    deleted_at             timestamptz, -- the row stays, so that late replies find it

    -- Its allotment, with which the title of the wine arrives.
    wine_title             jsonb,      -- by language
    unit_ml                integer,    -- the volume of a bottle or a case
    requests               integer     not null, -- how often it has requested its units
    available              integer,    -- the units that there were when it last requested too many
    grows_to               integer,    -- a larger quantity that was requested
    returned               integer     not null default 0, -- see Shrinkage
    written_off            integer     not null default 0,
    written_off_at         timestamptz, -- of the last write-off, which a stock count may precede (ADR 88)
    write_off_reason       text,
    pos_taken              integer     not null default 0,
    pos_shortfall          integer     not null default 0,
    shrinkage_confirmed    boolean     not null default true,

    -- Its cancellation.
    cancelled_at           timestamptz,
    cancellation_message   text,
    notified_until         uuid,       -- customers are notified in the order of their ids
    notified               integer     not null default 0,
    cancellation_due_at    timestamptz, -- null once the cancellation is finished

    constraint sale_pkey primary key (id),
    constraint sale_price_is_positive check (price > 0),
    constraint sale_per_customer_is_positive check (per_customer > 0),
    constraint sale_open_has_its_price
        check (status in ('SCHEDULED', 'ALLOTTING', 'RETURNING', 'CLOSED') or price is not null),
    -- A sale whose last bottles have broken has none left.
    constraint sale_has_had_units
        check (quantity >= 0 and returned >= 0 and written_off >= 0 and pos_taken >= 0
               and quantity + returned + written_off + pos_taken > 0),
    constraint sale_kind_is_known check (kind in ('RELEASE', 'ALLOCATION', 'BALLOT')),
    constraint sale_status_is_known check (status in
        ('SCHEDULED', 'ALLOTTING', 'OPEN', 'CLOSING', 'SETTLED', 'KEPT', 'RETURNING', 'CLOSED')),
    -- An allocation that is closed before its start begins and ends at that moment.
    constraint sale_times_are_in_order check (opens_at <= starts_at
        and (starts_at < ends_at or kind = 'ALLOCATION' and starts_at = ends_at)),
    constraint sale_transfer_names_a_release
        check ((leftover = 'RELEASE') = (target_release_item_id is not null)),
    constraint sale_cancellation_is_whole
        check ((cancelled_at is null) = (cancellation_message is null))
);

create index sale_offer on sale (offer_id);
create index sale_due_at on sale (least(due_at, cancellation_due_at))
    where least(due_at, cancellation_due_at) is not null;

-- The merchant's text and picture for a sale. They are not in its row, which each entry reads.
create table sale_story (
    offer_id uuid not null,
    words    jsonb, -- by language
    picture  text,  -- the name of a shop_picture
    constraint sale_story_pkey primary key (offer_id),
    constraint sale_story_offer_id_fkey foreign key (offer_id) references sale (id) on delete cascade
);

-- The requests with which staff have decided about the entrants of a release or a ballot. These
-- users can no longer enter it.
create table staff_decision (
    id          uuid primary key,
    offer_id    uuid not null,
    customer_id uuid not null
);

create index staff_decision_customer on staff_decision (offer_id, customer_id);

-- All that the SQL of sales may know about orders. The order of an allocation request that staff have
-- granted draws from the stock, so it has no sale_id. An order that has ended keeps its units until its
-- saga has ended, too, which clears due_at. written_off has the units that did not come back then, for
-- example because they broke. The sale must not offer them again.
--
-- An order has a row for each line, whose sale_id is the item that it draws from. The join with sale
-- lets a query for an item use the index of its offer. quantity is 0 if the line was taken out.
create view sale_order as
select id, item.sale_id, customer_order.sale_id as offer_id, customer_id, status, payment_due_at,
       (line ->> 'quantity')::integer as quantity,
       status = 'PENDING' as is_undecided,
       case when origin = 'BALLOT' and status = 'NOTPAYED' and notified_at is null
            then placed_at end as unnotified_since,
       status in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING') as is_unpaid,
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
where customer_order.sale_id is not null or origin = 'ALLOCATION_REQUEST';

-- The list of an allocation. A customer who was taken off it keeps the row while it has orders.
create table allocation_share (
    allocation_id uuid    not null,
    customer_id   uuid    not null,
    position      integer not null,
    quantity      integer not null,
    requested     integer not null,
    declined      boolean not null,
    removed       boolean not null default false,
    constraint allocation_share_pkey primary key (allocation_id, customer_id),
    constraint allocation_share_units_are_not_negative check (quantity >= 0 and requested >= 0),
    constraint allocation_share_allocation_id_fkey foreign key (allocation_id) references sale (id)
);

create index allocation_share_customer on allocation_share (customer_id);

-- What happened in an allocation. Rows are never changed. Those with an order are the record of who
-- drew how many units. The numbers only give the order of the rows, and have gaps.
create table allocation_log (
    allocation_id uuid        not null,
    number        bigint      generated always as identity,
    at            timestamptz not null,
    action        text        not null,
    customer_id   uuid,
    quantity      integer     not null,
    order_id      uuid        references customer_order (id),
    request_key   text,
    staff         text,
    constraint allocation_log_pkey primary key (allocation_id, number),
    constraint allocation_log_once_per_order unique (order_id, allocation_id),
    constraint allocation_log_draw_has_an_order
        check ((action in ('TAKEN', 'GRANTED', 'GRANTED_MANUALLY')) = (order_id is not null)),
    constraint allocation_log_allocation_id_fkey foreign key (allocation_id) references sale (id)
);

create index allocation_log_customer on allocation_log (allocation_id, customer_id);

-- The progress of a ballot. The other columns repeat what queries need of it; see Ballot.
create table ballot (
    offer_id       uuid        primary key references sale (id) deferrable initially deferred,
    progress       jsonb       not null,
    outcomes       jsonb,      -- see OutcomeFile; null until the list closes
    step           text        not null,
    due_at         timestamptz, -- null for the closing time of the list
    list_closed_at timestamptz
);

-- The list of a ballot is made of the entries that are not withdrawn.
create table ballot_entry (
    offer_id         uuid        not null references sale (id),
    customer_id      uuid        not null,
    person           text        collate "C" not null, -- the hash that stands for the customer in public
    units            integer[]   not null, -- for each item of the offer
    accepts_fewer    boolean     not null,
    mailbox_hash     text,       -- salted with the offer
    excluded_by      text,       -- the member of staff
    -- These two count only while excluded_by is set.
    excluded_at      timestamptz,
    exclusion_reason text,
    withdrawn        boolean     not null default false, -- the row stays, so that its exclusion does
    entered_at       timestamptz not null,
    constraint ballot_entry_pkey primary key (offer_id, customer_id)
);

create index ballot_entry_person on ballot_entry (offer_id, person);
create index ballot_entry_with_mailbox_hash on ballot_entry (offer_id) where mailbox_hash is not null;
create index ballot_entry_with_reason on ballot_entry (offer_id) where exclusion_reason is not null;

-- The chance of one entry for one wine; see BallotLot. Each row is updated when it gets its place.
create table ballot_lot (
    offer_id      uuid    not null,
    sale_id       uuid    not null,
    score         text    collate "C" not null,
    customer_id   uuid    not null,
    units         integer not null,
    accepts_fewer boolean not null,
    place         integer not null,
    won           integer not null,
    granted       integer not null,
    passed        boolean not null,
    outcome       jsonb,  -- see LotOutcome; null until the outcome file names the lot
    order_id      uuid    references customer_order (id) deferrable initially deferred,
    constraint ballot_lot_pkey primary key (sale_id, score),
    constraint ballot_lot_once_per_customer unique (customer_id, sale_id),
    constraint ballot_lot_won_and_granted_within_units check (won between 0 and units and granted between 0 and units),
    constraint ballot_lot_with_an_order_has_units check (order_id is null or granted > 0)
) with (fillfactor = 85);

create index ballot_lot_granted on ballot_lot (offer_id, sale_id) where granted > 0;
create index ballot_lot_with_outcome on ballot_lot (offer_id)
    where won > 0 or granted > 0 or passed or outcome is not null;

-- The list, the result and the outcomes of a ballot, exactly as they are published (ADR 96). Rows are
-- never changed.
create table ballot_file (
    offer_id uuid    not null references ballot,
    file     text    not null,
    part     integer not null,
    lines    text    storage external not null, -- hashes hardly compress
    constraint ballot_file_pkey primary key (offer_id, file, part)
);

-- What the outcome file states about an order, with a row for each of its wines; see WonOrder.
--
-- staff_involved_at is when staff or an API key first touched the order, its money or its customer's
-- account, between the closing of the list and the outcome (ADR 123). No place is known earlier.
create view won_order as
select id, coalesce((line ->> 'itemId')::uuid, sale_id) as sale_id, status, reason, placed_at, updated_at,
       (line ->> 'quantity')::integer as quantity,
       case when status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') then 0
            else (line ->> 'quantity')::integer end as held,
       status in ('PREPARING', 'READY', 'SHIPPING', 'DELIVERED', 'COLLECTED') as is_paid,
       coalesce((line ->> 'writtenOff')::integer, 0) as written_off,
       coalesce((basis -> 'lines' -> (line_number::integer - 1) ->> 'removedByShop')::integer, 0) as removed_by_shop,
       coalesce((basis -> 'lines' -> (line_number::integer - 1) ->> 'refundedOnRequest')::integer, 0) as refunded_on_request,
       is_reopened,
       outcome_at,
       greatest(payment_due_at, grace_ends_at,
                (select authorize_until from payment where order_id = customer_order.id)) as payable_until,
       (select min(at) from staff_involvement
        where subject_id in (customer_order.id, customer_id)
          and (subject_id = customer_order.id
               or at >= (select list_closed_at from ballot where offer_id = customer_order.sale_id))
          and at < coalesce(outcome_at, 'infinity')) as staff_involved_at
from customer_order
cross join jsonb_array_elements(lines) with ordinality as ordered (line, line_number)
where origin = 'BALLOT';

-- The outcome of a ballot order dates from the start of its last payment, or from the order's end if unpaid.
create function note_won_order_outcome() returns trigger language plpgsql as $$
begin
    new.outcome_at = new.updated_at;
    return new;
end $$;

create trigger won_order_decided before update on customer_order for each row
    when (new.origin = 'BALLOT'
          and (old.status in ('PENDING', 'NOTPAYED') and new.status not in ('PENDING', 'NOTPAYED')
               or old.status = 'PAYING' and new.status in ('TIMEOUT', 'CANCELLED')))
    execute function note_won_order_outcome();

-- A row makes its ballot due, also after the ballot's end. The transaction of an order must not lock
-- the ballot, because other transactions lock ballots before orders, so it only inserts a row here.
create table won_order_change (
    offer_id uuid not null
);

create index won_order_change_offer on won_order_change (offer_id);

create function note_won_order_change() returns trigger language plpgsql as $$
begin
    insert into won_order_change (offer_id) values (new.sale_id);
    return null;
end $$;

create trigger won_order_changed after update on customer_order for each row
    when (new.origin = 'BALLOT'
          and (new.status not in ('PENDING', 'NOTPAYED', 'PAYING')
               or new.units_kept is distinct from old.units_kept))
    execute function note_won_order_change();

-- How many more units the customers of a release would like. They are granted from what is left.
create table allocation_request (
    id           uuid        primary key,
    sale_id      uuid        not null references sale (id),
    customer_id  uuid        not null,
    quantity     integer     not null,
    requested_at timestamptz not null,
    granted      integer,
    order_id     uuid        references customer_order (id),
    considered   boolean     not null default false, -- it was considered for the leftover
    constraint allocation_request_once_per_customer unique (sale_id, customer_id),
    constraint allocation_request_once_per_order unique (order_id),
    constraint allocation_request_quantity_is_positive check (quantity > 0),
    constraint allocation_request_granted_within_quantity check (granted between 1 and quantity),
    constraint allocation_request_granted_has_an_order check ((granted is null) = (order_id is null))
);

-- The outcomes of entries to a release, for operators. It may be incomplete; pool and admission are
-- the source of truth.
create table sale_entry (
    id          uuid        not null,
    sale_id     uuid        not null,
    customer_id uuid        not null,
    outcome     text        not null,
    order_id    uuid,
    number      bigint,
    decided_at  timestamptz not null,
    constraint sale_entry_pkey primary key (sale_id, id),
    -- Repeated attempts add no rows.
    constraint sale_entry_once unique nulls not distinct (sale_id, customer_id, outcome, order_id)
);

-- For the staff's lookup of one customer's entries.
create index admission_person on admission (person);

-- What the orders of a reviewed release are compared by. See MatchAttribute.
create table order_review (
    order_id      uuid        primary key references customer_order,
    sale_id       uuid        not null,
    customer_id   uuid        not null,
    mailbox_hash  text,
    phone_hash    text,
    address_hash  text,
    card_hash     text,
    is_card_known boolean     not null default false, -- the provider has responded, perhaps without a card
    paid          boolean     not null default false, -- and not cancelled since
    due_at        timestamptz, -- when it is compared with the others next
    revision      bigint      not null default 0, -- one more for each change of the order
    cleared_by    text,       -- the member of staff who cleared it
    created_at    timestamptz not null
);

create index order_review_due_at on order_review (due_at) where due_at is not null;
create index order_review_sale on order_review (sale_id);

-- Module payments

-- Payments about which the provider's ledger and ours disagree, as found by the last comparison.
create table payment_difference (
    order_id        uuid        primary key, -- may be unknown here
    kind            text        not null,
    status          text,
    amount          bigint      not null,
    provider_status text        not null,
    provider_amount bigint      not null,
    reference       text,       -- the provider's id of a payment that is unknown here
    acknowledged    boolean     not null default false,
    found_at        timestamptz not null
);

-- The schedule of the comparison, in one row that all instances share.
create table payment_reconciliation (due_at timestamptz not null);
insert into payment_reconciliation (due_at) values (now() + interval '12 hours');

-- How far the period that a data loss has lost is compared with the provider's ledger (ADR 68).
create table lost_period (
    noticed_at     timestamptz primary key,
    compared_until timestamptz not null,
    leased_until   timestamptz not null
);

-- Module banktransfers

-- The credits and reversals of the bank statements that staff have uploaded; see BankTransfer.
-- Rows are deleted after about three months, because the bank's statement is the voucher.
create table bank_transfer (
    id                 uuid        primary key,
    booked_on          date        not null,
    booked_at          time,
    amount             bigint      not null, -- negative for a debit
    currency           text        not null,
    payer              text        not null,
    remittance         text        not null,
    text_hash          text        not null, -- of payer and remittance, which can be erased
    bank_reference     text,
    order_numbers      text        not null, -- those that the text names
    not_counted_reason text,
    state              text        not null,
    order_id           uuid,
    matched_by         text,
    customer_id        uuid,                 -- whose name the row probably has
    entry_id           uuid,                 -- the order's entry of money
    uploaded_by        text        not null,
    uploaded_at        timestamptz not null,
    only_uploader      uuid,
    decided_by         text,
    decided_at         timestamptz,
    -- A second text of the same transfer, and the parts of a split one (ADR 120).
    second_text        text,
    second_uploaded_by text,
    first_part_id      uuid,
    whole_amount       bigint,
    constraint bank_transfer_entry_once unique (entry_id),
    constraint bank_transfer_is_recorded_with_its_entry
        check ((state = 'RECORDED') = (entry_id is not null)),
    constraint bank_transfer_not_counted_has_no_entry
        check (entry_id is null or not_counted_reason is null and amount > 0),
    constraint bank_transfer_second_text_has_an_uploader
        check ((second_text is null) = (second_uploaded_by is null)),
    constraint bank_transfer_part_has_a_whole
        check ((first_part_id is null) = (whole_amount is null) and whole_amount > amount)
);

create index bank_transfer_booked_on on bank_transfer (booked_on);
create index bank_transfer_state on bank_transfer (state);

-- What the merchant has confirmed about the rows of a bank's spreadsheet (ADR 120).
create table bank_statement_answer (
    titles_hash text not null,
    question    text not null, -- a hash, so that no text of a statement is kept
    answer      text not null,
    constraint bank_statement_answer_pkey primary key (titles_hash, question)
);

-- Module invoices (ADR 103). Its tables have no foreign key to an order, because checking it would
-- lock the order, and so could delay its payment or its parcel.

-- How far the changes of orders have been read. Its lock lets one instance at a time issue documents.
-- A trial has its own cursor and tasks, because its instances see no live payments, and still run
-- while the shop goes live.
create table invoice_cursor (
    test          boolean not null,
    change_number bigint  not null,
    constraint invoice_cursor_pkey primary key (test)
);

insert into invoice_cursor (test, change_number) values (false, 0), (true, 0);

-- The orders that may lack a document.
create table invoice_task (
    order_id uuid        not null,
    test     boolean     not null,
    request  bigint generated by default as identity, -- new with each change, so that none is lost during an attempt
    due_at   timestamptz not null,
    failures integer     not null default 0,
    error    text,
    constraint invoice_task_pkey primary key (order_id, test)
);

create index invoice_task_due_at on invoice_task (due_at);

create table invoice_series (
    name        text    not null,
    last_number integer not null,
    constraint invoice_series_pkey primary key (name)
);

-- Invoices and credit notes.
create table invoice (
    id               uuid        not null,
    position         bigint generated always as identity,
    series           text        not null,
    number_in_series integer     not null,
    number           text        not null,
    kind             text        not null,
    reason           text        not null,
    corrects         text,       -- the number of an invoice
    order_id         uuid        not null,
    booking          text,       -- its kind and time; null if only the buyer has changed
    buyer_changed_at timestamptz, -- of the billing address that it has
    total            bigint      not null, -- negative in a credit note
    vat              bigint      not null, -- likewise
    test             boolean     not null,
    missing_letters  text        not null, -- that no font has
    issued_at        timestamptz not null,
    issued_on        date        not null, -- in the shop's zone
    kept_until       timestamptz not null,
    erased_at        timestamptz,
    content          jsonb,      -- see Invoice
    pdf              bytea,
    constraint invoice_pkey primary key (id),
    constraint invoice_position_once unique (position),
    constraint invoice_number_once unique (number),
    constraint invoice_number_in_series_once unique (series, number_in_series),
    constraint invoice_series_fkey foreign key (series) references invoice_series (name),
    constraint invoice_is_whole_until_erased
        check (num_nulls(content, pdf) = case when erased_at is null then 0 else 2 end),
    constraint invoice_is_kept_for_its_time check (erased_at >= kept_until)
);

create index invoice_order on invoice (order_id);
create index invoice_issued_on on invoice (issued_on);
create index invoice_issued_at on invoice (issued_at);
create index invoice_kept_until on invoice (kept_until) where erased_at is null;

-- The only change that a document allows is the erasure of what it says about its buyer.
create function refuse_change_of_invoice() returns trigger language plpgsql as $$
declare
    erasable constant text[] := array['erased_at', 'content', 'pdf', 'missing_letters'];
begin
    if tg_op = 'UPDATE' and old.erased_at is null and new.erased_at is not null
       and to_jsonb(new) - erasable = to_jsonb(old) - erasable then
        return new;
    end if;
    raise exception 'an issued invoice or credit note never changes'
        using errcode = 'integrity_constraint_violation';
end $$;

create trigger invoice_never_changes before update or delete on invoice
    for each row execute function refuse_change_of_invoice();
create trigger invoice_is_never_truncated before truncate on invoice
    execute function refuse_change_of_invoice();

create table billing_address (
    order_id   uuid        not null,
    address    jsonb       not null, -- see BillingAddress
    changed_at timestamptz not null,
    constraint billing_address_pkey primary key (order_id)
);

-- Invoices and billing addresses store no customer, so they follow an order that is claimed.
create view order_owner as select id as order_id, customer_id from customer_order;

-- Module shop

-- The next or present holiday. The one row has no times while no holiday is planned.
create table holiday_plan (
    id         boolean     not null default true,
    closed_at  timestamptz,
    open_at    timestamptz,
    message    jsonb       not null, -- by language
    constraint holiday_plan_pkey primary key (id),
    constraint holiday_plan_is_one_row check (id),
    constraint holiday_plan_ends_after_start check (open_at > closed_at)
);

insert into holiday_plan (message) values ('{}');

-- The data losses after which the whole shop was audited. Shipping is suspended while the last data
-- loss of a database is missing here (ADR 68).
create table audited_data_loss (
    service    text        not null,
    noticed_at timestamptz not null,
    constraint audited_data_loss_pkey primary key (service, noticed_at)
);

-- Holidays that had begun when they were replaced or removed, with the time at which the shop really
-- opened again.
create table past_holiday (
    closed_at timestamptz primary key,
    open_at   timestamptz not null,
    constraint past_holiday_ends_after_start check (open_at > closed_at)
);

-- Module settings

-- The history of the merchant's settings (ADR 61). The settings in force are in shop_settings.
create table settings_change (
    version         bigint      not null,
    section         text        not null,
    value_before    jsonb,
    value_after     jsonb       not null,
    changed_by      uuid        not null,
    changed_by_name text        not null,
    changed_at      timestamptz not null,
    constraint settings_change_pkey primary key (version)
);

-- A picture is named after its content. It is never deleted, because the history and emails that
-- were sent may refer to it.
create table shop_picture (
    name    text  not null,
    type    text  not null,
    content bytea not null,
    constraint shop_picture_pkey primary key (name)
);
