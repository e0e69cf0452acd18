-- Access tokens that the gateways refuse although they have not expired. The member may be deleted.
create table token_revocation (
    customer_id   uuid primary key,
    -- Tokens that name an earlier version of the member are refused.
    first_version bigint      not null,
    revoked_at    timestamptz not null
);
