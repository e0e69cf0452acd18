-- Gives the accounts and API keys of a restored database `users` the state that they had in the replaced one (ADR 126).
-- The table `replaced` has the result of read-accounts.sql. This runs before any service starts, and must work with the
-- schema of every 2.x version. RestoredAccountsIT tests it.

do $$
begin
    if not exists (select from replaced where source = 'user_account' and content ->> 'role' = 'ADMIN') then
        raise exception 'The replaced database has no administrator, so it is damaged';
    end if;
    if (select (content #>> '{}')::timestamptz from replaced where source = 'heartbeat')
        < (select max(written_at) from database_heartbeat) then
        raise exception 'The replaced database is older than the restored one';
    end if;
end
$$;

-- user-service publishes these accounts to the other services. Its migration creates the same table.
create table if not exists restored_account (
    customer_id uuid primary key,
    version     bigint not null,
    email       text   not null,
    name        text   not null,
    locale      text   not null
);

-- Only a deletion that the shop has published counts, so a restore still undoes a mistaken SQL statement.
with deletion as (
    select it.*
    from replaced, jsonb_populate_record(null::user_change, content) it
    where source = 'deletion'
      and not exists (select from user_change known where known.id = it.id and known.changed_at >= it.changed_at)),
deleted as (
    delete from user_account account using deletion where account.id = deletion.id
    returning account.id, version, email, name, locale, changed_at),
recorded as (
    insert into user_change (id, changed_at) select id, changed_at from deleted
    on conflict (id) do update set changed_at = excluded.changed_at)
insert into restored_account select id, version, email, name, locale from deleted
on conflict (customer_id) do update set version = excluded.version;

-- What staff have assigned, and what follows from orders, goes back with the rest of the shop. Newer administrators are
-- added, because they may be the only ones left.
create temporary table kept on commit drop as
select it.*, it.version > coalesce(account.version, 0) as is_changed
from replaced
left join user_account account on account.id = (content ->> 'id')::uuid
cross join jsonb_populate_record(account, content || jsonb_build_object(
    'group_ids', coalesce(account.group_ids, '{}'), 'grade', coalesce(account.grade, 'STANDARD'),
    'note', account.note, 'orders_seen_at', account.orders_seen_at)) it
where source = 'user_account' and (it.version >= account.version or account.id is null and it.role = 'ADMIN');
analyze kept;

-- An address may have moved from one account to another, and unique constraints are checked row by row.
update user_account
set email = id::text, confirmed_mailbox = case when email_confirmed then id::text end
where id in (select id from kept where is_changed);

do $$
declare
    columns text[] := array(select quote_ident(attname) from pg_attribute
                            where attrelid = 'user_account'::regclass and attnum > 0 and not attisdropped and attgenerated = '');
    child   text;
begin
    execute format('insert into user_account (%1$s) select %1$s from kept where is_changed
                    on conflict (id) do update set (%1$s) = (excluded.%2$s)',
                   array_to_string(columns, ', '), array_to_string(columns, ', excluded.'));
    foreach child in array array['two_factor', 'passkey', 'provider_link'] loop
        execute format('delete from %I where customer_id in (select id from kept)', child);
        execute format('insert into %1$I select it.* from replaced, jsonb_populate_record(null::%1$I, content) it
                        where source = %1$L and it.customer_id in (select id from kept)', child);
    end loop;
end
$$;

insert into restored_account select id, version, email, name, locale from kept where is_changed
on conflict (customer_id) do nothing;

insert into marketing_decision (id, customer_id, agreed, decided_at, source)
select it.id, it.customer_id, it.agreed, it.decided_at, it.source
from replaced, jsonb_populate_record(null::marketing_decision, content) it
where replaced.source = 'marketing_decision' and it.customer_id in (select id from kept where is_changed)
order by it.number
on conflict do nothing;

insert into role_change
select it.* from replaced, jsonb_populate_record(null::role_change, content) it where source = 'role_change'
on conflict do nothing;

insert into former_mailbox
select it.* from replaced, jsonb_populate_record(null::former_mailbox, content) it where source = 'former_mailbox'
on conflict (mailbox_hash) do update set released_at = excluded.released_at;

create temporary table kept_key on commit drop as
select it.*
from replaced
join api_key on api_key.id = (content ->> 'id')::uuid
cross join jsonb_populate_record(api_key, content) it
where source = 'api_key';
delete from api_key where id in (select id from kept_key);
insert into api_key select * from kept_key;

insert into token_revocation
select it.* from replaced, jsonb_populate_record(null::token_revocation, content) it where source = 'token_revocation'
on conflict (customer_id) do update set first_version = excluded.first_version, revoked_at = excluded.revoked_at;

update refresh_family family
set ended_at = it.ended_at, end_reason = it.end_reason
from replaced, jsonb_populate_record(null::refresh_family, content) it
where source = 'ended_login' and family.id = it.id and family.ended_at is null;

-- A token that was used or withdrawn must not work again.
create temporary table valid_token on commit drop as
select (content #>> '{}')::bytea as hash from replaced where source = 'valid_token';
analyze valid_token;
delete from refresh_token where spent_at is null and not exists (select from valid_token where hash = token_hash);
delete from email_token where not exists (select from valid_token where hash = token_hash);
delete from staff_invitation where not exists (select from valid_token where hash = token_hash);

update signing_key set retired_at = now()
where retired_at is null and to_jsonb(kid) not in (select content from replaced where source = 'valid_signing_key');

-- The replaced database cannot vouch for what it did not know, for example after an earlier restore.
select record_data_loss()
where exists (select from replaced where source = 'open_data_loss')
   or exists (select id from user_account except select id from kept)
   or exists (select id from api_key except select id from kept_key);
