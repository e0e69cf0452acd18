-- Invoices are legal records: their content and their PDF are copied unchanged. The customer of an
-- invoice or a billing address is that of its order.

insert into invoice_series (name, last_number) select name, last_number from format_1.invoice_series;

insert into invoice (id, position, series, number_in_series, number, kind, reason, corrects, order_id, booking,
    buyer_changed_at, total, vat, test, missing_letters, issued_at, issued_on, kept_until, erased_at, content, pdf)
overriding system value
select id, position, series, number_in_series, number, kind, reason, corrects, order_id, booking,
    buyer_changed_at, total, vat, test, missing_letters, issued_at, issued_on, kept_until, erased_at, content, pdf
from format_1.invoice;

select setval(pg_get_serial_sequence('invoice', 'position'), max(position)) from invoice;

insert into billing_address (order_id, address, changed_at)
select order_id, address, changed_at from format_1.billing_address;

update invoice_cursor set change_number = stored.change_number
from format_1.invoice_cursor as stored
where stored.test = invoice_cursor.test;

-- A request number only distinguishes the requests for one task, so new ones will do.
insert into invoice_task (order_id, test, due_at, failures, error)
select order_id, test, due_at, failures, error from format_1.invoice_task;
