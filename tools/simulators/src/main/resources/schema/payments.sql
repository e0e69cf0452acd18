create table if not exists payment_intent (
    id text primary key,
    document text not null
) without rowid;
create index if not exists payment_intent_changed on payment_intent (document ->> 'updatedAt', id);
-- Visits of customers to the payment page.
create table if not exists checkout_session (
    key text primary key,
    document text not null
) without rowid;
-- The response to each request, under its idempotency key.
create table if not exists payment_call (
    key text primary key,
    document text not null
) without rowid;
