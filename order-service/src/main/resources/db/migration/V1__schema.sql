-- The tables of order-service, by the module that owns them (ADR 54). Amounts are in minor units.

-- Module orders

create sequence customer_order_number as integer;
-- last_value has to be a number that no new order can get: see lock_order_numbers.
select setval('customer_order_number', 1);

-- What customers ordered and what became of it. Lines live and die with their order and are never
-- asked for alone, so they are kept in it.
create table customer_order (
    -- How it was placed.
    id                   uuid        primary key,
    number               integer     not null default nextval('customer_order_number'),
    customer_id          uuid        not null,
    origin               text        not null default 'CHECKOUT', -- see OrderOrigin
    sale_id              uuid,       -- the offer from whose allotments it draws
    replaces             uuid,       -- the order whose bottles it sends again
    placed_at            timestamptz not null,
    placed_by            uuid,       -- the member of staff who placed it for its customer
    placed_by_name       text,
    when_out_of_stock    text        not null,
    wait_until           timestamptz not null,
    minimum_bottles      integer     not null default 0, -- that its sale demands
    reservation_seconds  bigint,     -- the time to pay if the customer may be away; null for the shop's
    traceparent          text,       -- of the sampled trace in which it was placed

    -- The merchant's terms and settings at that time.
    terms_version        text,
    confirmed_age        integer, -- the customer has confirmed being at least this old
    delivery_rate        jsonb       not null, -- of its zone only; see DeliveryRate
    vat_percent          numeric,
    withdrawal_days      integer     not null,

    -- Its bill.
    lines                jsonb       not null,
    coupon_code          text,
    subtotal             bigint      not null default 0,
    discount             bigint      not null default 0,
    delivery_cost        bigint      not null default 0,
    total                bigint      not null default 0,
    basis                jsonb,      -- the facts from which the bill is computed; see Basis
    kept_for_box         bigint      not null default 0, -- of a cancelled order, for the delivery of its box
    refunded             boolean     not null default false, -- in full, after it had left
    units_kept           jsonb,      -- out of the stock, for each line; null until product-service has taken others back

    -- Its progress.
    status               text        not null,
    reason               text,
    position             integer,    -- in the queue for stock
    payment_due_at       timestamptz,
    told_at              timestamptz, -- when the winner of a ballot was mailed
    direct_payment       jsonb,      -- if it is paid at pick-up or by transfer; see DirectPayment
    money_balance        bigint      not null default 0, -- of that payment: a surplus, or missing if negative
    deadline_counts_from timestamptz, -- closed days from then on have yet to move its deadline
    cancel_reason        text,       -- of a cancellation that waits for the saga, or has words of staff
    cancel_note          text,       -- for staff
    cancel_message       text,       -- for the customer
    hold                 text,       -- why it must not be sent
    is_short             boolean     not null default false, -- a row of shortage names it
    in_doubt             boolean     not null default false, -- possible beside any other hold
    due_at               timestamptz, -- when the order acts by itself if nothing happens
    saga_version         bigint      not null default 0, -- of the last outcome that it has applied
    version              bigint      not null,
    updated_at           timestamptz not null,
    change_number        bigint      not null, -- see number_change

    -- Its way to the customer.
    fulfilment           jsonb,      -- what the customer has chosen; null if the shop decides
    address_changed_at   timestamptz, -- after the payment
    contents_changed_at  timestamptz, -- until staff have compared the box with the order
    box_id               uuid,       -- the first of the orders that travel together
    packed_at            timestamptz,
    carrier              text,
    parcels              jsonb,
    withdrawn_numbers    jsonb,      -- of withdrawn shipments, so that an old file does not ship them again
    pickup               jsonb,      -- its stay in a store
    received_at          timestamptz, -- when it was delivered or collected

    constraint order_status_is_known
        check (status in ('PENDING', 'RESERVED', 'NOTPAYED', 'PAYING', 'PREPARING', 'SHIPPING',
                          'DELIVERED', 'READY', 'COLLECTED', 'STOCK_OUT', 'TIMEOUT', 'CANCELLED')),
    constraint order_ended_has_a_reason
        check (status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED') or reason is not null),
    constraint order_to_pay_has_a_deadline
        check (status <> 'NOTPAYED' or payment_due_at is not null),
    constraint order_amounts_add_up
        check (discount between 0 and subtotal and delivery_cost >= 0
               and total = subtotal - discount + delivery_cost),
    constraint order_shipment_is_whole check ((carrier is null) = (parcels is null)),
    constraint order_on_its_way_has_a_shipment
        check (status not in ('SHIPPING', 'DELIVERED') or carrier is not null),
    constraint order_received_has_its_time
        check (status not in ('DELIVERED', 'COLLECTED') or received_at is not null),
    constraint order_in_store_has_a_pickup
        check (status not in ('READY', 'COLLECTED') or pickup is not null)
);

create index customer_order_customer on customer_order (customer_id, id desc);
create index customer_order_due_at on customer_order (due_at) where due_at is not null;
create index customer_order_sale on customer_order (sale_id) where sale_id is not null;
create index customer_order_replaces on customer_order (replaces) where replaces is not null;
create index customer_order_box on customer_order (box_id) where box_id is not null;
create index customer_order_direct on customer_order (status) where direct_payment is not null;
create index customer_order_unbalanced on customer_order (number) where money_balance <> 0;
create index customer_order_in_doubt on customer_order (id) where in_doubt;

-- The paid orders that lack bottles of a wine, as product-service last reported them.
create table shortage (
    product_id uuid   primary key,
    version    bigint not null,
    orders     uuid[] not null
);

-- The regular audit asks which rows have changed lately. A BRIN index answers that, and costs a write
-- next to nothing.
create index customer_order_updated_at on customer_order using brin (updated_at)
    with (pages_per_range = 32, autosummarize = on);

-- The tracking numbers of an order in capitals, without the spaces and hyphens that labels print.
create function plain_tracking_numbers(parcels jsonb) returns jsonb
    language sql immutable
    return translate(upper(jsonb_path_query_array(parcels, '$[*].trackingNumber ? (@ like_regex "^[0-9A-Za-z -]+$")')::text),
                     ' -', '')::jsonb;

create index customer_order_tracking_numbers on customer_order using gin (plain_tracking_numbers(parcels))
    where parcels is not null;

-- Staff read all orders in the order in which they were stored, and go on where they stopped. Ids do
-- not have that order: an order from the queue of a release has the id of the customer's place in it.
create index customer_order_stored on customer_order (number, id);
create index customer_order_to_hand_over on customer_order (status, number, id)
    where status in ('PREPARING', 'READY', 'SHIPPING');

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

-- The money that staff have recorded for direct payments; see MoneyEntry.
create view money_entry as
select customer_order.id as order_id, entry.id, entry.kind, entry.means, entry.amount,
       entry."by" as recorded_by, entry."at" as recorded_at,
       entry."withdrawnBy" as withdrawn_by, entry."withdrawnAt" as withdrawn_at
from customer_order
cross join jsonb_to_recordset(direct_payment -> 'entries')
    as entry (id uuid, kind text, means text, amount bigint, "by" text, "at" timestamptz,
              "withdrawnBy" text, "withdrawnAt" timestamptz)
where direct_payment is not null;

-- The money of an order that its customer has tried to pay, and what is to be done next.
create table payment (
    order_id        uuid        primary key,
    amount          bigint      not null,
    status          text        not null,
    attempt         integer     not null, -- how often it was tried; part of the provider's key
    token           text,       -- what the customer pays with; gone once it was used
    authorize_until timestamptz not null, -- the order's deadline
    captured_at     timestamptz,
    due_at          timestamptz, -- of its next step; null if nothing is to be done
    failures        integer     not null default 0, -- of the provider since the last progress
    last_error      text,
    change_number   bigint      not null, -- see number_change
    updated_at      timestamptz not null,
    refunded        bigint      not null default 0, -- while the order went on
    reference       text,       -- the provider's id; null until the provider has sent it
    test            boolean     not null default false, -- made while the shop was tried out
    way             text        not null default 'PROVIDER', -- see WayToPay
    constraint payment_is_of_an_order foreign key (order_id) references customer_order (id),
    constraint payment_status_is_known
        check (status in ('AUTHORIZING', 'FAILED', 'AUTHORIZED', 'CAPTURING', 'CAPTURED', 'RETURNING',
                          'RETURNED')),
    constraint payment_amount_is_not_negative check (amount >= 0),
    constraint payment_to_authorize_has_a_token check (status <> 'AUTHORIZING' or token is not null),
    constraint payment_captured_has_its_time check (status <> 'CAPTURED' or captured_at is not null),
    -- A direct payment is due only to close an earlier attempt at the provider.
    constraint payment_under_way_is_due
        check (way <> 'PROVIDER'
               or (status in ('AUTHORIZING', 'CAPTURING', 'RETURNING')) = (due_at is not null)),
    constraint payment_refunds_what_it_has check (refunded between 0 and amount)
);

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
    payment_due_at timestamptz not null, -- the deadline that the last request asks for
    constraint payment_extension_pk primary key (order_id),
    constraint payment_extension_of_order foreign key (order_id) references customer_order (id),
    constraint payment_extension_status_known check (status in ('REQUESTED', 'GRANTED', 'REFUSED')),
    constraint payment_extension_granted_were_requested check (granted between 0 and number)
);

-- What an order gave up while it went on: lines, money or both.
create table order_reduction (
    id               uuid        primary key, -- also names the refund at the payment provider
    order_id         uuid        not null references customer_order (id),
    order_version    bigint      not null, -- of the order after it
    removed          jsonb       not null,
    bill_before      jsonb       not null,
    bill_after       jsonb       not null,
    amount           bigint      not null, -- to be refunded
    retained         bigint      not null, -- what the removed lines had cost and is not refunded
    repriced         bigint      not null default 0, -- by how much the rest became dearer
    reason           text,       -- for staff
    message          text,       -- for the customer
    requested_at     timestamptz not null,
    stock_settled_at timestamptz,
    due_at           timestamptz, -- when it is looked after next; null if it is settled
    constraint order_reduction_amount_is_not_negative check (amount >= 0)
);

create index order_reduction_order on order_reduction (order_id, id);
create index order_reduction_due_at on order_reduction (due_at) where due_at is not null;

-- Captured money on its way back to the customer.
create table refund (
    id           uuid        primary key, -- of its reduction, or of the order that has ended
    order_id     uuid        not null references customer_order (id),
    amount       bigint      not null,
    state        text        not null,
    attempt      integer     not null,
    error        text,
    settlement   text,       -- how staff paid it
    settled_by   text,
    requested_at timestamptz not null,
    since        timestamptz not null, -- when it got its state, or its attempt began
    due_at       timestamptz,
    change_number bigint      not null, -- see number_change
    constraint refund_amount_is_positive check (amount > 0),
    constraint refund_under_way_is_due
        check (state not in ('REQUESTED', 'ACCEPTED', 'HELD') or due_at is not null),
    constraint refund_settled_says_how check ((state = 'SETTLED') = (settlement is not null))
);

create index refund_order on refund (order_id);
create index refund_due_at on refund (due_at) where due_at is not null;
create index refund_open on refund (requested_at, id)
    where state in ('REQUESTED', 'ACCEPTED', 'HELD', 'FAILED', 'DUE');

-- Other programs ask which orders have changed (ADR 89). Each change of an order, its payment or one
-- of its refunds gets the next number.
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

create trigger customer_order_changed before insert or update on customer_order
    for each row execute function number_change();

-- Leases, and questions to the provider that bring no news, do not count as changes.
create trigger payment_added before insert on payment for each row execute function number_change();
create trigger payment_changed before update on payment for each row
    when ((old.status, old.amount, old.captured_at, old.reference, old.updated_at)
          is distinct from (new.status, new.amount, new.captured_at, new.reference, new.updated_at))
    execute function number_change();
create trigger refund_added before insert on refund for each row execute function number_change();
create trigger refund_changed before update on refund for each row
    when ((old.state, old.amount, old.settlement, old.since)
          is distinct from (new.state, new.amount, new.settlement, new.since))
    execute function number_change();

create index customer_order_change on customer_order (change_number);
create index payment_change on payment (change_number);
create index refund_change on refund (change_number);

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

-- Money that went back to customers. Rows are only added, so the accounts of a month that is over
-- stay as they were: a refund that fails later gets a second, negative row.
create table returned_money (
    at       timestamptz not null,
    order_id uuid        not null,
    kind     text        not null,
    amount   bigint      not null,
    constraint returned_money_kind_is_known
        check (kind in ('REFUND', 'REFUND_BY_STAFF', 'CHARGEBACK'))
);

create index returned_money_at on returned_money (at);
create index returned_money_order on returned_money (order_id);

-- Wine that a customer gives back after getting it.
create table withdrawal (
    id                  uuid        primary key,
    order_id            uuid        not null references customer_order (id),
    product_id          uuid        not null,
    name                text        not null,
    quantity            integer     not null,
    status              text        not null,
    requested_at        timestamptz not null,
    settled_at          timestamptz,
    refunded_in_advance boolean     not null default false, -- and the bottles are not back yet
    deduction           bigint      not null default 0,
    reason              text        not null default 'CHANGED_MIND', -- see ReturnReason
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
    left_at     timestamptz not null,
    email       text,
    name        text,
    locale      text,
    constraint former_customer_contact_is_whole check (num_nulls(email, name, locale) in (0, 3))
);

create index former_customer_with_contact on former_customer (customer_id) where email is not null;

-- Customers who may have more bottles in unpaid orders than the shop allows others.
create table unpaid_limit (
    customer_id uuid        primary key,
    bottles_max integer     not null,
    set_by      text        not null, -- the name of the administrator
    set_at      timestamptz not null,
    constraint unpaid_limit_is_positive check (bottles_max > 0)
);

-- A copy of product-service's pack sizes. A wine without a row is sold in single bottles.
create table pack_size (
    product_id uuid    primary key,
    bottles    integer not null,
    version    bigint  not null,
    constraint pack_size_has_bottles check (bottles > 0)
);

-- Module sales

-- Releases and allocations (ADR 55). The id is also that of the allotment in product-service. The
-- pools and places of releases are in the tables of libs/first-come.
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
    ways_to_pay            jsonb,      -- null for the shop's ways
    leftover               text        not null default 'SALE',
    transfer_offer         uuid        references sale (id), -- the release that gets the rest
    transfer_to            uuid        references sale (id), -- its item of the same wine

    -- The wines of one offer have a row each, and the first row gives the offer its id.
    offer_id               uuid        not null references sale (id),
    item_position          integer     not null default 0,
    minimum_bottles        integer     not null default 0,
    ballot_terms           jsonb,      -- see BallotTerms

    -- How a release admits its customers.
    per_customer           integer     not null,
    waiting_line           boolean     not null,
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
    due_at                 timestamptz, -- when the sale acts by itself if nothing happens
    created_at             timestamptz not null,
    deleted_at             timestamptz, -- the row stays, so that late replies find it

    -- Its allotment, with which the title of the wine arrives.
    wine_title             jsonb,      -- by language
    unit_ml                integer,    -- the volume of a bottle or a case
    requests               integer     not null, -- how often it has asked for its units
    available              integer,    -- the units that there were when it last asked for too many
    grows_to               integer,    -- a larger quantity that was requested
    given_back             integer     not null default 0, -- see Shrinkage
    written_off            integer     not null default 0,
    write_off_reason       text,
    counter_taken          integer     not null default 0,
    counter_lacking        integer     not null default 0,
    shrinkage_confirmed    boolean     not null default true,

    -- Its cancellation.
    cancelled_at           timestamptz,
    cancellation_message   text,
    told_until             uuid,       -- customers are told in the order of their ids
    told                   integer     not null default 0,
    cancellation_due_at    timestamptz, -- null once the cancellation is finished

    constraint sale_pkey primary key (id),
    constraint sale_price_is_positive check (price > 0),
    constraint sale_per_customer_is_positive check (per_customer > 0),
    constraint sale_open_has_its_price
        check (status in ('SCHEDULED', 'ALLOTTING', 'RETURNING', 'CLOSED') or price is not null),
    -- A sale whose last bottles have broken has none left.
    constraint sale_has_had_units
        check (quantity >= 0 and given_back >= 0 and written_off >= 0 and counter_taken >= 0
               and quantity + given_back + written_off + counter_taken > 0),
    constraint sale_kind_is_known check (kind in ('RELEASE', 'ALLOCATION', 'BALLOT')),
    constraint sale_status_is_known check (status in
        ('SCHEDULED', 'ALLOTTING', 'OPEN', 'CLOSING', 'SETTLED', 'KEPT', 'RETURNING', 'CLOSED')),
    -- An allocation that is closed before its start begins and ends at that moment.
    constraint sale_times_are_in_order check (opens_at <= starts_at
        and (starts_at < ends_at or kind = 'ALLOCATION' and starts_at = ends_at)),
    constraint sale_transfer_names_a_release
        check ((leftover = 'RELEASE') = (transfer_to is not null)),
    constraint sale_cancellation_is_whole
        check ((cancelled_at is null) = (cancellation_message is null))
);

create index sale_offer on sale (offer_id);
create index sale_due on sale (least(due_at, cancellation_due_at))
    where least(due_at, cancellation_due_at) is not null;

-- All that the SQL of sales may know about orders. The order of a wish that staff have granted draws
-- from the stock, so it has no sale_id. An order that has ended keeps its units until its saga has
-- ended, too, which clears due_at. written_off has the units that did not come back then, for
-- example because they broke. The sale must not offer them again.
--
-- An order has a row for each line, whose sale_id is the item that it draws from. The join with sale
-- lets a query for an item use the index of its offer. quantity is 0 if the line was taken out.
create view sale_order as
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
       (units_kept ->> (line_number::integer - 1))::integer as units_kept
from customer_order
cross join jsonb_array_elements(lines) with ordinality as ordered (line, line_number)
left join (select id as sale_id, offer_id from sale) as item
    on item.offer_id = customer_order.sale_id
   and item.sale_id = coalesce((line ->> 'itemId')::uuid, customer_order.sale_id)
where customer_order.sale_id is not null or origin = 'WISH';

-- The list of an allocation. A customer who was taken off it keeps the row while it has orders.
create table allocation_share (
    allocation_id uuid    not null,
    customer_id   uuid    not null,
    position      integer not null,
    quantity      integer not null,
    wished        integer not null,
    declined      boolean not null,
    removed       boolean not null default false,
    constraint allocation_share_once_per_customer primary key (allocation_id, customer_id),
    constraint allocation_share_is_not_negative check (quantity >= 0 and wished >= 0),
    constraint allocation_share_of_a_sale foreign key (allocation_id) references sale (id)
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
    constraint allocation_log_once_per_number primary key (allocation_id, number),
    constraint allocation_log_once_per_order unique (order_id, allocation_id),
    constraint allocation_log_draw_has_an_order
        check ((action in ('TAKEN', 'GRANTED', 'GIVEN')) = (order_id is not null)),
    constraint allocation_log_of_a_sale foreign key (allocation_id) references sale (id)
);

create index allocation_log_customer on allocation_log (allocation_id, customer_id);

-- The progress of a ballot. The other columns repeat what queries need of it; see Ballot.
create table ballot (
    offer_id       uuid        primary key references sale (id) deferrable initially deferred,
    progress       jsonb       not null,
    step           text        not null,
    due_at         timestamptz, -- null for the closing time of the list
    list_closed_at timestamptz
);

-- What the entrants of a ballot ask for. The list is made of the entries that are not withdrawn.
create table ballot_entry (
    offer_id      uuid        not null references sale (id),
    customer_id   uuid        not null,
    person        text        collate "C" not null, -- the hash that stands for the customer in public
    units         integer[]   not null, -- for each item of the offer
    accepts_fewer boolean     not null,
    mailbox       text,       -- a hash that includes the offer
    excluded_by   text,       -- the member of staff
    withdrawn     boolean     not null default false, -- the row stays, so that its exclusion does
    entered_at    timestamptz not null,
    constraint ballot_entry_once_per_customer primary key (offer_id, customer_id)
);

create index ballot_entry_person on ballot_entry (offer_id, person);
create index ballot_entry_with_mailbox on ballot_entry (offer_id) where mailbox is not null;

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
    order_id      uuid    references customer_order (id) deferrable initially deferred,
    constraint ballot_lot_pkey primary key (sale_id, score),
    constraint ballot_lot_once_per_customer unique (customer_id, sale_id),
    constraint ballot_lot_is_within_its_entry check (won between 0 and units and granted between 0 and units),
    constraint ballot_lot_with_an_order_has_units check (order_id is null or granted > 0)
) with (fillfactor = 85);

create index ballot_lot_granted on ballot_lot (offer_id, sale_id) where granted > 0;

-- The list and the result of a ballot, exactly as they are published. Rows are never changed.
create table ballot_file (
    offer_id uuid    not null references ballot,
    file     text    not null,
    part     integer not null,
    lines    text    not null,
    constraint ballot_file_pkey primary key (offer_id, file, part)
);

-- Hashes hardly compress.
alter table ballot_file alter column lines set storage external;

-- How many more units the customers of a release would like. They are granted from what is left.
create table wish (
    id          uuid        primary key,
    sale_id     uuid        not null references sale (id),
    customer_id uuid        not null,
    quantity    integer     not null,
    wished_at   timestamptz not null,
    granted     integer,
    order_id    uuid        references customer_order (id),
    considered  boolean     not null default false, -- it has had its turn at the leftover
    constraint wish_once_per_customer unique (sale_id, customer_id),
    constraint wish_once_per_order unique (order_id),
    constraint wish_is_positive check (quantity > 0),
    constraint wish_granted_is_within_it check (granted between 1 and quantity),
    constraint wish_granted_has_an_order check ((granted is null) = (order_id is null))
);

-- What customers were told when they entered a release, for operators. It comes from order.entries
-- and may lack results; pool and place are what counts.
create table sale_entry (
    id          uuid        not null,
    sale_id     uuid        not null,
    customer_id uuid        not null,
    outcome     text        not null,
    order_id    uuid,
    number      bigint,
    decided_at  timestamptz not null,
    constraint sale_entry_pk primary key (sale_id, id),
    -- Customers who press a button again and again do not fill the disk.
    constraint sale_entry_once unique nulls not distinct (sale_id, customer_id, outcome, order_id)
);

-- Staff look up what became of one customer's entries.
create index place_person on place (person);

-- What the orders of a reviewed release are compared by. Each value is a hash; see Trait.
create table order_review (
    order_id      uuid        primary key references customer_order,
    sale_id       uuid        not null,
    customer_id   uuid        not null,
    mailbox       text,
    phone         text,
    address       text,
    card          text,
    card_is_known boolean     not null default false, -- the provider has answered, perhaps without a card
    paid          boolean     not null default false, -- and not cancelled since
    due_at        timestamptz, -- when it is compared with the others next
    revision      bigint      not null default 0, -- one more for each change of the order
    cleared_by    text,       -- the member of staff who let it go
    created_at    timestamptz not null
);

create index order_review_due on order_review (due_at) where due_at is not null;
create index order_review_sale on order_review (sale_id);

-- Module payments

-- Payments about which the provider's ledger and ours disagree, as found by the last comparison.
create table payment_difference (
    order_id        uuid        primary key, -- may be unknown here
    kind            text        not null,
    status          text,
    amount          bigint      not null,
    provider_money  text        not null,
    provider_amount bigint      not null,
    reference       text,       -- the provider's id of a payment that is unknown here
    acknowledged    boolean     not null default false,
    found_at        timestamptz not null
);

-- One row, by which the instances agree who compares.
create table payment_reconciliation (due_at timestamptz not null);
insert into payment_reconciliation (due_at) values (now() + interval '12 hours');

-- How far the period that a rewind has lost is compared with the provider's ledger (ADR 68).
create table lost_period (
    noticed_at     timestamptz primary key,
    compared_until timestamptz not null,
    leased_until   timestamptz not null
);

-- Module fulfilment

-- The orders whose addresses are no longer offered for new orders.
create table forgotten_address (
    order_id    uuid primary key references customer_order (id) on delete cascade,
    customer_id uuid not null
);

create index forgotten_address_customer on forgotten_address (customer_id);

-- Module shop

-- The next or present holiday. The one row has no times while no holiday is planned.
create table holiday_plan (
    id         boolean     not null default true,
    closed_at  timestamptz,
    open_at    timestamptz,
    message    jsonb       not null, -- by language
    constraint holiday_plan_pkey primary key (id),
    constraint holiday_plan_is_one check (id),
    constraint holiday_plan_ends_later check (open_at > closed_at)
);

insert into holiday_plan (message) values ('{}');

-- The rewinds after which the whole shop was audited. No order leaves the shop while the last rewind
-- of a database is missing here (ADR 68).
create table audited_rewind (
    service    text        not null,
    noticed_at timestamptz not null,
    audited_at timestamptz not null default now(),
    constraint audited_rewind_pkey primary key (service, noticed_at)
);

-- Holidays that had begun when they were replaced or removed, with the time at which the shop really
-- opened again.
create table past_holiday (
    closed_at timestamptz primary key,
    open_at   timestamptz not null,
    constraint past_holiday_ends_later check (open_at > closed_at)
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

-- A picture is named after its content. It is never deleted, because the history and mails that
-- were sent may refer to it.
create table shop_picture (
    name    text  not null,
    type    text  not null,
    content bytea not null,
    constraint shop_picture_pkey primary key (name)
);
