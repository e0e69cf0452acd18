-- Absent if the restock came from an earlier version of product-service.
alter table restock add column name_ko text;
