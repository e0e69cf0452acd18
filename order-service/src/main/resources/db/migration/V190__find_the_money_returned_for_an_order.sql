-- The report of sales reads all that has happened to the money of an order.
create index returned_money_order on returned_money (order_id);
