drop index concurrently if exists user_account_unfolded;
create index concurrently user_account_unfolded on user_account (id) where search_text is null;
