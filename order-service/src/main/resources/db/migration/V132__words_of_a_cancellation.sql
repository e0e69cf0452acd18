alter table customer_order add column cancel_message text; -- for the customer; cancel_note is for staff
