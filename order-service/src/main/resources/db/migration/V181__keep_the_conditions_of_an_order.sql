-- The settings under which an order was placed. The orders of earlier versions have none, and the
-- settings in force apply to them.
alter table customer_order
    add column agreed_delivery_cost bigint,
    add column agreed_free_from     bigint,
    add column vat_percent          numeric,
    add column withdrawal_days      integer;
