-- Copies the webhooks of notification-service from format 1.

-- Renames the types, values and fields in JSON that an endpoint gets. It edits the text, because SnapshotJob compares
-- a sale's JSON as text. The patterns cannot match inside a string, whose quotes are escaped.
create function format_1.webhook_json(old_json text) returns text language sql immutable
    return replace(replace(replace(replace(replace(old_json,
        '"type":"order.waiting"', '"type":"order.backordered"'),
        '"type":"order.accepted"', '"type":"order.payment_requested"'),
        '"reason":"COUPON_REJECTED"', '"reason":"PROMO_CODE_REJECTED"'),
        '"reason":"SOLD_AT_COUNTER"', '"reason":"SOLD_AT_POS"'),
        ',"calledOff":', ',"cancellationMessage":');

insert into webhook_endpoint (id, name, url, topics, active, created_at, secret, previous_secret, previous_until,
                              failures, failing_since, reported_at, last_result, paused_until, leased_until)
select id, name, url, topics, active, created_at, secret, previous_secret, previous_until,
       failures, failing_since, reported_at, replace(last_result, 'REFUSED', 'REJECTED'), paused_until, leased_until
from format_1.webhook_endpoint;

-- Delivered events are converted too, because staff can send them again.
insert into webhook_delivery (endpoint_id, id, seq, type, body, status, created_at, queued_at, due_at,
                              attempts, attempted_at, last_result, http_status)
overriding system value
select endpoint_id, id, seq,
       case type
           when 'order.waiting' then 'order.backordered'
           when 'order.accepted' then 'order.payment_requested'
           else type
       end,
       format_1.webhook_json(body), status, created_at, queued_at, due_at,
       attempts, attempted_at, replace(last_result, 'REFUSED', 'REJECTED'), http_status
from format_1.webhook_delivery;

select setval(pg_get_serial_sequence('webhook_delivery', 'seq'), max(seq)) from webhook_delivery;

update webhook_snapshot
set states = format_1.webhook_json(old_snapshot.states), due_at = old_snapshot.due_at
from format_1.webhook_snapshot old_snapshot
where old_snapshot.topic = webhook_snapshot.topic;
