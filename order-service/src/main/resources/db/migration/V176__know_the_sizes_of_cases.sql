-- A copy of product-service's pack sizes. A wine without a row is sold in single bottles.
create table pack_size (
    product_id uuid    primary key,
    bottles    integer not null,
    version    bigint  not null,
    constraint pack_size_has_bottles check (bottles > 0)
);
