-- Sagas, their logs and the audit's findings.
--
-- Not copied: early_reply is empty, a saga's customer_id is in its order_placed, and the command IDs of
-- saga_log follow from the order, the step and the direction.

create function format_1.cancel_reason(reason text) returns text
language sql immutable
return case reason when 'COUPON_REJECTED' then 'PROMO_CODE_REJECTED' when 'SOLD_AT_COUNTER' then 'SOLD_AT_POS'
    else reason end;

create function format_1.step(step text) returns text
language sql immutable
return case step when 'reduce-stock' then 'adjust-hold' when 'restate-lost-event' then 'republish-lost-event'
    else step end;

-- Replaces one value of a key in a JSON object.
create function format_1.revalued(object jsonb, key text, old_value text, new_value text) returns jsonb
language sql immutable
return case when object ->> key = old_value then object || jsonb_build_object(key, new_value) else object end;

create function format_1.with_cancel_reason(object jsonb) returns jsonb
language sql immutable
return format_1.revalued(object, 'reason', object ->> 'reason', format_1.cancel_reason(object ->> 'reason'));

create function format_1.order_placed(event jsonb) returns jsonb
language sql immutable
return format_1.revalued(
    format_1.renamed(format_1.renamed(event, 'couponCode', 'promoCode'), 'reservationWindow', 'unattendedPaymentWindow'),
    'whenOutOfStock', 'RESERVE', 'BACKORDER');

create function format_1.reservation(data jsonb) returns jsonb
language sql immutable
return format_1.renamed(nullif(data -> 'reservation', 'null'), 'fromQueue', 'fromBackorder');

create function format_1.saga_data(data jsonb) returns jsonb
language sql immutable
return format_1.renamed(format_1.renamed(data - 'reservation', 'answered', 'lastRepliedCommand'),
                        'couponMinimum', 'promoCodeMinimum')
    || jsonb_strip_nulls(jsonb_build_object('cancellation', format_1.with_cancel_reason(format_1.revalued(
           format_1.renamed(data -> 'cancellation', 'couponProblem', 'promoCodeProblem'),
           'promoCodeProblem', 'NOT_YOURS', 'NOT_OWNER'))));

create function format_1.message_type(type text) returns text
language sql immutable
return case type
    when 'WayToPayChosen' then 'PaymentMethodChosen'
    when 'MoneyRecorded' then 'OfflinePaymentRecorded'
    when 'OrderReduced' then 'OrderAdjusted'
    when 'ShipmentWithdrawn' then 'ShipmentUndone'
    when 'DeliveryWithdrawn' then 'DeliveryUndone'
    when 'ReadinessWithdrawn' then 'ReadinessUndone'
    when 'StoreMoved' then 'PickupStoreRelocated'
    when 'StockAwaited' then 'StockBackordered'
    when 'StockReduced' then 'HoldAdjusted'
    when 'StockLost' then 'StockCommitRejected'
    when 'StockTaken' then 'StockSoldAtPos'
    else type end;

-- A logged message may lack the lines of its payment request, which the timeline does not show.
create function format_1.message(type text, message jsonb) returns jsonb
language sql immutable
return case type
    when 'OrderPlaced' then format_1.order_placed(message)
    when 'WayToPayChosen' then '{"lines": []}' || jsonb_strip_nulls(format_1.renamed(message, 'way', 'method'))
    when 'PaymentRequestRevised' then '{"lines": [], "discount": 0}' || format_1.renamed(message, 'way', 'method')
    when 'MoneyRecorded' then format_1.revalued(message, 'kind', 'GIVEN_BACK', 'REPAID')
    when 'OrderPaid' then format_1.renamed(message, 'again', 'repeated')
    when 'OrderCancelRequested' then format_1.with_cancel_reason(message)
    when 'OrderReduced' then format_1.renamed(
        format_1.renamed(format_1.renamed(message, 'left', 'remaining'), 'reducedAt', 'adjustedAt'),
        'couponLapsed', 'promoCodeLapsed')
    when 'WithdrawalEnded' then format_1.renamed(message, 'refused', 'rejected')
    when 'StockReserved' then format_1.renamed(message, 'fromQueue', 'fromBackorder')
    when 'StockRejected' then format_1.with_cancel_reason(message)
    when 'StockReduced' then message
        || jsonb_build_object('commandId', replace(message ->> 'commandId', '/reduce-stock/', '/adjust-hold/'))
    when 'CouponRejected' then format_1.revalued(message, 'problem', 'NOT_YOURS', 'NOT_OWNER')
    else message end - 'orderId';

insert into saga_order (order_id, order_placed)
select order_id, format_1.order_placed(order_placed) from format_1.saga;

-- The BRIN indexes need the rows in the order of time.
insert into saga (order_id, created_at, definition_version, reservation, updated_at, order_version, version,
    due_at, ended_at, attempts, paused, state, reason, data)
select order_id, created_at, definition_version, format_1.reservation(data), updated_at, order_version, version,
    due_at, ended_at, attempts, paused, state, format_1.cancel_reason(reason), format_1.saga_data(data)
from format_1.saga order by updated_at;

-- Each outcome keeps its own row.
insert into saga_log (id, order_id, at, kind, state, step, direction, attempt, reason, note, actor,
    message_type, message, sent_step, sent_direction, sent_outcome)
overriding system value
select id, order_id, at, kind, state, format_1.step(step), direction, attempt, format_1.cancel_reason(reason),
    note, actor, format_1.message_type(message_type), format_1.message(message_type, message),
    sent_step, sent_direction, false
from format_1.saga_log;

-- Archived entries have IDs, too.
select setval(pg_get_serial_sequence('saga_log', 'id'), nextval(pg_get_serial_sequence('format_1.saga_log', 'id')));

insert into archived_saga (order_id, definition_version, state, reason, order_version, version, order_placed,
    reservation, data, created_at, updated_at, ended_at, timeline)
select order_id, definition_version, state, format_1.cancel_reason(reason), order_version, version,
    format_1.order_placed(order_placed), format_1.reservation(data), format_1.saga_data(data),
    created_at, updated_at, ended_at,
    (select coalesce(jsonb_agg(jsonb_strip_nulls(format_1.with_cancel_reason(entry) || jsonb_build_object(
                'step', format_1.step(entry ->> 'step'),
                'message_type', format_1.message_type(entry ->> 'message_type'),
                'message', format_1.message(entry ->> 'message_type', entry -> 'message'),
                'sent_outcome', false)) order by position), '[]')
     from jsonb_array_elements(timeline) with ordinality as logged (entry, position))
from format_1.archived_saga;

insert into lost_saga (order_id, order_placed)
select order_id, format_1.order_placed(order_placed) from format_1.lost_saga;

create function format_1.audit_rule(rule text) returns text
language sql immutable
return case rule
    when 'QUEUE_IS_COUNTED' then 'BACKORDERS_ARE_COUNTED'
    when 'REDUCTION_IS_SETTLED' then 'ADJUSTMENT_IS_SETTLED'
    else regexp_replace(
        replace(replace(replace(rule, 'MEMBER', 'USER'), '_IS_COPIED', '_IS_IN_SYNC'), '_ANSWERS', '_RESPONDS'),
        '(^|_)MAIL', '\1EMAIL') end;

-- Without checked_until, the next audit checks everything, and so finds any message that Kafka still had.
update shop_audit set ran_at = (select ran_at from format_1.shop_audit);

insert into shop_audit_check (position, rule, holds, detail)
select position, format_1.audit_rule(rule), holds, detail from format_1.shop_audit_check;

insert into audit_finding (id, rule, subject, detail, found_at, acknowledged_at, acknowledged_by, reason,
    repaired_at, repaired_by, repair, resolved_at)
select id, format_1.audit_rule(rule), subject, detail, found_at, acknowledged_at, acknowledged_by, reason,
    repaired_at, repaired_by,
    replace(replace(replace(replace(repair, 'REPEAT_ALLOTMENT', 'RETRY_ALLOTMENT'), 'PUBLISH_MEMBER', 'PUBLISH_USER'),
        'DELETE_ACCOUNT_AGAIN', 'REAPPLY_ACCOUNT_DELETION'), 'WRITE_MISSING_MAILS', 'WRITE_MISSING_EMAILS'),
    resolved_at
from format_1.audit_finding;
