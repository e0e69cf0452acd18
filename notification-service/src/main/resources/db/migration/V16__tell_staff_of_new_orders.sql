create table new_order_recipient (address text primary key); -- in lower case
