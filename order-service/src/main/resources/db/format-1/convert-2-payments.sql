-- Payments, refunds, the ledger and bank statements.

alter table payment disable trigger user;
alter table refund disable trigger user;
alter table returned_money disable trigger user;

insert into payment (order_id, amount, status, attempt, token, authorize_until, captured_at, due_at, failures,
    last_error, change_number, updated_at, refunded, reference, test, method)
select order_id, amount, status, attempt, token, authorize_until, captured_at, due_at, failures,
    last_error, change_number, updated_at, refunded, reference, test, way
from format_1.payment;

insert into refund (id, order_id, amount, state, attempt, error, settlement, settled_by, requested_at, since,
    due_at, change_number)
select id, order_id, amount, state, attempt, error, settlement, settled_by, requested_at, since,
    due_at, change_number
from format_1.refund;

-- The rows of 1.0.0 have no numbers. They get negative ones, in the order in which 1.2.0 replays them,
-- and the change number 0, which every reader of the feed has passed.
insert into returned_money (number, at, order_id, kind, amount, change_number)
select coalesce(number, -row_number() over (order by at desc, kind = 'CORRECTION', amount desc)),
    at, order_id, kind, amount, coalesce(change_number, 0)
from format_1.returned_money;

select setval('booking_number', last_value, is_called) from format_1.booking_number;

alter table payment enable trigger user;
alter table refund enable trigger user;
alter table returned_money enable trigger user;

insert into payment_extension (order_id, number, granted, status, payment_due_at)
select order_id, number, granted, case status when 'REFUSED' then 'REJECTED' else status end, payment_due_at
from format_1.payment_extension;

insert into dispute (order_id, id, status, amount, reason, respond_by, opened_at, decided_by)
select order_id, id, status, amount, reason, respond_by, opened_at, decided_by from format_1.dispute;

insert into withdrawn_payment (order_id, paid_at, withdrawn_at, amount, method, bill, country, vat_percent,
    vat_zone, is_export)
select order_id, paid_at, withdrawn_at, amount, way, format_1.bill(bill), country, vat_percent,
    vat_zone, is_export
from format_1.withdrawn_payment;

insert into destination_change (number, order_id, paid_at, at, country, vat_percent, vat_zone, is_export,
    is_rebooked)
select number, order_id, paid_at, at, country, vat_percent, vat_zone, is_export, is_rebooked
from format_1.destination_change;

insert into duplicate_payment (order_id, amount, is_unrefunded, found_at)
select order_id, amount, is_left, found_at from format_1.second_payment;

-- Format 1 has no emails about these refunds, or about offline money that settled a balance. The audit would have
-- them sent late. V13 keeps the table.
create table offline_email_start (
    at timestamptz primary key
);

insert into offline_email_start (at)
select max(at)
from (select greatest(recorded_at, withdrawn_at) from money_entry
      union all
      select found_at from duplicate_payment) as money (at)
having count(*) > 0;

-- Reconciliation

insert into payment_difference (order_id, kind, status, amount, provider_status, provider_amount, reference,
    acknowledged, found_at)
select order_id, kind, status, amount, provider_money, provider_amount, reference, acknowledged, found_at
from format_1.payment_difference;

update payment_reconciliation set due_at = (select due_at from format_1.payment_reconciliation);

insert into lost_period (noticed_at, compared_until, leased_until)
select noticed_at, compared_until, leased_until from format_1.lost_period;

-- Bank statements. Their hashes are computed as before, so a statement that is uploaded again is recognised.

insert into bank_transfer (id, booked_on, booked_at, amount, currency, payer, remittance, text_hash,
    bank_reference, order_numbers, not_counted_reason, state, order_id, matched_by, customer_id, entry_id,
    uploaded_by, uploaded_at, only_uploader, decided_by, decided_at, second_text, second_uploaded_by,
    first_part_id, whole_amount)
select id, booked_on, booked_at, amount, currency, payer, remittance, text_hash,
    bank_reference, order_numbers, obstacle, state, order_id, matched_by, customer_id, entry_id,
    uploaded_by, uploaded_at, only_uploader, decided_by, decided_at, second_text, second_uploaded_by,
    first_part_id, whole_amount
from format_1.bank_transfer;

insert into bank_statement_answer (titles_hash, question, answer)
select titles_hash, question, answer from format_1.bank_statement_answer;
