-- The cells of former_cells, and those of the wine's size, as the import has left them (ADR 64). It is
-- null for a new wine, and for the imports of version 1.0.0.
alter table product_import_wine add column stored_cells jsonb;
