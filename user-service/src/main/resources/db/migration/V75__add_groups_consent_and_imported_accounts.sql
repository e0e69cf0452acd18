create table customer_group (
    id   uuid primary key,
    name text not null,
    constraint customer_group_name_has_a_length check (char_length(name) between 1 and 60)
);

create unique index customer_group_name_once on customer_group (lower(name));

alter table member
    -- They are part of the member's row, because each event about the member carries them.
    add column group_ids uuid[] not null default '{}',
    add column note text,
    add column imported_at timestamptz,
    add column unclaimed boolean not null default false,
    -- The latest decision about advertising.
    add column advertising_agreed boolean,
    add column advertising_decided_at timestamptz,
    add column advertising_source text,
    add column unsubscribe_token text,
    add constraint member_advertising_decision_is_whole check (
        num_nulls(advertising_agreed, advertising_decided_at, advertising_source,
                  unsubscribe_token) in (0, 4));

create index member_groups on member using gin (group_ids) where group_ids <> '{}';
create unique index member_unsubscribe_token_once on member (unsubscribe_token)
    where unsubscribe_token is not null;

-- All decisions, so that the shop can show that it had a consent when it sent a mail.
create table advertising_decision (
    id          bigint generated always as identity primary key,
    customer_id uuid        not null references member (id) on delete cascade,
    agreed      boolean     not null,
    decided_at  timestamptz not null,
    source      text        not null
);

create index advertising_decision_customer_id on advertising_decision (customer_id);

alter table email_token
    drop constraint email_token_purpose_is_known,
    add constraint email_token_purpose_is_known
        check (purpose in ('CONFIRM_EMAIL', 'RESET_PASSWORD', 'CLAIM_ACCOUNT'));
