-- Only this service ends an unpaid order, so a deadline moves without a request to product-service (ADR 4).
alter table customer_order
    add column extensions           integer not null default 0, -- that the customer has asked for
    add column retry_seconds        bigint  not null default 0, -- added because attempts to pay were turned away
    add column is_delayed_by_outage boolean not null default false,
    add column email_awaited_since  timestamptz; -- until the email that starts its payment window is sent

update customer_order
set extensions = least(requested.granted, 10),
    payment_due_at = requested.due,
    due_at = case when status = 'NOTPAYED' and due_at >= payment_due_at then requested.due else due_at end
from (select order_id, granted,
             greatest(unpaid.payment_due_at,
                      case when extension.status = 'REQUESTED' then extension.payment_due_at end) as due
      from payment_extension extension
      join customer_order unpaid on unpaid.id = extension.order_id
      where unpaid.status in ('NOTPAYED', 'PAYING')) as requested
where id = requested.order_id;

drop table payment_extension;

update customer_order
set email_awaited_since = placed_at
where origin = 'BALLOT' and status in ('NOTPAYED', 'PAYING') and notified_at is null;
