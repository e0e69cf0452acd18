create table if not exists production_order (
    number integer primary key,
    id text not null unique,
    idempotency_key text not null unique,
    document text not null
);
