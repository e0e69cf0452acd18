drop index concurrently if exists withdrawal_return;
create index concurrently withdrawal_return on withdrawal (return_id);
