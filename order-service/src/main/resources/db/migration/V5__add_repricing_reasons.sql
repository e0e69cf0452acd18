-- Why the remaining lines cost more: a lost saving, promo code or free delivery.
alter table order_adjustment add column repricing jsonb;
