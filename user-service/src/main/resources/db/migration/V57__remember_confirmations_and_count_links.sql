-- When the address was first confirmed. It is null for members from before, whose sign-up counts instead.
alter table member add column confirmed_at timestamptz;

-- How many links were sent to addresses of one mailbox that nobody has confirmed. A row does not belong
-- to a member, because deleting an account must not reset it.
create table mailbox_quota (
    mailbox_hash bytea       primary key, -- an HMAC
    links        integer     not null,
    since        timestamptz not null
);
