-- Whether the wine was on sale at this price for at least a day. A cut is shown only after such a
-- price, so that a mistyped one is not advertised.
alter table former_price add column established boolean not null default false;

update former_price
set established = ended_at - interval '1 day' >= coalesce(
    (select max(earlier.ended_at) from former_price earlier
     where earlier.product_id = former_price.product_id and earlier.ended_at < former_price.ended_at),
    (select created_at from product where id = former_price.product_id));

-- When the wine was last put on sale; null if it has never been off sale.
alter table stock add column on_sale_at timestamptz;
