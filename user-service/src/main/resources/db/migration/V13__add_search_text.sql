-- The folded name, email address and imported company. UserFoldingJob fills it where it is null.
alter table user_account add column search_text text;
