-- The member of staff who placed an order at its customer's request.
alter table customer_order
    add column placed_by      uuid,
    add column placed_by_name text;
