-- Copies the recipients and emails of notification-service from format 1.
--
-- Not copied: mail_pace and dead_letter_digest, which hold only the time of a next step.

create function format_1.email_kind(kind text) returns text language sql immutable
    return case kind
        when 'DEAD_LETTERS' then 'ALERT'
        when 'DIRECT_PAYMENT_REMINDER' then 'OFFLINE_PAYMENT_REMINDER'
        when 'EVENT_CALLED_OFF' then 'SALE_CANCELLED'
        when 'MONEY_RECORDED' then 'OFFLINE_PAYMENT_RECORDED'
        when 'ORDER_ACCEPTED' then 'PAYMENT_REQUEST'
        when 'QUEUE_CLOSED' then 'WAITLIST_CLOSED'
        when 'QUEUE_JOINED' then 'WAIT_STARTED'
        when 'READINESS_WITHDRAWN' then 'READINESS_UNDONE'
        when 'RESERVATION_SERVED' then 'RESERVED_AFTER_WAIT'
        when 'SHIPMENT_WITHDRAWN' then 'SHIPMENT_UNDONE'
        when 'STORE_MOVED' then 'PICKUP_STORE_RELOCATED'
        when 'TEST_MAIL' then 'TEST_EMAIL'
        when 'WISH_NOT_GRANTED' then 'ALLOCATION_REQUEST_NOT_GRANTED'
        else kind
    end;

-- The cause is the deduplication key: if it differed from today's, the email could be written again.
create function format_1.email_cause(cause text) returns text language sql immutable
    return replace(replace(replace(cause,
        '/queue/', '/notice/'),
        '/SECOND_FACTOR_RESET/', '/TWO_FACTOR_RESET/'),
        'test-mail', 'test-email');

-- Returns null if the content needs no change. The kind is the old one.
create function format_1.changed_content(kind text, facts jsonb) returns jsonb language sql stable
    return case
        when kind in ('ORDER_ACCEPTED', 'RESERVATION_SERVED') then
            (facts - '{couponCode,couponLost,queued,timeToPay}'::text[])
                || jsonb_build_object('promoCode', facts -> 'couponCode', 'reservedAfterWait', facts -> 'queued')
        when kind = 'ORDER_CANCELED' then
            (facts - 'couponProblem') || jsonb_build_object(
                'promoCodeProblem', replace(facts ->> 'couponProblem', 'NOT_YOURS', 'NOT_OWNER'),
                'reason', case facts ->> 'reason'
                              when 'COUPON_REJECTED' then 'PROMO_CODE_REJECTED'
                              when 'SOLD_AT_COUNTER' then 'SOLD_AT_POS'
                              else facts ->> 'reason'
                          end)
        when kind = 'PAYMENT_INSTRUCTIONS' and facts ->> 'lines' is null then facts || '{"lines": []}'
        when kind = 'PAYMENT_REQUEST_REVISED' then format_1.renamed(facts, 'way', 'method')
        when kind = 'MONEY_RECORDED' then format_1.renamed(facts, 'givenBack', 'refunded')
        when kind = 'WITHDRAWAL_CONFIRMED' then format_1.renamed(facts, 'fault', 'defect')
        when kind = 'WITHDRAWAL_ENDED' then format_1.renamed(facts, 'refused', 'rejected')
        when kind = 'PASSWORD_RESET' then facts || '{"first": false}'
        when kind = 'WEBHOOK_FAILING' then format_1.renamed(facts, 'program', 'integration')
        when kind = 'SECURITY_NOTICE' and facts ->> 'change' = 'SECOND_FACTOR_RESET' then
            facts || '{"change": "TWO_FACTOR_RESET"}'
        when kind = 'DEAD_LETTERS' then (
            select jsonb_build_object(
                'alertName', 'DeadLettersWaiting',
                'summary', jsonb_build_object('en', 'Messages that could not be processed: ' || (facts ->> 'total')),
                'services', jsonb_agg(distinct waiting -> 'service'),
                'since', min(waiting ->> 'oldestAt'),
                'resolved', false)
            from jsonb_array_elements(facts -> 'waiting') as waiting)
        when facts ->> 'path' like '/events/%' then
            facts || jsonb_build_object('path', replace(facts ->> 'path', '/events/', '/sales/'))
    end;

-- No customer is a guest: those of format 1 are accounts without a password.
insert into customer (id, version, email, name, locale, deleted, groups, unclaimed, unconfirmed, marketing_consent_at,
                      unsubscribe_token, consent_renewal_at, marketing_opted_out, minor)
select id, version, email, name, locale, has_left, groups, unclaimed, unconfirmed, advertising_consent_at,
       unsubscribe_token, consent_renewal_at, refuses_advertising, minor
from format_1.customer;

-- An email that a stopped instance had claimed is due again, or in doubt if the provider may have it.
update format_1.mail
set status = case when handed_at is null then 'PENDING'
                  when (select has_left from format_1.customer where id = customer_id) then 'RECIPIENT_LEFT'
                  else 'IN_DOUBT' end,
    claim = null,
    last_error = case when handed_at is null then last_error
                      else 'the sending instance stopped during the call to the provider' end
where status = 'SENDING';

-- AlertJob reports the dead letters that still wait.
update format_1.mail set status = 'WITHDRAWN' where kind = 'DEAD_LETTERS' and status = 'PENDING';

-- An email in doubt is sent again if it was submitted within the last day, unless it is marketing. Format 1 left that
-- decision to staff, so these are backdated. An announcement keeps its time, by which its corrections are ordered.
insert into email (id, kind, cause, source_service, source_version, customer_id, address, content,
                   status, priority, due_at, expires_at, claim, submitted_at, attempts, last_error,
                   language, subject, sent_text, message_id, sent_count, awaited, sent_at, first_due_at, created_at)
select id, format_1.email_kind(kind), format_1.email_cause(cause), told_by, told_version, customer_id, address,
       coalesce(format_1.changed_content(kind, parsed.content)::json, facts),
       replace(status, 'RECIPIENT_LEFT', 'RECIPIENT_DELETED'), priority, due_at, expires_at, claim,
       case when status <> 'IN_DOUBT' then null
            when kind = 'ANNOUNCEMENT' then handed_at
            else least(handed_at, now() - interval '2 days') end,
       attempts, last_error,
       language, subject, sent_text, message_id, sent_count, awaited, sent_at, asked_at, created_at
from format_1.mail
cross join lateral (select facts::jsonb offset 0) as parsed (content);

insert into email_resend (id, email_id, requested_by, requested_at, previous_status, previous_attempts,
                          previous_message_id, previous_error)
overriding system value
select id, mail_id, requested_by, requested_at, previous_status, previous_attempts, previous_message_id,
       previous_error
from format_1.mail_resend;

select setval(pg_get_serial_sequence('email_resend', 'id'), max(id)) from email_resend;

insert into settled_cause (cause, settled_at)
select cause, settled_at from format_1.settled_cause;

insert into administrator_notice (cause, kind, content, former_administrator)
select format_1.email_cause(cause), kind,
       coalesce(format_1.changed_content(kind, facts::jsonb)::json, facts), former_administrator
from format_1.administrator_notice;

insert into email_quota (holder, emails, since)
select holder, mails, since from format_1.mail_allowance;

insert into email_suppression (id, address, cause, detail, email_id, since, lifted_at, lifted_by, lifted_reason)
select id, address, cause, detail, mail_id, since, lifted_at, lifted_by, lifted_reason from format_1.mail_suppression;

insert into sns_message (id, received_at)
select id, received_at from format_1.sns_message;

insert into new_order_recipient (address, since)
select address, since from format_1.new_order_recipient;
