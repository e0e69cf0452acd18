drop index concurrently if exists user_account_shared_email;
create index concurrently user_account_shared_email on user_account (shared_email_key, password_hash)
    where shared_email_key is not null;
