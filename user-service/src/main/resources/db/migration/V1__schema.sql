-- The tables of user-service, grouped by the module that writes them.

-- Module domain

-- The row is deleted with the account.
create table user_account (
    id                   uuid primary key,
    version              bigint      not null,
    created_at           timestamptz not null,
    name                 text        not null,
    password_hash        text        not null,
    locale               text        not null,
    -- False while an account has the language that it was given when it was created for its owner.
    locale_chosen        boolean     not null default true,
    grade                text        not null,
    role                 text        not null,

    email                text        not null,
    -- Accounts are found by this, so that one address is one account however it is written. A guest has
    -- none: its address is only a contact, and any number of guests may have it (ADR 113).
    email_key            text        generated always as (case when not guest then lower(email collate "C") end) stored,
    email_confirmed      boolean     not null,
    -- The mailbox of the confirmed address: one mailbox confirms one account.
    confirmed_mailbox    text,
    -- When an address was first confirmed.
    confirmed_at         timestamptz,

    -- No birth date is stored.
    adult                boolean     not null default false,
    -- HMAC of the agency's identifier for the person. It is the same for all accounts of one person.
    identity_hash        bytea,
    -- If a person has had several accounts, each counts in the sales and campaigns that open in its period.
    period_from          timestamptz,
    period_until         timestamptz,

    -- The groups are part of this row, because each event about the user carries them.
    group_ids            uuid[]      not null default '{}',
    note                 text,
    imported_at          timestamptz,
    unclaimed            boolean     not null default false,
    -- True if a login link created or claimed the account.
    began_with_link      boolean     not null default false,
    -- True for a customer who checked out without an account.
    guest                boolean     not null default false,
    -- The number of email corrections by the guest.
    email_corrections    integer     not null default 0,
    -- When GuestCleanupJob last found that the guest has orders.
    orders_seen_at       timestamptz,

    -- The latest decision about marketing.
    marketing_agreed     boolean,
    marketing_decided_at timestamptz,
    marketing_source     text,
    unsubscribe_token    text,

    -- The merchant's statement, if a consent was imported without its date.
    consent_given_where  text,
    consent_given_until  date,
    consent_stated_by    text, -- the name of the administrator
    consent_stated_at    timestamptz,

    blocked_at           timestamptz,
    blocked_by           text, -- the name of the member of staff
    block_reason         text,

    constraint user_account_email_once unique (email_key),
    constraint user_account_mailbox_once unique (confirmed_mailbox),
    constraint user_account_email_fits_an_envelope check (char_length(email) between 3 and 254),
    constraint user_account_name_has_a_length check (char_length(name) between 1 and 100),
    constraint user_account_grade_is_known check (grade in ('STANDARD', 'VIP')),
    constraint user_account_role_is_known check (role in ('CUSTOMER', 'CELLAR', 'SUPPORT', 'ACCOUNTING', 'ADMIN')),
    constraint user_account_confirmation_is_whole check (
        email_confirmed = (confirmed_mailbox is not null) and email_confirmed = (confirmed_at is not null)),
    constraint user_account_guest_claims_nothing check (
        not guest or role = 'CUSTOMER' and not email_confirmed and not unclaimed and identity_hash is null),
    constraint user_account_marketing_decision_is_whole check (
        num_nulls(marketing_agreed, marketing_decided_at, marketing_source, unsubscribe_token) in (0, 4)),
    constraint user_account_consent_statement_is_whole check (
        num_nulls(consent_given_where, consent_given_until, consent_stated_by, consent_stated_at) in (0, 4)),
    constraint user_account_block_is_whole check (num_nulls(blocked_at, blocked_by, block_reason) in (0, 3))
);

create index user_account_staff on user_account (id) where role <> 'CUSTOMER';
create index user_account_guest_email on user_account (lower(email collate "C")) where guest;
create index user_account_guest_age on user_account (coalesce(orders_seen_at, created_at)) where guest;
create index user_account_identity_hash on user_account (identity_hash) where identity_hash is not null;
create index user_account_groups on user_account using gin (group_ids) where group_ids <> '{}';
create index user_account_blocked on user_account (id) where blocked_at is not null;
create unique index user_account_unsubscribe_token_once on user_account (unsubscribe_token) where unsubscribe_token is not null;

-- When the last event about each user was published. The audit compares the users that have changed
-- with the read models of other services, also those that were deleted.
create table user_change (
    id         uuid primary key,
    changed_at timestamptz not null
);

create index user_change_changed_at on user_change (changed_at);

-- The mailboxes that accounts had before they were deleted or changed their address, so that deleting an
-- account and signing up again during a sale is noticed without an identification agency, too.
create table former_mailbox (
    mailbox_hash bytea primary key, -- an HMAC
    released_at  timestamptz not null
);

-- Module account

-- The challenges whose solutions have opened an account. A row stays until its challenge has expired.
create table spent_challenge (
    challenge text primary key,
    spent_at  timestamptz not null
);

-- Module directory

-- A substring is a prefix of a suffix, so a GIN index on suffixes(text) finds the candidates for
-- containing(part). Unlike pg_trgm, this also works for parts of one or two characters, such as
-- Korean names. The suffixes are truncated, so a query must recheck the candidates.
create function suffixes(whole text) returns tsvector language sql immutable strict
    return array_to_tsvector(array(
        select substr(whole, start, 16) from generate_series(1, length(whole)) as start));

-- The cast of the vector to text quotes the part.
create function containing(part text) returns tsquery language sql immutable strict
    return (array_to_tsvector(array[left(part, 16)])::text || ':*')::tsquery;

-- Every search reads the whole pending list, so it is kept short.
create index user_account_search on user_account
    using gin (suffixes(lower(replace(name, ' ', '') || ' ' || email)))
    with (gin_pending_list_limit = 128);
create index user_account_name on user_account (lower(name), id);
create index user_account_unclaimed on user_account (id) where unclaimed;
create index user_account_marketing_agreed on user_account (id) where marketing_agreed;

-- Module email

-- The links in emails that confirm an address, log in, reset a password or claim an account.
create table email_token (
    token_hash  bytea primary key, -- SHA-256; the token itself is not stored
    customer_id uuid        references user_account (id) on delete cascade, -- null if the link creates the account
    purpose     text        not null,
    email       text        not null,
    expires_at  timestamptz not null,
    -- The links that staff send have a quota of their own, which no visitor can use up.
    by_staff    boolean     not null,
    constraint email_token_has_a_customer check (customer_id is not null or purpose = 'LOG_IN'),
    constraint email_token_purpose_is_known check (
        purpose in ('CONFIRM_EMAIL', 'RESET_PASSWORD', 'CLAIM_ACCOUNT', 'LOG_IN', 'RECOVER_ADMINISTRATOR'))
);

create index email_token_customer on email_token (customer_id);
create index email_token_expires_at on email_token (expires_at);

-- Returns the path of a link that recovers an administrator's account (ADR 97). Only operators call it.
-- The account does not change until the link is used.
create function recover_administrator(address text) returns text language plpgsql strict as $$
declare
    token   text := replace(gen_random_uuid()::text || gen_random_uuid()::text, '-', '');
    account uuid;
begin
    insert into email_token (token_hash, customer_id, purpose, email, expires_at, by_staff)
    select sha256(convert_to(token, 'UTF8')), id, 'RECOVER_ADMINISTRATOR', email, now() + interval '1 hour', true
    from user_account
    where email_key = lower(address collate "C") and not unclaimed
    returning customer_id into account;
    if account is null then
        raise exception 'No account has this email address';
    end if;
    raise log 'administrator recovery link created: customerId=% databaseUser=%', account, session_user;
    return '/reset?token=' || token;
end
$$;

-- How many links were sent to the unconfirmed addresses of one mailbox, in total and for each client
-- network. A row does not belong to a user, because deleting an account must not reset it.
create table mailbox_quota (
    mailbox_hash bytea primary key, -- an HMAC
    links        integer     not null,
    since        timestamptz not null
);

-- Module consent

-- All decisions, so that the shop can show that it had a consent when it sent an email.
create table marketing_decision (
    id          uuid primary key,
    number      bigint      generated always as identity,
    customer_id uuid        not null references user_account (id) on delete cascade,
    agreed      boolean     not null,
    decided_at  timestamptz not null,
    source      text        not null
);

create index marketing_decision_customer on marketing_decision (customer_id);

-- Module grade

-- Large paid orders, and the fewest bottles that each cancelled or adjusted order was known to have, because
-- that event may arrive before the payment's.
create table order_bottles (
    order_id    uuid primary key,
    customer_id uuid references user_account (id) on delete cascade, -- null unless the order was large and paid
    bottles     integer     not null,
    recorded_at timestamptz not null -- when the order became known
);

create index order_bottles_customer on order_bottles (customer_id) where customer_id is not null;

-- Module group

create table customer_group (
    id   uuid primary key,
    name text not null,
    constraint customer_group_name_has_a_length check (char_length(name) between 1 and 60)
);

create unique index customer_group_name_once on customer_group (lower(name));

-- Module identity

-- Identified people, so that deleting an account and signing up again during a sale is noticed.
create table person (
    identity_hash bytea primary key,
    deleted_at    timestamptz -- when the last account was found deleted
);

-- Module staff

create table staff_invitation (
    customer_id uuid primary key references user_account (id) on delete cascade,
    role        text        not null,
    token_hash  bytea       not null, -- SHA-256; the token itself is not stored
    invited_by  uuid        not null references user_account (id) on delete cascade,
    expires_at  timestamptz not null,
    constraint staff_invitation_role_is_known check (role in ('CELLAR', 'SUPPORT', 'ACCOUNTING', 'ADMIN'))
);

create index staff_invitation_invited_by on staff_invitation (invited_by);

-- The history of roles. It is kept when the users are deleted.
create table role_change (
    id          uuid primary key,
    customer_id uuid        not null,
    old_role    text        not null,
    new_role    text        not null,
    changed_by  uuid        not null,
    changed_at  timestamptz not null
);

-- Module apikey

-- The keys of integrations. A revoked key stays, as the history of who had access.
create table api_key (
    id           uuid primary key, -- the subject of its access tokens
    key_hash     bytea       not null, -- SHA-256
    name         text        not null,
    roles        text[]      not null,
    created_at   timestamptz not null,
    created_by   text        not null, -- the name of the administrator
    creator_id   uuid        not null, -- that administrator, who may be deleted
    expires_at   timestamptz, -- null if the key is valid until it is revoked
    last_used_at timestamptz,
    revoked_at   timestamptz,
    revoked_by   text,
    constraint api_key_hash_once unique (key_hash),
    constraint api_key_roles_are_allowed check (roles <@ array['CELLAR', 'SUPPORT', 'ACCOUNTING'])
);

-- Module password

-- Wrong passwords in a row, for each pair of an address and a client, whether a user has the address or
-- not. The pair is hashed, because people type passwords into the address field, too.
create table password_guess (
    address_hash bytea primary key,
    failures     integer     not null,
    locked_until timestamptz,
    last_at      timestamptz not null,
    constraint password_guess_failures_are_positive check (failures > 0)
);

create index password_guess_last_at on password_guess (last_at);

-- Module twofactor

-- An app on the user's phone computes codes from the secret (TOTP, RFC 6238).
create table two_factor (
    customer_id    uuid primary key references user_account (id) on delete cascade,
    secret         bytea   not null,               -- encrypted
    confirmed      boolean not null default false, -- whether logins ask for a code
    last_step      bigint  not null default 0,     -- of the last code that was used
    recovery_codes bytea[] not null default '{}'   -- HMAC of those that were not used
);

-- Module passkey

create table passkey (
    id            uuid primary key,
    customer_id   uuid        not null references user_account (id) on delete cascade,
    credential_id text        not null, -- chosen by the device, in base64url
    public_key    bytea       not null, -- as WebAuthn's attested credential data
    sign_count    bigint      not null, -- stays 0 if the device does not count
    name          text        not null,
    created_at    timestamptz not null,
    last_used_at  timestamptz,
    constraint passkey_credential_once unique (credential_id)
);

create index passkey_customer on passkey (customer_id);

-- The challenges that have added a passkey or begun a login. A challenge has no row until then.
create table spent_passkey_challenge (
    challenge text primary key,
    spent_at  timestamptz not null
);

-- Module login

-- Which person at an OpenID Connect provider logs in as which user.
create table provider_link (
    issuer          text        not null,
    subject         text        not null,
    provider        text        not null,
    customer_id     uuid        not null references user_account (id) on delete cascade,
    -- SHA-256 of the user's password_hash when the link was made: a new password ends the link.
    password_digest bytea       not null,
    linked_at       timestamptz not null,
    -- The provider's refresh token, encrypted. It is kept only to end the link at the provider, and is
    -- absent if the provider has issued none, or needs none for that.
    sealed_token    text,
    constraint provider_link_pkey primary key (issuer, subject)
);

create index provider_link_customer on provider_link (customer_id);

-- Links that the shop has deleted, until their provider has ended them, too.
create table provider_unlink (
    issuer       text        not null,
    subject      text        not null,
    provider     text        not null,
    sealed_token text,
    requested_at timestamptz not null,
    due_at       timestamptz not null,
    constraint provider_unlink_pkey primary key (issuer, subject)
);

-- A login at a provider between two requests of a browser.
create table provider_login (
    token_hash bytea primary key,    -- SHA-256 of the browser's cookie
    step       text        not null,
    content    text        not null, -- JSON
    expires_at timestamptz not null
);

-- Module session

-- One login. All refresh tokens that followed from it end together.
create table refresh_family (
    id          uuid primary key,
    customer_id uuid        not null references user_account (id) on delete cascade,
    provider    text, -- null for a login with a password or a passkey
    user_agent  text, -- of the login request, by which users tell their logins apart
    created_at  timestamptz not null,
    ended_at    timestamptz,
    end_reason  text,
    constraint refresh_family_ended_has_a_reason check ((ended_at is null) = (end_reason is null)),
    constraint refresh_family_end_reason_is_known check (end_reason in ('REUSED', 'LOGGED_OUT', 'PASSWORD_CHANGED'))
);

create index refresh_family_customer on refresh_family (customer_id);
create index refresh_family_created_at on refresh_family (created_at);
-- The gateways poll for the logins that have just ended.
create index refresh_family_ended_at on refresh_family (ended_at) where ended_at is not null;

-- A spent token stays until it would have expired, so that using it again is noticed.
create table refresh_token (
    token_hash     bytea primary key, -- SHA-256; the token itself is not stored
    family_id      uuid        not null references refresh_family (id) on delete cascade,
    issued_at      timestamptz not null,
    expires_at     timestamptz not null,
    spent_at       timestamptz,
    -- The SHA-256, in hex, of the Idempotency-Key of the request that spent the token (ADR 77).
    spent_with_key text
);

create index refresh_token_family on refresh_token (family_id);
create index refresh_token_expires_at on refresh_token (expires_at);

-- Access tokens that the gateways reject although they have not expired. The user may be deleted.
create table token_revocation (
    customer_id   uuid primary key,
    -- Tokens that name a lower version of the user are rejected.
    first_version bigint      not null,
    revoked_at    timestamptz not null
);

-- Module token

-- The newest key signs access tokens, and every key that is not retired is published. Instances that start
-- together race for the next generation, and one of them wins it.
create table signing_key (
    generation  integer primary key,
    kid         text        not null,
    public_key  bytea       not null, -- X.509
    private_key bytea       not null, -- PKCS #8, encrypted
    created_at  timestamptz not null,
    retired_at  timestamptz,
    constraint signing_key_kid_once unique (kid),
    constraint signing_key_generation_is_positive check (generation > 0)
);
