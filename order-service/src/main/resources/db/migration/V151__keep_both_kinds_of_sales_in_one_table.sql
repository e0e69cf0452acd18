-- Releases, allocations and their cancellations become rows of one table. Older versions cannot run
-- on it: stop all instances of order-service before this migration (docs/operations.md).
alter table sale_event rename to sale;
alter table sale rename column allotments to requests;

-- A planned release had a second due time for its earmark, and might not have asked for one.
update sale
set due_at = case requests when 0 then now() else least(due_at, earmark_at) end,
    requests = greatest(requests, 1)
where status = 'SCHEDULED';
drop index sale_event_without_earmark, sale_event_due_at;

alter table sale
    drop column earmark_at,
    add column kind                 text    not null default 'RELEASE',
    add column leftover             text    not null default 'SALE',
    add column transfer_to          uuid    references sale (id), -- the release that gets the rest
    add column grows_to             integer,     -- a larger quantity that was requested
    add column offered_at           timestamptz, -- when an allocation sent its offers
    add column reminded             boolean not null default false,
    add column ticket               bigint  not null default 0, -- of its last notice to a customer
    add column cancellation_message text,
    add column cancelled_at         timestamptz,
    add column told_until           uuid,        -- customers are told in the order of their ids
    add column told                 integer not null default 0,
    add column cancellation_due_at  timestamptz, -- null once the cancellation is finished
    drop constraint sale_event_status_is_known,
    drop constraint sale_event_ends_after_it_starts,
    add constraint sale_kind_is_known check (kind in ('RELEASE', 'ALLOCATION')),
    add constraint sale_status_is_known check (status in
        ('SCHEDULED', 'ALLOTTING', 'OPEN', 'CLOSING', 'SETTLED', 'KEPT', 'RETURNING', 'CLOSED')),
    -- An allocation that is closed before its start begins and ends at that moment.
    add constraint sale_times_are_in_order check (opens_at <= starts_at
        and (starts_at < ends_at or kind = 'ALLOCATION' and starts_at = ends_at)),
    add constraint sale_transfer_names_a_release
        check ((leftover = 'RELEASE') = (transfer_to is not null)),
    add constraint sale_cancellation_is_whole
        check ((cancelled_at is null) = (cancellation_message is null));

create index sale_due on sale (least(due_at, cancellation_due_at))
    where least(due_at, cancellation_due_at) is not null;

update sale
set cancellation_message = message, cancelled_at = requested_at, told_until = call_off.told_until,
    told = call_off.told, cancellation_due_at = call_off.due_at
from event_call_off call_off
where call_off.event_id = sale.id;
drop table event_call_off;

insert into sale (
    id, kind, name, product_id, quantity, price, starts_at, opens_at, ends_at, per_customer,
    waiting_line, payment_window_seconds, leftover, transfer_to, status, requests, grows_to,
    available, offered_at, reminded, ticket, due_at, created_at, deleted_at)
select id, 'ALLOCATION', name, product_id, quantity, price, starts_at, starts_at, ends_at, 1,
       false, payment_seconds, leftover, release_id,
       case status when 'SHORT' then 'SCHEDULED' when 'SCHEDULED' then 'OPEN'
                   when 'GRANTING' then 'SETTLED' else status end,
       requests, grows_to, case when status in ('SHORT', 'ALLOTTING') then available end,
       opened_at, reminded, logged, due_at,
       coalesce((select min(at) from allocation_log where allocation_id = allocation.id), now()),
       deleted_at
from allocation;
drop table allocation cascade;

alter table allocation_share add constraint allocation_share_of_a_sale
    foreign key (allocation_id) references sale (id);
alter table allocation_log add constraint allocation_log_of_a_sale
    foreign key (allocation_id) references sale (id);

-- Customers take their shares at the same time, so the entries no longer count themselves in the
-- allocation's row. The numbers only give their order, and have gaps.
create sequence allocation_log_number owned by allocation_log.number;
select setval('allocation_log_number', coalesce(max(number), 1)) from allocation_log;
alter table allocation_log alter column number set default nextval('allocation_log_number');
create index allocation_log_customer on allocation_log (allocation_id, customer_id);
