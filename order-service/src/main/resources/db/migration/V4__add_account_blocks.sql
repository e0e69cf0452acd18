-- The last time that staff have blocked a customer's account, copied from user-service's events.
create table account_block (
    customer_id uuid primary key,
    version     bigint not null, -- of the member
    ended_at    timestamptz      -- null while the account is blocked, and -infinity if it never was
);
