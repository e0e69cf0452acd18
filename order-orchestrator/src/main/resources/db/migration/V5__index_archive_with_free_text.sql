drop index concurrently if exists archived_saga_with_free_text;
create index concurrently archived_saga_with_free_text on archived_saga (order_id)
    where has_free_text(data -> 'cancellation') or timeline_has_free_text(timeline);
