-- The tables of pools. The admission logs and the lots' hashes follow from values that stay as they are.

-- Converts the name of a counter.
create function format_1.counter(code text) returns text
language sql immutable
return case code when 'refused' then 'rejected' when 'givenBack' then 'returned' else code end;

insert into pool (pool_id, has_waitlist, rate, opens_at, closes_at, state, pause_reason, epoch)
select pool_id, has_queue, rate, opens_at, closes_at, state, pause_reason, epoch from format_1.pool;

insert into pool_item (item_id, pool_id, item, quantity, taken, overdrawn, per_person, state)
select item_id, pool_id, item, quantity, taken, overdrawn, per_person, state from format_1.pool_item;

insert into admission (pool_id, item, ticket, person, reference, request, quantity, state, number,
    from_waitlist, arrived_at, admitted_at, ended_at, code, unsynced_epoch, up_to, released_units,
    synced_released_units)
select pool_id, item, ticket, person, reference, request, quantity,
    case state when 'WAITING' then 'WAITLISTED' when 'REFUSED' then 'REJECTED' else state end, number,
    from_queue, arrived_at, admitted_at, ended_at, format_1.counter(code), untold_epoch, up_to, given_back,
    told_back
from format_1.place;

insert into pool_second (pool_id, at, code, count)
select pool_id, at, format_1.counter(code), count from format_1.pool_second;

insert into pool_total (pool_id, code, count)
select pool_id, format_1.counter(code), count from format_1.pool_total;

insert into account_deletion (person, due_at) select person, due_at from format_1.departure;

insert into lottery (pool_id, secret) select pool_id, secret from format_1.lottery;

insert into lot (pool_id, person, draw_at, hash, items, reference, state, arrival, epoch, version)
select pool_id, person, draw_at, hash, items, reference, state, replace(arrival, '"kept":', '"holdbacks":'),
    epoch, version
from format_1.lot;
