-- Releases, allocations and ballots.

insert into sale (
    id, kind, name, product_id, quantity, price, starts_at, ends_at, payment_window_seconds,
    payment_methods, leftover, target_release_id, target_release_item_id,
    offer_id, item_position, minimum_bottles, ballot_terms,
    per_customer, has_waitlist, arrivals_per_second, tiers, lottery_seconds, confirmed_before, bought_before, reviewed,
    offer_message, offered_at, offers_count_from, reminded,
    status, opens_at, ticket, due_at, created_at, deleted_at,
    wine_title, unit_ml, requests, available, grows_to, returned, written_off, written_off_at, write_off_reason,
    pos_taken, pos_shortfall, shrinkage_confirmed,
    cancelled_at, cancellation_message, notified_until, notified, cancellation_due_at)
select
    id, kind, name, product_id, quantity, price, starts_at, ends_at, payment_window_seconds,
    format_1.offered_methods(ways_to_pay), leftover, transfer_offer, transfer_to,
    offer_id, item_position, minimum_bottles, ballot_terms,
    per_customer, waiting_line, arrivals_per_second, tiers, lottery_seconds, confirmed_before, bought_before, reviewed,
    offer_message, offered_at, offers_count_from, reminded,
    status, opens_at, ticket, due_at, created_at, deleted_at,
    wine_title, unit_ml, requests, available, grows_to, given_back, written_off, written_off_at, write_off_reason,
    counter_taken, counter_lacking, shrinkage_confirmed,
    cancelled_at, cancellation_message, told_until, told, cancellation_due_at
from format_1.sale;

insert into sale_story (offer_id, words, picture) select offer_id, words, picture from format_1.sale_story;

insert into staff_decision (id, offer_id, customer_id) select id, offer_id, member_id from format_1.sale_decision;

-- Releases

insert into sale_entry (id, sale_id, customer_id, outcome, order_id, number, decided_at)
select id, sale_id, customer_id,
    case outcome when 'WAITING' then 'WAITLISTED'
                 when 'EVENT_NOT_OPEN' then 'SALE_NOT_OPEN'
                 when 'EVENT_CLOSED' then 'SALE_CLOSED'
                 else outcome end,
    order_id, number, decided_at
from format_1.sale_entry;

insert into allocation_request (id, sale_id, customer_id, quantity, requested_at, granted, order_id, considered)
select id, sale_id, customer_id, quantity, wished_at, granted, order_id, considered from format_1.wish;

insert into order_review (order_id, sale_id, customer_id, mailbox_hash, phone_hash, address_hash, card_hash,
    is_card_known, paid, due_at, revision, cleared_by, created_at)
select order_id, sale_id, customer_id, mailbox, phone, address, card,
    card_is_known, paid, due_at, revision, cleared_by, created_at
from format_1.order_review;

-- Allocations

insert into allocation_share (allocation_id, customer_id, position, quantity, requested, declined, removed)
select allocation_id, customer_id, position, quantity, wished, declined, removed from format_1.allocation_share;

insert into allocation_log (allocation_id, number, at, action, customer_id, quantity, order_id, request_key, staff)
overriding system value
select allocation_id, number, at,
    case action when 'WISHED' then 'REQUESTED' when 'GIVEN' then 'GRANTED_MANUALLY' else action end,
    customer_id, quantity, order_id, request_key, staff
from format_1.allocation_log;

select setval(pg_get_serial_sequence('allocation_log', 'number'), max(number)) from allocation_log;

-- Ballots. The published files are copied unchanged, and so are the hashes and the receipt in a ballot's
-- progress.

create function format_1.ballot_step(step text) returns text
language sql immutable
return case step when 'TELLING' then 'NOTIFYING' else step end;

create function format_1.outcome_file(file jsonb) returns jsonb
language sql immutable strict
return file || (select jsonb_build_object(
                    'wines', jsonb_agg(format_1.renamed(wine, 'soldAtCounter', 'soldAtPos') order by position))
                from jsonb_array_elements(file -> 'wines') with ordinality as element (wine, position));

insert into ballot (offer_id, progress, outcomes, step, due_at, list_closed_at)
select offer_id,
    format_1.renamed(progress, 'unwanted', 'unallocatable')
        || jsonb_build_object('step', format_1.ballot_step(progress ->> 'step')),
    format_1.outcome_file(outcomes), format_1.ballot_step(step), due_at, list_closed_at
from format_1.ballot;

insert into ballot_file (offer_id, file, part, lines) select offer_id, file, part, lines from format_1.ballot_file;

-- An entry counts as excluded if it has a time of exclusion, which 1.0.0 neither stored nor cleared.
insert into ballot_entry (offer_id, customer_id, person, units, accepts_fewer, mailbox_hash, excluded_by,
    excluded_at, exclusion_reason, withdrawn, entered_at)
select offer_id, customer_id, person, units, accepts_fewer, mailbox, excluded_by,
    case when excluded_by is not null then coalesce(excluded_at, entered_at) end,
    case when excluded_by is not null then exclusion_reason end, withdrawn, entered_at
from format_1.ballot_entry;

insert into ballot_lot (offer_id, sale_id, score, customer_id, units, accepts_fewer, place, won, granted, passed,
    outcome, order_id)
select offer_id, sale_id, score, customer_id, units, accepts_fewer, place, won, granted, passed,
    format_1.removed_units(outcome), order_id
from format_1.ballot_lot;

insert into won_order_change (offer_id) select offer_id from format_1.won_order_change;

-- Staff involvement marks the outcomes that are yet to be published. Format 1 derives a part of it from
-- staff_action, and never marks a payment. A published line cannot be marked afterwards, so nothing may
-- count against a published payment: the rows of its order have no further use, and its outcome dates
-- from before those of its customer.
create view format_1.published_as_paid as
select order_id from format_1.ballot_lot where outcome ->> 'stage' = 'PAID';

insert into staff_involvement (subject_id, at)
select subject_id, at
from (select subject_id, at from format_1.staff_involvement
      union
      select order_id, at from format_1.staff_action join format_1.ballot_lot using (order_id)
      where outcome ->> 'stage' = 'ORDERED' and (outcome ->> 'held')::integer > 0) as involved
where not exists (select from format_1.published_as_paid where order_id = subject_id);

alter table customer_order disable trigger user;

update customer_order set outcome_at = won_order.staff_involved_at
from won_order
where won_order.id = customer_order.id and won_order.staff_involved_at is not null
  and customer_order.id in (select order_id from format_1.published_as_paid);

alter table customer_order enable trigger user;
