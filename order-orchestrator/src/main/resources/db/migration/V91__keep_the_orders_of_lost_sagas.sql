-- Orders that Kafka has announced, and whose sagas this database has lost. Kafka keeps its records
-- only for some days, so the event is copied here until a repair has made the saga again.
create table lost_saga (
    order_id     uuid  primary key,
    order_placed jsonb not null
);
