-- The tables of coupon-service. Money is in the minor unit of the shop's currency. Who has a coupon
-- and who waits for one is stored in the campaign's pool, whose tables belong to libs/first-come.

create table campaign (
    id               uuid        primary key,
    name             text        not null,
    discount_type    text        not null,
    -- An amount, or a percentage.
    discount_value   bigint      not null,
    discount_max     bigint,
    minimum_subtotal bigint      not null,
    valid_from       timestamptz,
    valid_until      timestamptz not null,
    created_at       timestamptz not null,
    issued           integer     not null,
    closed_at        timestamptz,
    closed_by        uuid,
    closed_reason    text,
    -- From this time on, the coupons that were assigned are invalid, too. It is also valid_until.
    revoked_at       timestamptz,
    constraint campaign_issued_is_positive check (issued >= 1),
    constraint campaign_discount_type_is_known check (discount_type in ('AMOUNT', 'PERCENT')),
    constraint campaign_discount_value_is_positive check (discount_value >= 1),
    constraint campaign_percentage_within_hundred
        check (discount_type <> 'PERCENT' or discount_value <= 100),
    constraint campaign_discount_max_is_positive check (discount_max >= 1),
    constraint campaign_minimum_subtotal_is_not_negative check (minimum_subtotal >= 0),
    constraint campaign_ends_after_start check (valid_from < valid_until),
    constraint campaign_closed_has_a_reason check ((closed_at is null) = (closed_reason is null))
) with (fillfactor = 50);

create index campaign_created_at on campaign (created_at, id);

-- A coupon is created when it is assigned. A returned one is never reused: the next customer gets a
-- new code.
create table coupon (
    -- The code without its hyphens. It is stored so that its owner can read it.
    code          text        collate "C" not null,
    -- A typed code is looked up by its hash, so the time of the search says nothing about how much
    -- of the code was right.
    code_hash     bytea       not null generated always as (sha256(code::bytea)) stored,
    campaign_id   uuid        not null references campaign (id),
    customer_id   uuid        not null,
    -- The reference of the admission for which the coupon was given.
    claim_id      uuid        not null,
    state         text        not null,
    assigned_at   timestamptz not null,
    returned_at   timestamptz,
    constraint coupon_pkey primary key (code_hash),
    constraint coupon_state_is_known check (state in ('ASSIGNED', 'RETURNED')),
    constraint coupon_returned_has_its_time
        check ((state = 'RETURNED') = (returned_at is not null))
);

create unique index coupon_one_per_person_and_campaign on coupon (campaign_id, customer_id)
    where state = 'ASSIGNED';
create index coupon_customer on coupon (customer_id, assigned_at, code) where state = 'ASSIGNED';

-- The scheduled audit queries the recently changed rows. A BRIN index serves that query, and adds almost
-- no cost to a write.
create index coupon_assigned_at on coupon using brin (assigned_at)
    with (pages_per_range = 32, autosummarize = on);
create index coupon_returned_at on coupon (returned_at) where returned_at is not null;

-- A campaign with one code that any customer can enter (ADR 112). It has no usage counter: its uses
-- are its REDEEMED rows in redemption.
create table discount_code (
    id                uuid        primary key,
    code              text        collate "C" not null, -- in upper case
    discount_type     text        not null,
    discount_value    bigint      not null, -- an amount, or a percentage
    discount_max      bigint,
    minimum_subtotal  bigint      not null,
    wines             jsonb,   -- a WineSelection; null for all wines
    full_price_only   boolean     not null,
    uses_max          integer, -- null if unlimited
    uses_per_customer integer, -- counted by mailbox; null if unlimited
    valid_from        timestamptz,
    valid_until       timestamptz,
    revision          integer     not null default 1, -- incremented by each edit of the limits
    created_at        timestamptz not null,
    closed_at         timestamptz,
    constraint discount_code_type_is_known check (discount_type in ('AMOUNT', 'PERCENT')),
    constraint discount_code_discount_is_positive check (discount_value >= 1 and discount_max >= 1),
    constraint discount_code_percentage_within_hundred
        check (discount_type <> 'PERCENT' or discount_value <= 100),
    constraint discount_code_minimum_is_not_negative check (minimum_subtotal >= 0),
    constraint discount_code_limits_are_positive check (uses_max >= 1 and uses_per_customer >= 1)
);

-- The text of a closed code can be reused, for example to correct its discount.
create unique index discount_code_open_once on discount_code (code) where closed_at is null;
create index discount_code_code on discount_code (code);

-- What one order has done with a coupon, and so the reply that its saga got. Rows are never deleted,
-- because an ended one rejects a late redemption. There is no reference to coupon, because an order
-- may come with a code that does not exist.
create table redemption (
    order_id         uuid        not null,
    -- Null if the text of the order cannot be a code. A use of a discount code has none either,
    -- because coupon_code is unique among live orders.
    coupon_code      text        collate "C",
    discount_code_id uuid        references discount_code (id),
    redeemed_by      uuid,       -- only for a discount code
    mailbox_hash     text,       -- of redeemed_by; null if the address was unconfirmed
    -- The terms of the discount code when it was redeemed, which later edits must not change.
    code_revision    integer,
    minimum_subtotal bigint,
    eligible_product_ids uuid[], -- the order's eligible wines; null if the code applies to all
    state            text        not null,
    discount         bigint,
    problem          text,
    redeemed_at      timestamptz,
    updated_at       timestamptz not null,
    constraint redemption_pkey primary key (order_id),
    constraint redemption_state_is_known check (state in ('REDEEMED', 'RETURNED', 'REJECTED')),
    constraint redemption_redeemed_has_a_discount
        check (state <> 'REDEEMED'
               or (num_nonnulls(coupon_code, discount_code_id) = 1
                   and discount is not null and redeemed_at is not null)),
    constraint redemption_rejected_has_a_problem check ((state = 'REJECTED') = (problem is not null)),
    constraint redemption_discount_is_not_negative check (discount >= 0),
    constraint redemption_of_discount_code_has_a_customer
        check ((discount_code_id is null) = (redeemed_by is null))
);

create unique index redemption_one_live_order_per_coupon on redemption (coupon_code)
    where state = 'REDEEMED';
create index redemption_discount_code on redemption (discount_code_id, mailbox_hash)
    where state = 'REDEEMED' and discount_code_id is not null;
-- For the scheduled audit.
create index redemption_updated_at on redemption using brin (updated_at)
    with (pages_per_range = 32, autosummarize = on);

-- The rate limit on failed code lookups.
create table code_guess (
    -- A customer's id, or the address that the requests came from.
    guesser  text        not null,
    failures integer     not null,
    since    timestamptz not null,
    constraint code_guess_pkey primary key (guesser)
);

create index code_guess_since on code_guess (since);
