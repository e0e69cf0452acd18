drop index concurrently if exists saga_log_with_free_text;
create index concurrently saga_log_with_free_text on saga_log (order_id)
    where note like '%: %' or has_free_text(message);
