-- The revoked campaigns whose customers RevocationNoticeJob has yet to notify, in the order of
-- their IDs.
create table revocation_notice (
    campaign_id    uuid primary key references campaign (id),
    notified_until uuid not null default '00000000-0000-0000-0000-000000000000' -- a customer ID
);
