-- The log is kept after its customer has left, and needs no address.
update saga_log
set message = message #- '{purchase,deliveryAddress}'
where message_type = 'OrderPaid' and message #> '{purchase,deliveryAddress}' is not null;
