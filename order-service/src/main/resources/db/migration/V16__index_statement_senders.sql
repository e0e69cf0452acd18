drop index concurrently if exists withdrawal_statement_sender;
create index concurrently withdrawal_statement_sender on withdrawal_statement (lower(email), lower(order_number));
