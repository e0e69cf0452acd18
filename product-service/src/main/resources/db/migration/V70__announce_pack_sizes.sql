-- The pack size that the other services know. They take a wine to be sold in single bottles until they
-- are told otherwise, so the cases that exist already are announced after this migration.
alter table product
    add column announced_pack_size integer not null default 1,
    add column pack_size_version   bigint  not null default 0;

create index product_pack_size_to_announce on product (id) where pack_size <> announced_pack_size;
