alter table product_import add column file_name text;
