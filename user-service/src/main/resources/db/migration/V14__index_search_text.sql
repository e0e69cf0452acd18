drop index concurrently if exists user_account_search;
create index concurrently user_account_search on user_account
    using gin (suffixes(search_text)) with (gin_pending_list_limit = 128);
