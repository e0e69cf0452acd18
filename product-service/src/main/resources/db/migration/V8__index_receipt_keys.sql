drop index concurrently if exists stock_report_receipt_key;
create index concurrently stock_report_receipt_key on stock_report (product_id, receipt_key)
    where receipt_key is not null;
