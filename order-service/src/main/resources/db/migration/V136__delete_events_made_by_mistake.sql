-- The rows stay: they still have to return their units, and late replies have to find them. To the
-- version before they are closed.
alter table sale_event add column deleted_at timestamptz;
alter table allocation add column deleted_at timestamptz;
