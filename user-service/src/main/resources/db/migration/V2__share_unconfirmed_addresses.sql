-- A sign-up succeeds even if another account holds the address, so that it does not reveal who is a
-- customer. The new account then has this key in place of email_key until it confirms the address (ADR 113).
alter table user_account
    add column shared_email_key text,
    add constraint user_account_shared_email_is_unconfirmed check (
        shared_email_key is null or role = 'CUSTOMER' and not (email_confirmed or unclaimed or guest)) not valid;

-- A trigger replaces the generation expression, because changing that would rewrite the table under a lock.
alter table user_account alter column email_key drop expression;

create function derive_email_key() returns trigger language plpgsql as $$
begin
    new.email_key := case when not new.guest and new.shared_email_key is null then lower(new.email collate "C") end;
    return new;
end
$$;

create trigger user_account_email_key before insert or update on user_account
    for each row execute function derive_email_key();
