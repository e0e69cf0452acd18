alter table bottle add column vintage integer;
