-- Null unless the report comes from a file's row with a receipt number.
alter table stock_report add column receipt_key text;
