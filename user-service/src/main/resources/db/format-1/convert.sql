-- Copies the tables of user-service from format 1. Hashes and encrypted values are copied as they are.
--
-- provider_login is not copied: a row is a login in progress, which expires within ten minutes.

-- PostgreSQL may otherwise plan suffixes() again for each row of the search index.
set local plan_cache_mode = force_generic_plan;

-- Gmail addresses that differ only in dots are one mailbox now, as in Mailbox.of. If several accounts have
-- confirmed one, all stay confirmed, and all but one keep their own spelling.
create table format_1.gmail_owner as
select distinct on (mailbox) id, mailbox
from format_1.member
cross join concat(replace(split_part(confirmed_mailbox, '@', 1), '.', ''), '@gmail.com') as mailbox
where split_part(confirmed_mailbox, '@', 2) in ('gmail.com', 'googlemail.com')
order by mailbox, confirmed_mailbox = mailbox desc, confirmed_at, id;

-- A guest of format 1 is an account without a password, and stays one, so the other services' rows are still
-- right. A login link opens it only if its address is confirmed, because a stranger who typed the address may
-- still be logged in. Otherwise the owner gets a reset link, and then claims the orders (ADR 113).
insert into user_account (
    id, version, created_at, name, password_hash, locale, locale_chosen, grade, role,
    email, email_confirmed, confirmed_mailbox, confirmed_at,
    adult, identity_hash, period_from, period_until,
    group_ids, note, imported_at, unclaimed, began_with_link,
    marketing_agreed, marketing_decided_at, marketing_source, unsubscribe_token,
    consent_given_where, consent_given_until, consent_stated_by, consent_stated_at,
    blocked_at, blocked_by, block_reason)
select id, version, created_at, name, password_hash, locale, locale_chosen, grade, role,
       email, email_confirmed, coalesce(gmail_owner.mailbox, confirmed_mailbox), confirmed_at,
       adult, identity_hash, period_from, period_until,
       group_ids, note, imported_at, unclaimed, began_as_guest and email_confirmed,
       advertising_agreed, advertising_decided_at, advertising_source, unsubscribe_token,
       consent_given_where, consent_given_until, consent_stated_by, consent_stated_at,
       blocked_at, blocked_by, block_reason
from format_1.member
left join format_1.gmail_owner using (id);

-- A blocked customer could otherwise order as a guest: order-service holds such orders only once an event has told it
-- the hash of the blocked mailbox. RestoredAccountJob publishes these accounts, and V4 keeps the table.
create table restored_account (
    customer_id uuid primary key,
    version     bigint not null,
    email       text   not null,
    name        text   not null,
    locale      text   not null
);

with blocked as (
    update user_account set version = version + 1 where blocked_at is not null
    returning id, version, email, name, locale)
insert into restored_account (customer_id, version, email, name, locale)
select id, version, email, name, locale from blocked;

insert into user_change (id, changed_at)
select id, changed_at from format_1.member_change;

insert into former_mailbox (mailbox_hash, released_at)
select mailbox_hash, left_at from format_1.former_mailbox;

insert into spent_challenge (challenge, spent_at)
select challenge, spent_at from format_1.spent_challenge;

insert into email_token (token_hash, customer_id, purpose, email, expires_at, by_staff)
select token_hash, customer_id, purpose, email, expires_at, by_staff from format_1.email_token;

insert into mailbox_quota (mailbox_hash, links, since)
select mailbox_hash, links, since from format_1.mailbox_quota;

insert into marketing_decision (id, number, customer_id, agreed, decided_at, source)
overriding system value
select id, number, customer_id, agreed, decided_at, source from format_1.advertising_decision;

select setval(pg_get_serial_sequence('marketing_decision', 'number'), max(number)) from marketing_decision;

insert into order_bottles (order_id, customer_id, bottles, recorded_at)
select order_id, member_id, bottles, noted_at from format_1.order_bottles;

insert into customer_group (id, name)
select id, name from format_1.customer_group;

insert into person (identity_hash, deleted_at)
select identity_hash, left_at from format_1.person;

insert into staff_invitation (customer_id, role, token_hash, invited_by, expires_at)
select customer_id, role, token_hash, invited_by, expires_at from format_1.staff_invitation;

insert into role_change (id, customer_id, old_role, new_role, changed_by, changed_at)
select id, customer_id, old_role, new_role, changed_by, changed_at from format_1.role_change;

-- Some keys have only the name of their creator. If that names no single administrator, the nil UUID makes
-- OrphanedKeyJob ask the administrators to adopt the key.
insert into api_key (id, key_hash, name, roles, created_at, created_by, creator_id,
                     expires_at, last_used_at, revoked_at, revoked_by)
select id, key_hash, name, roles, created_at, created_by,
       coalesce(creator_id,
                (select any_value(administrator.id)
                 from user_account administrator
                 where administrator.role = 'ADMIN'
                   and administrator.name = old_key.created_by
                   and administrator.created_at <= old_key.created_at
                 having count(*) = 1),
                '00000000-0000-0000-0000-000000000000'),
       expires_at, last_used_at, revoked_at, revoked_by
from format_1.api_key old_key;

-- Wrong two-factor codes are counted under a client name that has changed. Without the new hash, a lockout would end.
insert into password_guess (address_hash, failures, locked_until, last_at)
select coalesce(renamed.new_hash, address_hash), wrong, locked_until, last_at
from format_1.password_guess
left join (select sha256(convert_to(email_key || E'\nsecond factor', 'UTF8')) as address_hash,
                  sha256(convert_to(email_key || E'\ntwo-factor authentication', 'UTF8')) as new_hash
           from format_1.member
           join format_1.second_factor on customer_id = id) as renamed using (address_hash);

-- The prefix makes TwoFactorKeyConversion re-encrypt a secret. The key of the recovery codes has not changed.
insert into two_factor (customer_id, secret, confirmed, last_step, recovery_codes)
select customer_id, 'format-1:'::bytea || secret, confirmed, last_step, recovery_codes from format_1.second_factor;

insert into passkey (id, customer_id, credential_id, public_key, sign_count, name, created_at, last_used_at)
select id, customer_id, credential_id, public_key, sign_count, name, created_at, last_used_at from format_1.passkey;

insert into spent_passkey_challenge (challenge, spent_at)
select challenge, spent_at from format_1.spent_passkey_challenge;

insert into provider_link (issuer, subject, provider, customer_id, password_digest, linked_at, sealed_token)
select issuer, subject, provider, customer_id, password_digest, linked_at, sealed_token from format_1.provider_link;

insert into provider_unlink (issuer, subject, provider, sealed_token, requested_at, due_at)
select issuer, subject, provider, sealed_token, requested_at, due_at from format_1.provider_unlink;

insert into refresh_family (id, customer_id, provider, user_agent, created_at, ended_at, end_reason)
select id, customer_id, provider, user_agent, created_at, ended_at, ended_because from format_1.refresh_family;

insert into refresh_token (token_hash, family_id, issued_at, expires_at, spent_at, spent_with_key)
select token_hash, family_id, issued_at, expires_at, spent_at, spent_with_key from format_1.refresh_token;

insert into token_revocation (customer_id, first_version, revoked_at)
select customer_id, first_version, revoked_at from format_1.token_revocation;

insert into signing_key (generation, kid, public_key, private_key, created_at, retired_at)
select generation, kid, public_key, private_key, created_at, retired_at from format_1.signing_key;
