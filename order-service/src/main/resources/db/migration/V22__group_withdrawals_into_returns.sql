-- A withdrawal is a line of a return. An order has at most one return that awaits bottles.
alter table withdrawal
    add column return_id uuid,
    add column waived bigint not null default 0; -- what was deferred for units that never arrived

-- The rows of one request have the same time. All requests that await bottles become one return.
with request as (
    select order_id, requested_at, min(id::text) as first_id,
           bool_or(status = 'REQUESTED' or refunded_in_advance) as is_open
    from withdrawal
    group by order_id, requested_at)
update withdrawal
set return_id = grouped.return_id::uuid
from (select order_id, requested_at,
             case when is_open then min(first_id) over (partition by order_id, is_open)
                  else first_id end as return_id
      from request) as grouped
where grouped.order_id = withdrawal.order_id and grouped.requested_at = withdrawal.requested_at;

alter table withdrawal alter column return_id set not null;
