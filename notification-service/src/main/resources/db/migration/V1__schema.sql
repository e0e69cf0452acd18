-- The tables of notification-service, grouped by the module that writes them.

-- Module customer

-- The recipients of emails, copied from user-service's events. The row of a deleted account
-- stays without personal data, so that a late event cannot bring the customer back.
create table customer (
    id                   uuid    not null,
    version              bigint  not null,
    email                text,
    name                 text,
    locale               text,
    deleted              boolean not null,
    groups               uuid[]  not null default '{}',
    -- The account was imported, and its owner has not claimed it.
    unclaimed            boolean not null default false,
    -- The customer signed up with this address and has not confirmed it, so it may be a stranger's.
    unconfirmed          boolean not null default false,
    -- The address is only the contact for a guest's orders. A guest is also unconfirmed.
    guest                boolean not null default false,
    -- Since when the customer consents to marketing. It is null if they do not.
    marketing_consent_at timestamptz,
    unsubscribe_token    text,
    -- When the customer is next reminded of that consent.
    consent_renewal_at   timestamptz,
    -- It is false for a customer who has never decided.
    marketing_opted_out  boolean not null default false,
    -- Whether the age check has found a minor, who gets no email that offers wine.
    minor                boolean not null default false,
    constraint customer_pkey primary key (id),
    constraint customer_deleted_is_anonymous check (
        case when deleted
             then num_nonnulls(email, name, locale) = 0
             else num_nonnulls(email, name, locale) = 3
        end)
);

create index customer_email on customer (lower(email));
create index customer_consent_renewal_at on customer (consent_renewal_at)
    where consent_renewal_at is not null;
-- This index is empty while the audit holds, so the audit need not read the table.
create index customer_deleted_with_address on customer (id) where deleted and email is not null;

-- Module email

-- One row for each email. A customer's address and language are looked up when the email is sent.
-- The pages are kept half empty, so that setting submitted_at touches no index.
create table email (
    id             uuid        not null,
    kind           text        not null,
    cause          text        not null,
    -- The service that reported the cause, and its version of the cause.
    source_service text,
    source_version bigint,
    customer_id    uuid,
    -- The email waits until the customer has this version, which has a corrected address.
    customer_version bigint,
    address        text,
    -- The EmailContent, which has the variables of the template.
    content        json        not null,
    status         text        not null,
    -- The rank of an EmailPriority. The lowest number is sent first.
    priority       integer     not null default 0,
    -- The next attempt of a PENDING email, or the end of the lease of one that is SENDING.
    due_at         timestamptz not null,
    -- A reminder is withdrawn at this time, or earlier if its cause is settled.
    expires_at     timestamptz,
    claim          uuid,
    -- When the request to the provider began. From then on the provider may have sent the email.
    submitted_at   timestamptz,
    attempts       integer     not null default 0,
    last_error     text,
    language       text,
    subject        text,
    -- The text of an email about an order as it was last sent, without its secrets. Rendering it again
    -- would show the present deadline and the present settings.
    sent_text      text,
    message_id     text,
    sent_count     integer     not null default 0,
    awaited        boolean     not null default false, -- order-service waits for the report that it was sent
    sent_at        timestamptz,
    -- When the first attempt was due.
    first_due_at   timestamptz not null,
    created_at     timestamptz not null,
    constraint email_pkey primary key (id),
    constraint email_once_per_cause_and_addressee
        unique nulls not distinct (cause, kind, customer_id, address),
    constraint email_source_is_whole check (num_nulls(source_service, source_version) <> 1),
    constraint email_has_one_addressee check (num_nonnulls(customer_id, address) = 1),
    constraint email_status_is_known check (
        status in ('WAITING_FOR_ADDRESS', 'PENDING', 'SENDING', 'SENT', 'FAILED', 'IN_DOUBT',
                   'WITHDRAWN', 'SUPPRESSED', 'RECIPIENT_DELETED')),
    -- An email in doubt may keep its claim, so that an instance that was only slow can store its result.
    constraint email_sending_is_claimed check (
        case status
            when 'SENDING' then claim is not null
            when 'IN_DOUBT' then true
            else claim is null
        end),
    constraint email_in_doubt_was_submitted check (status <> 'IN_DOUBT' or submitted_at is not null),
    constraint email_sent_has_a_message_id check (status <> 'SENT' or message_id is not null),
    constraint email_suppressed_has_a_reason check (status <> 'SUPPRESSED' or last_error is not null)
) with (autovacuum_vacuum_scale_factor = 0.05, autovacuum_analyze_scale_factor = 0.05, fillfactor = 50);

create index email_due_at on email (priority, due_at) where status in ('PENDING', 'SENDING');
-- Few emails are being sent at any time, whereas email_due_at also has the backlog and all reminders.
create index email_sending on email (due_at) where status = 'SENDING';
create index email_at_rest on email (status, id)
    where status in ('WAITING_FOR_ADDRESS', 'FAILED', 'IN_DOUBT', 'RECIPIENT_DELETED', 'SUPPRESSED', 'WITHDRAWN');
create index email_customer on email (customer_id, created_at);
create index email_address on email (lower(address)) where address is not null;
create index email_awaited on email (id) where awaited;
-- The uptime check reads when the last email was sent.
create index email_sent_at on email (sent_at) where status = 'SENT';
-- The audit reads these two indexes instead of the table.
create index email_sent_again on email (id) where sent_count > 1;
create index email_without_reason on email (id)
    where status in ('FAILED', 'IN_DOUBT', 'SUPPRESSED') and last_error is null;

-- Finds the notices to delete. It leaves out the frequent order emails, which are kept longer.
create index email_notice_age on email (created_at)
    where kind not in ('PAYMENT_REQUEST', 'RESERVED_AFTER_WAIT', 'PAYMENT_REMINDER', 'ORDER_PAID',
                       'PAYMENT_INSTRUCTIONS', 'OFFLINE_PAYMENT_REMINDER', 'INVOICE_ISSUED',
                       'ORDER_SHIPPED', 'ORDER_READY', 'PICKUP_REMINDER', 'ORDER_COLLECTED',
                       'OUT_OF_STOCK', 'ORDER_TIMED_OUT', 'ORDER_CANCELED', 'ORDER_REFUNDED');

-- The recipient of the emails about a guest's order that was claimed, or whose address was corrected.
-- It overrides the customer in a message, which may be older than that change.
create table order_recipient (
    order_id         text        not null, -- text, to match the prefix of email.cause
    order_version    bigint      not null,
    customer_id      uuid        not null,
    customer_version bigint,               -- see email.customer_version
    constraint order_recipient_pkey primary key (order_id)
);

-- The requests of staff to send an email again, with what had become of the email before.
create table email_resend (
    id                  bigint generated always as identity,
    email_id            uuid        not null,
    requested_by        text        not null,
    requested_at        timestamptz not null,
    previous_status     text        not null,
    previous_attempts   integer     not null,
    previous_message_id text,
    previous_error      text,
    constraint email_resend_pkey primary key (id),
    constraint email_resend_email_id_fkey foreign key (email_id) references email (id)
);

create index email_resend_email on email_resend (email_id);

-- The causes that need no reminder any more. They are kept for a while, because the message that
-- settles a cause and the one that asks for its reminder arrive over two topics, in any order.
-- settled_at has no index: the table holds about a day of orders, and is rarely scanned.
create table settled_cause (
    cause      text        not null,
    settled_at timestamptz not null,
    constraint settled_cause_pkey primary key (cause)
);

-- Notices for all administrators. A row waits here until user-service has listed them, and is
-- then replaced by their emails.
create table administrator_notice (
    cause                text primary key,
    kind                 text not null,
    content              json not null,
    former_administrator uuid -- gets the notice as well
);

-- Module sending

-- The rate limit that all instances share: the next time slot that is free.
create table email_rate_limit (
    id           boolean     not null default true,
    next_slot_at timestamptz not null,
    constraint email_rate_limit_pkey primary key (id),
    constraint email_rate_limit_is_one_row check (id)
);

insert into email_rate_limit (next_slot_at) values (clock_timestamp());

-- The emails that EmailQuotaLimiter has counted within a day. A row does not belong to a customer,
-- because deleting an account must not reset it.
create table email_quota (
    holder bytea       not null, -- SHA-256 of a mailbox, or of a customer's id
    emails bigint      not null,
    since  timestamptz not null,
    constraint email_quota_pkey primary key (holder)
);

create index email_quota_since on email_quota (since);

-- Module bounce

-- The addresses that get no emails, because of a permanent bounce or a complaint. The row stays when
-- staff lift the suppression.
create table email_suppression (
    id            uuid        not null,
    address       text        not null,
    cause         text        not null,
    detail        text        not null, -- what the provider reported
    email_id      uuid,                 -- which email it was about, if the provider reported it
    since         timestamptz not null,
    lifted_at     timestamptz,
    lifted_by     text,
    lifted_reason text,
    constraint email_suppression_pkey primary key (id),
    constraint email_suppression_cause_is_known check (cause in ('BOUNCE', 'COMPLAINT')),
    constraint email_suppression_address_is_lower_case check (address = lower(address)),
    constraint email_suppression_lift_is_whole check (
        num_nonnulls(lifted_at, lifted_by, lifted_reason) in (0, 3))
);

create unique index email_suppression_once_in_force on email_suppression (address)
    where lifted_at is null;

-- The messages of Amazon SNS that were handled, so that a replay cannot bring back a lifted
-- suppression.
create table sns_message (
    id          text        not null,
    received_at timestamptz not null,
    constraint sns_message_pkey primary key (id)
);

create index sns_message_received_at on sns_message (received_at);

-- Module order

-- The addresses of staff that get an email for each order that is paid after they were added.
create table new_order_recipient (
    address text        not null, -- in lower case
    since   timestamptz not null,
    constraint new_order_recipient_pkey primary key (address)
);

-- Module restock

-- The last time that each product came back into stock; version 0 means that none is known. The row
-- is also a lock: subscribing after a failed order shares it, and announcing a restock has it alone.
create table restock (
    product_id uuid   not null,
    version    bigint not null,
    title      jsonb, -- by language
    available  integer,
    at         timestamptz,
    constraint restock_pkey primary key (product_id),
    constraint restock_is_whole check (
        num_nonnulls(title, available, at) = case version when 0 then 0 else 3 end)
);

-- The customers who want to be notified when a product is back, and those who have opted out. One row has
-- either state, so that they cannot both be true.
create table restock_subscription (
    product_id  uuid        not null,
    customer_id uuid        not null,
    state       text        not null,
    -- The time of the order that was out of stock. It is null if the customer requested the notice.
    ordered_at  timestamptz,
    since       timestamptz not null,
    emails      integer     not null default 0,
    constraint restock_subscription_pkey primary key (product_id, customer_id),
    constraint restock_subscription_state_is_known check (state in ('SUBSCRIBED', 'OPTED_OUT'))
);

create index restock_subscription_customer on restock_subscription (customer_id);

-- Module reminder

-- The releases whose customers may have to be reminded, or notified of a cancellation. A row has
-- what that email needs even if the release is deleted, and goes when the release is over.
create table tracked_release (
    id           uuid        not null,
    name         text        not null,
    product_ids  uuid[]      not null,
    last_opening timestamptz not null, -- when it opens to all customers
    openings     json        not null,
    constraint tracked_release_pkey primary key (id)
);

-- The customers who have pressed "Remind me".
create table release_reminder (
    release_id  uuid        not null,
    customer_id uuid        not null,
    -- The time of the request, and the customer's grade then, decide which tier it is for.
    since       timestamptz not null,
    grade       text        not null,
    -- The openings of the release at the time of the request.
    openings    json        not null,
    constraint release_reminder_pkey primary key (release_id, customer_id),
    constraint release_reminder_release_id_fkey
        foreign key (release_id) references tracked_release (id) on delete cascade
);

create index release_reminder_customer on release_reminder (customer_id);

-- The releases that are about to open or are being paid. The shop is scaled by them.
create table expected_peak (
    release_id uuid        not null,
    customers  bigint      not null, -- how many wanted to be notified of the release
    ends_at    timestamptz not null,
    constraint expected_peak_pkey primary key (release_id)
);

-- Module announcement

-- What the merchant announces to customers who have agreed to marketing. Its emails are rows of email with
-- the cause '<id>/announcement'.
create table announcement (
    id            uuid        not null,
    draft         jsonb       not null, -- what the merchant has written and chosen
    status        text        not null,
    send_at       timestamptz,
    stop_reason   text,
    due_at        timestamptz,          -- the next step of the sending; null if there is none
    content       jsonb,                -- of the emails that are written so far
    written_until uuid,                 -- emails are written in the order of the customers' ids
    all_written   boolean     not null,
    recipients    integer     not null,
    sent          integer     not null,
    waiting       integer     not null,
    changed_by    text        not null,
    constraint announcement_pkey primary key (id),
    constraint announcement_status_is_known check (
        status in ('DRAFT', 'SCHEDULED', 'SENDING', 'SENT', 'STOPPED')),
    constraint announcement_has_its_time check ((status = 'DRAFT') = (send_at is null)),
    constraint announcement_stopped_has_a_reason check ((status = 'STOPPED') = (stop_reason is not null))
);

create index announcement_due_at on announcement (due_at) where due_at is not null;

-- The sales whose times an announcement has named. A row goes when its sale is over.
create table announced_sale (
    id      uuid    not null,
    content json    not null,           -- an email with the sale as it was last seen
    moves   integer not null default 0, -- how often its times have changed
    checked boolean not null,           -- false if emails may have been sent since the last comparison
    constraint announced_sale_pkey primary key (id)
);

-- Module alert

-- An alert rule whose condition holds in a service (ADR 125). The row is deleted when the condition ends.
create table alert (
    name         text        not null,
    service      text        not null,
    active_since timestamptz not null,
    last_seen_at timestamptz not null,
    -- Null while the alert is pending. All firing rows of a rule have the same value.
    firing_since timestamptz,
    constraint alert_pkey primary key (name, service)
);

-- Module webhook

-- The URL of an integration that is notified of what happens in the shop (ADR 90).
create table webhook_endpoint (
    id              uuid        primary key,
    name            text        not null,
    url             text        not null,
    topics          text[]      not null,
    active          boolean     not null,
    created_at      timestamptz not null,
    secret          text        not null, -- encrypted, as is the previous one
    previous_secret text,
    previous_until  timestamptz, -- until then, the previous secret signs as well
    failures        integer     not null default 0, -- consecutive failed requests
    failing_since   timestamptz, -- the first of those requests
    reported_at     timestamptz not null default 'epoch', -- the last email about failures
    last_result     text,
    paused_until    timestamptz not null default 'epoch',
    leased_until    timestamptz not null default 'epoch'
);

-- One event for one endpoint. There is no foreign key, so that a consumer never waits for the row
-- of an endpoint. The deliveries of a deleted endpoint are removed when they are old.
create table webhook_delivery (
    endpoint_id  uuid        not null,
    id           uuid        not null, -- derived from the event's cause, and sent as webhook-id
    seq          bigint      generated always as identity,
    type         text        not null,
    body         text        not null,
    status       text        not null default 'PENDING',
    created_at   timestamptz not null,
    queued_at    timestamptz not null, -- later than created_at if staff have sent it again
    due_at       timestamptz not null,
    attempts     integer     not null default 0, -- since queued_at
    attempted_at timestamptz,
    last_result  text,
    http_status  integer,
    constraint webhook_delivery_pkey primary key (endpoint_id, id),
    constraint webhook_delivery_status_is_known check (status in ('PENDING', 'DELIVERED', 'FAILED'))
);
create index webhook_delivery_listed on webhook_delivery (endpoint_id, seq);
create index webhook_delivery_pending on webhook_delivery (endpoint_id, attempts, due_at, seq)
    where status = 'PENDING';
-- Lists and resends failed deliveries without reading the successful ones.
create index webhook_delivery_failed on webhook_delivery (endpoint_id, seq)
    where status = 'FAILED';

-- The wines and the sales as they were last seen.
create table webhook_snapshot (
    topic  text        primary key,
    states text,       -- one line of JSON for each; null while no endpoint wants the topic
    due_at timestamptz not null default 'epoch'
);
insert into webhook_snapshot (topic) values ('STOCK'), ('SALES');
