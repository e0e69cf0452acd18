alter table customer
    add column groups uuid[] not null default '{}',
    -- An imported account that its owner has not claimed.
    add column unclaimed boolean not null default false,
    -- Since when the customer consents to advertising. It is null if they do not.
    add column advertising_consent_at timestamptz,
    add column unsubscribe_token text,
    -- When the customer is next reminded of that consent.
    add column consent_renewal_at timestamptz;

create index customer_consent_renewal on customer (consent_renewal_at)
    where consent_renewal_at is not null;
