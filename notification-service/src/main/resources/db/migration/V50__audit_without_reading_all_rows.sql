-- These indexes are empty while the audit holds, so it finds that out without reading the tables.
create index mail_without_reason on mail (id)
    where status in ('FAILED', 'IN_DOUBT', 'SUPPRESSED') and last_error is null;
create index customer_left_with_address on customer (id) where has_left and email is not null;
